package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.StoredProfile;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class FlameGraphSectionTest {
    private static final Path FIXTURE = Path.of("src/test/resources/runs/20260102T030405Z-fixture");

    @TempDir
    Path directory;

    /** Copies the fixture, and adds a server profile of 1000 messages to its first row. */
    private Path runWith(String stacks) throws IOException {
        Path run = directory.resolve("run");
        try (Stream<Path> files = Files.walk(FIXTURE)) {
            for (Path file : files.toList()) {
                Files.copy(file, run.resolve(FIXTURE.relativize(file)));
            }
        }
        RowKey row = RunReader.read(run).rows().get(0).key();
        Files.createDirectory(run.resolve("profiles"));
        Map<String, Object> server =
                Map.of("profiler", "JFR", "nsPerSample", 1, "contextSwitches", 2_000, "allocatedBytes", 48_000);
        new ObjectMapper()
                .writeValue(
                        run.resolve("profiles/000.json").toFile(),
                        Map.of(
                                "schema",
                                StoredProfile.SCHEMA,
                                "benchmark",
                                row.benchmark(),
                                "params",
                                row.params(),
                                "messages",
                                1_000,
                                "sides",
                                Map.of("server", server)));
        Files.writeString(run.resolve("profiles/000-server.collapsed"), stacks);
        return run;
    }

    private static String report(Path run) {
        return RunReport.of(RunEvaluation.of(RunReader.read(run)), "test").html();
    }

    @Test
    void shouldShowCostsPerMessageAndEscapeTheFramesOfAPackedRun() throws IOException {
        Path zip = directory.resolve("packed.zip");
        RunFiles.open(runWith("[work];a.B.c_[j];\"><img src=x> 2000000\n[empty polls];a.B.c_[j] 5000000\n"))
                .pack(zip);

        assertThat(report(zip))
                .contains(
                        "2.00 us of work, 5.00 us of empty polls, 2.00 context switches, 48 B allocated",
                        "&quot;&gt;&lt;img")
                .doesNotContain("<img");
    }

    @ParameterizedTest
    @CsvSource({"2900000, false", "3100000, true"})
    void shouldWarnIfAProfileHasFarMoreCpuTimeThanTheMeasurement(long totalNs, boolean isInflated) throws IOException {
        Path run = runWith("[work];a.B.c_[j] " + totalNs + '\n');
        ObjectMapper json = new ObjectMapper();
        try (Stream<Path> forks = Files.list(run.resolve("jmh"))) {
            for (Path fork : forks.toList()) {
                JsonNode result = json.readTree(fork.toFile());
                for (String metric : List.of("client:cpu.norm", "server:cpu.norm")) {
                    result.get(0)
                            .withObject("/secondaryMetrics")
                            .putObject(metric)
                            .put("score", 1_000)
                            .put("scoreUnit", "ns/op")
                            .putArray("rawData")
                            .addArray()
                            .add(1_000);
                }
                json.writeValue(fork.toFile(), result);
            }
        }

        String text = OutputFormat.TEXT.render(RunTable.of(RunReader.read(run)), false);

        assertThat(text.contains("inflated")).as(text).isEqualTo(isInflated);
    }

    @Test
    void shouldBoundTheSizeOfAGraph() throws IOException {
        String stacks = IntStream.range(0, 300)
                .mapToObj(i -> "[work];" + ("f" + i + ';').repeat(2_000) + "leaf 1\n")
                .collect(Collectors.joining());

        assertThat(report(runWith(stacks))).contains("class=\"flame\"").hasSizeLessThan(600_000);
    }

    @ParameterizedTest
    @CsvSource({
        "'[work];a -1\n', 1, line 1 is not a collapsed stack",
        "'[work];a 1', 1, is truncated",
        "x, 2000000, longer than 1 MiB"
    })
    void shouldReportADamagedProfileAndKeepTheResults(String text, int count, String problem) throws IOException {
        assertThat(report(runWith(text.repeat(count))))
                .contains(problem, "id=\"results\"")
                .doesNotContain("class=\"flame\"");
    }
}
