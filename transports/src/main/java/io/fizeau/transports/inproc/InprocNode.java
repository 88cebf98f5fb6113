package io.fizeau.transports.inproc;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.BaseListener;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import org.agrona.collections.ArrayUtil;
import org.jspecify.annotations.Nullable;

/**
 * A node that polls the ring buffers of its connections in sequence. Any thread may close; all other methods are
 * confined to one thread.
 */
final class InprocNode implements Node {
    /** The address scheme. */
    static final String SCHEME = "inproc:";

    private final int maxMessageBytes;
    private final ThreadingMode threadingMode;
    private final NodeContext context;

    private final Object lock = new Object();
    private volatile InprocConnection[] connections = {}; // writes guarded by lock
    private volatile InprocListener[] listeners = {}; // writes guarded by lock
    private volatile boolean isClosed; // writes guarded by lock
    private int roundRobinIndex; // polling thread only
    private final ArrayDeque<PendingConnect> pendingConnects = new ArrayDeque<>(); // confined to the polling thread

    /** A client connection whose result has not been reported yet. */
    private record PendingConnect(InprocConnection connection, boolean isReachable) {}

    InprocNode(final int maxMessageBytes, final ThreadingMode threadingMode, final NodeContext context) {
        this.maxMessageBytes = maxMessageBytes;
        this.threadingMode = threadingMode;
        this.context = context;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final Channel channel = requireInproc(address);
        requireOpen();
        return add(InprocListener.open(this, channel, handler));
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final Channel channel = requireInproc(address);
        requireOpen();
        final @Nullable InprocLink link = InprocListener.connect(channel, maxMessageBytes());
        final InprocConnection connection =
                new InprocConnection(this, link == null ? new InprocLink(channel) : link, false, handler);
        if (!add(connection)) {
            throw closedException();
        }
        pendingConnects.add(new PendingConnect(connection, link != null));
        return connection;
    }

    void onLinkAccepted(final InprocLink link, final ConnectionHandler handler) {
        final InprocConnection connection = new InprocConnection(this, link, true, handler);
        if (add(connection)) {
            connection.open();
        }
    }

    @Override
    public int poll(final int limit) {
        if (isClosed) {
            return 0;
        }
        int workCount = pollPendingConnects();
        for (final InprocListener listener : listeners) {
            workCount += listener.accept();
        }
        final InprocConnection[] snapshot = connections;
        final int startIndex = snapshot.length > 1 ? roundRobinIndex++ & Integer.MAX_VALUE : 0;
        for (int i = 0; i < snapshot.length && workCount < limit; i++) {
            // Rotate the starting point so that a small limit starves no connection.
            workCount +=
                    snapshot[snapshot.length == 1 ? 0 : (startIndex + i) % snapshot.length].receive(limit - workCount);
        }
        return workCount;
    }

    private int pollPendingConnects() {
        int count = 0;
        for (PendingConnect pendingConnect = pendingConnects.poll();
                pendingConnect != null;
                pendingConnect = pendingConnects.poll()) {
            count++;
            if (pendingConnect.isReachable) {
                pendingConnect.connection.open();
            } else {
                pendingConnect.connection.closeUnreachable();
            }
        }
        return count;
    }

    /** Registers a connection for polling. If the node is closed, closes the connection and returns false. */
    private boolean add(final InprocConnection connection) {
        synchronized (lock) {
            if (!isClosed) {
                connections = ArrayUtil.add(connections, connection);
                return true;
            }
        }
        connection.close();
        return false;
    }

    /**
     * Registers a listener for polling and returns it.
     *
     * @throws TransportException if the node is closed, after closing the listener.
     */
    private Listener add(final InprocListener listener) {
        synchronized (lock) {
            if (!isClosed) {
                listeners = ArrayUtil.add(listeners, listener);
                return listener;
            }
        }
        listener.close();
        throw closedException();
    }

    /** Deregisters a connection. Thread-safe. */
    void remove(final InprocConnection connection) {
        synchronized (lock) {
            connections = ArrayUtil.remove(connections, connection);
        }
    }

    /** Deregisters a listener. Thread-safe. */
    private void remove(final InprocListener listener) {
        synchronized (lock) {
            listeners = ArrayUtil.remove(listeners, listener);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            isClosed = true;
        }
        for (final InprocListener listener : listeners) {
            listener.close();
        }
        for (final InprocConnection connection : connections) {
            connection.close();
        }
    }

    /** Throws if the node is closed. */
    private void requireOpen() {
        if (isClosed) {
            throw closedException();
        }
    }

    /** Returns the exception for use after close. */
    private TransportException closedException() {
        return TransportException.badRequest("node " + context.name() + " is closed: open a new one");
    }

    int maxMessageBytes() {
        return maxMessageBytes;
    }

    ThreadingMode threadingMode() {
        return threadingMode;
    }

    NodeContext context() {
        return context;
    }

    private static Channel requireInproc(final Address address) {
        if (address instanceof Channel channel && channel.uri().startsWith(SCHEME)) {
            return channel;
        }
        throw TransportException.badRequest("address " + address.text() + " is not valid for inproc: use "
                + "inproc:name#stream, for example inproc:orders#1");
    }

    /** A listener registered in this JVM, with its accept queue. */
    private static final class InprocListener extends BaseListener {
        private static final ConcurrentMap<Channel, InprocListener> LISTENERS = new ConcurrentHashMap<>();

        private final InprocNode node;
        private final Queue<InprocLink> pendingLinks = new ConcurrentLinkedQueue<>();

        private volatile boolean isClosed; // written by the closing thread

        private InprocListener(final InprocNode node, final Channel address, final ConnectionHandler handler) {
            super(address, node.threadingMode, handler);
            this.node = node;
        }

        static InprocListener open(final InprocNode node, final Channel address, final ConnectionHandler handler) {
            final InprocListener listener = new InprocListener(node, address, handler);
            if (LISTENERS.putIfAbsent(address, listener) != null) {
                throw new TransportException(
                        RecoveryAction.RETRY, "address " + address.text() + " is taken: choose another name or stream");
            }
            return listener;
        }

        /**
         * Creates a link and adds it to the accept queue of the listener at the given address.
         *
         * @return the link, or null if there is no listener, its {@code maxMessage} differs, or the memory budget is
         *     exhausted.
         */
        static @Nullable InprocLink connect(final Channel address, final int maxMessageBytes) {
            final InprocListener listener = LISTENERS.get(address);
            if (listener == null || listener.node.maxMessageBytes() != maxMessageBytes) {
                return null;
            }
            final InprocLink link;
            try {
                link = new InprocLink(address, maxMessageBytes);
            } catch (final MemoryBudgetExceededException e) {
                listener.onRejected();
                listener.node
                        .context()
                        .errors()
                        .onError(new TransportException(
                                RecoveryAction.CONTINUE,
                                "inproc refused a peer at " + address.text() + ": " + e.getMessage()));
                return null;
            }
            listener.pendingLinks.add(link);
            if (listener.isClosed) {
                // The listener may have drained its queue before this link was added.
                link.closeSide(true);
            }
            return link;
        }

        /** Accepts the pending links and returns their number. Called by the polling thread. */
        int accept() {
            int count = 0;
            for (InprocLink link = pendingLinks.poll(); link != null; link = pendingLinks.poll()) {
                onAccepted();
                count++;
                node.onLinkAccepted(link, handler());
            }
            return count;
        }

        @Override
        public void close() {
            isClosed = true;
            LISTENERS.remove(address(), this);
            for (InprocLink link = pendingLinks.poll(); link != null; link = pendingLinks.poll()) {
                link.closeSide(true);
            }
            node.remove(this);
        }
    }
}
