package io.fizeau.bench.coordinator.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.suite.Metrics;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressListenerTest {
    private static final PlannedRow TCP = fork("tcp-nio");
    private static final PlannedRow UDP = fork("aeron-udp");
    private static final Schedule SCHEDULE =
            new Schedule(List.of(List.of(TCP, UDP)), 3, 1, Duration.ofSeconds(4), Set.of(), Set.of(), Map.of());

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    private final AtomicLong nowNs = new AtomicLong();

    @Test
    void shouldPrintCurrentForkAndRemainingTime() {
        try (ProgressListener progress = new PlainProgress(out, SCHEDULE, nowNs::get)) {
            progress.onForkStart(0, 0, TCP);
            nowNs.addAndGet(Duration.ofSeconds(4).toNanos());
            progress.onResult(TCP, MetricValue.of(Metrics.P50, 8_120));
            progress.onForkStart(1, 0, UDP);
            nowNs.addAndGet(Duration.ofSeconds(4).toNanos());
            progress.onFailure(UDP, "the wire is cut");
            progress.onRoundEnd(0);
        }

        assertThat(text())
                .contains("[1/6, round 1/3, 24 s left] tcp-nio closed 32 B ... 8.12 us (p50)")
                .contains("[2/6, round 1/3, 20 s left] aeron-udp closed 32 B ... FAILED: the wire is cut")
                .doesNotContain("\033");
    }

    @Test
    void shouldRedrawInPlaceOnTerminal() {
        try (ProgressListener progress = new LiveProgress(new Terminal(out, true, 60), SCHEDULE)) {
            progress.onForkStart(0, 0, TCP);
            progress.onResult(TCP, MetricValue.of(Metrics.P50, 8_120));
            progress.onMessage("a note that stays");
        }

        assertThat(text()).contains("tcp-nio").contains("a note that stays\n").containsOnlyOnce("\n");
        assertThat(text().lines())
                .allSatisfy(line ->
                        assertThat(line.replaceAll("\033\\[\\d*[A-Z]|\r", "")).hasSizeLessThan(60));
        assertThat(text()).endsWith("\033[K");
    }

    @Test
    void shouldAdaptEstimateToMeasuredForkDurations() {
        EtaEstimator eta = new EtaEstimator(SCHEDULE, nowNs::get);
        assertThat(eta.remaining()).isEqualTo(Duration.ofSeconds(24));
        for (int i = 0; i < 5; i++) {
            eta.onForkStart();
            nowNs.addAndGet(Duration.ofSeconds(10).toNanos());
            eta.onForkEnd();
        }
        assertThat(eta.remaining()).isEqualTo(Duration.ofSeconds(9));
        eta.onForkStart();
        nowNs.addAndGet(Duration.ofSeconds(60).toNanos());
        assertThat(eta.remaining()).isZero();
    }

    private static PlannedRow fork(String transport) {
        return TransportRows.of(
                "a.B.closed", Map.of("transport", transport), "closed 32 B", 3, DeclaredServerOptions.NONE);
    }

    private String text() {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
