package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class RunPartsTest {
    @TempDir
    Path run;

    @BeforeEach
    void submit() throws IOException {
        Files.createDirectory(run.resolve("parts"));
        Files.writeString(run.resolve("job.json"), "{\"parts\": 3, \"jobs\": [\"7\", \"8\"]}");
    }

    /** Writes a part with two rounds of one row. */
    private void writePart(int part, boolean isComplete) throws IOException {
        Path folder = Files.createDirectories(run.resolve("parts/" + part + "/20260101T000000Z-run"));
        String forks = "";
        for (int round = 0; round < 2; round++) {
            forks += (round == 0 ? "" : ", ")
                    + String.format(
                            "{\"index\": %d, \"round\": %d, \"file\": \"jmh/00%d.json\", \"benchmark\": \"B.b\", \"status\": \"OK\"}",
                            round, round, round);
        }
        Files.writeString(
                folder.resolve("manifest.json"),
                String.format(
                        "{\"schema\": \"fizeau.manifest/3\", \"complete\": %s, \"startedAt\": \"2026-01-01T00:0%d:00Z\","
                                + " \"host\": {\"hostName\": \"n%d\"}, \"rounds\": {\"planned\": 2, \"finished\": 2}, \"forks\": [%s]}",
                        isComplete, part, part, forks));
    }

    @Test
    void shouldMergePartsAndRenumberRounds() throws IOException {
        writePart(2, true);
        writePart(0, true);
        writePart(1, true);
        RunParts parts = new RunParts(RunFiles.open(run));

        Manifest merged = RunReader.read(run).manifest();
        assertThat(parts.completeCount()).isEqualTo(3);
        assertThat(merged.complete()).isTrue();
        assertThat(merged.startedAt()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(merged.rounds()).isEqualTo(new RoundCounts(6, 6, 0));
        assertThat(merged.forks()).extracting(ForkEntry::index).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(merged.forks()).extracting(ForkEntry::round).containsExactly(0, 1, 2, 3, 4, 5);
        assertThat(merged.forks().get(3).file()).isEqualTo("parts/1/20260101T000000Z-run/jmh/001.json");
        assertThat(merged.forks().get(3).notes()).containsEntry(Notes.PART, "1").containsEntry(Notes.PART_HOST, "n1");
    }

    @Test
    void shouldWarnAboutAMisplacedRunButNotAboutTheManifestOfAServersHost() throws IOException {
        writePart(0, true);
        for (String directory : List.of("parts/0/20260101T000000Z-run/remote", "parts/misplaced")) {
            Files.writeString(Files.createDirectories(run.resolve(directory)).resolve("manifest.json"), "{}");
        }
        RunFiles files = RunFiles.open(run);

        assertThat(new RunParts(files).startedCount()).isEqualTo(1);
        assertThat(files.ignored().lines())
                .containsExactly("ignored parts/misplaced/manifest.json (not in parts/NUMBER/RUN)");
    }

    @Test
    void shouldReportIncompleteParts() throws IOException {
        writePart(0, true);
        writePart(1, false);
        RunParts parts = new RunParts(RunFiles.open(run));

        assertThat(parts.startedCount()).isEqualTo(2);
        assertThat(RunReader.read(run).manifest().incompleteReason()).isEqualTo("1 of 3 parts are complete");
        assertThat(parts.jobIds()).containsExactly("7", "8");
    }

    @Test
    void shouldMergeWithoutWriting() throws IOException {
        assertThatThrownBy(() -> RunReader.read(run)).hasMessageContaining("has no results yet");
        writePart(0, true);
        assertThat(RunReader.read(run).manifest().forks()).hasSize(2);
        writePart(1, true);
        assertThat(RunReader.read(run).manifest().forks()).hasSize(4);
        assertThat(run.toFile().list()).containsExactlyInAnyOrder("job.json", "parts");
    }

    @Test
    void shouldKeepTheOtherPartsIfOneIsDamaged() throws IOException {
        writePart(0, true);
        writePart(1, true);
        Files.writeString(run.resolve("parts/0/20260101T000000Z-run/manifest.json"), "[]");

        Run read = RunReader.read(run);

        assertThat(read.manifest().forks()).hasSize(2);
        assertThat(read.problems().get(0)).startsWith("parts/0/").contains("names no schema");
    }

    @Test
    void shouldMergeVariantsAndKeepAFailedTckOfAnyPart() {
        for (int part = 0; part < 3; part++) {
            RunFolderBuilder builder =
                    new RunFolderBuilder(run.resolve("parts/" + part + "/run")).transport("udp", "spinning");
            builder.useVariant("a").closed(0, "udp", 100);
            builder.tck(0, part == 1 ? "FAILED" : "PASSED", "");
            builder.useVariant("b").closed(0, "udp", 100).write();
        }

        Run merged = RunReader.read(run);

        assertThat(merged.manifest().comparison().variants())
                .extracting(Variant::name)
                .containsExactly("a", "b");
        assertThat(merged.rows())
                .allMatch(row -> row.forks().size() == 3)
                .extracting(
                        row -> merged.transport(row.key()).orElseThrow().tck().verdict())
                .containsExactly("PASSED", "FAILED");
    }

    @ParameterizedTest
    @CsvSource({"same, true", "rebuilt, false"})
    void shouldMergeTheBenchmarksOfAJarThatStoppedInDifferentRounds(String lastHash, boolean isComplete) {
        for (int part = 0; part < 3; part++) {
            RunFolderBuilder builder = new RunFolderBuilder(run.resolve("parts/" + part + "/run"));
            builder.manifest()
                    .put("topology", JarRows.TOPOLOGY)
                    .putObject("stopping")
                    .put("state", part == 1 ? "TIME_LIMIT" : "RESOLVED");
            for (int round = 0; round < 4 + part; round++) {
                for (String variant : List.of("a", "b")) {
                    builder.useVariant(variant)
                            .fork(
                                    round,
                                    "x.Y.z",
                                    Map.of("@size", "" + part),
                                    "avgt",
                                    "{\"scoreUnit\": \"ns/op\", \"rawData\": [[" + (100 + round) + "]]}");
                }
            }
            ((ObjectNode) builder.manifest().at("/variants/0")).put("codeHash", part == 2 ? lastHash : "same");
            builder.write();
        }

        Run merged = RunReader.read(run);

        assertThat(merged.manifest().complete()).isEqualTo(isComplete);
        assertThat(merged.manifest().rounds()).isEqualTo(new RoundCounts(6, 6, 1));
        assertThat(merged.manifest().stopping().orElseThrow().state()).isEqualTo(StoppingState.TIME_LIMIT);
        assertThat(merged.rows())
                .hasSize(6)
                .allMatch(row -> Validity.of(merged, row).isValid());
    }

    @Test
    void shouldInvalidateOnlyTheBenchmarksOfAnUnfinishedPart() {
        for (int part = 0; part < 2; part++) {
            RunFolderBuilder builder = new RunFolderBuilder(run.resolve("parts/" + part + "/run"));
            builder.manifest().put("topology", JarRows.TOPOLOGY).put("complete", part == 0);
            builder.fork(0, "x.Y.z" + part, Map.of(), "avgt", "{\"scoreUnit\": \"ns/op\", \"rawData\": [[1]]}")
                    .write();
        }

        Run merged = RunReader.read(run);

        assertThat(merged.rows()).map(row -> Validity.of(merged, row).isValid()).containsExactly(true, false);
    }

    @Test
    void shouldKeepOnlyWhatTheJvmsOfAllPartsShare() {
        for (int part = 0; part < 2; part++) {
            RunFolderBuilder builder = new RunFolderBuilder(run.resolve("parts/" + part + "/run"));
            builder.manifest()
                    .withObject("/jvm")
                    .put("collector", part == 0 ? "G1" : "Z")
                    .put("arguments", "-Da=1 -Db=" + part);
            builder.useVariant("a").closed(0, "tcp-nio", 8000).write();
        }

        Manifest merged = RunReader.read(run).manifest();

        assertThat(merged.jvm())
                .isEqualTo(Map.of("javaVersion", "17.0.15", "arguments", "-Da=1"))
                .isEqualTo(merged.comparison().variants().get(0).jvm());
    }

    @Test
    void shouldRejectRunWithoutParts() throws IOException {
        Files.delete(run.resolve("job.json"));

        assertThatThrownBy(() -> new RunParts(RunFiles.open(run)))
                .isInstanceOf(ResultsException.class)
                .hasMessageContaining("--slurm");
    }
}
