package io.fizeau.examples;

import io.fizeau.core.simple.Acceptor;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.WireProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.java_websocket.WebSocket;
import org.java_websocket.WebSocketImpl;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.exceptions.WebsocketNotConnectedException;
import org.java_websocket.handshake.ClientHandshake;
import org.java_websocket.handshake.ServerHandshake;
import org.java_websocket.protocols.Protocol;
import org.java_websocket.server.WebSocketServer;

/** WebSocket (RFC 6455) over Java-WebSocket. The library cannot pause reading, so there is no flow control. */
public final class WebSocketTransport implements SimpleTransport {
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    /** The library counts the header, which has at most 14 bytes (RFC 6455, section 5.2). */
    private static final int MAX_FRAME_BYTES = MAX_MESSAGE_BYTES + 14;

    private static final int MAX_QUEUED_MESSAGES = 64;
    private static final int TIMEOUT_MS = 5_000;

    @Override
    public TransportDescription describe() {
        return new TransportDescription("websocket", "Java-WebSocket, without TLS", WireProtocol.TCP, MAX_MESSAGE_BYTES)
                .guarantees(
                        Guarantee.RELIABLE,
                        Guarantee.ORDERED,
                        Guarantee.CONNECTED,
                        Guarantee.ALLOCATES,
                        Guarantee.UNCOMPRESSED)
                .ioModel(IoModel.LIBRARY_CALLBACKS);
    }

    @Override
    public Acceptor listen(final Endpoint endpoint) throws IOException {
        final Server server = new Server(ServerSocketChannel.open().bind(endpoint.address()));
        server.start();
        return server.acceptor;
    }

    @Override
    public MessageChannel connect(final Endpoint endpoint) throws IOException, InterruptedException {
        final Client client = new Client(URI.create("ws://" + endpoint.authority()));
        if (!client.connectBlocking(TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
            throw new ConnectException("no WebSocket server at " + endpoint.authority());
        }
        return client.channel;
    }

    /** One WebSocket, on either side. */
    private static final class WebSocketChannel extends MessageChannel {
        private final WebSocketImpl socket;

        WebSocketChannel(final WebSocket socket) {
            this.socket = (WebSocketImpl) socket;
        }

        @Override
        protected boolean offer(final DirectBuffer message, final int offset, final int length) throws EOFException {
            if (socket.outQueue.size() >= MAX_QUEUED_MESSAGES) {
                return false;
            }
            final byte[] bytes = new byte[length];
            message.getBytes(offset, bytes);
            try {
                socket.send(bytes);
            } catch (final WebsocketNotConnectedException e) {
                throw new EOFException();
            }
            return true;
        }

        /** Requests the write again, because the server of version 1.6.0 can miss a message that is queued as a write ends. */
        @Override
        protected boolean flush() {
            if (socket.hasBufferedData()) {
                socket.getWebSocketListener().onWriteDemand(socket);
            }
            return !socket.hasBufferedData();
        }

        @Override
        protected void close() {
            socket.close();
        }

        void onMessage(final ByteBuffer message) {
            final byte[] bytes = new byte[message.remaining()];
            message.get(bytes);
            deliver(bytes);
        }
    }

    /** The library's client, which has a reader thread and a writer thread. */
    private static final class Client extends WebSocketClient {
        private final WebSocketChannel channel = new WebSocketChannel(getConnection());

        Client(final URI uri) {
            super(uri, new Draft_6455(List.of(), List.of(new Protocol("")), MAX_FRAME_BYTES));
            setDaemon(true);
            setTcpNoDelay(true);
            setConnectionLostTimeout(0);
        }

        @Override
        public void onOpen(final ServerHandshake handshake) {}

        @Override
        public void onMessage(final ByteBuffer message) {
            channel.onMessage(message);
        }

        @Override
        public void onMessage(final String message) {
            channel.fail(new ProtocolException("a text message"));
        }

        @Override
        public void onClose(final int code, final String reason, final boolean isRemote) {
            channel.fail(new EOFException());
        }

        @Override
        public void onError(final Exception error) {
            channel.fail(error);
        }
    }

    /** The library's server, which has one selector thread and several decoder threads. */
    private static final class Server extends WebSocketServer {
        private final Acceptor acceptor;

        Server(final ServerSocketChannel serverSocket) {
            super(serverSocket);
            setDaemon(true);
            setTcpNoDelay(true);
            setConnectionLostTimeout(0);
            acceptor = new Acceptor() {
                @Override
                protected int port() {
                    return serverSocket.socket().getLocalPort();
                }

                @Override
                protected void close() throws IOException, InterruptedException {
                    stop(TIMEOUT_MS);
                    serverSocket.close();
                }
            };
        }

        @Override
        public void onStart() {}

        @Override
        public void onOpen(final WebSocket socket, final ClientHandshake handshake) {
            socket.setAttachment(new WebSocketChannel(socket));
            acceptor.accept(socket.getAttachment());
        }

        @Override
        public void onMessage(final WebSocket socket, final ByteBuffer message) {
            socket.<WebSocketChannel>getAttachment().onMessage(message);
        }

        @Override
        public void onMessage(final WebSocket socket, final String message) {
            onError(socket, new ProtocolException("a text message"));
        }

        @Override
        public void onClose(final WebSocket socket, final int code, final String reason, final boolean isRemote) {
            onError(socket, new EOFException());
        }

        @Override
        public void onError(final WebSocket socket, final Exception error) {
            if (socket != null && socket.getAttachment() instanceof WebSocketChannel channel) {
                channel.fail(error);
            }
        }
    }
}
