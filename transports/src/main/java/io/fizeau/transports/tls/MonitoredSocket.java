package io.fizeau.transports.tls;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A socket that records whether it has received any data and whether it has reached end of stream. This is needed
 * because SSLSocket does not distinguish close_notify from truncation.
 */
final class MonitoredSocket extends Socket {
    /** The maximum number of bytes that may be buffered before memory for full-size record buffers is reserved. */
    private static final int MAX_SMALL_READ_BYTES = 4 << 10;

    volatile boolean hasReceivedData; // written by the reading thread
    volatile boolean isEndOfStream; // written by the reading thread
    long bufferedBytes; // reading thread only: received since the last plaintext
    final AtomicInteger unreservedBytes = new AtomicInteger();
    private final MemoryAccount memory = new MemoryAccount();

    /** Reserves full-size record buffers once. Closes the socket if the budget is exhausted. */
    void reserveRecordBuffers() throws IOException {
        if (unreservedBytes.get() > 0) {
            try {
                memory.reserve(unreservedBytes.getAndSet(0), 0);
            } catch (final MemoryBudgetExceededException e) {
                close();
                throw PeerRejectedException.memoryBudgetExceeded(e);
            }
        }
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // both calls are thread-safe
    public void close() throws IOException {
        memory.close();
        super.close();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new MonitoredInputStream(super.getInputStream());
    }

    private final class MonitoredInputStream extends FilterInputStream {
        MonitoredInputStream(final InputStream stream) {
            super(stream);
        }

        @Override
        public int read() throws IOException {
            return onRead(super.read());
        }

        @Override
        public int read(final byte[] bytes, final int offset, final int length) throws IOException {
            // The length is the remainder of a TLS record. The record's buffer is allocated even if the peer never
            // sends that remainder.
            if (bufferedBytes + length > MAX_SMALL_READ_BYTES) {
                reserveRecordBuffers();
            }
            final int bytesRead = super.read(bytes, offset, length);
            bufferedBytes += Math.max(0, bytesRead);
            return onRead(bytesRead);
        }

        private int onRead(final int result) {
            if (result < 0) {
                isEndOfStream = true;
            } else if (!hasReceivedData) {
                hasReceivedData = true;
            }
            return result;
        }
    }
}
