package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.PluginJar.Plugged;
import io.fizeau.bench.coordinator.hosts.PluggedLayer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests complete runs of trivial benchmarks in a child process. */
class RunCommandIT {
    @TempDir
    Path home;

    private Path plugin;

    @BeforeEach
    void packPlugin() throws IOException {
        plugin = PluginJar.of(home, Plugged.class);
    }

    @Test
    @Tag("ci")
    void shouldWriteTheRunFolderTheTableAndTheReport() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run("TinyBenchmark.sampled,TinyBenchmark.counted", 2)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();

            JsonNode manifest = json("manifest.json");
            assertThat(manifest.get("complete").asBoolean()).isTrue();
            assertThat(manifest.get("rounds").get("finished").asInt()).isEqualTo(2);
            assertThat(manifest.get("forks"))
                    .hasSize(4)
                    .allSatisfy(fork -> assertThat(
                                    runFolder().resolve(fork.get("file").asString()))
                            .exists());
            assertThat(manifest.get("jvm").get("flag.MaxHeapSize").asLong()).isEqualTo(64 << 20);
            assertThat(json("jmh.json"))
                    .hasSize(2)
                    .allSatisfy(row -> assertThat(row.get("forks").asInt()).isEqualTo(2));
            assertThat(fizeau.err()).containsPattern("left] .*sampled.* so far: .*plugged ");
            assertThat(fizeau.out()).contains("./fizeau show ").doesNotContain("left]");

            Path report = runFolder().resolve("report.html");
            assertThat(fizeau.out())
                    .contains("TinyBenchmark.sampled", "conformance tests not run", "Report: " + report);
            assertThat(report).isNotEmptyFile();

            // These benchmarks have no server.
            assertThat(json("jmh.json"))
                    .allSatisfy(row -> assertThat(row.get("secondaryMetrics").propertyNames())
                            .contains("client:gc.count")
                            .doesNotContain("server:gc.count"));
            assertThat(manifest.get("impairment").asString()).isEqualTo("none");
            assertThat(manifest.get("server").get("server").asString()).startsWith("unavailable: ");
        }
    }

    @Test
    @Tag("ci")
    void shouldRedactHostAndHomeInEveryFile() throws IOException, InterruptedException {
        String host = InetAddress.getLocalHost().getHostName();
        Pattern word = Pattern.compile("(?<![A-Za-z0-9_])" + Pattern.quote(host) + "(?![A-Za-z0-9_])");
        Pattern homeDirectory = Pattern.compile(Pattern.quote(System.getProperty("user.home")) + "(?![A-Za-z0-9_])");
        try (FizeauProcess fizeau = run("TinyBenchmark.sampled", 1, "--redact")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();

            try (Stream<Path> files = Files.walk(runFolder())) {
                assertThat(files.filter(Files::isRegularFile))
                        .hasSizeGreaterThanOrEqualTo(5)
                        .allSatisfy(file -> assertThat(file)
                                .content()
                                .doesNotContainPattern(word)
                                .doesNotContainPattern(homeDirectory));
            }
            assertThat(json("manifest.json").get("host").get("hostName").asString())
                    .isEqualTo("<host>");
            assertThat(json("jmh.json")).hasSize(1);
        }
    }

    @Test
    @Tag("ci")
    void shouldKeepTheOtherRowsWhenOneFails() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run("TinyBenchmark.broken,TinyBenchmark.counted", 3)) {
            assertThat(fizeau.exitStatus()).isEqualTo(1);

            JsonNode manifest = json("manifest.json");
            assertThat(manifest.get("complete").asBoolean()).isTrue();
            assertThat(count(manifest, "OK")).isEqualTo(3);
            assertThat(count(manifest, "FAILED")).isEqualTo(2);
            assertThat(manifest.get("skipped").toString()).contains("failed repeatedly", "the wire is cut");
            assertThat(fizeau.err()).contains("FAILED: the wire is cut", "giving up plugged broken");
        }
    }

    @Test
    @Tag("ci")
    void shouldNameTheTimeLimitAndTheLogWhenAnIterationDoesNotEnd() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run("TinyBenchmark.stuck", 1, List.of("-to", "2s"))) {
            assertThat(fizeau.exitStatus()).isEqualTo(1);

            assertThat(json("manifest.json").get("forks").get(0).get("reason").asString())
                    .startsWith("an iteration was killed at its time limit of 2 s: jmh.log in the run folder");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "TERM"})
    @Tag("ci")
    void shouldKeepFinishedForksAndEndItsChildrenWhenItIsInterrupted(String signal)
            throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run("TinyBenchmark.sampled", 500)) {
            fizeau.whileRunning()
                    .until(() -> fizeau.err().contains("[round 2/")
                            && fizeau.handle().descendants().count() > 0);
            List<ProcessHandle> children = fizeau.handle().descendants().toList();

            fizeau.signal(signal);

            assertThat(fizeau.exitStatus()).isEqualTo(signal.equals("INT") ? 130 : 143);
            FizeauProcess.assertExited(children);
            JsonNode manifest = json("manifest.json");
            assertThat(manifest.get("complete").asBoolean()).isFalse();
            assertThat(manifest.get("incompleteReason").asString()).startsWith("interrupted in round");
            assertThat(count(manifest, "OK")).isGreaterThanOrEqualTo(2);
            assertThat(json("jmh.json").get(0).get("forks").asInt()).isEqualTo(count(manifest, "OK"));
            assertThat(fizeau.out()).contains("INCOMPLETE").doesNotContain("forks missing", "forks failed");
        }
    }

    @Test
    void shouldMeasureASuiteAndFailForAnInvalidRowInStrictMode() throws IOException, InterruptedException {
        // Without the TCK, a plug-in's row is invalid.
        String command = "run --suites roundtrip --transports tcp-nio+plugged --rounds 1 --skip-tck --strict --plugin "
                + PluggedLayer.writeJar(Files.createDirectory(home.resolve("layer"))) + " -- -w 20ms -r 100ms";
        try (FizeauProcess fizeau = FizeauProcess.start(home, command.split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(3);
            assertThat(count(json("manifest.json"), "OK")).isEqualTo(1);
            assertThat(fizeau.out()).contains("Round trip", "conformance tests not run");
        }
    }

    private FizeauProcess run(String suites, int rounds, String... options) throws IOException {
        return run(suites, rounds, List.of(), options);
    }

    private FizeauProcess run(String suites, int rounds, List<String> jmh, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("run"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of(
                "--plugin",
                plugin.toString(),
                "--transports",
                "plugged",
                "--suites",
                suites,
                "--rounds",
                Integer.toString(rounds),
                "--preset",
                "standard",
                "--skip-tck",
                "--seed",
                "1",
                "--",
                "-w",
                "20ms",
                "-r",
                "20ms"));
        arguments.addAll(jmh);
        return FizeauProcess.start(home, arguments.toArray(new String[0]));
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve("results/runs"))) {
            return folders.findFirst().orElseThrow();
        }
    }

    private JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(Files.readString(runFolder().resolve(file)));
    }

    private static int count(JsonNode manifest, String status) {
        int count = 0;
        for (JsonNode fork : manifest.get("forks")) {
            count += fork.get("status").asString().equals(status) ? 1 : 0;
        }
        return count;
    }
}
