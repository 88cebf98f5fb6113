package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.metric.Saturation;
import io.fizeau.results.suite.Metrics;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each phase has one message per millisecond, over a path with a latency of 50 ms. */
class StandingQueueTest {
    private static final int MESSAGES = 1_000;
    private static final long MS = 1_000_000;

    @Test
    void shouldIgnoreThePathLatencyAndAStallAtTheEnd() {
        assertThat(fraction(MESSAGES, 0, sequence -> sequence < 900 ? 0 : 500 * MS))
                .isZero();
    }

    @Test
    void shouldMeasureAGrowingQueueAtTheStartOfTheLastQuarter() {
        assertThat(fraction(MESSAGES, 0, sequence -> sequence * MS / 10)).isCloseTo(0.075, within(0.003));
    }

    @Test
    void shouldSubtractTheQueueThatABurstExplains() {
        assertThat(fraction(MESSAGES, 100 * MS, sequence -> sequence * MS / 10)).isZero();
    }

    @Test
    void shouldReportTheWholePhaseIfTheLastQuarterNeverArrived() {
        assertThat(fraction(700, 0, sequence -> 0)).isOne();
    }

    @Test
    void shouldMeasureTheSameQueueIfAnEarlyMessageArrivesLast() {
        StandingQueue queue = new StandingQueue();
        for (int sequence = 0; sequence < MESSAGES; sequence++) {
            queue.record(sequence * MS, (sequence + 50) * MS + sequence * MS / 10);
        }
        double inOrder = queue.fractionOfArrived(0);
        queue.record(100 * MS, 1_150 * MS);

        assertThat(queue.fractionOfArrived(0)).isPositive().isCloseTo(inOrder, within(0.003));
    }

    @Test
    void shouldFindNoQueueIfEachResponsePrecedesTheNextMessage() {
        StandingQueue queue = new StandingQueue();
        queue.record(0, 50 * MS);
        queue.record(500 * MS, 600 * MS);
        assertThat(queue.fraction(2, 500 * MS, 0)).isZero();
    }

    @Test
    void shouldIgnoreAConstantDelayThatOnlyAFewMessagesEscape() {
        assertThat(fraction(MESSAGES, 0, sequence -> sequence % 300 == 0 && sequence < 750 ? 0 : 30 * MS))
                .isZero();
    }

    @Test
    void shouldMeasureAFullQueueThatDropsMessages() {
        StandingQueue queue = new StandingQueue();
        for (int sequence = 0; sequence < MESSAGES; sequence += sequence < 30 ? 1 : 2) {
            queue.record(sequence * MS, (sequence + 50 + Math.min(30, sequence)) * MS);
        }
        assertThat(queue.fraction(MESSAGES, (MESSAGES - 1) * MS, queue.pauseNs()))
                .isCloseTo(0.03, within(0.003));
    }

    @ParameterizedTest
    @CsvSource({"1000, 800", "1000, 300", "7500, 800"})
    void shouldIgnoreAPauseAtAnyTime(int phaseMs, int pauseMs) {
        for (int startMs = -pauseMs; startMs < phaseMs; startMs += 10) {
            assertThat(fractionOfServer(phaseMs, 1, 0.3, startMs, pauseMs))
                    .as("a pause from %d ms", startMs)
                    .matches(Saturation::isBacklogTransient);
        }
    }

    @ParameterizedTest
    @CsvSource({
        // send interval in ms, utilization, start and length of a pause in ms
        "1, 1.02, 0, 0",
        "1, 1.02, 100, 20",
        "1, 1.02, 600, 800",
        "1, 1.02, 900, 100",
        "1, 20, 0, 0",
        "50, 1.02, 0, 0",
        "1, 0.1, 100, 1900"
    })
    void shouldDetectAnOverloadOrAServerThatStopped(int intervalMs, double utilization, int startMs, int pauseMs) {
        assertThat(fractionOfServer(MESSAGES, intervalMs, utilization, startMs, pauseMs))
                .isGreaterThan(Metrics.MAX_STANDING_QUEUE);
    }

    @ParameterizedTest
    @CsvSource({"0.57, false", "0.64, true"})
    void shouldDetectAnOverloadThatRecurringPausesCause(double serviceMs, boolean isOverloaded) {
        for (int offsetMs = 0; offsetMs < 600; offsetMs += 50) {
            StandingQueue queue = new StandingQueue();
            double freeMs = 0;
            for (int intendedMs = 0; intendedMs < 4_000; intendedMs++) {
                double beginMs = Math.max(freeMs, intendedMs);
                double untilPeriodEndMs = 1_000 - (beginMs + offsetMs) % 1_000;
                freeMs = beginMs + (untilPeriodEndMs <= 400 ? untilPeriodEndMs : 0) + serviceMs;
                queue.record(intendedMs * MS, (long) ((freeMs + 50) * MS));
            }

            assertThat(queue.fraction(4_000, 3_999 * MS, queue.pauseNs()) > Metrics.MAX_STANDING_QUEUE)
                    .as("offset %d ms", offsetMs)
                    .isEqualTo(isOverloaded);
        }
    }

    /** Simulates a FIFO server with a constant service time and one pause. */
    private static double fractionOfServer(int phaseMs, int intervalMs, double utilization, int startMs, int pauseMs) {
        StandingQueue queue = new StandingQueue();
        double freeMs = 0;
        for (int intendedMs = 0; intendedMs < phaseMs; intendedMs += intervalMs) {
            double beginMs = Math.max(freeMs, intendedMs);
            freeMs = (beginMs < startMs ? beginMs : Math.max(beginMs, startMs + pauseMs)) + utilization * intervalMs;
            queue.record(intendedMs * MS, (long) ((freeMs + 50) * MS));
        }
        return queue.fraction(phaseMs / intervalMs, (phaseMs - intervalMs) * MS, queue.pauseNs());
    }

    private static double fraction(int arrivedCount, long burstDelayNs, LongUnaryOperator queueingNs) {
        StandingQueue queue = new StandingQueue();
        for (int sequence = 0; sequence < arrivedCount; sequence++) {
            queue.record(sequence * MS, (sequence + 50) * MS + queueingNs.applyAsLong(sequence));
        }
        return queue.fraction(MESSAGES, (MESSAGES - 1) * MS, burstDelayNs);
    }
}
