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
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.java_websocket.WebSocket;
import org.java_websocket.WebSocketImpl;
import org.java_websocket.WebSocketListener;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.drafts.Draft;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.exceptions.WebsocketNotConnectedException;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.handshake.ServerHandshake;
import org.java_websocket.protocols.Protocol;
import org.java_websocket.server.WebSocketServer;

/** A node that owns Java-WebSocket clients and servers, each of which runs its own threads. The handlers run on those threads. */
final class WebSocketNode extends CallbackNode {
    private static final int STOP_TIMEOUT_MS = 1_000;

    private final Queue<WebSocketClientAdapter> clients = new ConcurrentLinkedQueue<>();
    private final Queue<WebSocketServerAdapter> servers = new ConcurrentLinkedQueue<>();
    private final ErrorHandler errorHandler;

    WebSocketNode(final NodeContext context) {
        super(context, ThreadingMode.INTERNAL);
        this.errorHandler = context.errors();
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        try {
            final ServerSocketChannel channel = ServerSocketChannel.open();
            try {
                channel.bind(hostPort(address).resolve());
            } catch (final IOException e) {
                channel.close();
                throw e;
            }
            final WebSocketServerAdapter server =
                    new WebSocketServerAdapter(channel, (InetSocketAddress) channel.getLocalAddress(), handler);
            servers.add(server);
            server.start();
            return server.listener;
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot listen on " + address.text() + ": " + e.getMessage() + "; choose another port, or 0",
                    e);
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final WebSocketClientAdapter client = new WebSocketClientAdapter(hostPort(address), handler);
        clients.add(client);
        add(client.connection);
        client.connect();
        return client.connection;
    }

    @Override
    protected void closeLibrary() {
        try {
            for (final WebSocketClientAdapter client : clients) {
                client.awaitClosed();
            }
            for (final WebSocketServerAdapter server : servers) {
                server.stop(STOP_TIMEOUT_MS);
                server.listener.close();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static HostPort hostPort(final Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("websocket needs host:port, not " + address.text());
    }

    private static Draft protocol() {
        return new Draft_6455(List.of(), List.of(new Protocol("")), WebSocketTransport.MAX_MESSAGE_BYTES);
    }

    private static byte[] toByteArray(final ByteBuffer message) {
        final byte[] bytes = new byte[message.remaining()];
        message.get(bytes);
        return bytes;
    }

    /** A connection over one WebSocket. */
    private final class WebSocketConnection extends CallbackConnection {
        /** The maximum number of messages in the library's send queue. */
        private static final int MAX_QUEUED_MESSAGES = 64;

        private static final long RECHECK_INTERVAL_NS = 2_000_000;

        private final WebSocketImpl socket;
        private final WebSocketListener socketListener;

        WebSocketConnection(
                final WebSocket socket,
                final WebSocketListener socketListener,
                final Address remoteAddress,
                final ConnectionHandler handler,
                final boolean isAccepted) {
            super(WebSocketNode.this, remoteAddress, WebSocketTransport.MAX_MESSAGE_BYTES, handler, isAccepted);
            this.socket = (WebSocketImpl) socket;
            this.socketListener = socketListener;
        }

        @Override
        protected SendStatus write(final DirectBuffer buffer, final int offset, final int length) {
            if (socket.outQueue.size() >= MAX_QUEUED_MESSAGES) {
                return SendStatus.BACK_PRESSURED;
            }
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            try {
                socket.send(message);
                return SendStatus.ACCEPTED;
            } catch (final WebsocketNotConnectedException e) {
                return SendStatus.CLOSED; // the library detects the close before the handler does
            }
        }

        /**
         * Periodically requests a write if messages are queued. The server of Java-WebSocket 1.6.0 sometimes misses a message that
         * is queued just as it finishes writing.
         */
        void recheckWrites() {
            if (!socket.outQueue.isEmpty()) {
                socketListener.onWriteDemand(socket);
            }
            if (!lifecycle.isClosed()) {
                schedule(this::recheckWrites, RECHECK_INTERVAL_NS);
            }
        }

        @Override
        protected void disconnect() {
            socket.close();
        }
    }

    /** The library's client, which has one connection, a reader thread and a writer thread. */
    private final class WebSocketClientAdapter extends WebSocketClient {
        private final WebSocketConnection connection;
        private volatile boolean isOpened; // written by the reader thread

        WebSocketClientAdapter(final HostPort address, final ConnectionHandler handler) {
            super(URI.create("ws://" + address.text() + "/"), protocol());
            setDaemon(true);
            setTcpNoDelay(true);
            setConnectionLostTimeout(0);
            connection = new WebSocketConnection(getConnection(), this, address, handler, false);
        }

        @Override
        public void onOpen(final ServerHandshake handshake) {
            isOpened = true;
            connection.dispatchOpen();
        }

        @Override
        public void onMessage(final ByteBuffer message) {
            connection.dispatchMessage(toByteArray(message));
        }

        @Override
        public void onMessage(final String message) {
            connection.dispatchClose(CloseReason.PROTOCOL_ERROR); // this transport sends no text
        }

        @Override
        public void onClose(final int code, final String reason, final boolean isRemote) {
            connection.dispatchClose(isOpened ? CloseReason.PEER_CLOSED : CloseReason.UNREACHABLE);
            clients.remove(this);
        }

        @Override
        public void onError(final Exception error) {
            // The library closes the connection and calls onClose.
        }

        /** Waits for the graceful close, and closes forcibly after a timeout. */
        void awaitClosed() throws InterruptedException {
            final long startNs = System.nanoTime();
            while (!isClosed() && System.nanoTime() - startNs < STOP_TIMEOUT_MS * 1_000_000L) {
                Thread.sleep(1);
            }
            if (!isClosed()) {
                closeConnection(1000, "closed");
            }
        }
    }

    /** The library's server, which has one selector thread and several decoder threads. */
    private final class WebSocketServerAdapter extends WebSocketServer {
        private final AtomicLong acceptedCount = new AtomicLong();
        private final ServerSocketChannel channel;
        private final InetSocketAddress address;
        private final ConnectionHandler handler;
        private final Listener listener = new ServerListener();

        WebSocketServerAdapter(
                final ServerSocketChannel channel, final InetSocketAddress address, final ConnectionHandler handler) {
            super(channel);
            this.channel = channel;
            this.address = address;
            this.handler = handler;
            setDaemon(true);
            setTcpNoDelay(true);
            setConnectionLostTimeout(0);
        }

        @Override
        public void onStart() {
            // The channel is already bound.
        }

        @Override
        public void onOpen(final WebSocket socket, final ClientHandshake handshake) {
            final WebSocketConnection connection =
                    new WebSocketConnection(socket, this, HostPort.of(socket.getRemoteSocketAddress()), handler, true);
            socket.setAttachment(connection);
            acceptedCount.incrementAndGet();
            add(connection).dispatchOpen();
            connection.recheckWrites();
        }

        @Override
        public void onMessage(final WebSocket socket, final ByteBuffer message) {
            final WebSocketConnection connection = socket.getAttachment();
            connection.dispatchMessage(toByteArray(message));
        }

        @Override
        public void onMessage(final WebSocket socket, final String message) {
            final WebSocketConnection connection = socket.getAttachment();
            connection.dispatchClose(CloseReason.PROTOCOL_ERROR); // this transport sends no text
        }

        @Override
        public void onClose(final WebSocket socket, final int code, final String reason, final boolean isRemote) {
            final WebSocketConnection connection = socket.getAttachment();
            if (connection != null) {
                connection.dispatchClose(CloseReason.PEER_CLOSED);
            }
        }

        @Override
        public void onError(final WebSocket socket, final Exception error) {
            if (socket == null) {
                errorHandler.onError(error); // a server error; connection errors lead to onClose
            }
        }

        /**
         * A listener that closes only the server channel. Stopping the library's server would also close its
         * connections.
         */
        private final class ServerListener implements Listener {
            @Override
            public Address address() {
                return HostPort.of(address);
            }

            @Override
            public ThreadingMode threadingMode() {
                return ThreadingMode.INTERNAL;
            }

            @Override
            public long acceptedCount() {
                return acceptedCount.get();
            }

            @Override
            public long rejectedCount() {
                return 0;
            }

            @Override
            public void close() {
                try {
                    channel.close();
                } catch (final IOException e) {
                    errorHandler.onError(e);
                }
            }
        }
    }
}
