package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.protocol.MessageCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A check that a slow load generator is detected. The sender spins for 1 ms after each message, while messages are
 * scheduled every 0.5 ms. After two seconds it is one second behind, and sends the rest at once. The generator alone
 * thus causes a mean schedule lag of 500 ms.
 */
final class SlowGeneratorSelfTest extends SelfTest {
    private static final String RATE = "2000";
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long MEASUREMENT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final double EXPECTED_LAG_MS = 500;
    /** Allows for the send itself, which adds tens of microseconds per message, and for delays by other processes. */
    private static final double LAG_TOLERANCE_PERCENT = 5;

    private static final double FRACTION_TOLERANCE_PERCENT = 2;
    private static final double NS_PER_MS = 1e6;

    SlowGeneratorSelfTest() {
        super("slow-generator", "a slow load generator, in this JVM", Duration.ofSeconds(4));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        return runner.runInProcess(this::measure);
    }

    private List<SelfTestOutcome> measure() {
        final PhaseReport report;
        final OpenLoopParams params = OpenLoopParams.parse(RATE, "constant", 1, "auto", "10s", 1);
        try (BenchmarkFixture fixture = SelfTestFixtures.create("none");
                OpenLoop loop = fixture.connectOpenLoop(params)) {
            run(loop, WARM_UP_NS, 0);
            report = run(loop, MEASUREMENT_NS, PAUSE_NS);
        }
        final double scheduleLagNs = report.scheduleLag().meanNs();
        final String note = "mean send lag "
                + Expectation.format(report.sendLag().meanNs() / NS_PER_MS, "ms") + ", mean flight time "
                + Expectation.format(report.flightTime().meanNs() / NS_PER_MS, "ms");
        return List.of(
                Expectation.withinPercent(EXPECTED_LAG_MS, LAG_TOLERANCE_PERCENT, "ms")
                        .evaluate(name(), "mean schedule lag", scheduleLagNs / NS_PER_MS, note),
                Expectation.withinPercent(1, FRACTION_TOLERANCE_PERCENT, "")
                        .evaluate(
                                name(),
                                "schedule lag / response time",
                                scheduleLagNs / report.responseTime().meanNs(),
                                note));
    }

    private static PhaseReport run(final OpenLoop loop, final long durationNs, final long pauseNs) {
        loop.begin(MessageCheck.SEQUENCE);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            loop.sendNext();
            final long sentNs = System.nanoTime();
            while (System.nanoTime() - sentNs < pauseNs) {
                Thread.onSpinWait();
            }
        }
        return loop.endPhase();
    }
}
