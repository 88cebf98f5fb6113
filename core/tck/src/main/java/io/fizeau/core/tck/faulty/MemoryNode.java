package io.fizeau.core.tck.faulty;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/** A node of the {@link MemoryTransport}, with an optional internal thread. */
final class MemoryNode implements Node {
    private static final int POLL_LIMIT = 16;

    private final Map<String, MemoryListener> network;
    private final List<MemoryGroup> groups;
    private final Fault fault;
    private final NodeContext context;
    private final ThreadingMode threadingMode;
    private final SendMode sendMode;
    private final boolean isBlocking;
    private final ResourceLeak leak;
    private final AtomicReference<MemoryListener[]> listeners = new AtomicReference<>(new MemoryListener[0]);
    private final List<MemoryConnection> connections = new CopyOnWriteArrayList<>();
    private final List<MemoryConnection> closedConnections = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final UnsafeBuffer empty = new UnsafeBuffer(new byte[0]);
    private final @Nullable Thread thread;

    MemoryNode(
            final Map<String, MemoryListener> network,
            final List<MemoryGroup> groups,
            final Fault fault,
            final NodeContext context,
            final ThreadingMode threadingMode,
            final SendMode sendMode,
            final boolean isBlocking) {
        this.network = network;
        this.groups = groups;
        this.fault = fault;
        this.context = context;
        this.threadingMode = threadingMode;
        this.sendMode = sendMode;
        this.isBlocking = isBlocking;
        this.leak = ResourceLeak.of(fault, context);
        this.thread =
                threadingMode == ThreadingMode.INTERNAL ? context.threads().newThread(this::run) : null;
        if (thread != null) {
            thread.start();
        }
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final RejectingTcpPort port =
                address instanceof HostPort hostPort ? RejectingTcpPort.open(hostPort, fault, context) : null;
        final Address boundAddress = port == null ? address : port.address();
        final MemoryListener listener = new MemoryListener(this, boundAddress, handler, port);
        if (network.putIfAbsent(boundAddress.text(), listener) != null) {
            if (fault != Fault.STEAL_ADDRESS) {
                throw new TransportException(
                        RecoveryAction.RETRY, "address " + address.text() + " is in use: choose another");
            }
            network.put(boundAddress.text(), listener);
        }
        listeners.updateAndGet(all -> ArrayUtil.add(all, listener));
        return listener;
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final MemoryConnection connection = new MemoryConnection(this, handler, address, newRing(), newRing(), null);
        final MemoryListener listener = network.get(address.text());
        if ((listener == null || !listener.enqueue(connection)) && fault != Fault.HANG_IN_CONNECT) {
            connection.refuse();
        }
        connections.add(connection);
        return connection;
    }

    @Override
    public GroupSender openGroup(final Address listenerAddress) {
        final MemoryGroup group = new MemoryGroup(groups.size(), fault, new ArrayList<>());
        groups.add(group);
        return group;
    }

    @Override
    public GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
        return groups.get((int) groupId).join(handler);
    }

    @Override
    public int poll(final int limit) {
        return threadingMode == ThreadingMode.INTERNAL || isClosed.get() ? 0 : doWork(limit);
    }

    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        if (fault != Fault.LEAK_ADDRESS) {
            List.of(listeners.get()).forEach(MemoryListener::close);
        }
        if (fault != Fault.LEAVE_CONNECTIONS_OPEN) {
            closeConnections();
        }
        if (thread != null && thread != Thread.currentThread()) {
            try {
                thread.join();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        if (fault != Fault.LEAVE_CONNECTIONS_OPEN) {
            closeConnections(); // connections that the thread accepted meanwhile
        }
        if (fault == Fault.REPORT_CLOSE_TWICE) {
            closedConnections.forEach(MemoryConnection::reportCloseAgain);
        }
        leak.onNodeClose();
    }

    ThreadingMode threadingMode() {
        return threadingMode;
    }

    SendMode sendMode() {
        return sendMode;
    }

    boolean isBlocking() {
        return isBlocking;
    }

    boolean isClosed() {
        return isClosed.get();
    }

    Fault fault() {
        return fault;
    }

    boolean has(final Fault candidate) {
        return fault == candidate;
    }

    UnsafeBuffer emptyBuffer() {
        return empty;
    }

    void reportError(final Throwable error) {
        context.errors().onError(error);
    }

    void unregister(final MemoryListener listener) {
        network.remove(listener.address().text(), listener);
        listeners.updateAndGet(all -> ArrayUtil.remove(all, listener));
        if (fault == Fault.CLOSE_ALL_WITH_LISTENER) {
            closeConnections();
        }
    }

    void closeConnections() {
        for (final MemoryConnection connection : connections) {
            connection.close(CloseReason.LOCAL);
        }
    }

    MemoryConnection anyOther(final MemoryConnection connection) {
        final MemoryConnection first = connections.get(0);
        return first == connection ? connections.get(connections.size() - 1) : first;
    }

    private void run() {
        final IdleStrategy idle = IdleMode.BACKOFF.newStrategy();
        while (!isClosed.get()) {
            idle.idle(doWork(POLL_LIMIT));
        }
    }

    private int doWork(final int limit) {
        int workCount = 0;
        for (final MemoryListener listener : Objects.requireNonNull(listeners.get())) {
            workCount += accept(listener);
        }
        int messages = 0;
        for (int i = 0; i < connections.size(); i++) {
            final MemoryConnection connection = connections.get(i);
            if (connection.hasReportedClose()) {
                connections.remove(connection);
                closedConnections.add(connection);
            } else if (!isBlocking || threadingMode == ThreadingMode.INTERNAL) {
                messages += messages < limit ? connection.deliver(limit - messages) : 0;
            }
            workCount += connection.advance();
        }
        return workCount + messages;
    }

    private int accept(final MemoryListener listener) {
        int count = 0;
        MemoryConnection clientConnection = listener.pollBacklog();
        while (clientConnection != null) {
            connections.add(clientConnection.acceptAt(this, listener.handler()));
            count++;
            clientConnection = listener.pollBacklog();
        }
        return count;
    }

    private static OneToOneRingBuffer newRing() {
        final int bytes = 8 * FaultyRingWriter.MAX_MESSAGE_BYTES + RingBufferDescriptor.TRAILER_LENGTH;
        return new OneToOneRingBuffer(new UnsafeBuffer(ByteBuffer.allocateDirect(bytes)));
    }
}
