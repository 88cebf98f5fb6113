package io.fizeau.transports.tls;

import io.fizeau.core.address.HostPort;
import io.fizeau.transports.blocking.BlockingStream;
import io.fizeau.transports.blocking.CloseDeadline;
import io.fizeau.transports.blocking.SocketStream;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.socket.PeerRejectedException;
import io.fizeau.transports.tls.engine.TlsContexts;
import io.fizeau.transports.tls.engine.TlsErrors;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A TLS stream over a blocking socket. Until the handshake completes, closing it closes the TCP socket directly, so
 * that it never blocks on an unresponsive peer.
 */
final class TlsStream implements BlockingStream {
    /** The session, the ciphers and the record buffers of an SSLSocket. */
    private static final int STATE_BYTES = 64 << 10;

    /** The part of {@link #STATE_BYTES} that the JDK's SSLSocket needs until a large record grows its buffers. */
    private static final int INITIAL_STATE_BYTES = 9 << 10;

    private static final int MAX_SMALL_WRITE_BYTES = 2 << 10;

    /** The max time for sending close_notify. */
    private static final long CLOSE_NOTIFY_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final String CLOSED_DURING_HANDSHAKE = "it closed the connection during the handshake";

    private final SocketStream tcp;
    private final TlsContexts contexts;
    private final long connectTimeoutNs;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private InputStream input = InputStream.nullInputStream(); // set by the receiving thread before open
    private OutputStream output = OutputStream.nullOutputStream(); // set by the receiving thread before open
    private volatile @Nullable SSLSocket sslSocket; // set by the receiving thread after the handshake
    private volatile boolean isWriting; // written by the sending thread

    /**
     * Creates a stream without sending anything.
     *
     * @param tcp the underlying TCP stream, which this stream owns.
     * @param contexts the keys and trust anchors.
     * @param connectTimeoutNs the connect timeout, including the handshake.
     */
    TlsStream(final SocketStream tcp, final TlsContexts contexts, final long connectTimeoutNs) {
        this.tcp = tcp;
        this.contexts = contexts;
        this.connectTimeoutNs = connectTimeoutNs;
    }

    @Override
    public int stateBytes() {
        return contexts.prefersNativeMemory() ? STATE_BYTES : INITIAL_STATE_BYTES;
    }

    @Override
    public void connect() throws IOException {
        final long startNs = System.nanoTime();
        tcp.connect();
        final Socket socket = tcp.socket();
        final int readTimeoutMs = socket.getSoTimeout();
        socket.setSoTimeout(0);
        try (CloseDeadline deadline =
                CloseDeadline.closing(tcp::close, connectTimeoutNs - (System.nanoTime() - startNs))) {
            try {
                handshake(contexts.newSocket(socket, false));
            } catch (final PeerRejectedException e) {
                throw e;
            } catch (final IOException e) {
                throw deadline.hasExpired()
                        ? PeerRejectedException.openTimeout(false, connectTimeoutNs)
                        : new PeerRejectedException(
                                CLOSED_DURING_HANDSHAKE + ": start both ends with the same transport", e);
            }
        }
        socket.setSoTimeout(readTimeoutMs);
    }

    @Override
    public void accept() throws IOException {
        tcp.accept();
        if (tcp.socket() instanceof MonitoredSocket tcpSocket) {
            tcpSocket.unreservedBytes.set(STATE_BYTES - stateBytes());
        }
        try {
            handshake(contexts.newSocket(tcp.socket(), true));
        } catch (final PeerRejectedException e) {
            throw e;
        } catch (final IOException e) {
            // A reset discards the peer's alert, if any. A peer that closes without sending anything is not counted as
            // rejected.
            if (tcp.socket() instanceof MonitoredSocket tcpSocket && tcpSocket.hasReceived) {
                throw new PeerRejectedException(CLOSED_DURING_HANDSHAKE, e);
            }
            throw e;
        }
    }

    private void handshake(final SSLSocket tlsSocket) throws IOException {
        try {
            tlsSocket.startHandshake();
        } catch (final SSLException e) {
            throw isTransportFailure(e) ? e : new PeerRejectedException(TlsErrors.reason(e), e);
        }
        input = tlsSocket.getInputStream();
        output = tlsSocket.getOutputStream();
        sslSocket = tlsSocket;
    }

    /** Returns whether the exception only reports that the TCP connection was closed. */
    private static boolean isTransportFailure(final SSLException e) {
        final Throwable cause = e.getCause();
        return cause instanceof EOFException || cause instanceof SocketException;
    }

    @Override
    public int read(final ReceiveBuffer in) throws IOException {
        try {
            final int count = SocketStream.read(input, in);
            if (count > 0 && tcp.socket() instanceof MonitoredSocket tcpSocket) {
                tcpSocket.bufferedBytes = 0;
            }
            if (count < 0 && tcp.socket() instanceof MonitoredSocket tcpSocket && tcpSocket.isEndOfStream) {
                throw new IOException("the TLS stream was truncated without close_notify");
            }
            return count;
        } catch (final SSLException e) {
            if (isTransportFailure(e)) {
                throw e;
            }
            throw new PeerRejectedException(TlsErrors.reason(e), e);
        }
    }

    @Override
    public void write(final FrameWriter out) throws IOException {
        if (out.unwrittenBytes() > MAX_SMALL_WRITE_BYTES && tcp.socket() instanceof MonitoredSocket tcpSocket) {
            tcpSocket.reserveRecordBuffers();
        }
        isWriting = true;
        try {
            SocketStream.write(output, out);
        } finally {
            isWriting = false;
        }
    }

    @Override
    public void shutdownOutput() throws IOException {
        final SSLSocket tlsSocket = sslSocket;
        if (tlsSocket != null) {
            tcp.ensureReadTimeout();
            tlsSocket.shutdownOutput();
        }
    }

    /** Sends close_notify, unless it could block behind a write in progress. */
    @Override
    public void close() {
        final SSLSocket tlsSocket = sslSocket;
        if (tlsSocket == null || isWriting) {
            tcp.close();
        } else if (isClosed.compareAndSet(false, true)) {
            final CloseDeadline deadline = CloseDeadline.closing(tcp::close, CLOSE_NOTIFY_TIMEOUT_NS);
            try {
                tlsSocket.close();
            } catch (final IOException e) {
                // The peer is gone or does not read the close_notify. The socket is closed regardless.
            } finally {
                deadline.close();
                tcp.close();
            }
        }
    }

    @Override
    public void closeNow() {
        tcp.close();
    }

    @Override
    public HostPort remote() {
        return tcp.remote();
    }
}
