package io.fizeau.validation;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.metric.WarmUpMetrics;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.openjdk.jmh.results.IterationResult;

/**
 * A self-test that compares the round-trip p50 after the quick preset's warm-up with the p50 of the same fork 30 s
 * later. The expected value is the range over ten iterations, because the host's speed changes within a fork.
 * Stateless.
 */
final class WarmUpSelfTest extends SelfTest {
    /** The prefix of the self-test's name. The transport's name is appended to it. */
    static final String NAME_PREFIX = "warm-up";

    private static final int LONG_WARM_UP_SECONDS = 30;
    private static final int BASELINE_SECONDS = 10;
    private static final Duration PLANNED_TIME = Duration.ofSeconds(48);
    private static final double TOLERANCE_PERCENT = 10;
    private static final double NS_PER_US = 1e3;
    private static final String METRIC = "p50 RTT";

    private final String transport;

    WarmUpSelfTest(final String transport) {
        super(NAME_PREFIX + '/' + transport, "p50 of the quick preset compared with 30 s of warm-up", PLANNED_TIME);
        this.transport = transport;
    }

    /** Returns a self-test for each registered transport that runs between processes. */
    static List<SelfTest> forAllTransports() {
        final Transports registry = Transports.installed();
        return registry.transports().keySet().stream()
                .filter(name -> registry.resolve(name).guarantees().has(Guarantee.CROSSES_PROCESSES))
                .<SelfTest>map(WarmUpSelfTest::new)
                .toList();
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final ConfiguredTransport configuredTransport = Transports.installed().resolve(transport);
        if (!configuredTransport.availability().isAvailable()) {
            return List.of(SelfTestOutcome.skipped(
                    name(), METRIC, configuredTransport.availability().reason()));
        }
        final Experiment experiment = SelfTestExperiments.closedLoop(transport);
        final String iterationCount = Integer.toString(LONG_WARM_UP_SECONDS + BASELINE_SECONDS);
        final List<IterationResult> iterations = runner.run(
                        NAME_PREFIX + '-' + transport, experiment, "-i", iterationCount, "-r", "1s")
                .fork()
                .iterations();
        final IterationResult firstIteration = iterations.get(0);
        return List.of(evaluate(
                p50Us(firstIteration),
                WarmUpMetrics.isUnsettled(
                        score(firstIteration, WarmUpMetrics.TIMED_OUT), score(firstIteration, WarmUpMetrics.JIT)),
                iterations.stream()
                        .skip(LONG_WARM_UP_SECONDS)
                        .mapToDouble(WarmUpSelfTest::p50Us)
                        .toArray()));
    }

    SelfTestOutcome evaluate(final double quickUs, final boolean isUnsettled, final double[] warmUs) {
        final double[] sortedUs = Arrays.stream(warmUs).sorted().toArray();
        final String ratio = Expectation.format(quickUs / sortedUs[sortedUs.length / 2], "") + " times the warm median";
        final SelfTestOutcome outcome = Expectation.betweenWithinPercent(
                        sortedUs[0], sortedUs[sortedUs.length - 1], TOLERANCE_PERCENT, "us")
                .evaluate(name(), METRIC, quickUs, isUnsettled ? ratio + ", marked as unsettled" : ratio);
        // The harness is wrong only if the early p50 is too high and it did not report that.
        return outcome.isFailed() && (isUnsettled || quickUs < sortedUs[0])
                ? outcome.withVerdict(
                        SelfTestVerdict.OK, isUnsettled ? "reported by the harness" : "faster, so not cold")
                : outcome;
    }

    private static double p50Us(final IterationResult iteration) {
        final LatencyResult service =
                (LatencyResult) iteration.getSecondaryResults().get(IterationMetrics.SERVICE);
        return service == null ? Double.NaN : service.distribution().percentileNs(50) / NS_PER_US;
    }

    private static double score(final IterationResult iteration, final String label) {
        return iteration.getSecondaryResults().containsKey(label)
                ? iteration.getSecondaryResults().get(label).getScore()
                : Double.NaN;
    }
}
