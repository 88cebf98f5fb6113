package io.fizeau.examples;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.callback.CallbackConnection;
import io.fizeau.core.callback.CallbackNode;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;
import org.zeromq.ZMQException;

/**
 * A ZeroMQ node. The library receives on its own threads and queues messages until they are read. This node reads ahead
 * of its handlers, because the library reports a peer's departure only after all of its messages have been read. ZeroMQ
 * sockets are not thread-safe, so all access synchronizes on the context.
 */
final class ZeroMqNode extends CallbackNode {
    private static final int LINGER_MS = 2_000;

    /** JeroMQ 0.6.0 occasionally stalls while connecting, and by default retries only after 30 s. */
    private static final int HANDSHAKE_TIMEOUT_MS = 200;

    /**
     * The read-ahead limit. It exceeds what the library queues per connection, which is 1,000 messages on each side.
     */
    private static final int MAX_QUEUED_MESSAGES = 4_096;

    private final ZContext zmqContext = new ZContext();
    private final List<Router> routers = new ArrayList<>(); // guarded by zmqContext
    private final List<ZeroMqConnection> dealers = new CopyOnWriteArrayList<>();

    ZeroMqNode(final NodeContext context) {
        super(context, ThreadingMode.CALLER);
        zmqContext.setLinger(LINGER_MS);
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final HostPort requestedAddress = hostPort(address);
        synchronized (zmqContext) {
            final ZMQ.Socket socket = zmqContext.createSocket(SocketType.ROUTER);
            // Otherwise the socket silently drops messages to a peer whose queue is full.
            socket.setRouterMandatory(true);
            try {
                socket.bind("tcp://" + requestedAddress.host() + ':'
                        + (requestedAddress.port() == 0 ? "*" : requestedAddress.port()));
            } catch (final ZMQException e) {
                socket.close();
                throw new TransportException(
                        RecoveryAction.RETRY,
                        "cannot listen on " + address.text() + ": " + e.getMessage() + "; choose another port, or 0",
                        e);
            }
            final String endpoint = socket.getLastEndpoint();
            final int port = Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
            final Router router = new Router(socket, new HostPort(requestedAddress.host(), port), handler);
            routers.add(router);
            return router;
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final ZeroMqConnection connection;
        synchronized (zmqContext) {
            final ZMQ.Socket socket = zmqContext.createSocket(SocketType.DEALER);
            socket.setHandshakeIvl(HANDSHAKE_TIMEOUT_MS);
            socket.setLinger(LINGER_MS);
            socket.connect("tcp://" + hostPort(address).text());
            connection = new ZeroMqConnection(socket, null, address, handler);
        }
        dealers.add(connection);
        add(connection).dispatchOpen(); // the library does not report whether the peer is reachable
        return connection;
    }

    @Override
    protected int pollLibrary(final boolean mayBlock) {
        synchronized (zmqContext) {
            for (int i = 0; i < routers.size(); i++) {
                routers.get(i).receive();
            }
            dealers.forEach(ZeroMqConnection::receive);
        }
        return 0; // the base class counts the delivered messages
    }

    @Override
    protected void closeLibrary() {
        synchronized (zmqContext) {
            routers.clear();
            zmqContext.close();
        }
    }

    private static HostPort hostPort(final Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("zeromq needs host:port, not " + address.text());
    }

    /** A listener whose connections share one ROUTER socket, which prefixes each message with the sender's identity. */
    private final class Router implements Listener {
        private final Map<ByteBuffer, ZeroMqConnection> connections = new HashMap<>(); // guarded by zmqContext
        private final ZMQ.Socket socket;
        private final HostPort address;
        private final ConnectionHandler handler;
        private volatile boolean isAccepting = true; // written by the closing thread
        private volatile long acceptedCount; // guarded by zmqContext

        Router(final ZMQ.Socket socket, final HostPort address, final ConnectionHandler handler) {
            this.socket = socket;
            this.address = address;
            this.handler = handler;
        }

        void receive() {
            int queuedCount = 0;
            for (final ZeroMqConnection connection : connections.values()) {
                queuedCount += connection.state() == ConnectionState.CLOSED ? 0 : connection.queuedEvents();
            }
            while (queuedCount < MAX_QUEUED_MESSAGES) {
                final byte[] identity = socket.recv(ZMQ.DONTWAIT);
                if (identity == null) {
                    return;
                }
                final byte[] message = socket.recv(ZMQ.DONTWAIT);
                final ByteBuffer key = ByteBuffer.wrap(identity);
                ZeroMqConnection connection = connections.get(key);
                if (connection == null && isAccepting) {
                    connection = new ZeroMqConnection(socket, identity, address, handler);
                    connections.put(key, connection);
                    acceptedCount = connections.size();
                    add(connection).dispatchOpen();
                }
                if (connection != null && message != null) {
                    connection.dispatchMessage(message);
                    queuedCount++;
                }
            }
        }

        @Override
        public void close() {
            isAccepting = false;
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public ThreadingMode threadingMode() {
            return ThreadingMode.CALLER;
        }

        @Override
        public long acceptedCount() {
            return acceptedCount;
        }

        @Override
        public long rejectedCount() {
            return 0; // the library does not expose this count
        }
    }

    /** A connection: a DEALER socket on the client, or one identity of a ROUTER socket on the server. */
    private final class ZeroMqConnection extends CallbackConnection {
        private final ZMQ.Socket socket;
        private final byte @Nullable [] identity;

        ZeroMqConnection(
                final ZMQ.Socket socket,
                final byte @Nullable [] identity,
                final Address remoteAddress,
                final ConnectionHandler handler) {
            super(ZeroMqNode.this, remoteAddress, ZeroMqTransport.MAX_MESSAGE_BYTES, handler, identity != null);
            this.socket = socket;
            this.identity = identity;
        }

        /** Reads a client's socket. */
        void receive() {
            while (queuedEvents() < MAX_QUEUED_MESSAGES && state() != ConnectionState.CLOSED) {
                final byte[] message = socket.recv(ZMQ.DONTWAIT);
                if (message == null) {
                    return;
                }
                dispatchMessage(message);
            }
        }

        @Override
        protected SendStatus write(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            synchronized (zmqContext) {
                try {
                    if ((identity == null || socket.send(identity, ZMQ.DONTWAIT | ZMQ.SNDMORE))
                            && socket.send(message, ZMQ.DONTWAIT)) {
                        return SendStatus.ACCEPTED;
                    }
                    if (socket.errno() != ZMQ.Error.EHOSTUNREACH.getCode()) {
                        return SendStatus.BACK_PRESSURED;
                    }
                } catch (final ZMQException e) {
                    // The library usually returns this error, but sometimes throws it.
                    if (e.getErrorCode() != ZMQ.Error.EHOSTUNREACH.getCode()) {
                        throw e;
                    }
                }
            }
            dispatchClose(CloseReason.PEER_LOST); // the router no longer has a route to the peer
            return SendStatus.CLOSED;
        }

        @Override
        protected void disconnect() {
            if (identity == null) {
                dealers.remove(this);
                synchronized (zmqContext) {
                    socket.close();
                }
            }
        }
    }
}
