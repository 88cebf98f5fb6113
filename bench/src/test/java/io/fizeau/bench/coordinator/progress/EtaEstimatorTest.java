package io.fizeau.bench.coordinator.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EtaEstimatorTest {
    private static final PlannedRow SHORT = new PlannedRow("a.B.one", Map.of(), "a", "one", 2);
    private static final PlannedRow LONG = new PlannedRow("a.B.two", Map.of(), "a", "two", 2);
    private static final Schedule SCHEDULE = new Schedule(
            List.of(PlannedScenario.alone(List.of(SHORT, LONG), "")),
            2,
            false,
            1,
            Map.of(SHORT, Duration.ofSeconds(1), LONG, Duration.ofSeconds(4)));

    private long nowNs;

    @Test
    void shouldCorrectThePlanAfterTheFirstFork() {
        EtaEstimator eta = estimator(0, ExtraWork.NONE);
        assertThat(eta.text()).isEqualTo("10 s");

        run(eta, 5, SHORT);
        assertThat(eta.text()).isEqualTo("45 s");
        run(eta, 6, LONG);
        assertThat(eta.text()).isEqualTo("11 s");
    }

    @Test
    void shouldIncludeChecksProfilesAndInterventions() {
        EtaEstimator eta = estimator(0, new ExtraWork(Duration.ofSeconds(20), 3, 2, 2));
        assertThat(eta.text()).isEqualTo("45 s to 65 s");

        run(eta, 4, SHORT, LONG);
        assertThat(eta.text()).isEqualTo("16 s to 32 s");
        assertThat(eta.forIntervention(SCHEDULE, List.of(SHORT, SHORT, LONG, LONG))
                        .text())
                .isEqualTo("12 s to 20 s");
    }

    @Test
    void shouldEndFurtherRoundsAtTheTimeLimit() {
        EtaEstimator eta = estimator(50, ExtraWork.NONE);
        assertThat(eta.text()).isEqualTo("10 s to 50 s");

        run(eta, 10, SHORT, LONG);
        eta.onRoundEnd(2, Map.of(SHORT, 1, LONG, 1));
        assertThat(eta.status()).isEqualTo("[round 2/2, 10 s to 40 s left] ");
        run(eta, 10, SHORT, LONG);
        eta.onRoundEnd(9, Map.of(SHORT, 7, LONG, 7));
        assertThat(eta.status()).isEqualTo("[round 3/9, 30 s left] ");
        run(eta, 10, SHORT, LONG);
        eta.onRoundEnd(3, Map.of());
        assertThat(eta.status()).isEqualTo("[0 s left] ");
    }

    private EtaEstimator estimator(int limitSeconds, ExtraWork extra) {
        return new EtaEstimator(SCHEDULE, any -> Duration.ofSeconds(limitSeconds), extra, () -> nowNs);
    }

    private void run(EtaEstimator eta, int seconds, PlannedRow... rows) {
        eta.onForksStart(List.of(rows));
        nowNs += Duration.ofSeconds(seconds).toNanos();
        for (PlannedRow row : rows) {
            eta.onForkEnd(row, Duration.ofSeconds(seconds));
        }
        eta.onIdle();
    }
}
