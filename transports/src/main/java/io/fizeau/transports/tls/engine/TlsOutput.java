package io.fizeau.transports.tls.engine;

import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.transports.socket.PeerRefusedException;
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
 * The half of a {@link TlsChannel} that seals: it keeps what the socket did not take of one write, and knows whether the engine has
 * something to tell the peer. Written to by one thread at a time; the driving thread may say meanwhile that a record is owed.
 */
final class TlsOutput {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ReentrantLock writing = new ReentrantLock();

    // Under the lock for writing.
    private ByteBuffer outgoing;
    private final LeftOver unwritten = new LeftOver();
    private final BufferLease sealing;
    private final int longestRecordBytes;
    private boolean isShut;

    private final AtomicInteger askedBytes =
            new AtomicInteger(); // added to by the driving thread, cleared under the lock
    private volatile boolean hasUnwritten; // under the lock
    private volatile boolean owesRecord; // by the driving thread, and under the lock

    TlsOutput(final SocketChannel socket, final SSLEngine engine, final ByteBuffer outgoing) {
        this.socket = socket;
        this.engine = engine;
        this.outgoing = outgoing;
        this.sealing = new BufferLease(MemoryBudget.ofProcess(outgoing.isDirect()), outgoing.isDirect());
        this.longestRecordBytes = engine.getSession().getPacketBufferSize();
    }

    /**
     * The engine has something to tell the peer. By the driving thread.
     *
     * @param bytes how long the record was in which the peer asked for it, or 0 if it did not ask.
     * @return how long all were in which it asked since everything was last answered.
     */
    int oweFor(final int bytes) {
        final int asked = askedBytes.addAndGet(bytes);
        owesRecord = true;
        return asked;
    }

    boolean hasUnwritten() {
        return hasUnwritten;
    }

    boolean wantsWrite() {
        return hasUnwritten || owesRecord;
    }

    /** Takes another buffer to seal in, which it shares with no channel that another thread writes to. */
    void sealsAlone() {
        writing.lock();
        try {
            outgoing = sealing.take(outgoing.capacity());
        } finally {
            writing.unlock();
        }
    }

    /** As {@link TlsChannel#write} does. */
    int write(final ByteBuffer source) throws IOException {
        writing.lock();
        try {
            if (hasUnwritten && !writeOut(unwritten.bytes())) {
                return 0;
            }
            final int start = source.position();
            do {
                seal(source);
                if (!writeOut(outgoing.flip())) {
                    unwritten.keep(outgoing);
                    break;
                }
                unwritten.rest();
            } while (source.hasRemaining());
            return source.position() - start;
        } catch (final MemoryBudget.ExceededException e) {
            throw PeerRefusedException.ofMemory(e);
        } finally {
            writing.unlock();
        }
    }

    /** Says the orderly end behind all that was written, and no record after it. */
    void shutdown() throws IOException {
        writing.lock();
        try {
            engine.closeOutbound();
            owesRecord = false;
            outgoing.clear();
            wrap(NOTHING);
            isShut = true;
            if (!writeOut(outgoing.flip())) {
                unwritten.keep(outgoing);
            }
        } finally {
            writing.unlock();
        }
    }

    /** Fills the buffer with records: the bytes given, and what the engine has to tell its peer. */
    private void seal(final ByteBuffer source) throws IOException {
        outgoing.clear();
        if (isShut) {
            owesRecord = false;
        }
        while (outgoing.remaining() >= longestRecordBytes && (source.hasRemaining() || owesRecord)) {
            final int before = source.remaining();
            final boolean wasOwed = owesRecord;
            if (wasOwed) {
                // Before the call: what the driving thread finds owed during it stays owed.
                owesRecord = false;
            }
            final SSLEngineResult result = wrap(source);
            if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                owesRecord = true;
            } else if (wasOwed) {
                askedBytes.set(0);
            }
            if (source.remaining() == before) {
                if (result.getStatus() == Status.CLOSED) {
                    throw new IOException("TLS takes no more bytes");
                }
                if (result.bytesProduced() == 0) {
                    return;
                }
            }
        }
    }

    /** An engine that throws has stumbled over what the peer sent: nothing that the socket says. */
    private SSLEngineResult wrap(final ByteBuffer source) throws PeerRefusedException {
        try {
            return engine.wrap(source, outgoing);
        } catch (final SSLException | RuntimeException e) {
            throw TlsChannel.refused(e);
        }
    }

    /** Gives back the memory of a connection that has ended. By any thread. */
    void close() {
        unwritten.close();
        sealing.close();
    }

    private boolean writeOut(final ByteBuffer sealed) throws IOException {
        if (sealed.hasRemaining()) {
            socket.write(sealed);
        }
        hasUnwritten = sealed.hasRemaining();
        return !hasUnwritten;
    }

    /**
     * One attempt at an alert that waits, or else the orderly end; not if it would come in the middle of a record. Whoever writes at
     * this moment is not waited for: the peer sees the end of the stream all the same.
     */
    void sayGoodbye() {
        if (!writing.tryLock()) {
            return;
        }
        try {
            engine.closeOutbound();
            final ByteBuffer goodbye = ByteBuffer.allocate(longestRecordBytes);
            engine.wrap(NOTHING, goodbye);
            if (!hasUnwritten && goodbye.flip().hasRemaining()) {
                socket.write(goodbye);
            }
            engine.closeInbound();
        } catch (final IOException | RuntimeException e) {
            hasUnwritten = true; // the peer is gone, or has not said its own goodbye: there is nobody to tell
        } finally {
            writing.unlock();
        }
    }

    /**
     * Bytes that wait for their turn; it holds no memory until there are some for the first time, and counts it in the budget of this process.
     * Not thread-safe, but for {@link #close()}.
     */
    static final class LeftOver {
        private static final ByteBuffer NONE = ByteBuffer.allocate(0);

        private final BufferLease lease = new BufferLease(MemoryBudget.ofProcess(false), false);
        private ByteBuffer bytes = NONE;

        boolean isEmpty() {
            return !bytes.hasRemaining();
        }

        /** What waits; whoever takes some moves its position. */
        ByteBuffer bytes() {
            return bytes;
        }

        /**
         * Puts all of a buffer here, where nothing waits; it never holds more than the longest of them had room for. Throws a
         * {@link MemoryBudget.ExceededException} if there is no memory for it.
         */
        void keep(final ByteBuffer source) {
            final int count = source.remaining();
            if (count == 0) {
                return;
            }
            if (bytes.capacity() < count) {
                final ByteBuffer longer = lease.take(Math.min(Integer.highestOneBit(count) << 1, source.capacity()));
                lease.giveBack(bytes);
                bytes = longer;
            }
            bytes.clear().put(source).flip();
        }

        /** Lets others have the memory if nothing waits and memory is scarce. */
        void rest() {
            if (isEmpty() && lease.isWorthSparing(bytes.capacity())) {
                final ByteBuffer unused = bytes;
                bytes = NONE;
                lease.keepSpare(unused);
            }
        }

        /** Gives back what the budget has counted: the connection has ended. By any thread. */
        void close() {
            lease.close();
        }

        /** Moves as much of it as fits. */
        int moveTo(final ByteBuffer target) {
            final int count = Math.min(bytes.remaining(), target.remaining());
            if (count > 0) {
                target.put(target.position(), bytes, bytes.position(), count);
                target.position(target.position() + count);
                bytes.position(bytes.position() + count);
                rest();
            }
            return count;
        }
    }
}
