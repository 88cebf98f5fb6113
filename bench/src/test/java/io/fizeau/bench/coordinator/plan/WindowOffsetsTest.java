package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.engine.PlannedRow;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowOffsetsTest {
    private static final int AGES = 100;

    @Test
    void shouldSpreadTheRoundsEquallyForAllRowsOfAnOpenLoopOnly() {
        SuitePlan plan = plan("openloop", 4);
        for (PlannedRow row : plan.rows()) {
            assertThat(List.of(0, 1, 2, 3))
                    .map(WindowOffsets.of(row, plan.timing(row))::inRound)
                    .map(Duration::toMillis)
                    .containsExactly(0L, 1_250L, 625L, 1_875L);
        }
        SuitePlan closed = plan("roundtrip", 4);
        assertThat(closed.rows())
                .map(row -> WindowOffsets.of(row, closed.timing(row)).range())
                .containsOnly(Duration.ZERO);
    }

    /** The worst case: every fork ends its warm-up at the same age, and the pauses are timed from its start. */
    @ParameterizedTest
    @CsvSource({"1, 0.05", "2, 0.05", "4, 0.05", "4, 0.1", "6, 0.05", "10, 0.05"})
    void shouldFindTheP99OfPeriodicPausesAtNearlyAnyAge(int rounds, double pausedFraction) {
        SuitePlan plan = plan("openloop", rounds);
        PlannedRow row = plan.rows().get(0);
        WindowOffsets offsets = WindowOffsets.of(row, plan.timing(row));
        long windowMs = plan.timing(row).measuredTime().toMillis();
        for (int periodMs = 1_000; periodMs <= 8_000; periodMs += 500) {
            long pauseMs = Math.round(pausedFraction * periodMs);
            int misses = 0;
            for (int ageMs = 0; ageMs < periodMs; ageMs += periodMs / AGES) {
                Histogram latenciesMs = new Histogram(1_000, 3);
                for (int round = 0; round < rounds; round++) {
                    long readyMs = ageMs + offsets.inRound(round).toMillis();
                    // A window begins with a control round trip, which waits for the end of a pause.
                    long startMs = readyMs + Math.max(0, pauseMs - readyMs % periodMs);
                    for (long ms = startMs; ms < startMs + windowMs; ms += 7) {
                        latenciesMs.recordValue(Math.max(0, pauseMs - ms % periodMs));
                    }
                }
                double ratio = latenciesMs.getValueAtPercentile(99) / (pauseMs - periodMs / 100.0);
                misses += Math.abs(ratio - 1) > 0.3 ? 1 : 0;
            }
            assertThat(misses).as("period %d ms", periodMs).isZero();
        }
    }

    private static SuitePlan plan(String suite, int rounds) {
        return Plans.plan(Experiment.ofSuites().with(SUITES, List.of(suite)).with(ROUNDS, rounds), Plans.HOST);
    }
}
