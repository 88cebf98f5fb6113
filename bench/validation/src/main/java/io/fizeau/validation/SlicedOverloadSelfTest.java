package io.fizeau.validation;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PLUGIN;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.validation.fault.FaultPlugin;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Checks that time slicing does not hide overload. A black-box plug-in needs 600 us for each send, and is offered a
 * message every 500 us. Without slicing, its queue grows during the whole measurement. With slicing, every slice would
 * start with an empty queue.
 */
final class SlicedOverloadSelfTest extends SelfTest {
    private static final String TRANSPORT = "tcp-nio+fault?action=spin&us=600";

    private static final double MEDIAN_MESSAGE = 1_000;
    private static final double INTERVAL_MS = 0.5;
    private static final double SPIN_MS = 0.6;

    /** The time per message differs between the first 1,000 messages and the whole iteration. */
    private static final double TOLERANCE_PERCENT = 20;

    SlicedOverloadSelfTest() {
        super(
                "sliced-overload",
                "a plug-in that cannot sustain the offered rate, in time slices",
                Duration.ofSeconds(30));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        try (FaultPlugin plugin = new FaultPlugin()) {
            final Experiment experiment = SelfTestExperiments.openLoop(2_000)
                    .with(PLUGIN, List.of(plugin.directory().toString()))
                    .with(TRANSPORTS, List.of(TRANSPORT, SelfTestFixtures.TRANSPORT))
                    .without(NO_SLICES);
            final SelfTestForkResult fork = runner.run(name(), experiment, "-wi", "2", "-w", "500ms", "-r", "1s")
                    .fork("transport", TRANSPORT);
            final double medianMs = fork.latency(IterationMetrics.RESPONSE).percentileNs(50) / 1e6;
            // Message n waits n times the excess of the time per message, which includes the transport's own cost.
            final double messageMs = 1e3 / fork.minScore();
            return List.of(Expectation.betweenWithinPercent(
                            MEDIAN_MESSAGE * (SPIN_MS - INTERVAL_MS),
                            MEDIAN_MESSAGE * (messageMs - INTERVAL_MS),
                            TOLERANCE_PERCENT,
                            "ms")
                    .withSensitivity(StallSensitivity.LONG_LATENCY)
                    .evaluate(name(), "median response time", medianMs, "a slice alone would show 20 ms"));
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot write a file: " + e.getMessage(), e);
        }
    }
}
