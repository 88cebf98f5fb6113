package io.fizeau.transports.uds;

import io.fizeau.core.address.Address;
import io.fizeau.transports.blocking.BlockingAcceptor;
import io.fizeau.transports.blocking.BlockingSockets;
import io.fizeau.transports.blocking.BlockingStream;
import io.fizeau.transports.blocking.CloseDeadline;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.nio.BoundSocket;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Blocking Unix domain sockets.
 *
 * @param family the socket family.
 * @param connectTimeoutNs how long a connect may wait for space in the listen backlog.
 * @param readTimeoutMs the read timeout of the streams that are opened with a timeout, or 0 for no timeout.
 */
record UnixSockets(UnixFamily family, long connectTimeoutNs, int readTimeoutMs) implements BlockingSockets {
    @Override
    public BlockingAcceptor listen(final Address address) {
        final BoundSocket boundSocket = family.bind(address);
        try {
            return new UnixAcceptor(boundSocket);
        } catch (final IOException e) {
            try (boundSocket) {
                throw SocketErrors.operationFailed("listen at " + address.text(), e);
            } catch (final IOException closeFailure) {
                throw SocketErrors.operationFailed("close a listener at " + address.text(), closeFailure);
            }
        }
    }

    @Override
    public BlockingStream open(final Address address, final boolean hasReadTimeout) {
        final SocketAddress connectAddress = family.resolve(address);
        try {
            final SocketChannel channel = family.open();
            try {
                return new UnixStream(channel, address, connectAddress, hasReadTimeout && readTimeoutMs > 0);
            } catch (final IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("open a socket to " + address.text(), e);
        }
    }

    /** A listening socket. It waits in a selector, because a channel's accept has no timeout. */
    private final class UnixAcceptor implements BlockingAcceptor {
        private final BoundSocket boundSocket;
        private final Selector selector;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        UnixAcceptor(final BoundSocket boundSocket) throws IOException {
            this.boundSocket = boundSocket;
            boundSocket.channel().configureBlocking(false);
            selector = Selector.open();
            boundSocket.channel().register(selector, SelectionKey.OP_ACCEPT);
        }

        @Override
        public Address address() {
            return boundSocket.address();
        }

        @Override
        public @Nullable BlockingStream accept(final int timeoutMs) throws IOException {
            SocketChannel acceptedChannel = boundSocket.channel().accept();
            if (acceptedChannel == null) {
                try {
                    selector.select(key -> {}, timeoutMs);
                } catch (final ClosedSelectorException e) {
                    throw new AsynchronousCloseException();
                }
                acceptedChannel = boundSocket.channel().accept();
            }
            return acceptedChannel == null ? null : new UnixStream(acceptedChannel, boundSocket.address(), null, false);
        }

        @Override
        public boolean isClosed() {
            return isClosed.get();
        }

        @Override
        public void close() throws IOException {
            if (isClosed.compareAndSet(false, true)) {
                try (selector) {
                    boundSocket.close();
                }
            }
        }
    }

    /**
     * A Unix domain socket stream. Without a read timeout, it uses a blocking channel. With a read timeout, the channel
     * is non-blocking, and reads and writes wait in separate selectors, because channel reads have no timeout.
     */
    private final class UnixStream implements BlockingStream {
        private final SocketChannel channel;
        private final Address remoteAddress;
        private final @Nullable SocketAddress connectAddress;
        private final @Nullable Selector readSelector;
        private volatile @Nullable Selector writeSelector; // written by the sending thread

        /** Creates an outbound stream if a connect address is given, and otherwise an accepted stream. */
        UnixStream(
                final SocketChannel channel,
                final Address remoteAddress,
                final @Nullable SocketAddress connectAddress,
                final boolean hasReadTimeout)
                throws IOException {
            this.channel = channel;
            this.remoteAddress = remoteAddress;
            this.connectAddress = connectAddress;
            this.readSelector = hasReadTimeout ? Selector.open() : null;
        }

        @Override
        public void connect() throws IOException {
            // A blocking connect waits indefinitely if the backlog is full.
            try (CloseDeadline deadline = CloseDeadline.start(this::close, connectTimeoutNs)) {
                channel.connect(connectAddress);
                if (deadline.hasExpired()) {
                    throw new ConnectException("timed out connecting to " + remoteAddress.text());
                }
            }
            UnixFamily.requireTrustedPeerUser(channel);
            if (readSelector != null) {
                channel.configureBlocking(false);
                register(readSelector, SelectionKey.OP_READ);
            }
        }

        @Override
        public void accept() throws IOException {
            family.configure(channel);
        }

        @Override
        public int read(final ReceiveBuffer in) throws IOException {
            int bytesRead = channel.read(in.writableBuffer());
            if (bytesRead == 0 && readSelector != null) {
                await(readSelector, readTimeoutMs);
                bytesRead = channel.read(in.writableBuffer());
            }
            if (bytesRead > 0) {
                in.advanceWriterIndex(bytesRead);
            }
            return bytesRead;
        }

        @Override
        public void write(final FrameWriter out) throws IOException {
            final ByteBuffer bytes = out.unwritten();
            channel.write(bytes);
            while (bytes.hasRemaining()) {
                if (readSelector != null) {
                    await(writeSelector(), 0);
                }
                channel.write(bytes);
            }
        }

        /** Returns the write selector. It is created lazily, as most writes never wait. */
        private Selector writeSelector() throws IOException {
            final Selector existing = writeSelector;
            if (existing != null) {
                return existing;
            }
            final Selector selector = Selector.open();
            writeSelector =
                    selector; // publish before registering: a concurrent close either sees it or makes the registration
            // fail
            try {
                register(selector, SelectionKey.OP_WRITE);
            } catch (final IOException e) {
                selector.close();
                throw e;
            }
            return selector;
        }

        private void register(final Selector selector, final int interestOp) throws IOException {
            try {
                channel.register(selector, interestOp);
            } catch (final ClosedSelectorException e) {
                throw asynchronousClose(e);
            }
        }

        private static void await(final Selector selector, final long timeoutMs) throws IOException {
            try {
                selector.select(key -> {}, timeoutMs); // the caller retries the operation
            } catch (final ClosedSelectorException e) {
                throw asynchronousClose(e);
            }
        }

        private static IOException asynchronousClose(final ClosedSelectorException e) {
            final IOException exception = new AsynchronousCloseException();
            exception.initCause(e);
            return exception;
        }

        @Override
        public void shutdownOutput() throws IOException {
            channel.shutdownOutput();
        }

        @Override
        public void close() {
            try (channel) {
                if (channel.isConnected()) {
                    channel.shutdownOutput();
                }
            } catch (final IOException e) {
                // The peer is gone. The socket is closed regardless.
            }
            // The descriptor stays open while it is registered with a selector. Closing the selectors also wakes up
            // waiting threads.
            closeQuietly(readSelector);
            closeQuietly(writeSelector);
        }

        private static void closeQuietly(final @Nullable Selector selector) {
            try {
                if (selector != null) {
                    selector.close();
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Address remoteAddress() {
            return remoteAddress;
        }

        @Override
        public ReceiveBuffer newReceiveBuffer(final int capacityBytes) {
            return ReceiveBuffer.direct(capacityBytes);
        }

        @Override
        public FrameWriter newFrameWriter(final int batchBytes) {
            return FrameWriter.direct(batchBytes);
        }
    }
}
