package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import java.util.concurrent.atomic.AtomicLong;

/** Base class for listeners. Holds the address, the handler for accepted connections and the accept counters. */
public abstract class BaseListener implements Listener {
    private final Address address;
    private final ThreadingMode threadingMode;
    private final ConnectionHandler handler;
    private final AtomicLong acceptedCount = new AtomicLong();
    private final AtomicLong rejectedCount = new AtomicLong();

    /**
     * Creates a listener.
     *
     * @param handler the user's handler for accepted connections.
     */
    protected BaseListener(final Address address, final ThreadingMode threadingMode, final ConnectionHandler handler) {
        this.address = address;
        this.threadingMode = threadingMode;
        this.handler = handler;
    }

    @Override
    public final Address address() {
        return address;
    }

    @Override
    public final ThreadingMode threadingMode() {
        return threadingMode;
    }

    /** Returns the user's handler for accepted connections. */
    public final ConnectionHandler handler() {
        return handler;
    }

    /** Counts an accepted peer. Thread-safe. */
    public final void onAccepted() {
        acceptedCount.incrementAndGet();
    }

    /** Counts a rejected peer. Thread-safe. */
    public final void onRejected() {
        rejectedCount.incrementAndGet();
    }

    @Override
    public final long acceptedCount() {
        return acceptedCount.get();
    }

    @Override
    public final long rejectedCount() {
        return rejectedCount.get();
    }
}
