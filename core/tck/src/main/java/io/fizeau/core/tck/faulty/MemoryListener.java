package io.fizeau.core.tck.faulty;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A bound address with its accept backlog. */
final class MemoryListener implements Listener {
    private final MemoryNode node;
    private final Address address;
    private final ConnectionHandler handler;
    private final @Nullable RejectingTcpPort port;
    private final AtomicLong accepted = new AtomicLong();
    private final Queue<MemoryConnection> backlog = new ArrayDeque<>(); // guarded by this
    private volatile boolean isClosed; // guarded by this

    MemoryListener(
            final MemoryNode node,
            final Address address,
            final ConnectionHandler handler,
            final @Nullable RejectingTcpPort port) {
        this.port = port;
        this.node = node;
        this.address = address;
        this.handler = handler;
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public ThreadingMode threadingMode() {
        return node.threadingMode();
    }

    @Override
    public long acceptedCount() {
        return accepted.get();
    }

    @Override
    public long rejectedCount() {
        return port == null ? 0 : port.rejectedCount();
    }

    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                if (node.has(Fault.CLOSE_ONCE_ONLY)) {
                    throw new IllegalStateException("closed already");
                }
                return;
            }
            isClosed = true;
            backlog.forEach(MemoryConnection::refuse);
            backlog.clear();
        }
        if (port != null) {
            port.close();
        }
        node.unregister(this);
    }

    ConnectionHandler handler() {
        return handler;
    }

    synchronized boolean enqueue(final MemoryConnection clientConnection) {
        return !isClosed && backlog.add(clientConnection);
    }

    @Nullable
    MemoryConnection pollBacklog() {
        if (isClosed) {
            return null;
        }
        synchronized (this) {
            final MemoryConnection next = backlog.poll();
            if (next != null) {
                accepted.incrementAndGet();
            }
            return next;
        }
    }
}
