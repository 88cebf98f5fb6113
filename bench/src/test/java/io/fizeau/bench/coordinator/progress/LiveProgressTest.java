package io.fizeau.bench.coordinator.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveProgressTest {
    private static final Run RUN = RunReader.read(Path.of("../results/reference/overview"));
    private static final PlannedRow ROW = new PlannedRow("a.B.c", Map.of(), "x".repeat(200), "c", 4);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private long nowNs;
    private long readNs;
    private int readCount;

    @Test
    void shouldShowAllTablesOfTheDefaultRunAt80By24() {
        endFork(display(24, 80));

        assertThat(String.join("\n", screen()))
                .contains("Provisional", "Round trip", "Throughput", "the last packet lost", "p99", "x faster (")
                .doesNotContain("more lines");
        assertThat(screen()).filteredOn(line -> line.contains("(")).allMatch(line -> line.endsWith(")"));
    }

    @ParameterizedTest
    @CsvSource({"24, 80", "10, 40", "2, 40", "60, 200"})
    void shouldStayWithinTheScreenAndLeaveOnlyItsMessages(int lines, int columns) {
        try (LiveProgress progress = display(lines, columns)) {
            endFork(progress);
            endFork(progress);
            assertThat(screen()).hasSizeLessThanOrEqualTo(lines).allMatch(line -> line.length() < columns);
            progress.onMessage("a note that stays");
        }

        assertThat(screen()).containsExactly("a note that stays", "");
    }

    @Test
    void shouldRenderOncePerGroupAndLessOftenIfThatIsSlow() {
        LiveProgress progress = display(24, 80);
        progress.onForkEnd(ROW, Duration.ZERO, this::read);
        endFork(progress);
        assertThat(readCount).isEqualTo(1);

        readNs = TimeUnit.SECONDS.toNanos(10);
        endFork(progress);
        endFork(progress);
        assertThat(readCount).isEqualTo(2);

        nowNs += 100 * readNs;
        endFork(progress);
        assertThat(readCount).isEqualTo(3);
    }

    private LiveProgress display(int lines, int columns) {
        Schedule schedule = new Schedule(List.of(PlannedScenario.alone(List.of(ROW), "")), 4, false, 1, Map.of());
        return new LiveProgress(
                new PrintStream(bytes, true, StandardCharsets.UTF_8),
                () -> new ScreenSize(lines, columns),
                new EtaEstimator(schedule, any -> Duration.ZERO, ExtraWork.NONE, () -> nowNs),
                () -> nowNs);
    }

    private void endFork(LiveProgress progress) {
        progress.onForkEnd(ROW, Duration.ZERO, this::read);
        progress.onForksStart(List.of(ROW));
    }

    private Optional<Run> read() {
        readCount++;
        nowNs += readNs;
        return Optional.of(RUN);
    }

    /** Applies the erasures as a terminal does. */
    private List<String> screen() {
        StringBuilder text = new StringBuilder();
        for (String part : bytes.toString(StandardCharsets.UTF_8).split("\033\\[K", -1)) {
            text.append(part);
            if (part.endsWith("\033[A")) {
                text.setLength(text.lastIndexOf("\n"));
            }
            if (part.endsWith("\033[A") || part.endsWith("\r")) {
                text.setLength(text.lastIndexOf("\n") + 1);
            }
        }
        return List.of(text.toString().split("\n", -1));
    }
}
