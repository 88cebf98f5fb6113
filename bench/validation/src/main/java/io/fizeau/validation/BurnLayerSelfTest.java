package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.List;

/**
 * A self-test that checks that a layer which spins for 500 ns longer in each send raises the median round-trip time by that
 * amount. It is an ordinary comparison of two transports in time-sliced forks, and reads the stored results.
 *
 * <p>The test uses {@code inproc}, whose round-trip time is shorter than the added delay.
 */
final class BurnLayerSelfTest extends SelfTest {
    private static final int SPIN_NS = 500;
    /** Without any delay, a request would also wait until the server has finished with the previous one. */
    private static final int BASELINE_SPIN_NS = 500;

    private static final int TOLERANCE_NS = 50;
    private static final String SPEC = "inproc+burn?" + BurnLayer.SPIN_NS_OPTION.name() + '=';
    /** The cache lines of a connection's rings change its RTT by up to 60 ns, so several forks are sampled. */
    private static final int FORK_PAIRS = 10;

    BurnLayerSelfTest() {
        super("burn", "a layer that spins for " + SPIN_NS + " ns in each send", Duration.ofSeconds(80));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final String baseline = SPEC + BASELINE_SPIN_NS;
        final String candidate = SPEC + (BASELINE_SPIN_NS + SPIN_NS);
        final Experiment experiment = SelfTestExperiments.closedLoop(baseline)
                .with(TRANSPORTS, List.of(baseline, candidate))
                .with(ROUNDS, FORK_PAIRS)
                .without(NO_SLICES);
        final SelfTestResults results =
                SelfTestResults.of(runner.run(name(), experiment, "-r", "300ms").folder());
        final double baselineNs = results.value(baseline, Metrics.P50);
        return List.of(Expectation.within(SPIN_NS, TOLERANCE_NS, "ns")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(
                        name(),
                        "increase of the closed-loop p50 over inproc",
                        results.value(candidate, Metrics.P50) - baselineNs,
                        "over " + FORK_PAIRS + " rounds, from " + Expectation.format(baselineNs, "ns")));
    }
}
