package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Listener;
import java.util.concurrent.atomic.AtomicLong;

/** The rejection and drop counters that a listener's connections share. Thread-safe. */
public final class RejectionCounters {
    private final AtomicLong rejectedCount = new AtomicLong();
    private final AtomicLong droppedCount = new AtomicLong();

    void incrementRejected() {
        rejectedCount.incrementAndGet();
    }

    void incrementDropped() {
        droppedCount.incrementAndGet();
    }

    /** Returns a view of the listener whose rejected and dropped counts include these counters. */
    public Listener decorate(final Listener underlying) {
        return new CountingListener(underlying, this);
    }

    private record CountingListener(Listener underlying, RejectionCounters counters) implements Listener {
        @Override
        public Address address() {
            return underlying.address();
        }

        @Override
        public ThreadingMode threadingMode() {
            return underlying.threadingMode();
        }

        @Override
        public long acceptedCount() {
            return underlying.acceptedCount();
        }

        @Override
        public long rejectedCount() {
            return underlying.rejectedCount() + counters.rejectedCount.get();
        }

        @Override
        public long droppedCount() {
            return underlying.droppedCount() + counters.droppedCount.get();
        }

        @Override
        public void close() {
            underlying.close();
        }
    }
}
