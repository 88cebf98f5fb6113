package io.fizeau.bench.server;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Detects that a server has had no clients for one second. The initial state is expired. Not thread-safe. */
final class IdleDetector {
    private static final long IDLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private boolean hasExpired = true;
    private boolean isTimerRunning = true;
    private long idleSinceNs;

    IdleDetector(final LongSupplier clock) {
        this.clock = clock;
    }

    /** Records client activity. Does not read the clock. */
    void reset() {
        isTimerRunning = false;
        hasExpired = false;
    }

    /**
     * Returns whether the idle timeout has expired. Must be called repeatedly while idle: the first call starts the
     * timer.
     */
    boolean hasExpired() {
        if (hasExpired) {
            return true;
        }
        final long nowNs = clock.getAsLong();
        if (!isTimerRunning) {
            isTimerRunning = true;
            idleSinceNs = nowNs;
        }
        hasExpired = nowNs - idleSinceNs >= IDLE_TIMEOUT_NS;
        return hasExpired;
    }
}
