package io.fizeau.studies.balancing.validation;

import com.google.auto.service.AutoService;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.validation.Expectation;
import io.fizeau.validation.SelfTest;
import io.fizeau.validation.SelfTestExperiments;
import io.fizeau.validation.SelfTestOutcome;
import io.fizeau.validation.SelfTestRunner;
import io.fizeau.validation.StallSensitivity;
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
        final Experiment experiment = SelfTestExperiments.overTcp(
                "BalancingBenchmark.balanced", "policy=two-choices", "load=0.9", "service=exponential:50ms");
        final var fork =
                runner.run(name(), experiment, WARM_UP_TIME, MEASUREMENT_TIME).fork();
        return List.of(Expectation.withinPercent(fork.metric("balancing:expected") / NS_PER_MS, TOLERANCE_PERCENT, "ms")
                .withSensitivity(StallSensitivity.PROPORTIONAL)
                .evaluate(
                        name(),
                        "mean, by queueing model",
                        fork.metric("balancing:mean") / NS_PER_MS,
                        "the model has the same arrivals, choices and service times"));
    }
}
