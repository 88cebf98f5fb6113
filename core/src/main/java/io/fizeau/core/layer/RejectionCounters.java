package io.fizeau.core.layer;

import io.fizeau.core.transport.Listener;
import java.util.concurrent.atomic.AtomicLong;

/** The rejection and drop counters that a listener's connections share. Thread-safe. */
public final class RejectionCounters {
    final AtomicLong rejected = new AtomicLong();
    final AtomicLong dropped = new AtomicLong();

    void incrementRejected() {
        rejected.incrementAndGet();
    }

    void incrementDropped() {
        dropped.incrementAndGet();
    }

    /** Returns a view of the listener whose rejected and dropped counts include these counters. */
    public Listener decorate(final Listener below) {
        return new RejectionReporter.CountingListener(below, this);
    }
}
