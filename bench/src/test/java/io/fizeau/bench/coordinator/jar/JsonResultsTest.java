package io.fizeau.bench.coordinator.jar;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
}
