package io.fizeau.studies.balancing;

import com.google.auto.service.AutoService;
import io.fizeau.bench.coordinator.selftest.Expectation;
import io.fizeau.bench.coordinator.selftest.ForkSeries;
import io.fizeau.bench.coordinator.selftest.SelfTest;
import io.fizeau.bench.coordinator.selftest.SelfTestOutcome;
import io.fizeau.bench.coordinator.selftest.SelfTestRunner;
import io.fizeau.bench.coordinator.selftest.StallSensitivity;
import io.fizeau.bench.engine.PlannedRow;
import java.time.Duration;
import java.util.List;

/**
 * A self-test that sends real requests to ten simulated servers, which use no CPU. It compares the mean response
 * time with a queueing model that has the same arrivals, server choices and service times.
 */
@AutoService(SelfTest.class)
public final class BalancingSelfTest extends SelfTest {
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(3);
    private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(10);
    private static final double TOLERANCE_PERCENT = 5;
    private static final double NS_PER_MS = 1e6;

    /** Creates the self-test. */
    public BalancingSelfTest() {
        super("balancing", "ten simulated servers, two choices for each request, load 0.9", Duration.ofSeconds(16));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final PlannedRow row =
                ForkSeries.overTcp(BalancingBenchmark.class, "balanced", "policy=two-choices", "load=0.9");
        final var fork = runner.run(ForkSeries.singleFork(name(), row, WARM_UP_TIME, MEASUREMENT_TIME))
                .firstFork(row);
        return List.of(Expectation.withinPercent(fork.metric("balancing:expected") / NS_PER_MS, TOLERANCE_PERCENT, "ms")
                .withSensitivity(StallSensitivity.MEAN_LATENCY)
                .evaluate(
                        name(),
                        "mean, by queueing model",
                        fork.metric("balancing:mean") / NS_PER_MS,
                        "the model has the same arrivals, choices and service times"));
    }
}
