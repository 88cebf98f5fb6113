package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the round trips of a plain spec with those of Aeron's default sizes, in one run. */
@Tag("peers")
class AeronDefaultsIT extends DifferentialCases {
    private static final Map<String, String> AERONS_SIZES = Map.of(
            "aeron-ipc", "termLength=64m&mtu=1408",
            "aeron-udp", "termLength=16m&receiveBuffer=128k&sendBuffer=0");

    private static final double LIMIT = 1.5;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of("ipc-64k", () -> check("aeron-ipc", 64 << 10), "udp-1m", () -> check("aeron-udp", 1 << 20));
    }

    @Override
    int drawnCaseCount() {
        return 4;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        check(number % 2 == 1 ? "aeron-ipc" : "aeron-udp", (int) logUniform(random, 32, 1 << 20));
    }

    private void check(String transport, int bytes) throws Exception {
        String reference = transport + '?' + AERONS_SIZES.get(transport);
        CommandResult result = CommandResult.of(
                home,
                "run --rounds 4 --suites roundtrip --transports %s,%s --sizes %d -- -wi 1 -w 1s -i 1 -r 1s"
                        .formatted(transport, reference, bytes));
        Row measured = result.where("transport", transport).row();
        Row expected = result.where("transport", reference).row();
        assertThat(measured.successfulForks()).as(result.text()).hasSize(4).hasSameSizeAs(expected.successfulForks());
        for (Metric metric : List.of(Metrics.P50, Metrics.MEAN, Metrics.P99)) {
            RatioEstimate ratio = RatioEstimate.paired(perFork(expected, metric), perFork(measured, metric));
            System.out.printf("  %s: %.2f (%.2f to %.2f)%n", metric.id(), ratio.ratio(), ratio.low(), ratio.high());
            if (metric.equals(Metrics.P99)) {
                // Its interval is often wide, which must not leave the case undecided.
                assertThat(ratio.low()).isLessThanOrEqualTo(LIMIT);
            } else {
                assertAtMost(ratio, LIMIT);
            }
        }
    }

    private static double[] perFork(Row row, Metric metric) {
        return row.successfulForks().stream()
                .mapToDouble(fork -> RowMetrics.read(row, metric).valueIn(fork))
                .toArray();
    }
}
