package io.fizeau.bench.common.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each trace has 3,000 rows in three seconds. */
class TraceTimesTest {
    private static final long SECOND_NS = 1_000_000_000;

    @TempDir
    Path directory;

    @Test
    void shouldFindTheRateAndTheResolutionOfAnAccessLog() throws IOException {
        TraceStatistics log = trace(row -> Math.floorDiv(row, 1_000), 0).statistics();

        assertThat(log.ratePerSecond()).isEqualTo(1_000);
        assertThat(log.resolutionNs()).isEqualTo(SECOND_NS);
        assertThat(log.isCoarse()).isTrue();
        assertThat(trace(row -> row / 1e3, 0).statistics().isCoarse()).isFalse();
    }

    @Test
    void shouldFindTheResolutionDespiteOutliersAndRoundingErrors() throws IOException {
        assertThat(trace(row -> row == 599 ? 5.999871 : Math.floorDiv(row, 100), 0)
                        .statistics()
                        .resolutionNs())
                .isEqualTo(SECOND_NS);
        assertThat(trace(row -> Math.floorDiv(row, 100) * 0.1 + Math.floorDiv(row, 100) % 3 * 1e-7, 0)
                        .statistics()
                        .resolutionNs())
                .isEqualTo(SECOND_NS / 10);
    }

    @Test
    void shouldSpreadEqualTimesOverTheResolution() throws IOException {
        ReplayTrace spread = trace(row -> Math.floorDiv(row, 1_000), SECOND_NS);

        assertThat(IntStream.range(0, 3_000)).allMatch(row -> Math.abs(spread.offsetNs(row, 1_000) - row * 1e6) < 2);
    }

    @Test
    void shouldExcuseOnlyTheBacklogOfAFinalBurst() throws IOException {
        assertThat(trace(row -> row < 2_000 ? row * 1.5e-3 : 3, 0).backlogAtMeanRate(3_000, 3 * SECOND_NS, 1_000))
                .isBetween(990L, 1_000L);
        assertThat(trace(row -> row / 1e3, 0).backlogAtMeanRate(3_000, 3 * SECOND_NS, 1_000))
                .isZero();
    }

    private ReplayTrace trace(IntToDoubleFunction seconds, long spreadNs) throws IOException {
        Path csv = Files.write(
                Files.createTempFile(directory, "trace", ".csv"),
                IntStream.range(0, 3_000)
                        .mapToObj(row -> seconds.applyAsDouble(row) + ",200,4096")
                        .toList());
        Path records = Files.createTempFile(directory, "trace", ".bin");
        String param;
        try (OutputStream out = Files.newOutputStream(records)) {
            param = TraceParser.parse(csv, spreadNs, out).workloadParam();
        }
        return ReplayTrace.map(records, param);
    }
}
