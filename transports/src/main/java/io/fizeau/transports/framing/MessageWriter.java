package io.fizeau.transports.framing;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;

/** Encodes the outgoing messages of one connection and buffers unwritten bytes. Confined to the sending thread. */
public interface MessageWriter {
    /**
     * Appends a message if it fits. This is the hot path of batched sends.
     *
     * @param length the message length in bytes, already validated by the caller.
     * @return false if the message does not fit; nothing is appended.
     */
    boolean append(DirectBuffer source, int offset, int length);

    /**
     * Tries to grow the buffer for a message of the given length.
     *
     * @return true if {@link #append} will now succeed; false if the buffered bytes must be written first.
     */
    boolean grow(int length);

    /** Returns whether no bytes are buffered, including bytes held back by the protocol. */
    boolean isEmpty();

    /**
     * Returns the number of bytes that may be written now. It can be 0 for a non-empty writer that waits for a
     * response.
     */
    int unwrittenBytes();

    /**
     * Returns the bytes that may be written now, for a channel write. Call {@link #onWritten(int)} afterwards. The
     * buffer is valid until the next call of any method.
     */
    ByteBuffer unwritten();

    /**
     * Consumes bytes that were written to the channel.
     *
     * @return true if nothing more may be written now.
     */
    boolean onWritten(int count);

    /**
     * Returns whether the peer acknowledges the data that it has consumed. If not, only the peer's end of stream
     * confirms delivery. The default is false.
     */
    default boolean hasAcknowledgements() {
        return false;
    }

    /**
     * Returns whether the peer has acknowledged all written data. Meaningful only with {@link #hasAcknowledgements()}. The
     * default is false.
     */
    default boolean isAcknowledged() {
        return false;
    }

    /** Discards the buffered bytes. */
    void clear();

    /**
     * Returns whether a write is needed without a send or flush, for example because a response unblocked the
     * writer or a tick produced a heartbeat. The polling thread calls this after each delivery and tick, without
     * the connection's lock. The default is false.
     */
    default boolean needsWrite() {
        return false;
    }

    /**
     * Handles timers. Called by the polling thread with the connection's lock held.
     *
     * @param nowNs {@link System#nanoTime()}.
     */
    default void tick(final long nowNs) {}

    /**
     * Releases budgeted memory after the connection has closed. May be called from any thread. Does nothing by
     * default.
     */
    default void close() {}
}
