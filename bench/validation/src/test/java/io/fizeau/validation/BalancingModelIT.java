package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.metric;

import io.fizeau.results.run.ForkResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Sends real requests to ten simulated servers, which use no CPU. Compares the mean response time with a queueing model
 * that has the same arrivals, server choices and service times.
 */
class BalancingModelIT extends KnownAnswers {
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(3);
    private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(10);
    private static final double TOLERANCE_PERCENT = 5;
    private static final double NS_PER_MS = 1e6;

    @Test
    void shouldAgreeWithTheQueueingModel() throws Exception {
        verify(this::measure);
    }

    private List<KnownAnswerOutcome> measure() throws Exception {
        final ForkResult fork = runOnce(
                        "--suites balancing --transports " + TCP + " --sizes " + MESSAGE_BYTES,
                        times(WARM_UP_TIME, MEASUREMENT_TIME)
                                + " -p policy=two-choices -p load=0.9 -p service=exponential:50ms")
                .onlyFork();
        return List.of(
                Expectation.withinPercent(metric(fork, "balancing:expected") / NS_PER_MS, TOLERANCE_PERCENT, "ms")
                        .withSensitivity(StallSensitivity.PROPORTIONAL)
                        .evaluate("mean, by queueing model", metric(fork, "balancing:mean") / NS_PER_MS, ""));
    }
}
