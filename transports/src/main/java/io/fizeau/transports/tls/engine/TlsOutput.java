package io.fizeau.transports.tls.engine;

import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/**
 * The outbound half of a {@link TlsChannel}. It encrypts, buffers the remainder of a partial write, and tracks whether
 * the engine has a control record to send. One thread writes at a time; the polling thread may concurrently request a
 * wrap.
 */
final class TlsOutput {
    private static final ByteBuffer EMPTY_BUFFER = ByteBuffer.allocate(0);
    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ReentrantLock writeLock = new ReentrantLock();

    // Guarded by writeLock.
    private ByteBuffer networkOut;
    private final TlsSpillBuffer unwritten = new TlsSpillBuffer();
    private final BufferLease privateBufferLease;
    private final int maxRecordBytes;
    private boolean isShutdown;

    private final AtomicInteger pendingRequestBytes =
            new AtomicInteger(); // incremented by the polling thread, cleared under the lock
    private volatile boolean hasUnwritten; // writes guarded by writeLock
    private volatile boolean needsWrap; // set by the polling thread, or under writeLock

    TlsOutput(final SocketChannel socket, final SSLEngine engine, final ByteBuffer networkOut) {
        this.socket = socket;
        this.engine = engine;
        this.networkOut = networkOut;
        this.privateBufferLease = new BufferLease(MemoryBudget.ofProcess(networkOut.isDirect()), networkOut.isDirect());
        this.maxRecordBytes = engine.getSession().getPacketBufferSize();
    }

    /**
     * Records that the engine has a control record to send. Called by the polling thread.
     *
     * @param requestBytes the length of the peer's record that requested the control record, or 0 if the control record is
     *     unsolicited.
     * @return the total length of the peer's requests to which no response has been sent yet.
     */
    int requestWrap(final int requestBytes) {
        final int totalBytes = pendingRequestBytes.addAndGet(requestBytes);
        needsWrap = true;
        return totalBytes;
    }

    boolean hasUnwritten() {
        return hasUnwritten;
    }

    boolean wantsWrite() {
        return hasUnwritten || needsWrap;
    }

    /** Switches from the node's shared output buffer to a private buffer, so that other threads can write. */
    void usePrivateBuffer() {
        writeLock.lock();
        try {
            networkOut = privateBufferLease.acquire(networkOut.capacity());
        } finally {
            writeLock.unlock();
        }
    }

    /** Implements {@link TlsChannel#write}. */
    int write(final ByteBuffer source) throws IOException {
        writeLock.lock();
        try {
            if (hasUnwritten && !writeToSocket(unwritten.bytes())) {
                return 0;
            }
            final int startPosition = source.position();
            do {
                encrypt(source);
                if (!writeToSocket(networkOut.flip())) {
                    unwritten.store(networkOut);
                    break;
                }
                unwritten.releaseIfIdle();
            } while (source.hasRemaining());
            return source.position() - startPosition;
        } catch (final MemoryBudgetExceededException e) {
            throw PeerRejectedException.memoryBudgetExceeded(e);
        } finally {
            writeLock.unlock();
        }
    }

    /** Sends close_notify as the last record. */
    void shutdown() throws IOException {
        writeLock.lock();
        try {
            engine.closeOutbound();
            needsWrap = false;
            networkOut.clear();
            wrap(EMPTY_BUFFER);
            isShutdown = true;
            if (!writeToSocket(networkOut.flip())) {
                unwritten.store(networkOut);
            }
        } finally {
            writeLock.unlock();
        }
    }

    /** Fills the output buffer with records of application data and pending control messages. */
    private void encrypt(final ByteBuffer source) throws IOException {
        networkOut.clear();
        if (isShutdown) {
            needsWrap = false;
        }
        while (networkOut.remaining() >= maxRecordBytes && (source.hasRemaining() || needsWrap)) {
            final int previousRemaining = source.remaining();
            final boolean wasWrapNeeded = needsWrap;
            if (wasWrapNeeded) {
                // Clear before wrapping, so that a concurrent request is not lost.
                needsWrap = false;
            }
            final SSLEngineResult result = wrap(source);
            if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                needsWrap = true;
            } else if (wasWrapNeeded) {
                pendingRequestBytes.set(0);
            }
            if (source.remaining() == previousRemaining) {
                if (result.getStatus() == Status.CLOSED) {
                    throw new IOException("the TLS output is closed");
                }
                if (result.bytesProduced() == 0) {
                    return;
                }
            }
        }
    }

    /** Wraps once. An engine exception is caused by peer input, not by the socket, so it rejects the peer. */
    private SSLEngineResult wrap(final ByteBuffer source) throws PeerRejectedException {
        try {
            return engine.wrap(source, networkOut);
        } catch (final SSLException | RuntimeException e) {
            throw TlsErrors.toRejection(e);
        }
    }

    /** Releases the buffers of a closed connection. Thread-safe. */
    void close() {
        unwritten.close();
        privateBufferLease.close();
    }

    private boolean writeToSocket(final ByteBuffer records) throws IOException {
        if (records.hasRemaining()) {
            socket.write(records);
        }
        hasUnwritten = records.hasRemaining();
        return !hasUnwritten;
    }

    /**
     * Makes one attempt to send a pending alert or close_notify. Sends nothing after a partially written record or
     * during a concurrent write; the peer still sees end of stream.
     */
    void trySendCloseNotify() {
        if (!writeLock.tryLock()) {
            return;
        }
        try {
            engine.closeOutbound();
            final ByteBuffer alert = ByteBuffer.allocate(maxRecordBytes);
            engine.wrap(EMPTY_BUFFER, alert);
            if (!hasUnwritten && alert.flip().hasRemaining()) {
                socket.write(alert);
            }
            engine.closeInbound();
        } catch (final IOException | RuntimeException e) {
            hasUnwritten = true; // the peer is gone or has not sent its own close_notify
        } finally {
            writeLock.unlock();
        }
    }
}
