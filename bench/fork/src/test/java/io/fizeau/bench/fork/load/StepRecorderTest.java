package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.fork.load.StepRecorder.StepLatency;
import io.fizeau.results.run.OfferedRate;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates a server with the constant service time of 1 ms. A surge at the rate r for the time t leaves a backlog of (r - 1000) t. */
class StepRecorderTest {
    private static final long SERVICE_NS = 1_000_000;
    private static final long DEADLINE_NS = 10_000_000_000L;

    @ParameterizedTest
    @CsvSource({
        "500/9s;2k/1s, constant, 1, 1, 2",
        "2k/1s;500/9s, constant, 0, 1, 2",
        "500/3s;2k/1s;500/1s, constant, 1, 1, 2",
        "0/4s;3k/500ms, constant, 1, 1, 1",
        "200/9s;5k/1s, poisson, 1, 4, 5",
        "100/1s;900/1s, constant, 1, 0.001, 0"
    })
    void shouldFindThePeakDelayAndTheDrainTimeOfASurge(
            String steps, String arrivals, int surge, double peakSeconds, double drainSeconds) {
        StepLatency result = simulate(steps, arrivals, Long.MAX_VALUE).stream()
                .filter(step -> step.metrics().index() == surge)
                .findFirst()
                .orElseThrow();

        assertThat(result.latencies().maxNs() / 1e9).isCloseTo(peakSeconds, withinPercentage(5));
        assertThat(result.drainNs() / 1e9).isCloseTo(drainSeconds, withinPercentage(5));
    }

    @Test
    void shouldHaveNoDrainTimeForABacklogThatOutlastsThePeriod() {
        assertThat(simulate("900/2s;2k/1s", "constant", Long.MAX_VALUE))
                .extracting(StepLatency::drainNs)
                .allMatch(drainNs -> drainNs.isNaN());
    }

    @Test
    void shouldCountEachMessageInTheStepOfItsIntendedTime() {
        List<StepLatency> steps = simulate("500/9s;2k/1s", "constant", 6_000);

        assertThat(steps.get(0).latencies().count()).isBetween(4_499L, 4_501L);
        assertThat(steps.get(1).latencies().count()).isBetween(1_999L, 2_001L);
        assertThat(steps.get(0).missingCount()).isBetween(499L, 501L);
        assertThat(steps.get(1).missingCount()).isZero();
        assertThat(steps.get(0).latencies().maxNs()).isGreaterThanOrEqualTo(DEADLINE_NS);
    }

    /** Returns the steps of one period, in the user's order. */
    private static List<StepLatency> simulate(String steps, String arrivals, long responseCount) {
        OfferedRate rate = OfferedRate.parse(steps).orElseThrow();
        SendSchedule schedule = Arrivals.parse(arrivals, rate, 1).newSchedule();
        StepRecorder recorder = new StepRecorder(rate, () -> 0);
        schedule.restart(1);
        long count = 0;
        long freeNs = 0;
        for (long sendNs = schedule.nextOffsetNs(); sendNs < rate.periodNs(); sendNs = schedule.nextOffsetNs()) {
            freeNs = Math.max(freeNs, sendNs) + SERVICE_NS;
            if (count++ < responseCount) {
                recorder.record(sendNs, freeNs);
            }
        }
        schedule.restart(1);
        return recorder.drain(schedule, count, DEADLINE_NS).stream()
                .sorted(Comparator.comparingInt(step -> step.metrics().index()))
                .toList();
    }
}
