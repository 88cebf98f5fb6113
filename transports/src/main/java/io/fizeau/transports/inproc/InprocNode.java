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
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.PolledListener;
import io.fizeau.transports.loop.PollingNode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * A node that polls the ring buffers of its connections in sequence. Any thread may close; all other methods are
 * confined to one thread.
 */
final class InprocNode extends PollingNode {
    /** The address scheme. */
    static final String SCHEME = "inproc:";

    private final ArrayDeque<PendingConnect> pendingConnects = new ArrayDeque<>(); // confined to the polling thread

    /** A client connection whose result has not been reported yet. */
    private record PendingConnect(InprocConnection connection, boolean isReachable) {}

    InprocNode(final int maxMessageBytes, final ThreadingMode threadingMode, final NodeContext context) {
        super(maxMessageBytes, threadingMode, context);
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
    protected int pollPendingConnects() {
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

    private static Channel requireInproc(final Address address) {
        if (address instanceof Channel channel && channel.uri().startsWith(SCHEME)) {
            return channel;
        }
        throw TransportException.badRequest("address " + address.text() + " is not valid for inproc: use "
                + "inproc:name#stream, for example inproc:orders#1");
    }

    /** A listener registered in this JVM, with its accept queue. */
    private static final class InprocListener extends PolledListener {
        private static final ConcurrentMap<Channel, InprocListener> LISTENERS = new ConcurrentHashMap<>();

        private final InprocNode node;
        private final Queue<InprocLink> pendingLinks = new ConcurrentLinkedQueue<>();

        private volatile boolean isClosed; // written by the closing thread

        private InprocListener(final InprocNode node, final Channel address, final ConnectionHandler handler) {
            super(node, address, handler);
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

        @Override
        protected int accept() {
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
