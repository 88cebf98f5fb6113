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
    /** The estimated heap size of an SSLSocket's session, ciphers and record buffers. */
    private static final int STATE_BYTES = 64 << 10;

    /** The part of {@link #STATE_BYTES} that the JDK's SSLSocket needs until a large record grows its buffers. */
    private static final int INITIAL_STATE_BYTES = 9 << 10;

    private static final int MAX_SMALL_WRITE_BYTES = 2 << 10;

    /** The maximum time for sending close_notify. */
    private static final long CLOSE_NOTIFY_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final String CLOSED_DURING_HANDSHAKE = "the peer closed the connection during the handshake";

    private final SocketStream tcpStream;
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
     * @param tcpStream the underlying TCP stream, which this stream owns.
     * @param contexts the keys and trust anchors.
     * @param connectTimeoutNs the connect timeout, including the handshake.
     */
    TlsStream(final SocketStream tcpStream, final TlsContexts contexts, final long connectTimeoutNs) {
        this.tcpStream = tcpStream;
        this.contexts = contexts;
        this.connectTimeoutNs = connectTimeoutNs;
    }

    @Override
    public int estimatedHeapBytes() {
        return contexts.prefersNativeMemory() ? STATE_BYTES : INITIAL_STATE_BYTES;
    }

    @Override
    public void connect() throws IOException {
        final long startNs = System.nanoTime();
        tcpStream.connect();
        final Socket socket = tcpStream.socket();
        final int readTimeoutMs = socket.getSoTimeout();
        socket.setSoTimeout(0);
        try (CloseDeadline deadline =
                CloseDeadline.start(tcpStream::close, connectTimeoutNs - (System.nanoTime() - startNs))) {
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
        tcpStream.accept();
        if (tcpStream.socket() instanceof MonitoredSocket tcpSocket) {
            tcpSocket.unreservedBytes.set(STATE_BYTES - estimatedHeapBytes());
        }
        try {
            handshake(contexts.newSocket(tcpStream.socket(), true));
        } catch (final PeerRejectedException e) {
            throw e;
        } catch (final IOException e) {
            // A reset discards the peer's alert, if any. A peer that closes without sending anything is not counted as
            // rejected.
            if (tcpStream.socket() instanceof MonitoredSocket tcpSocket && tcpSocket.hasReceivedData) {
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
            final int bytesRead = SocketStream.read(input, in);
            if (bytesRead > 0 && tcpStream.socket() instanceof MonitoredSocket tcpSocket) {
                tcpSocket.bufferedBytes = 0;
            }
            if (bytesRead < 0 && tcpStream.socket() instanceof MonitoredSocket tcpSocket && tcpSocket.isEndOfStream) {
                throw new IOException("the TLS stream was truncated without close_notify");
            }
            return bytesRead;
        } catch (final SSLException e) {
            if (isTransportFailure(e)) {
                throw e;
            }
            throw new PeerRejectedException(TlsErrors.reason(e), e);
        }
    }

    @Override
    public void write(final FrameWriter out) throws IOException {
        if (out.unwrittenBytes() > MAX_SMALL_WRITE_BYTES && tcpStream.socket() instanceof MonitoredSocket tcpSocket) {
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
            tcpStream.ensureReadTimeout();
            tlsSocket.shutdownOutput();
        }
    }

    /** Sends close_notify, unless it could block behind a write in progress. */
    @Override
    public void close() {
        final SSLSocket tlsSocket = sslSocket;
        if (tlsSocket == null || isWriting) {
            tcpStream.close();
        } else if (isClosed.compareAndSet(false, true)) {
            final CloseDeadline deadline = CloseDeadline.start(tcpStream::close, CLOSE_NOTIFY_TIMEOUT_NS);
            try {
                tlsSocket.close();
            } catch (final IOException e) {
                // The peer is gone or does not read the close_notify. The socket is closed regardless.
            } finally {
                deadline.close();
                tcpStream.close();
            }
        }
    }

    @Override
    public void abort() {
        tcpStream.close();
    }

    @Override
    public HostPort remoteAddress() {
        return tcpStream.remoteAddress();
    }
}
