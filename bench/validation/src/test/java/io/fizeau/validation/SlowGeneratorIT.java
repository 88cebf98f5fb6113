package io.fizeau.validation;

import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.protocol.MessageCheck;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A check that a slow load generator is detected. The sender spins for 1 ms after each message, while messages are
 * scheduled every 0.5 ms. After two seconds it is one second behind, and sends the rest at once. The generator alone
 * thus causes a mean schedule lag of 500 ms.
 *
 * <p>Sends and host stalls also take time, so the sender completes only N of 2,000 messages in those two seconds. The
 * mean lag is then 1,000 ms - N / 4 ms, and the generator's part of it lies between that value and 500 ms.
 */
class SlowGeneratorIT extends KnownAnswers {
    private static final int RATE_PER_SECOND = 2_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long MEASUREMENT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final double EXPECTED_LAG_MS = 500;
    /** Allows for the time that the final burst takes. */
    private static final double LAG_TOLERANCE_PERCENT = 5;

    private static final double FRACTION_TOLERANCE_PERCENT = 2;
    private static final double NS_PER_MS = 1e6;

    @Test
    void shouldAttributeTheLatencyToTheScheduleLag() throws Exception {
        verify(SlowGeneratorIT::measure);
    }

    private static List<KnownAnswerOutcome> measure() {
        final PhaseReport report;
        final LongSummaryStatistics sendNs = new LongSummaryStatistics();
        final OpenLoopParams params =
                OpenLoopParams.parse(Integer.toString(RATE_PER_SECOND), "constant", 1, "auto", "10s", 1);
        try (BenchmarkFixture fixture = newFixture("none");
                OpenLoop loop = fixture.client().connectOpenLoop(params)) {
            runPhase(loop, WARM_UP_NS, 0, new LongSummaryStatistics());
            report = runPhase(loop, MEASUREMENT_NS, PAUSE_NS, sendNs);
        }
        final double scheduleLagNs = report.scheduleLag().meanNs();
        final String note = "mean send lag "
                + Expectation.format(report.sendLag().meanNs() / NS_PER_MS, "ms") + ", mean flight time "
                + Expectation.format(report.flightTime().meanNs() / NS_PER_MS, "ms");
        // The average message also waits for the sends of half of all messages.
        final double sendsMs = sendNs.getAverage() / NS_PER_MS * report.counts().scheduled() / 2;
        final double totalLagMs = MEASUREMENT_NS / NS_PER_MS / 2 - sendNs.getCount() / 4.0;
        return List.of(
                Expectation.betweenWithinPercent(EXPECTED_LAG_MS, totalLagMs, LAG_TOLERANCE_PERCENT, "ms")
                        .withSensitivity(StallSensitivity.PROPORTIONAL)
                        .evaluate("mean schedule lag", scheduleLagNs / NS_PER_MS, note),
                Expectation.betweenWithinPercent(
                                EXPECTED_LAG_MS / (EXPECTED_LAG_MS + sendsMs), 1, FRACTION_TOLERANCE_PERCENT, "")
                        .withSensitivity(StallSensitivity.PROPORTIONAL)
                        .evaluate(
                                "schedule lag / response time",
                                scheduleLagNs / report.responseTime().meanNs(),
                                note));
    }

    private static PhaseReport runPhase(
            final OpenLoop loop, final long durationNs, final long pauseNs, final LongSummaryStatistics sendNs) {
        loop.begin(MessageCheck.SEQUENCE);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            final long beforeNs = System.nanoTime();
            loop.sendNext();
            final long sentNs = System.nanoTime();
            sendNs.accept(sentNs - beforeNs);
            while (System.nanoTime() - sentNs < pauseNs) {
                Thread.onSpinWait();
            }
        }
        return loop.endPhase();
    }
}
