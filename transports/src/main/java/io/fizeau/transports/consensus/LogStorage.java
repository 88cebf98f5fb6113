package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/**
 * The persistent state of a cluster node. A node responds to a message only after all earlier writes are durable. Not
 * thread-safe.
 */
public interface LogStorage extends AutoCloseable {
    /**
     * Writes the current ballot and vote.
     *
     * @param ballot the ballot below which the node accepts nothing.
     * @param votedFor the node voted for in this ballot, or -1.
     */
    default void writePromise(final long ballot, final int votedFor) {}

    /**
     * Writes an entry, replacing an earlier one with the same index.
     *
     * @param index the entry's index, from 1.
     * @param ballot the ballot in which it was proposed.
     * @param content valid only during the call.
     */
    default void writeEntry(final long index, final long ballot, final DirectBuffer content, final int length) {}

    /** Writes the index of the last committed entry. */
    default void writeCommitIndex(final long index) {}

    /**
     * Writes a snapshot and discards the entries that it covers.
     *
     * @param index the last included index.
     * @param ballot the ballot of that entry.
     * @param lastIndex the last index of the log. Stored entries beyond it are stale.
     * @param state valid only during the call.
     */
    default void writeSnapshot(
            final long index, final long ballot, final long lastIndex, final DirectBuffer state, final int length) {}

    /** Returns whether the log has grown enough to be compacted by a snapshot. */
    default boolean needsCompaction() {
        return false;
    }

    /** Starts making all writes durable. May block until they are durable. */
    default void fsync() {}

    /** Throws the exception of an earlier failed operation, if there was one. */
    default void throwIfFailed() {}

    /** Returns the write position, which increases with each record. */
    default long writePosition() {
        return 0;
    }

    /** Returns the position up to which writes would survive a crash. */
    default long durablePosition() {
        return 0;
    }

    /** Replays all stored records to the visitor in write order. Call it before the first write. */
    default void recover(final LogStorage visitor) {}

    @Override
    default void close() {}
}
