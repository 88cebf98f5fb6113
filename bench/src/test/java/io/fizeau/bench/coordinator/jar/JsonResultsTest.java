package io.fizeau.bench.coordinator.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.results.RunResult;

class JsonResultsTest {
    @Test
    void shouldKeepThePooledMeanOfASampledMethod(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("result.json"), """
                [{"benchmark": "x.B.group", "mode": "sample", "threads": 2, "warmupIterations": 1, "warmupTime": "1 s",
                  "primaryMetric": {"scoreUnit": "ms/op", "rawDataHistogram": [[[[1, 900]], [[100, 9]]]]},
                  "secondaryMetrics": {"write": {"score": 1.98, "scoreUnit": "ms/op", "rawData": [[1, 100]]}}}]
                """);

        RunResult result = JsonResults.read(file, new Iterations(2, Duration.ofSeconds(1), 1), new Properties());

        assertThat(Objects.requireNonNull(result.getSecondaryResults().get("write"))
                        .getScore())
                .isEqualTo(1.98);
    }

    @ParameterizedTest
    @CsvSource({"instructions, 31", "gc.time, 90", "gc.churn, 6", "gc.alloc.rate.norm, 8", "peak, 7"})
    void shouldKeepTheScoreOfAProfiler(String label, double score, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("result.json"), """
                [{"benchmark": "x.B.b", "mode": "avgt", "threads": 1, "warmupIterations": 1, "warmupTime": "1 s",
                  "primaryMetric": {"scoreUnit": "ns/op", "rawData": [[1, 1, 1]]},
                  "secondaryMetrics": {
                    "instructions": {"score": 31, "scoreUnit": "#/op", "rawData": [[]]},
                    "gc.time": {"score": 90, "scoreUnit": "ms", "rawData": [[90]]},
                    "gc.churn": {"score": 6, "scoreUnit": "MB/sec", "rawData": [[18]]},
                    "gc.alloc.rate.norm": {"score": 8, "scoreUnit": "B/op", "rawData": [[0, 0, 24]]},
                    "peak": {"score": 7, "scoreUnit": "KiB", "rawData": [[2, 7, 3]]}}}]
                """);

        RunResult result = JsonResults.read(file, new Iterations(3, Duration.ofSeconds(1), 1), new Properties());

        assertThat(Objects.requireNonNull(result.getSecondaryResults().get(label))
                        .getScore())
                .isEqualTo(score);
    }

    @Test
    void shouldRejectATruncatedFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("result.json"), "[{\"benchmark\": \"a");

        assertThatThrownBy(() -> JsonResults.read(file, new Iterations(1, Duration.ofSeconds(1), 1), new Properties()))
                .isInstanceOf(IOException.class);
    }
}
