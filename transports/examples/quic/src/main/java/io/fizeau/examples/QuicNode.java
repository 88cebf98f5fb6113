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
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import tech.kwik.core.QuicClientConnection;
import tech.kwik.core.QuicConnection;
import tech.kwik.core.QuicStream;
import tech.kwik.core.log.NullLogger;
import tech.kwik.core.server.ApplicationProtocolConnection;
import tech.kwik.core.server.ApplicationProtocolConnectionFactory;
import tech.kwik.core.server.ServerConnectionConfig;
import tech.kwik.core.server.ServerConnector;

/** A QUIC node. The library's streams block, so each connection has a writer thread, and a reader thread that runs the handler. */
final class QuicNode extends CallbackNode {
    private static final String PROTOCOL = "fizeau";
    private static final int IDLE_TIMEOUT_MS = 3_000;
    private static final int CLOSE_TIMEOUT_MS = 2_000;
    private static final int KEEP_ALIVE_SECONDS = 24 * 3_600;

    /**
     * The flow control window, which is far larger than the data in flight. The library does not retransmit a lost flow
     * control update, so a sender that exhausts a small window stalls forever.
     */
    private static final long WINDOW_BYTES = 4 << 20;

    /**
     * The length value that both sides send first. It announces the stream to the server and confirms the accept to the
     * client.
     */
    private static final int OPEN_MARKER = -1;

    /** The length value that marks the end of the stream. */
    private static final int CLOSE_MARKER = -2;

    private final List<StreamConnection> streamConnections = new CopyOnWriteArrayList<>();
    private final List<QuicListener> listeners = new CopyOnWriteArrayList<>();
    private final Path keyDirectory;
    private final NodeContext context;

    QuicNode(final Path keyDirectory, final NodeContext context) {
        super(context, ThreadingMode.INTERNAL);
        this.keyDirectory = keyDirectory;
        this.context = context;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final HostPort requestedAddress = hostPort(address);
        try {
            final DatagramSocket socket = new DatagramSocket(requestedAddress.resolve());
            final QuicListener listener = new QuicListener(socket, handler);
            listeners.add(listener);
            return listener;
        } catch (final IOException | GeneralSecurityException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot listen on " + address.text() + ": " + e.getMessage() + "; choose another port, or 0",
                    e);
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final StreamConnection streamConnection = new StreamConnection(hostPort(address), handler, false);
        add(streamConnection).start(streamConnection::connect);
        return streamConnection;
    }

    @Override
    protected void closeLibrary() {
        streamConnections.forEach(StreamConnection::joinThreads);
        listeners.forEach(QuicListener::shutdown);
    }

    private static HostPort hostPort(final Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("quic needs host:port, not " + address.text());
    }

    /** A connection over one QUIC stream, with its threads. */
    private final class StreamConnection extends CallbackConnection {
        private static final int MAX_QUEUED_MESSAGES = 64;

        /**
         * A write size that fits one packet. After a longer write, the library sometimes miscounts its pending bytes
         * and sends only the first packet until the next write.
         */
        private static final int CHUNK_BYTES = 1_000;

        private static final int MAX_WAIT_MS = 1_024;
        private static final byte[] CLOSE_SENTINEL = {}; // compared by identity

        private final BlockingQueue<byte[]> sendQueue = new ArrayBlockingQueue<>(2 * MAX_QUEUED_MESSAGES);
        private final List<Thread> threads = new CopyOnWriteArrayList<>();
        private final HostPort remoteAddress;
        private volatile boolean isOpenReceived; // written by the reader thread
        private volatile boolean isReaderDone; // written by the reader thread
        private volatile @Nullable QuicConnection quicConnection; // written by the connecting or accepting thread

        StreamConnection(final HostPort remoteAddress, final ConnectionHandler handler, final boolean isAccepted) {
            super(QuicNode.this, remoteAddress, QuicTransport.MAX_MESSAGE_BYTES, handler, isAccepted);
            this.remoteAddress = remoteAddress;
            streamConnections.add(this);
        }

        void start(final Runnable task) {
            final Thread thread = context.threads().newThread(task);
            threads.add(thread);
            thread.start();
        }

        void connect() {
            try {
                final QuicClientConnection client = QuicClientConnection.newBuilder()
                        .host(remoteAddress.host())
                        .port(remoteAddress.port())
                        .applicationProtocol(PROTOCOL)
                        .connectTimeout(Duration.ofMillis(IDLE_TIMEOUT_MS))
                        .maxIdleTimeout(Duration.ofMillis(IDLE_TIMEOUT_MS))
                        .defaultStreamReceiveBufferSize(WINDOW_BYTES)
                        .noServerCertificateCheck()
                        .build();
                quicConnection = client;
                client.connect();
                client.keepAlive(KEEP_ALIVE_SECONDS);
                final QuicStream stream = client.createStream(true);
                final DataOutputStream out = new DataOutputStream(stream.getOutputStream());
                start(() -> write(out));
                read(stream);
            } catch (final IOException e) {
                dispatchClose(CloseReason.UNREACHABLE);
            }
        }

        void accept(final QuicConnection connection, final QuicStream stream) {
            quicConnection = connection;
            start(() -> write(new DataOutputStream(stream.getOutputStream())));
            start(() -> read(stream));
        }

        private void read(final QuicStream stream) {
            try {
                final DataInputStream in = new DataInputStream(stream.getInputStream());
                for (int length = in.readInt(); length != CLOSE_MARKER; length = in.readInt()) {
                    if (length == OPEN_MARKER) {
                        isOpenReceived = true;
                        dispatchOpen();
                    } else {
                        if (length < 0 || length > QuicTransport.MAX_MESSAGE_BYTES) {
                            dispatchClose(CloseReason.PROTOCOL_ERROR);
                            return;
                        }
                        dispatchMessage(in.readNBytes(length));
                    }
                    // This thread serves only one connection, so it may block, which applies back pressure to the peer.
                    while (queuedEvents() > MAX_QUEUED_MESSAGES && state() != ConnectionState.CLOSED) {
                        LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(50));
                    }
                }
                dispatchClose(CloseReason.PEER_CLOSED);
                sendQueue.offer(CLOSE_SENTINEL); // acknowledge the close
            } catch (final IOException e) {
                dispatchClose(isOpenReceived ? CloseReason.PEER_LOST : CloseReason.UNREACHABLE);
            } finally {
                isReaderDone = true;
            }
        }

        private void write(final DataOutputStream out) {
            try {
                out.writeInt(OPEN_MARKER);
                for (byte[] message = takeNext(out); message != CLOSE_SENTINEL; message = takeNext(out)) {
                    out.writeInt(message.length);
                    for (int offset = 0; offset < message.length; offset += CHUNK_BYTES) {
                        out.write(message, offset, Math.min(CHUNK_BYTES, message.length - offset));
                    }
                }
                out.writeInt(CLOSE_MARKER);
                out.close();
                // Closing now would discard undelivered data, so wait for the peer's close marker.
                final long startNs = System.nanoTime();
                while (!isReaderDone && System.nanoTime() - startNs < CLOSE_TIMEOUT_MS * 1_000_000L) {
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
                }
            } catch (final IOException e) {
                dispatchClose(isOpenReceived ? CloseReason.PEER_LOST : CloseReason.UNREACHABLE);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            final QuicConnection connection = quicConnection;
            if (connection != null) {
                connection.close();
            }
        }

        /** Blocks for the next message. Meanwhile, empty writes with backoff make the library send any stalled data. */
        private byte[] takeNext(final DataOutputStream out) throws IOException, InterruptedException {
            for (int waitMs = 1; waitMs <= MAX_WAIT_MS; waitMs *= 2) {
                final byte[] message = sendQueue.poll(waitMs, TimeUnit.MILLISECONDS);
                if (message != null) {
                    return message;
                }
                out.write(new byte[0]);
            }
            return sendQueue.take();
        }

        void joinThreads() {
            final long startNs = System.nanoTime();
            for (final Thread thread : threads) {
                try {
                    thread.join(Math.max(1, 2 * CLOSE_TIMEOUT_MS - (System.nanoTime() - startNs) / 1_000_000));
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                thread.interrupt();
            }
        }

        @Override
        protected SendStatus write(final DirectBuffer buffer, final int offset, final int length) {
            if (sendQueue.size() >= MAX_QUEUED_MESSAGES) {
                return SendStatus.BACK_PRESSURED;
            }
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            return sendQueue.offer(message) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
        }

        @Override
        protected void disconnect() {
            sendQueue.offer(CLOSE_SENTINEL); // the queue always has spare capacity for it
        }
    }

    /** A listener over the library's server connector. */
    private final class QuicListener implements Listener, ApplicationProtocolConnectionFactory {
        private final AtomicLong acceptedCount = new AtomicLong();
        private final ServerConnector connector;
        private final DatagramSocket socket;
        private final HostPort address;
        private final ConnectionHandler handler;
        private volatile boolean isAccepting = true; // written by the closing thread

        QuicListener(final DatagramSocket socket, final ConnectionHandler handler)
                throws IOException, GeneralSecurityException {
            this.address = HostPort.of((InetSocketAddress) socket.getLocalSocketAddress());
            this.handler = handler;
            this.socket = socket;
            final char[] password =
                    Files.readString(keyDirectory.resolve("password")).strip().toCharArray();
            final KeyStore keyStore = KeyStore.getInstance("PKCS12");
            try (InputStream in = Files.newInputStream(keyDirectory.resolve("identity.p12"))) {
                keyStore.load(in, password);
            }
            connector = ServerConnector.builder()
                    .withSocket(socket)
                    .withLogger(new NullLogger())
                    .withKeyStore(keyStore, keyStore.aliases().nextElement(), password)
                    .withConfiguration(ServerConnectionConfig.builder()
                            .maxIdleTimeout(IDLE_TIMEOUT_MS)
                            .maxConnectionBufferSize(WINDOW_BYTES)
                            .maxBidirectionalStreamBufferSize(WINDOW_BYTES)
                            .maxOpenPeerInitiatedBidirectionalStreams(1)
                            .build())
                    .build();
            connector.registerApplicationProtocol(PROTOCOL, this);
            connector.start();
        }

        @Override
        public ApplicationProtocolConnection createConnection(final String protocol, final QuicConnection connection) {
            return new ApplicationProtocolConnection() {
                @Override
                public void acceptPeerInitiatedStream(final QuicStream stream) {
                    if (isAccepting) {
                        acceptedCount.incrementAndGet();
                        add(new StreamConnection(address, handler, true)).accept(connection, stream);
                    } else {
                        connection.close();
                    }
                }
            };
        }

        void shutdown() {
            connector.close();
            socket.close();
        }

        @Override
        public Address address() {
            return address;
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
            return 0; // the library does not expose this count
        }

        @Override
        public void close() {
            isAccepting = false;
        }
    }
}
