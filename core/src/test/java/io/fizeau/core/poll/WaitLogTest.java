package io.fizeau.core.poll;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

class WaitLogTest {
    private final WaitLog log = new WaitLog(0);

    private void poll(long startNs, int workCount) {
        log.beforePoll(startNs);
        log.afterPoll(workCount);
    }

    @Test
    void shouldWaitFromTheFirstEmptyPollToTheStartOfAUsefulOne() {
        int waitCount = 10_000;
        for (long i = 0; i < waitCount; i++) {
            poll(10_000 * i + 1_000, 0);
            poll(10_000 * i + 2_000, 0);
            poll(10_000 * i + 3_000, 1);
        }

        for (long i = 0; i < waitCount; i++) {
            assertThat(log.contains(10_000 * i + 999)).isFalse();
            assertThat(log.contains(10_000 * i + 1_000)).isTrue();
            assertThat(log.contains(10_000 * i + 2_999)).isTrue();
            assertThat(log.contains(10_000 * i + 3_000)).isFalse();
        }
        log.clear();
        assertThat(log.contains(1_500)).isFalse();
    }

    @Test
    void shouldEndAWaitWhenTheThreadStopsPolling() {
        poll(1_000, 0);
        poll(2_000, 0);
        assertThat(log.contains(1_500)).isTrue();

        poll(3_000 + WaitLog.MAX_POLL_INTERVAL_NS, 1);

        assertThat(log.contains(1_500)).isTrue();
        assertThat(log.contains(1_000_000)).isFalse();
    }

    @Test
    void shouldLeaveTheIdleStrategyOfAMeasuredProcessUnchanged() {
        assertThat(PollLog.logged(NoOpIdleStrategy.INSTANCE)).isSameAs(NoOpIdleStrategy.INSTANCE);
    }
}
