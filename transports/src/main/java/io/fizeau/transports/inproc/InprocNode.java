package io.fizeau.transports.inproc;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.inproc.InprocConnection.InprocLink;
import io.fizeau.transports.loop.PollingNode;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** Looks at the rings of its connections, one after the other. What closes may come from any thread, the rest from one. */
final class InprocNode extends PollingNode {
    private final ArrayDeque<Opening> opening = new ArrayDeque<>(); // by the driving thread

    /** A connection from here that has not reported yet, and whether somebody listens at its other end. */
    private record Opening(InprocConnection connection, boolean isReachable) {}

    InprocNode(final int maxMessageBytes, final Driving driving, final NodeContext context) {
        super(maxMessageBytes, driving, context);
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
            throw closed();
        }
        opening.add(new Opening(connection, link != null));
        return connection;
    }

    void accepted(final InprocLink link, final ConnectionHandler handler) {
        final InprocConnection connection = new InprocConnection(this, link, true, handler);
        if (add(connection)) {
            connection.open();
        }
    }

    @Override
    protected int advance() {
        int count = 0;
        for (Opening next = opening.poll(); next != null; next = opening.poll()) {
            count++;
            if (next.isReachable) {
                next.connection.open();
            } else {
                next.connection.refuse();
            }
        }
        return count;
    }

    private static Channel requireInproc(final Address address) {
        if (address instanceof Channel channel && channel.uri().startsWith(InprocTransport.SCHEME)) {
            return channel;
        }
        throw TransportException.badRequest("address " + address.text() + " is not of the form that inproc uses: give "
                + "inproc:name#stream, for example inproc:orders#1");
    }

    /** A name in this JVM, and the links that wait there to be accepted. */
    private static final class InprocListener extends PolledListener {
        private static final ConcurrentMap<Channel, InprocListener> NAMES = new ConcurrentHashMap<>();

        private final InprocNode node;
        private final Queue<InprocLink> waiting = new ConcurrentLinkedQueue<>();

        private volatile boolean isClosed; // by whoever closes

        private InprocListener(final InprocNode node, final Channel address, final ConnectionHandler handler) {
            super(node, address, handler);
            this.node = node;
        }

        static InprocListener open(final InprocNode node, final Channel address, final ConnectionHandler handler) {
            final InprocListener listener = new InprocListener(node, address, handler);
            if (NAMES.putIfAbsent(address, listener) != null) {
                throw new TransportException(
                        NextStep.RETRY, "address " + address.text() + " is taken: choose another name or stream");
            }
            return listener;
        }

        /**
         * Asks for a connection.
         *
         * @return the link, or null if no listener there has the same maxMessage, or the memory budget is exhausted.
         */
        static @Nullable InprocLink connect(final Channel address, final int maxMessageBytes) {
            final InprocListener listener = NAMES.get(address);
            if (listener == null || listener.node.maxMessageBytes() != maxMessageBytes) {
                return null;
            }
            final InprocLink link;
            try {
                link = new InprocLink(address, maxMessageBytes);
            } catch (final MemoryBudget.ExceededException e) {
                listener.onRejected();
                listener.node
                        .context()
                        .errors()
                        .onError(new TransportException(
                                NextStep.GO_ON, "inproc refused a peer at " + address.text() + ": " + e.getMessage()));
                return null;
            }
            listener.waiting.add(link);
            if (listener.isClosed) {
                // It may have turned everybody away before this one came.
                link.leave(true);
            }
            return link;
        }

        @Override
        protected int accept() {
            int count = 0;
            for (InprocLink link = waiting.poll(); link != null; link = waiting.poll()) {
                onAccepted();
                count++;
                node.accepted(link, handler());
            }
            return count;
        }

        @Override
        public void close() {
            isClosed = true;
            NAMES.remove(address(), this);
            for (InprocLink link = waiting.poll(); link != null; link = waiting.poll()) {
                link.leave(true);
            }
            node.forget(this);
        }
    }
}
