package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.OptionValues;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.run.TckOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class RunFolderTest {
    private static final Instant STARTED = Instant.parse("2026-01-02T03:04:05Z");

    @TempDir
    Path runs;

    @Test
    void shouldNameFolderByTimeAndLabelWithoutReuse() {
        assertThat(RunFolder.create(runs, STARTED, "x").path()).hasFileName("20260102T030405Z-x");
        assertThat(RunFolder.create(runs, STARTED, "x").path()).hasFileName("20260102T030405Z-x-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "..", "a b", "-x"})
    void shouldRejectLabelThatIsUnsafeInFileName(String label) {
        assertThatThrownBy(() -> OptionValues.validateLabel(label))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--label");
    }

    @Test
    void shouldWriteManifestAtomicallyWithoutTemporaryFiles() throws IOException {
        RunFolder folder = RunFolder.create(runs, STARTED, "x");
        folder.writeManifest(manifest(false));
        folder.writeManifest(manifest(true));

        JsonNode json =
                new ObjectMapper().readTree(Files.readString(folder.path().resolve("manifest.json")));
        assertThat(json.get("schema").asString()).isEqualTo(Manifest.SCHEMA);
        assertThat(json.get("complete").asBoolean()).isTrue();
        assertThat(json.get("rounds").get("seed").asLong()).isEqualTo(7);
        assertThat(json.get("transports").get(0).get("tck").get("verdict").asString())
                .isEqualTo("NOT_RUN");
        assertThat(json.get("forks").get(0).get("params").get("transport").asString())
                .isEqualTo("t");
        assertThat(json.has("hosts")).isFalse();
        try (Stream<Path> files = Files.list(folder.path())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("manifest.json", "jmh");
        }
    }

    @Test
    void shouldReadBuildInfo() {
        BuildInfo buildInfo = BuildInfo.read(runs);

        assertThat(buildInfo.version()).matches("\\d.*");
        assertThat(buildInfo.dependencies())
                .containsEntry("jmh", "1.37")
                .allSatisfy((name, version) -> assertThat(version).matches("\\d.*"));
        assertThat(buildInfo.gitCommit()).isEqualTo("unavailable: no git working tree");
    }

    private static Manifest manifest(boolean isComplete) {
        return manifest(isComplete, List.of("run"), Map.of("cpuModel", "unavailable: none"));
    }

    static Manifest manifest(boolean isComplete, List<String> commandLine, Map<String, String> host) {
        return new Manifest(
                "x",
                isComplete,
                "",
                STARTED.toString(),
                STARTED.toString(),
                "quick",
                "LOOPBACK",
                commandLine,
                new BuildInfo("1", "c", "false", "h", Map.of()).fields(),
                host,
                Map.of(),
                new RoundCounts(6, 6, 7),
                List.of(new ManifestTransport(
                        "t",
                        "t",
                        List.of("reliable"),
                        "spinning",
                        true,
                        "",
                        TckOutcome.notRun("test"),
                        false,
                        "",
                        List.of(),
                        "",
                        "")),
                List.of(new SkippedTransport("u", "why")),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(new ForkEntry(
                        0,
                        0,
                        0,
                        "jmh/000.json",
                        new RowKey("a.B.c", Map.of("transport", "t")),
                        true,
                        "",
                        "",
                        "",
                        Map.of(),
                        List.of())),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Map.of(),
                "none",
                new ComparisonPlan("", List.of(), Map.of(), List.of(), RunChecks.DEFAULT, false));
    }

    @Test
    void shouldNumberAndDeleteTheFilesOfOneFork(@TempDir Path runs, @TempDir Path scratch) throws IOException {
        RunFolder folder = RunFolder.create(runs, STARTED, "x");
        for (int index : List.of(100, 1000)) {
            List<Path> files = List.of(
                    Files.writeString(scratch.resolve("1-service.hlog"), "of " + index),
                    Files.writeString(scratch.resolve("1-timeline.csv"), ""));
            folder.addForkFiles(index, files);
        }

        folder.deleteFork(100);

        assertThat(scratch).isEmptyDirectory();
        assertThat(folder.histogramDirectory().toFile().list())
                .containsExactlyInAnyOrder("1000-service.hlog", "1000-timeline.csv");
        assertThat(folder.histogramDirectory().resolve("1000-service.hlog")).hasContent("of 1000");
    }
}
