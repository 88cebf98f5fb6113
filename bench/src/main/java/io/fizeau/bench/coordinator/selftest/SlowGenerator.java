package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.selftest.ForkSeries.Measuring;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.protocol.LoadSettings.Check;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A generator that is too slow. The sending thread burns 1 ms after each message while messages fall due every 0.5 ms. After two
 * seconds it is a second behind, and sends the rest at once. Messages are then late by half a second in the mean, through its fault alone.
 */
final class SlowGenerator extends SelfTest {
    private static final String RATE = "2000";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WARMUP_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long TIME_NS = TimeUnit.SECONDS.toNanos(2);
    private static final double EXPECTED_MS = 500;
    /** Each message also takes its send, some ten microseconds beside the millisecond; and other programs delay it more. */
    private static final double LATENESS_PERCENT = 5;

    private static final double SHARE_PERCENT = 2;
    private static final double NS_PER_MS = 1e6;

    SlowGenerator() {
        super("slow-generator", "a sending thread that is slow, in this JVM", Duration.ofSeconds(4));
    }

    @Override
    public List<Outcome> run(final SelfTestRunner runner) {
        return runner.here(this::pausing);
    }

    private List<Outcome> pausing() {
        final PhaseReport report;
        final OpenLoopTrial trial = OpenLoopTrial.parse(RATE, "constant", 1, "auto", "10s", 1);
        try (BenchmarkFixture ends = Measuring.ends("none");
                OpenLoop loop = ends.connectOpenLoop(trial)) {
            run(loop, WARMUP_NS, 0);
            report = run(loop, TIME_NS, PAUSE_NS);
        }
        final double latenessNs = report.generatorLateness().meanNs();
        final String note = "mean send lag " + Expectation.text(report.sendLag().meanNs() / NS_PER_MS, "ms")
                + ", mean flight " + Expectation.text(report.flight().meanNs() / NS_PER_MS, "ms");
        return List.of(
                Expectation.withinPercent(EXPECTED_MS, LATENESS_PERCENT, "ms")
                        .judge(name(), "mean generator lateness", latenessNs / NS_PER_MS, note),
                Expectation.withinPercent(1, SHARE_PERCENT, "")
                        .judge(
                                name(),
                                "its share of the response time",
                                latenessNs / report.response().meanNs(),
                                note));
    }

    private static PhaseReport run(final OpenLoop loop, final long timeNs, final long pauseNs) {
        loop.begin(Check.SEQUENCE);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < timeNs) {
            loop.sendNext();
            final long sentNs = System.nanoTime();
            while (System.nanoTime() - sentNs < pauseNs) {
                Thread.onSpinWait();
            }
        }
        return loop.end();
    }
}
