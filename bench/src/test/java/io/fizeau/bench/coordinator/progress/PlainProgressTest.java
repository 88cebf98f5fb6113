package io.fizeau.bench.coordinator.progress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainProgressTest {
    private static final PlannedRow ROW = new PlannedRow("a.B.one", Map.of(), "a", "one", 2);
    private static final Schedule SCHEDULE = new Schedule(
            List.of(PlannedScenario.alone(List.of(ROW), "")), 2, false, 1, Map.of(ROW, Duration.ofSeconds(4)));

    private long nowNs;

    @Test
    void shouldKeepALogInformedDuringARepeatedControl() {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        EtaEstimator eta = new EtaEstimator(SCHEDULE, any -> Duration.ZERO, ExtraWork.NONE, () -> nowNs);
        PlainProgress progress = new PlainProgress(new PrintStream(log, true, UTF_8), eta, () -> nowNs);

        for (int fork = 0; fork < 5; fork++) {
            progress.onControlStart(ROW);
            nowNs += Duration.ofSeconds(20).toNanos();
        }

        assertThat(log.toString(UTF_8).lines())
                .hasSize(2)
                .allMatch(line -> line.contains(" left] ") && line.contains("control of " + ROW.name()));
    }

    @ParameterizedTest
    @CsvSource({"20, 0", "300, 1"})
    void shouldAnnounceOnlyALongFork(int seconds, int lineCount) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Schedule schedule = new Schedule(
                List.of(PlannedScenario.alone(List.of(ROW), "")),
                2,
                false,
                1,
                Map.of(ROW, Duration.ofSeconds(seconds)));
        EtaEstimator eta = new EtaEstimator(schedule, any -> Duration.ZERO, ExtraWork.NONE, () -> nowNs);

        new PlainProgress(new PrintStream(log, true, UTF_8), eta, () -> nowNs).onForksStart(List.of(ROW));

        assertThat(log.toString(UTF_8).lines())
                .hasSize(lineCount)
                .allMatch(line -> line.endsWith(": a, about 5 min ..."));
    }
}
