package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.onlyFork;
import static io.fizeau.validation.KnownAnswerRun.percentileNs;

import io.fizeau.results.run.ForkResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A check against coordinated omission, with a server that stalls for 200 ms in every 1.2 s. In an open loop, a sixth
 * of the messages arrive during a stall and wait for its remainder, uniformly from 0 to 200 ms. The p-quantile is
 * therefore {@code 200 ms * (1 - 6 * (1 - p))}, plus the time that the server needs for the messages ahead. A closed loop sends nothing during a stall, and sees only one slow
 * message per stall.
 */
class StallingServerIT extends KnownAnswers {
    private static final String SERVICE = "stall:200ms/1200ms";
    private static final int RATE_PER_SECOND = 2_000;
    private static final double STALL_MS = 200;
    private static final double PERIOD_MS = 1_200;
    private static final double TOLERANCE_MS = 3;
    private static final double HUNDRED = 100;
    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_US = 1e3;
    /**
     * The allowed change of the closed-loop p99: under 1% of the open-loop value, and about one scheduler time slice.
     */
    private static final double CLOSED_LOOP_TOLERANCE_US = 1_000;

    private static final Duration PERIOD = Duration.ofMillis((long) PERIOD_MS);
    private static final Duration OPEN_LOOP_DURATION = PERIOD.multipliedBy(10);
    private static final Duration CLOSED_LOOP_DURATION = PERIOD.multipliedBy(4);

    @Test
    void shouldShowTheStallsOnlyInTheOpenLoop() throws Exception {
        verify(this::measure);
    }

    private List<KnownAnswerOutcome> measure() throws Exception {
        final ForkResult open = runOnce(
                        openLoop(TCP, RATE_PER_SECOND),
                        times(PERIOD, OPEN_LOOP_DURATION) + " -p arrivals=constant -p service=" + SERVICE)
                .onlyFork();
        final KnownAnswerRun closed =
                runOnce(closedLoop(TCP), times(PERIOD, CLOSED_LOOP_DURATION) + " -p service=" + SERVICE + ",none");
        final ForkResult baseline = onlyFork(closed.row("service", "none"));
        final double stalledUs = percentileNs(onlyFork(closed.row("service", SERVICE)), "service", 99) / NS_PER_US;
        final double baselineUs = percentileNs(baseline, "service", 99) / NS_PER_US;
        final double rttMs = percentileNs(baseline, "service", 50) / NS_PER_MS;
        return List.of(
                evaluateOpenLoop(open, 90, rttMs),
                evaluateOpenLoop(open, 99, rttMs),
                evaluateOpenLoop(open, 99.9, rttMs),
                Expectation.within(0, CLOSED_LOOP_TOLERANCE_US, "us")
                        .withSensitivity(StallSensitivity.ROBUST)
                        .evaluate(
                                "change of closed-loop p99",
                                stalledUs - baselineUs,
                                "p99 with stalls " + stalledUs + " us, without " + baselineUs + " us"));
    }

    /** Returns the expected response time at a percentile, if the stalls are the only delay. */
    static double expectedMs(final double percentile) {
        final double stalledFraction = STALL_MS / PERIOD_MS;
        final double tailFraction = (HUNDRED - percentile) / HUNDRED;
        return Math.max(0, STALL_MS * (1 - tailFraction / stalledFraction));
    }

    private static KnownAnswerOutcome evaluateOpenLoop(
            final ForkResult fork, final double percentile, final double rttMs) {
        final String label = "open p" + Expectation.format(percentile, "");
        final double minMs = expectedMs(percentile);
        // The server first drains the messages that arrived earlier in the stall, and needs at most one RTT for each.
        final double maxMs = minMs + (STALL_MS - minMs) * RATE_PER_SECOND / 1e3 * rttMs;
        return Expectation.between(minMs, maxMs, TOLERANCE_MS, "ms")
                .withSensitivity(StallSensitivity.LONG_LATENCY)
                .evaluate(label, percentileNs(fork, "response", percentile) / NS_PER_MS, "");
    }
}
