package io.fizeau.core.simple;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Listener;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The listener of an {@link Acceptor}. The channels may share the acceptor's socket, so it stays open until both this
 * listener and the last channel are closed. Thread-safe.
 */
final class AcceptorListener implements Listener {
    final Acceptor acceptor;

    /**
     * The number of polled channels with a long backlog, guarded by their node. Unless it is 0, neither the acceptor nor
     * its channels are polled: if they share a socket, any read may add to that backlog.
     */
    int longBacklogCount;

    private final PluginCalls plugin;
    private final HostPort address;
    private final ThreadingMode threadingMode;
    private final Executor exclusively;
    private final AtomicBoolean isAccepting = new AtomicBoolean(true);
    private final AtomicInteger referenceCount = new AtomicInteger(1);
    private final AtomicLong acceptedCount = new AtomicLong();
    private final AtomicLong rejectedCount = new AtomicLong();

    /**
     * Starts the plug-in's server.
     *
     * @param exclusively runs a task on the calling thread, while no other thread calls the plug-in.
     */
    AcceptorListener(
            final PluginCalls plugin,
            final Address bindAddress,
            final ThreadingMode threadingMode,
            final Executor exclusively) {
        this.plugin = plugin;
        this.acceptor = plugin.listen(bindAddress);
        this.address = new HostPort(((HostPort) bindAddress).host(), acceptor.port());
        this.threadingMode = threadingMode;
        this.exclusively = exclusively;
    }

    /** Counts a new channel, for which {@link #release} must follow. Returns false if the caller must refuse it. */
    boolean tryAccept() {
        if (!isAccepting.get() || referenceCount.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return false;
        }
        acceptedCount.incrementAndGet();
        return true;
    }

    /** Notes that an accepted channel has been closed. */
    void release() {
        if (referenceCount.decrementAndGet() == 0) {
            plugin.close(acceptor::close);
        }
    }

    boolean isAcceptorOpen() {
        return referenceCount.get() > 0;
    }

    void onRejected() {
        rejectedCount.incrementAndGet();
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public ThreadingMode threadingMode() {
        return threadingMode;
    }

    @Override
    public long acceptedCount() {
        return acceptedCount.get();
    }

    @Override
    public long rejectedCount() {
        return rejectedCount.get();
    }

    @Override
    public void close() {
        if (isAccepting.compareAndSet(true, false)) {
            exclusively.execute(this::release);
        }
    }
}
