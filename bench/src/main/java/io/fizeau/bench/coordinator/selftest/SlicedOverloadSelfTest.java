package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.selftest.correction.FaultPlugin;
import io.fizeau.bench.coordinator.selftest.fault.FaultControl;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Checks that time slicing does not hide overload. A black-box plug-in needs 600 us for each send, and is offered a
 * message every 500 us. Without slicing, its queue grows during the whole measurement. With slicing, every slice would
 * start with an empty queue.
 */
final class SlicedOverloadSelfTest extends SelfTest {
    private static final String TRANSPORT = "tcp-nio+fault?action=spin&in=client&us=600&every=1";

    /**
     * The expected median response time. Of the 2,000 messages, message n waits n times 100 us. Every additional 10 us
     * per message, from the transport's own cost or from host stalls, adds 10 ms to the median.
     */
    private static final Expectation EXPECTED_MEDIAN = Expectation.within(175, 75, "ms");

    SlicedOverloadSelfTest() {
        super(
                "sliced-overload",
                "a plug-in that cannot sustain the offered rate, in time slices",
                Duration.ofSeconds(30));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        try (FaultPlugin plugin = new FaultPlugin()) {
            new FaultControl(plugin.controlFile()).reset(false);
            final PlannedRow row = ForkSeries.openLoop("transport=" + TRANSPORT, "rate=2000");
            final ForkSeriesResults results = runner.runSliced(
                    name(),
                    List.of(row, ForkSeries.withoutLayers(row)),
                    JmhArguments.parse(List.of("-wi", "2", "-w", "500ms", "-r", "1s")));
            final double medianMs =
                    results.firstFork(row).latency(IterationMetrics.RESPONSE).percentileNs(50) / 1e6;
            return List.of(EXPECTED_MEDIAN.evaluate(
                    name(), "median response time", medianMs, "a slice alone would show 20 ms"));
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot write a file: " + e.getMessage(), e);
        }
    }
}
