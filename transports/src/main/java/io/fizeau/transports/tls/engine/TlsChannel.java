package io.fizeau.transports.tls.engine;

import io.fizeau.transports.nio.ConnectionChannel;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * A TLS channel over a non-blocking socket. Delegated handshake tasks run on the polling thread.
 *
 * <p>Buffering is bounded: undecrypted input up to the size of {@link #networkIn}, the undelivered plaintext of one
 * record, and the unwritten remainder of one write. The engine itself enforces the standard's limits on record and
 * handshake message lengths.
 */
final class TlsChannel implements ConnectionChannel {
    /** The estimated heap size of the engine, its session and its ciphers. */
    private static final int STATE_BYTES = 8 << 10;

    private static final ByteBuffer EMPTY_BUFFER = ByteBuffer.allocate(0);
    /**
     * The maximum number of bytes that a client may send without application data, about forty KeyUpdate requests. For
     * each request, the JDK's engine queues a response with its own cipher.
     */
    private static final int MAX_CLIENT_CONTROL_BYTES = 1 << 10;
    /**
     * The maximum number of bytes that a server may send without application data. It is higher than the client's limit
     * because session tickets contain the client's certificate.
     */
    private static final int MAX_SERVER_CONTROL_BYTES = 32 << 10;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final TlsOutput output;
    private final boolean isSingleThreaded;

    // Confined to the polling thread. All connections of a node share networkIn and plaintext.
    private final ByteBuffer networkIn;
    private final ByteBuffer plaintext;
    private final TlsSpillBuffer pendingCiphertext = new TlsSpillBuffer();
    private final TlsSpillBuffer pendingPlaintext = new TlsSpillBuffer();
    private boolean canUnwrap;
    private boolean isInboundClosed;
    private boolean hasReceivedData;
    private int controlBytes; // received since the last application data

    private volatile boolean isHandshakeStarted; // written by the polling thread

    TlsChannel(
            final SocketChannel socket,
            final SSLEngine engine,
            final ByteBuffer networkIn,
            final ByteBuffer plaintext,
            final ByteBuffer networkOut,
            final boolean isSingleThreaded) {
        this.socket = socket;
        this.engine = engine;
        this.networkIn = networkIn;
        this.plaintext = plaintext;
        this.output = new TlsOutput(socket, engine, networkOut);
        this.isSingleThreaded = isSingleThreaded;
    }

    @Override
    public int retainedHeapBytes() {
        return STATE_BYTES;
    }

    @Override
    public boolean handshake() throws IOException {
        try {
            if (!isHandshakeStarted) {
                engine.beginHandshake();
                isHandshakeStarted = true;
            }
            return doHandshake();
        } catch (final PeerRejectedException e) {
            throw e;
        } catch (final SSLException | RuntimeException e) {
            throw TlsErrors.toRejection(e);
        } catch (final IOException e) {
            if (hasReceivedData == engine.getUseClientMode()) {
                throw e; // not a rejection: the client closed before sending, or the server closed after responding
            }
            throw new PeerRejectedException(
                    hasReceivedData
                            ? "the peer closed the connection during the handshake"
                            : "the peer closed the connection after the ClientHello: start both ends with the same transport",
                    e);
        }
    }

    private boolean doHandshake() throws IOException {
        boolean canContinue = true;
        while (canContinue) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> runTasks();
                case NEED_WRAP -> {
                    output.requestWrap(0);
                    output.write(EMPTY_BUFFER);
                    canContinue = !output.hasUnwritten();
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> canContinue = readHandshake();
                case FINISHED, NOT_HANDSHAKING -> {
                    canUnwrap = !pendingCiphertext.isEmpty();
                    output.write(EMPTY_BUFFER);
                    if (output.hasUnwritten()) {
                        return false;
                    }
                    if (!isSingleThreaded) {
                        output.usePrivateBuffer();
                    }
                    return true;
                }
            }
        }
        return false;
    }

    /** Reads at most once and returns whether the handshake made progress. */
    private boolean readHandshake() throws IOException {
        final int bytesRead = fillNetworkIn(true);
        boolean madeProgress = false;
        HandshakeStatus status = HandshakeStatus.NEED_UNWRAP;
        while (status == HandshakeStatus.NEED_UNWRAP || status == HandshakeStatus.NEED_UNWRAP_AGAIN) {
            final SSLEngineResult result = engine.unwrap(networkIn, plaintext.clear());
            if (result.getStatus() == Status.CLOSED) {
                throw new IOException("the peer closed the connection during the handshake");
            }
            bufferPlaintext();
            status = result.getHandshakeStatus();
            if (result.bytesConsumed() == 0) {
                madeProgress |= status == HandshakeStatus.NEED_TASK || status == HandshakeStatus.NEED_WRAP;
                break;
            }
            madeProgress = true;
        }
        pendingCiphertext.store(networkIn);
        if (bytesRead < 0 && !madeProgress) {
            throw new IOException("the peer closed the connection during the handshake");
        }
        return madeProgress;
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    @Override
    public int read(final ByteBuffer target) throws IOException {
        final int bufferedBytes = pendingPlaintext.moveTo(target);
        if (bufferedBytes > 0) {
            return bufferedBytes;
        }
        if (isInboundClosed) {
            return -1;
        }
        try {
            return unwrap(target);
        } catch (final SSLException | RuntimeException e) {
            throw TlsErrors.toRejection(e);
        }
    }

    private int unwrap(final ByteBuffer target) throws IOException {
        final int bytesRead = fillNetworkIn(!canUnwrap);
        if (bytesRead == 0 && !canUnwrap) {
            pendingCiphertext.store(networkIn);
            return 0;
        }
        final int startPosition = target.position();
        Status status = Status.OK;
        while (status == Status.OK && networkIn.hasRemaining() && target.hasRemaining() && pendingPlaintext.isEmpty()) {
            SSLEngineResult result = engine.unwrap(networkIn, target);
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                result = engine.unwrap(networkIn, plaintext.clear());
                bufferPlaintext();
                pendingPlaintext.moveTo(target);
            }
            status = inboundStatus(result);
            handlePostHandshake(result);
        }
        isInboundClosed = status == Status.CLOSED;
        canUnwrap = isInboundClosed || (status == Status.OK && networkIn.hasRemaining());
        pendingCiphertext.store(networkIn);
        final int producedBytes = target.position() - startPosition;
        if (producedBytes > 0) {
            return producedBytes;
        }
        if (isInboundClosed) {
            return -1;
        }
        if (bytesRead < 0) {
            throw new IOException("the TLS stream was truncated without close_notify");
        }
        return 0;
    }

    /**
     * Works around Conscrypt, whose engine returns CLOSED from every call after closeOutbound, even while input is
     * open.
     */
    private Status inboundStatus(final SSLEngineResult result) {
        final boolean isStillOpen =
                result.getStatus() == Status.CLOSED && result.bytesConsumed() > 0 && !engine.isInboundDone();
        return isStillOpen ? Status.OK : result.getStatus();
    }

    /** Handles post-handshake messages such as KeyUpdate. */
    private void handlePostHandshake(final SSLEngineResult result) throws PeerRejectedException {
        boolean needsWrap = false;
        if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            runTasks();
            needsWrap = engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP;
        }
        if (result.bytesProduced() == 0) {
            onControlRecord(result.bytesConsumed(), needsWrap);
            return;
        }
        controlBytes = 0;
        if (needsWrap) {
            output.requestWrap(0);
        }
    }

    private void onControlRecord(final int recordBytes, final boolean needsWrap) throws PeerRejectedException {
        controlBytes += recordBytes;
        final int pendingRequestBytes = needsWrap ? output.requestWrap(recordBytes) : 0;
        final int maxBytes = engine.getUseClientMode() ? MAX_SERVER_CONTROL_BYTES : MAX_CLIENT_CONTROL_BYTES;
        if (controlBytes > maxBytes || pendingRequestBytes > maxBytes) {
            throw new PeerRejectedException(
                    "the peer sent too many records without application data, such as KeyUpdate requests");
        }
    }

    private void bufferPlaintext() {
        if (plaintext.flip().hasRemaining()) {
            pendingPlaintext.store(plaintext);
        }
    }

    /**
     * Moves buffered ciphertext into {@link #networkIn}, and optionally appends the bytes of one socket read. A read is
     * unnecessary while complete records remain.
     *
     * @return the result of the socket read, or 0 if the socket was not read.
     */
    private int fillNetworkIn(final boolean shouldRead) throws IOException {
        networkIn.clear();
        pendingCiphertext.moveTo(networkIn);
        final int bytesRead = shouldRead ? socket.read(networkIn) : 0;
        hasReceivedData |= bytesRead > 0;
        networkIn.flip();
        return bytesRead;
    }

    @Override
    public int write(final ByteBuffer source) throws IOException {
        return output.write(source);
    }

    @Override
    public void shutdownOutput() throws IOException {
        output.shutdown();
    }

    @Override
    public boolean hasBufferedInput() {
        return canUnwrap || !pendingPlaintext.isEmpty();
    }

    @Override
    public boolean wantsWrite() {
        return output.wantsWrite();
    }

    @Override
    public void close() throws IOException {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        try {
            if (isHandshakeStarted && socket.isConnected()) {
                output.trySendCloseNotify();
            }
        } finally {
            socket.close();
            pendingCiphertext.close();
            pendingPlaintext.close();
            output.close();
        }
    }
}
