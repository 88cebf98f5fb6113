package io.fizeau.validation;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.jmh.IterationMetrics;
import java.time.Duration;
import java.util.List;

/**
 * A check against coordinated omission, with a server that stalls for 200 ms in every 1.2 s. In an open loop, a sixth
 * of the messages arrive during a stall and wait for its remainder, uniformly from 0 to 200 ms. The p-quantile is
 * therefore {@code 200 ms * (1 - 6 * (1 - p))}, plus the time that the server needs for the messages ahead. A closed loop sends nothing during a stall, and sees only one slow
 * message per stall.
 */
final class StallingServerSelfTest extends SelfTest {
    private static final String SERVICE = "stall:200ms/1200ms";
    private static final int RATE_PER_SECOND = 2_000;
    private static final double STALL_MS = 200;
    private static final double PERIOD_MS = 1_200;
    private static final double TOLERANCE_MS = 3;
    private static final double[] PERCENTILES = {90, 99, 99.9};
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

    StallingServerSelfTest() {
        super("stall", "a server that stalls 200 ms in every 1.2 s, at 2 000/s", Duration.ofSeconds(33));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final Experiment openLoop =
                SelfTestExperiments.openLoop(RATE_PER_SECOND, "arrivals=constant", "service=" + SERVICE);
        final LatencyDistribution responseTimes = runner.run(name() + "-open", openLoop, PERIOD, OPEN_LOOP_DURATION)
                .fork()
                .latency(IterationMetrics.RESPONSE);
        final Experiment closedLoop =
                SelfTestExperiments.closedLoop(SelfTestFixtures.TRANSPORT, "service=" + SERVICE + ",none");
        final SelfTestRun run = runner.run(name() + "-closed", closedLoop, PERIOD, CLOSED_LOOP_DURATION);
        final LatencyDistribution stalled = run.fork("service", SERVICE).latency(IterationMetrics.SERVICE);
        final LatencyDistribution baseline = run.fork("service", "none").latency(IterationMetrics.SERVICE);
        final double stalledUs = stalled.percentileNs(99) / NS_PER_US;
        final double baselineUs = baseline.percentileNs(99) / NS_PER_US;
        final double rttMs = baseline.percentileNs(50) / NS_PER_MS;
        return List.of(
                evaluateOpenLoop(responseTimes, PERCENTILES[0], rttMs),
                evaluateOpenLoop(responseTimes, PERCENTILES[1], rttMs),
                evaluateOpenLoop(responseTimes, PERCENTILES[2], rttMs),
                Expectation.within(0, CLOSED_LOOP_TOLERANCE_US, "us")
                        .withSensitivity(StallSensitivity.ROBUST)
                        .evaluate(
                                name(),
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

    private SelfTestOutcome evaluateOpenLoop(
            final LatencyDistribution responseTimes, final double percentile, final double rttMs) {
        final double minMs = expectedMs(percentile);
        // The server first drains the messages that arrived earlier in the stall, and needs at most one RTT for each.
        final double maxMs = minMs + (STALL_MS - minMs) * RATE_PER_SECOND / 1e3 * rttMs;
        return Expectation.between(minMs, maxMs, TOLERANCE_MS, "ms")
                .withSensitivity(StallSensitivity.LONG_LATENCY)
                .evaluate(
                        name(),
                        "open p" + Expectation.format(percentile, ""),
                        responseTimes.percentileNs(percentile) / NS_PER_MS,
                        "");
    }
}
