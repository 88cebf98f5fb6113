package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdleDetectorTest {
    private final AtomicLong nowNs = new AtomicLong(Long.MAX_VALUE);
    private final IdleDetector detector = new IdleDetector(nowNs::get);

    @Test
    void shouldBeExpiredInitially() {
        assertThat(detector.hasExpired()).isTrue();
    }

    @Test
    void shouldExpireOneSecondAfterLastActivity() {
        detector.reset();
        assertThat(detector.hasExpired()).isFalse();
        nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(999));
        assertThat(detector.hasExpired()).isFalse();
        detector.reset();
        assertThat(detector.hasExpired()).isFalse();
        nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(999));
        assertThat(detector.hasExpired()).isFalse();
        nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(detector.hasExpired()).isTrue();
        detector.reset();
        assertThat(detector.hasExpired()).isFalse();
    }
}
