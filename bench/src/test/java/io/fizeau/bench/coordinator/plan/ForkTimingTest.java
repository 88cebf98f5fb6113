package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkTimingTest {
    private static final Experiment ROUND_TRIP = Experiment.ofSuites()
            .with(ExperimentKeys.SUITES, List.of("roundtrip"))
            .with(ExperimentKeys.TRANSPORTS, List.of("tcp-nio"))
            .with(ExperimentKeys.WARMUP, Duration.ofSeconds(3));

    @Test
    void shouldAdaptTheWarmUpUnlessTheUserFixesIt() {
        assertThat(timing("-r", "2s").warmUpLimit()).hasSeconds(30);
        assertThat(timing("-wi", "3").warmUpLimit()).isZero();
        assertThat(timing("-w", "1s").warmUpLimit()).isZero();
    }

    @Test
    void shouldAddUpTheTimesOfAFork() {
        assertThat(timing("-r", "5s").estimate()).isEqualTo(ForkTiming.JIT_WARM_UP_ESTIMATE.plusSeconds(8));
        assertThat(timing("-wi", "2", "-w", "500ms", "-i", "3", "-r", "5s").estimate())
                .isEqualTo(ForkTiming.JIT_WARM_UP_ESTIMATE.plusSeconds(16));
        assertThat(timing("-w", "2s", "-r", "1s").estimate()).hasSeconds(3);
    }

    /** Eleven messages beyond p99.99 are 110,000 in all. */
    @ParameterizedTest
    @CsvSource({
        "p99.99=1ms, 1k, 110",
        "p99.9=1ms, 200, 55",
        "p99.99=1ms, 100k, 30",
        "max=1ms, 1k, 30",
        "p99.9=1ms p99.99=9ms, 100, 110",
        "p99.99=1ms, 10, 30"
    })
    void shouldMeasureEnoughMessagesForALimitUnlessThatTakesTooLong(String limit, String rate, long seconds) {
        Experiment experiment = ROUND_TRIP
                .with(ExperimentKeys.SUITES, List.of("openloop"))
                .with(ExperimentKeys.ROUNDS, 4)
                .with(ExperimentKeys.RATES, List.of(rate))
                .with(ExperimentKeys.SLO, SloLimit.parse(List.of(limit.split(" "))));

        assertThat(timing(experiment).measuredTime().multipliedBy(4).toSeconds())
                .isEqualTo(seconds);
        assertThat(timing(experiment.with(ExperimentKeys.DURATION, Duration.ofSeconds(8)))
                        .measuredTime())
                .hasSeconds(2);
    }

    @Test
    void shouldNameTheTimeOfALimitThatItDoesNotPlan() {
        Experiment experiment = ROUND_TRIP
                .with(ExperimentKeys.SUITES, List.of("openloop"))
                .with(ExperimentKeys.RATES, List.of("100"))
                .with(ExperimentKeys.SLO, SloLimit.parse(List.of("p99.9=1ms", "p99.99=9ms")));

        assertThat(Plans.plan(experiment, Plans.HOST).notes())
                .singleElement()
                .asString()
                .startsWith("p99.99 needs --duration 1101s");
    }

    @Test
    void shouldMeasureEnoughRoundTripsOfALinkForALimit() {
        Experiment experiment = ROUND_TRIP
                .with(ExperimentKeys.ROUNDS, 4)
                .with(ExperimentKeys.IMPAIR, List.of("delay=5ms"))
                .with(ExperimentKeys.SLO, SloLimit.parse(List.of("p99.9=20ms")));

        assertThat(timing(experiment).measuredTime().multipliedBy(4).dividedBy(Duration.ofMillis(10)))
                .isBetween(11_000L, 12_000L);
    }

    @Test
    void shouldExpectALongerWarmUpOfLargeMessages() {
        assertThat(estimate("1MiB").minus(estimate("32")))
                .isGreaterThan(estimate("64KiB").minus(estimate("32")).multipliedBy(10));
    }

    private static Duration estimate(String size) {
        return Plans.plan(ROUND_TRIP.with(ExperimentKeys.SIZES, List.of(size)), Plans.HOST)
                .schedule()
                .estimatedDuration();
    }

    private static ForkTiming timing(String... jmh) {
        return timing(ROUND_TRIP.withJmh(List.of(jmh)));
    }

    private static ForkTiming timing(Experiment experiment) {
        SuitePlan plan = Plans.plan(experiment, Plans.HOST);
        return plan.timing(plan.rows().get(0));
    }
}
