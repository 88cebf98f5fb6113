package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmhScoresTest {
    private static final String SECONDARY = "{\"%s\": {\"score\": %s, \"scoreUnit\": \"%s\", \"rawData\": %s}}";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gc.alloc.rate.norm | B/op   | 8   | [[0, 0, 24], [0, 0, 24], [0, 0, 24]] | 8
            gc.alloc.rate.norm | B/op   | 4   | [[12, 12, 12], [0, 0, 0], [0, 0, 0]] | 12
            gc.count           | counts | 24  | [[0, 0, 12], [0, 0, 12], [0, 0, 0]]  | 12
            gc.time            | ms     | 180 | [[90], [], [90]]                     | 90
            gc.churn           | MB/sec | 2   | [[9], [9], []]                       | 3
            mempool.total.used | KiB    | 7   | [[1, 2, 3], [4, 7, 5], [1, 1, 2]]    | 3
            fewest             | items  | 1   | [[5, 2, 3], [4, 7, 5], [1, 2, 2]]    | 1
            cycles:u           | #/op   | 31  | [[], [], []]                         | 31
            """)
    void shouldGiveARowTheScoreOfJmh(String label, String unit, double score, String rawData, double ofFirstFork)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("jmh.json"), """
                [{"benchmark": "p.Work.run", "mode": "avgt", "secondaryMetrics": %s,
                  "primaryMetric": {"score": 1, "scoreUnit": "ns/op", "rawData": [[1, 1, 1], [1, 1, 1], [1, 1, 1]]}}]
                """.formatted(SECONDARY.formatted(label, score, unit, rawData)));
        Row row = RunReader.read(file).rows().get(0);

        RowMetric metric = RowMetrics.find(row, label).orElseThrow();

        assertThat(RowMetrics.value(row, metric.metric()).value()).isEqualTo(score);
        assertThat(RowMetrics.ofProfilers(row)).containsExactly(metric.metric());
        assertThat(metric.valueIn(row.forks().get(0))).isEqualTo(ofFirstFork);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gc.count | counts | 12 | [[0, 0, 12]]
            cycles:u | #/op   | 31 | [[]]
            """)
    void shouldGiveASuiteTheScoreOfAProfiler(String label, String unit, double score, String rawData) {
        RunFolderBuilder run = new RunFolderBuilder(folder);
        for (int round = 0; round < 2; round++) {
            run.fork(
                    round,
                    RunFolderBuilder.ONE_WAY,
                    Map.of("transport", "tcp-nio", "messageBytes", "32"),
                    "thrpt",
                    "{\"score\": 1, \"scoreUnit\": \"ops/s\", \"rawData\": [[1, 1, 1]]}",
                    SECONDARY.formatted(label, score, unit, rawData));
        }
        Row row = RunReader.read(run.write()).rows().get(0);

        assertThat(row.suite()).isPresent();
        assertThat(RowMetrics.value(
                                row, RowMetrics.find(row, label).orElseThrow().metric())
                        .value())
                .isEqualTo(score);
    }
}
