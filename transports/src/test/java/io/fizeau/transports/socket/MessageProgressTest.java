package io.fizeau.transports.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MessageProgressTest {
    private static final long TIMEOUT_NS = 8_000;
    private static final long CHECK_INTERVAL_NS = MessageProgress.checkIntervalNs(TIMEOUT_NS);

    private final MessageProgress progress = new MessageProgress(TIMEOUT_NS);
    private long nowNs = -5_000; // nanoTime may be negative

    @Test
    void shouldTimeOutStalledMessage() {
        progress.update(false, 10);
        assertThat(isTimedOutAfter(7)).isFalse();
        assertThat(isTimedOutAfter(2)).isTrue();
    }

    @Test
    void shouldTimeOutMessageThatTricklesIn() {
        for (int bytes = 1; bytes <= 8; bytes++) {
            progress.update(false, bytes);
            assertThat(isTimedOutAfter(1)).isFalse();
        }
        progress.update(false, 9);
        assertThat(isTimedOutAfter(1)).isTrue();
    }

    @Test
    void shouldNotTimeOutLongMessageThatMakesProgress() {
        for (int i = 1; i < 100; i++) {
            progress.update(false, i * (64 << 10));
            assertThat(isTimedOutAfter(7)).isFalse();
        }
    }

    @Test
    void shouldNotMistakeOneMessageForTheNext() {
        for (int i = 1; i < 100; i++) {
            progress.update(true, 10);
            assertThat(isTimedOutAfter(5)).isFalse();
        }
    }

    @Test
    void shouldNotTimeOutWithoutPartialMessage() {
        progress.update(false, 10);
        assertThat(isTimedOutAfter(5)).isFalse();
        progress.update(true, 0);
        assertThat(progress.hasPartialMessage()).isFalse();
        assertThat(isTimedOutAfter(100)).isFalse();
    }

    @Test
    void shouldNotTimeOutAfterLocalPause() {
        progress.update(false, 10);
        assertThat(isTimedOutAfter(1)).isFalse();
        nowNs += 1_000 * TIMEOUT_NS;
        assertThat(isTimedOutAfter(1)).isFalse();
        assertThat(isTimedOutAfter(8)).isTrue();
    }

    private boolean isTimedOutAfter(final int checks) {
        boolean isTimedOut = false;
        for (int i = 0; i < checks; i++) {
            isTimedOut = progress.isTimedOut(nowNs);
            nowNs += CHECK_INTERVAL_NS;
        }
        return isTimedOut;
    }
}
