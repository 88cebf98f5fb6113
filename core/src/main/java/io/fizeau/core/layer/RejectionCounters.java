package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Listener;
import java.util.concurrent.atomic.AtomicLong;

/** The rejection and drop counters that a listener's connections share. Thread-safe. */
public final class RejectionCounters {
    private final AtomicLong rejected = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();

    void incrementRejected() {
        rejected.incrementAndGet();
    }

    void incrementDropped() {
        dropped.incrementAndGet();
    }

    /** Returns a view of the listener whose rejected and dropped counts include these counters. */
    public Listener decorate(final Listener below) {
        return new CountingListener(below, this);
    }

    private record CountingListener(Listener below, RejectionCounters counters) implements Listener {
        @Override
        public Address address() {
            return below.address();
        }

        @Override
        public ThreadingMode threadingMode() {
            return below.threadingMode();
        }

        @Override
        public long acceptedCount() {
            return below.acceptedCount();
        }

        @Override
        public long rejectedCount() {
            return below.rejectedCount() + counters.rejected.get();
        }

        @Override
        public long droppedCount() {
            return below.droppedCount() + counters.dropped.get();
        }

        @Override
        public void close() {
            below.close();
        }
    }
}
