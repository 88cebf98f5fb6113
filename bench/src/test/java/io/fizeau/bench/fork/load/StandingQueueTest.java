package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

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
    void shouldFindNoQueueIfEachResponsePrecedesTheNextMessage() {
        StandingQueue queue = new StandingQueue();
        queue.record(0, 50 * MS);
        queue.record(500 * MS, 600 * MS);
        assertThat(queue.fraction(2, 500 * MS, 0)).isZero();
    }

    private static double fraction(int arrivedCount, long burstDelayNs, LongUnaryOperator queueingNs) {
        StandingQueue queue = new StandingQueue();
        for (int sequence = 0; sequence < arrivedCount; sequence++) {
            queue.record(sequence * MS, (sequence + 50) * MS + queueingNs.applyAsLong(sequence));
        }
        return queue.fraction(MESSAGES, (MESSAGES - 1) * MS, burstDelayNs);
    }
}
