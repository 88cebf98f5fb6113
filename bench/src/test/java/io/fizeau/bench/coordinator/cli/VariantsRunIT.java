package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests runs with variants, in a separate process. */
@Tag("ci")
class VariantsRunIT {
    private static final Path JAR = Path.of("target/benchmarks.jar").toAbsolutePath();

    @TempDir
    Path home;

    @Tag("release")
    @Test
    void shouldInterleaveBuildsTransportsAndJvmsInOneFolder() throws IOException, InterruptedException {
        assertThat(JAR).as("built by the package phase").exists();
        Path file = Files.writeString(home.resolve("e.yaml"), """
                suites: roundtrip
                baseline: g1
                variants:
                  jar: {transport: tcp-nio, build: %s}
                  g1: {transport: tcp-blocking, jvmArgs: -XX:+UseG1GC}
                """.formatted(JAR));

        try (FizeauProcess fizeau = start(file.toString(), "--rounds", "2")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out()).contains("Variant g1 (baseline)", "Report: " + folder().resolve("report.html"));
        }

        JsonNode manifest = manifest();
        assertThat(manifest.path("baseline").asString()).isEqualTo("g1");
        assertThat(manifest.at("/variants/0/build/jarSha256").asString()).isEqualTo(BuildInfo.sha256(JAR));
        assertThat(manifest.at("/variants/0/jvm/collector").asString()).isEqualTo("Serial");
        assertThat(manifest.at("/variants/1/jvm/collector").asString()).isEqualTo("G1");
        assertThat(manifest.path("forks"))
                .map(fork -> fork.at("/params/variant").asString()
                        + ' '
                        + fork.path("orderInRound")
                        + ' '
                        + fork.at("/notes/serverJvm").asString().contains("G1"))
                .containsExactlyInAnyOrder("jar 0 false", "jar 1 false", "g1 0 true", "g1 1 true");
        assertThat(new ObjectMapper().readTree(folder().resolve("jmh.json").toFile()))
                .map(result -> result.at("/params/variant").asString())
                .containsExactlyInAnyOrder("jar", "g1");
    }

    @Test
    void shouldGiveEachVariantItsOwnVersionOfAPlugin() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = start(
                "--plugin=" + PluginJar.of(home, PluginJar.Plugged.class),
                "--against=" + PluginJar.of(home, PluginJar.Older.class),
                "--suites=TinyBenchmark.sampled",
                "--rounds=1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }

        assertThat(manifest().path("variants"))
                .map(variant ->
                        variant.at("/transports/0/guarantees").toString().contains("ordered"))
                .containsExactly(true, false);
    }

    @Tag("release")
    @Test
    void shouldFailTheGateIfAVariantIsSlower() throws IOException, InterruptedException {
        Path file = Files.writeString(home.resolve("e.yaml"), """
                suites: specs
                transports: inproc
                variants:
                  compiled:
                  interpreted: {jvmArgs: -Xint}
                """);

        try (FizeauProcess fizeau = FizeauProcess.start(
                home, "run", file.toString(), "--fail-on-regression", "--", "-wi", "1", "-w", "300ms", "-r", "100ms")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(ExitStatus.FAILED);
            assertThat(fizeau.out() + fizeau.err())
                    .containsPattern("(?is)gate.*interpreted")
                    .doesNotContain("FAILED:");
        }
    }

    @Test
    void shouldKeepTheRunWhenItIsInterrupted() throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                start("--against=self", "--transports=inproc", "--suites=TinyBenchmark.sampled", "--rounds=300")) {
            fizeau.whileRunning()
                    .until(() -> fizeau.err().contains("[round 1/")
                            && fizeau.handle().descendants().count() > 0);
            fizeau.signal("INT");

            assertThat(fizeau.exitStatus()).isEqualTo(ExitStatus.INTERRUPTED);
            assertThat(fizeau.out()).contains("INCOMPLETE", "Run folder: ").doesNotContain("Report: ");
        }

        assertThat(manifest().path("incompleteReason").asString()).startsWith("interrupted in round");
        assertThat(manifest().path("forks").findValuesAsString("variant")).contains("base", "candidate");
    }

    private FizeauProcess start(String... options) throws IOException {
        return FizeauProcess.start(
                home,
                Stream.of(List.of("run", "--skip-tck"), List.of(options), List.of("--", "-w", "20ms", "-r", "20ms"))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    private Path folder() throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve("results/runs"))) {
            List<Path> all = folders.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private JsonNode manifest() throws IOException {
        return new ObjectMapper().readTree(folder().resolve("manifest.json").toFile());
    }
}
