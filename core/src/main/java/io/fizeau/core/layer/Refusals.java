package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What one connection of a layer refuses is counted where it was accepted, and named. Drops are for the delivering thread; any thread may refuse. */
public final class Refusals {
    private final String layer;
    private final NodeContext context;
    private final @Nullable Tally tally; // where it was accepted
    private boolean isDropNamed; // the delivering thread

    /**
     * Of one connection.
     *
     * @param layer the layer's name.
     * @param context its error handler is told.
     * @param tally the listener's; null where the connection was not accepted.
     */
    public Refusals(final String layer, final NodeContext context, final @Nullable Tally tally) {
        this.layer = layer;
        this.context = context;
        this.tally = tally;
    }

    /** Counts what was dropped, and names the first, unless it is usual. By the delivering thread. */
    void drop(final Connection connection, final @Nullable String complaint) {
        if (tally != null) {
            tally.addDropped();
        }
        if (complaint != null && !isDropNamed) {
            isDropNamed = true;
            name(connection, "a message was dropped, and more may be: " + complaint);
        }
    }

    /** Closes the connection below, and says why: a phrase without a full stop. */
    public void refuse(final Connection connection, final @Nullable String why) {
        countRejected();
        name(connection, "closed: " + why);
        connection.close();
    }

    /** The peer has left before the connection was open. */
    void noteCutShort(final Connection connection) {
        countRejected();
        name(
                connection,
                "was closed at the other end during the opening exchange; perhaps the keys of the two ends differ");
    }

    private void countRejected() {
        if (tally != null) {
            tally.addRejected();
        }
    }

    private void name(final Connection connection, final String what) {
        context.errors()
                .onError(new TransportException(
                        tally == null ? TransportException.NextStep.FAIL_RUN : TransportException.NextStep.GO_ON,
                        layer
                                + (tally == null ? ": connection to " : ": connection from ")
                                + connection.remoteAddress().text()
                                + ' '
                                + what));
    }

    /** What a listener's connections refused. Thread-safe. */
    public static final class Tally {
        private final AtomicLong rejected = new AtomicLong();
        private final AtomicLong dropped = new AtomicLong();

        void addRejected() {
            rejected.incrementAndGet();
        }

        void addDropped() {
            dropped.incrementAndGet();
        }

        /** {@return the listener, with these among what it has rejected and dropped} */
        public Listener around(final Listener below) {
            return new CountingListener(below, this);
        }
    }

    private record CountingListener(Listener below, Tally tally) implements Listener {
        @Override
        public Address address() {
            return below.address();
        }

        @Override
        public Driving driving() {
            return below.driving();
        }

        @Override
        public long acceptedCount() {
            return below.acceptedCount();
        }

        @Override
        public long rejectedCount() {
            return below.rejectedCount() + tally.rejected.get();
        }

        @Override
        public long droppedCount() {
            return below.droppedCount() + tally.dropped.get();
        }

        @Override
        public void close() {
            below.close();
        }
    }
}
