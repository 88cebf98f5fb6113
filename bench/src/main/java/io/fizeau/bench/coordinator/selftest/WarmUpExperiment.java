package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
import io.fizeau.bench.jmh.LatencyFigures;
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
 * A comparison of the quick profile's round-trip p50 with that of the same fork 30 s later. The reference is the range
 * of ten iterations, because the host's speed changes within a fork. Stateless.
 */
final class WarmUpExperiment extends SelfTest {
    /** The prefix of the names; the transport follows. */
    static final String NAME = "warm-up";

    private static final int WARM_SECONDS = 30;
    private static final int REFERENCE_SECONDS = 10;
    private static final Duration PLANNED_TIME = Duration.ofSeconds(48);
    private static final double TOLERANCE_PERCENT = 10;
    private static final double NS_PER_US = 1e3;
    private static final String METRIC = "raw p50 RTT";

    private final String transport;

    WarmUpExperiment(final String transport) {
        super(NAME + '/' + transport, "p50 of the quick profile compared with 30 s of warm-up", PLANNED_TIME);
        this.transport = transport;
    }

    /** Returns an experiment for each registered transport that runs between processes. */
    static List<SelfTest> forAllTransports() {
        final Transports registry = Transports.installed();
        return registry.transports().keySet().stream()
                .filter(name -> registry.resolve(name).guarantees().has(Guarantee.CROSSES_PROCESSES))
                .<SelfTest>map(WarmUpExperiment::new)
                .toList();
    }

    @Override
    public List<Outcome> run(final SelfTestRunner runner) {
        final ConfiguredTransport configured = Transports.installed().resolve(transport);
        if (!configured.availability().isAvailable()) {
            return List.of(
                    Outcome.skipped(name(), METRIC, configured.availability().reason()));
        }
        final Row row = ForkSeries.closed(transport, 1);
        final JmhArguments jmh =
                JmhArguments.parse(List.of("-i", Integer.toString(WARM_SECONDS + REFERENCE_SECONDS), "-r", "1s"));
        final List<IterationResult> iterations = runner.run(NAME + '-' + transport, List.of(row), 1, jmh)
                .first(row)
                .iterations();
        // Stalls hardly move a median, so they must not excuse a failure.
        runner.forgetNoise();
        final IterationResult quick = iterations.get(0);
        return List.of(judge(
                p50Us(quick),
                WarmUpMetrics.isUnsettled(score(quick, WarmUpMetrics.TIMED_OUT), score(quick, WarmUpMetrics.JIT)),
                iterations.stream()
                        .skip(WARM_SECONDS)
                        .mapToDouble(WarmUpExperiment::p50Us)
                        .toArray()));
    }

    Outcome judge(final double quickUs, final boolean isMarked, final double[] warmUs) {
        final double[] sortedUs = Arrays.stream(warmUs).sorted().toArray();
        final String ratio = Expectation.text(quickUs / sortedUs[sortedUs.length / 2], "") + " times the warm median";
        final Outcome outcome = Expectation.betweenWithPercent(
                        sortedUs[0], sortedUs[sortedUs.length - 1], TOLERANCE_PERCENT, "us")
                .judge(name(), METRIC, quickUs, isMarked ? ratio + ", marked as unsettled" : ratio);
        if (outcome.verdict() == Outcome.Verdict.OK) {
            return outcome;
        }
        if (isMarked) {
            return outcome.undetermined("the mark warns of this");
        }
        return quickUs < sortedUs[0] ? outcome.undetermined("the host or the JVM became slower") : outcome;
    }

    private static double p50Us(final IterationResult iteration) {
        final LatencyResult service =
                (LatencyResult) iteration.getSecondaryResults().get(LatencyFigures.SERVICE);
        return service == null ? Double.NaN : service.distribution().percentileNs(50) / NS_PER_US;
    }

    private static double score(final IterationResult iteration, final String label) {
        return iteration.getSecondaryResults().containsKey(label)
                ? iteration.getSecondaryResults().get(label).getScore()
                : Double.NaN;
    }
}
