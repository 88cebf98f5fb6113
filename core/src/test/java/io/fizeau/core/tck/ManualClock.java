package io.fizeau.core.tck;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/** A clock that advances only when a test tells it to. Thread-safe. */
public final class ManualClock implements NanoClock, EpochClock {
    private final long startEpochMs;
    private final AtomicLong elapsedNs = new AtomicLong();

    /** Creates a clock whose monotonic and epoch times both start at 0. */
    public ManualClock() {
        this(0);
    }

    /**
     * Creates a clock whose {@link #nanoTime()} starts at 0.
     *
     * @param startEpochMs the initial epoch time.
     */
    public ManualClock(final long startEpochMs) {
        this.startEpochMs = startEpochMs;
    }

    @Override
    public long nanoTime() {
        return elapsedNs.get();
    }

    @Override
    public long time() {
        return startEpochMs + TimeUnit.NANOSECONDS.toMillis(elapsedNs.get());
    }

    /**
     * Advances the clock.
     *
     * @param ns the increment in nanoseconds, 0 or more.
     * @return the new {@link #nanoTime()}.
     */
    public long advance(final long ns) {
        if (ns < 0) {
            throw new IllegalArgumentException("ns=" + ns + " must be at least 0: time does not run backwards");
        }
        return elapsedNs.addAndGet(ns);
    }
}
