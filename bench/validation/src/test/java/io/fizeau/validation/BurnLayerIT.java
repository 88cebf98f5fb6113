package io.fizeau.validation;

import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.Metrics;
import io.fizeau.validation.fault.FaultPlugin;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that a layer which spins for 500 ns longer in each send raises the median round-trip time by that
 * amount. It is an ordinary comparison of two transports, and reads the stored results.
 *
 * <p>The test uses {@code aeron-ipc}, whose round trip is about as long as the added delay. A change of the host's core-to-core
 * latency adds as much, so both rows must be time-sliced.
 */
class BurnLayerIT extends KnownAnswers {
    private static final int SPIN_NS = 500;
    /** Without any delay, a request would also wait until the server has finished with the previous one. */
    private static final int BASELINE_SPIN_NS = 500;

    private static final int TOLERANCE_NS = 50;
    private static final String SPEC = "aeron-ipc+burn?ns=";
    /** The cache lines of a connection's rings change its RTT by up to 60 ns, so several forks are sampled. */
    private static final int FORK_PAIRS = 10;

    @Test
    void shouldMeasureTheAddedSpinTime() throws Exception {
        verify(this::measure);
    }

    private List<KnownAnswerOutcome> measure() throws Exception {
        final String baseline = SPEC + BASELINE_SPIN_NS;
        final String candidate = SPEC + (BASELINE_SPIN_NS + SPIN_NS);
        final KnownAnswerRun run;
        try (FaultPlugin plugin = new FaultPlugin()) {
            run = run(
                    closedLoop(baseline + ',' + candidate) + " --rounds " + FORK_PAIRS + " --skip-tck -- -r 300ms",
                    "--plugin=" + plugin.directory());
        }
        final double baselineNs = p50Ns(run, baseline);
        return List.of(Expectation.within(SPIN_NS, TOLERANCE_NS, "ns")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(
                        "increase of the closed-loop p50 over aeron-ipc",
                        p50Ns(run, candidate) - baselineNs,
                        "over " + FORK_PAIRS + " rounds, from " + Expectation.format(baselineNs, "ns")));
    }

    private static double p50Ns(final KnownAnswerRun run, final String transport) {
        return RowMetrics.value(run.row("transport", transport), Metrics.P50).value();
    }
}
