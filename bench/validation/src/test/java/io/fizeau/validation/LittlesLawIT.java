package io.fizeau.validation;

import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.protocol.MessageCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A check of Little's law: with a fixed number of messages in flight, throughput times mean latency equals that
 * number, for any distribution. Throughput comes from a counter and latency from a histogram, so the two measurements
 * are independent except for the clock.
 *
 * <p>Between a response and the next send, a slot of the window is empty for a few microseconds. Small windows therefore get
 * a long service time. Large ones get a short one, so that filling and draining the window is negligible. They come
 * first, and get the code compiled. The client runs in this JVM.
 */
class LittlesLawIT extends KnownAnswers {
    private static final double TOLERANCE_PERCENT = 2;
    private static final long WARM_UP_NS = Duration.ofMillis(500).toNanos();
    private static final long MEASUREMENT_NS = Duration.ofMillis(1_500).toNanos();
    private static final double NS_PER_SECOND = 1e9;

    @Test
    void shouldMeasureTheWindowAsRateTimesMeanLatency() throws Exception {
        verify(() -> Stream.of(measure("exponential:100us", 64, 32, 16, 8), measure("exponential:1ms", 4, 2, 1))
                .flatMap(List::stream)
                .toList());
    }

    private static List<KnownAnswerOutcome> measure(final String serviceTime, final int... windows) {
        final List<KnownAnswerOutcome> outcomes = new ArrayList<>();
        final OpenLoopParams params = OpenLoopParams.parse("10k", "constant", 1, "auto", "1s", 1);
        try (BenchmarkFixture fixture = newFixture(serviceTime);
                OpenLoop loop = fixture.client().connectOpenLoop(params)) {
            runPhase(loop, 1, WARM_UP_NS);
            for (final int window : windows) {
                outcomes.add(evaluate(window, runPhase(loop, window, MEASUREMENT_NS)));
            }
        }
        return outcomes;
    }

    private static KnownAnswerOutcome evaluate(final int window, final PhaseReport report) {
        final double ratePerSecond = report.counts().accepted() * NS_PER_SECOND / report.elapsedNs();
        final double meanNs = report.responseTime().meanNs();
        return Expectation.withinPercent(window, TOLERANCE_PERCENT, "")
                .withSensitivity(StallSensitivity.PROPORTIONAL)
                .evaluate(
                        "rate * mean, " + window + " in flight",
                        ratePerSecond * meanNs / NS_PER_SECOND,
                        "rate " + Expectation.format(ratePerSecond, "/s") + ", mean "
                                + Expectation.format(meanNs, "ns"));
    }

    private static PhaseReport runPhase(final OpenLoop loop, final int window, final long durationNs) {
        loop.begin(MessageCheck.SEQUENCE);
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            loop.sendWindowed(window);
        }
        return loop.endPhase();
    }
}
