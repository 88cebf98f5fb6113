package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Each phase has 1,000 messages, one per microsecond, over a path with a latency of 50 us. */
class StandingQueueTest {
    private static final int MESSAGES = 1_000;
    private static final long INTERVAL_NS = 1_000;

    @Test
    void shouldIgnoreThePathLatencyAndAStallAtTheEnd() {
        assertThat(fraction(MESSAGES, sequence -> sequence < 900 ? 0 : 500_000)).isZero();
    }

    @Test
    void shouldMeasureAGrowingQueueAtTheStartOfTheLastQuarter() {
        assertThat(fraction(MESSAGES, sequence -> sequence * INTERVAL_NS / 10)).isCloseTo(0.075, within(1e-9));
    }

    @Test
    void shouldReportTheWholePhaseIfTheLastQuarterNeverArrived() {
        assertThat(fraction(700, sequence -> 0)).isOne();
    }

    private static double fraction(int arrivedCount, LongUnaryOperator queueingNs) {
        StandingQueue queue = new StandingQueue(MESSAGES);
        for (int sequence = 0; sequence < arrivedCount; sequence++) {
            queue.record(sequence, 50_000 + queueingNs.applyAsLong(sequence));
        }
        return queue.fractionOf(MESSAGES, MESSAGES * INTERVAL_NS);
    }
}
