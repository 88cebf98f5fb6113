package io.fizeau.transports.blocking;

import io.fizeau.core.address.HostPort;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A blocking stream over a plain TCP socket. */
public final class SocketStream implements BlockingStream {
    private static final int HALF_CLOSE_READ_TIMEOUT_MS = 100;

    private final Socket socket;
    private final HostPort remoteAddress;
    private final @Nullable InetSocketAddress connectAddress;
    private final SocketOptions options;
    private InputStream input =
            InputStream.nullInputStream(); // set by the delivering thread before the connection opens
    private OutputStream output =
            OutputStream.nullOutputStream(); // set by the delivering thread before the connection opens

    SocketStream(
            final Socket socket,
            final HostPort remoteAddress,
            final @Nullable InetSocketAddress connectAddress,
            final SocketOptions options) {
        this.socket = socket;
        this.remoteAddress = remoteAddress;
        this.connectAddress = connectAddress;
        this.options = options;
    }

    @Override
    public void connect() throws IOException {
        socket.connect(connectAddress, Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(options.connectTimeoutNs())));
        if (socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress())) {
            // TCP self-connect: the ephemeral port equals the target port, so there is no listener.
            throw new ConnectException("no listener at " + remoteAddress.text());
        }
        openStreams();
    }

    @Override
    public void accept() throws IOException {
        options.applyTo(SocketOptions.SocketOptionSetter.of(socket), socket.supportedOptions());
        openStreams();
    }

    private void openStreams() throws IOException {
        input = socket.getInputStream();
        output = socket.getOutputStream();
    }

    @Override
    public int read(final ReceiveBuffer in) throws IOException {
        return read(input, in);
    }

    /**
     * Reads once into an array-backed buffer that has free space. Returns the same values as
     * {@link BlockingStream#read}.
     */
    public static int read(final InputStream stream, final ReceiveBuffer in) throws IOException {
        final int bytesRead;
        try {
            bytesRead = stream.read(in.array(), in.writerIndex(), in.capacity() - in.writerIndex());
        } catch (final SocketTimeoutException e) {
            return 0;
        }
        if (bytesRead > 0) {
            in.advanceWriterIndex(bytesRead);
        }
        return bytesRead;
    }

    @Override
    public void write(final FrameWriter out) throws IOException {
        write(output, out);
    }

    /** Writes all pending bytes of an array-backed writer, without changing the writer. */
    public static void write(final OutputStream stream, final FrameWriter out) throws IOException {
        stream.write(out.unwritten().array(), out.unwrittenOffset(), out.unwrittenBytes());
    }

    @Override
    public void shutdownOutput() throws IOException {
        ensureReadTimeout();
        socket.shutdownOutput();
    }

    /**
     * Sets a read timeout if there is none, because a peer may never respond to a half-close.
     *
     * @throws IOException if the socket is closed.
     */
    public void ensureReadTimeout() throws IOException {
        if (socket.getSoTimeout() == 0) {
            socket.setSoTimeout(HALF_CLOSE_READ_TIMEOUT_MS);
        }
    }

    @Override
    public void close() {
        try (socket) {
            socket.shutdownOutput();
        } catch (final IOException e) {
            // Not connected, or the peer is gone. The socket is closed anyway.
            return;
        }
    }

    /** Returns the underlying socket for layering. This stream still owns it. */
    public Socket socket() {
        return socket;
    }

    /** {@inheritDoc} */
    @Override
    public HostPort remoteAddress() {
        return remoteAddress;
    }
}
