package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ring buffer of the newest log entries, which grows only through {@link #retain}. An entry has an index from 1, the
 * ballot in which it was proposed, and content: client ID (8 bytes), sequence (8 bytes) and command. An entry without
 * content is a no-op. Not thread-safe.
 */
final class LogEntryRing {
    /** Offset of the command in an entry's content. */
    static final int COMMAND_OFFSET = 16;

    /** Heap limit of a ring that has grown. */
    static final long MAX_RETAINED_BYTES = 64L << 20;

    /** Estimated heap usage of a slot without its content. */
    private static final int SLOT_BYTES = 96;

    private final int capacity;
    private int mask;
    private long[] indexes; // 0: the slot is empty
    private long[] ballots;
    private long[] receivedBallots;
    private int[] ackMasks;
    private int[] lengths;
    private UnsafeBuffer[] contents;
    private long heapBytes;
    private long snapshotIndex;
    private long snapshotBallot;

    LogEntryRing(final int capacity) {
        final int slots = capacity <= 1 ? 1 : Integer.highestOneBit(capacity - 1) << 1;
        this.capacity = slots;
        this.mask = slots - 1;
        this.indexes = new long[slots];
        this.ballots = new long[slots];
        this.receivedBallots = new long[slots];
        this.ackMasks = new int[slots];
        this.lengths = new int[slots];
        this.contents = new UnsafeBuffer[slots];
        this.heapBytes = (long) slots * SLOT_BYTES;
        for (int i = 0; i < slots; i++) {
            contents[i] = new UnsafeBuffer(new byte[0]);
        }
    }

    /** Returns the min number of entries that the ring holds. */
    int capacity() {
        return capacity;
    }

    /**
     * Grows the ring if appending after {@code last} would overwrite {@code first}. Above {@link #MAX_RETAINED_BYTES}, shrinks it instead.
     * Only a leader may call this, because resizing discards entries after {@code last}.
     */
    void retain(final long first, final long last) {
        if (heapBytes > MAX_RETAINED_BYTES) {
            shrink(last);
        } else if (last - first >= mask) {
            resize(2 * indexes.length, last);
        }
    }

    /** Undoes {@link #retain}, keeping the newest entries up to {@code last}. */
    void shrink(final long last) {
        if (indexes.length > capacity) {
            resize(capacity, last);
        }
    }

    private void resize(final int slots, final long last) {
        final LogEntryRing resized = new LogEntryRing(slots);
        for (long index = last - slots + 1; index <= last; index++) {
            if (contains(index)) {
                final int slot = resized.slot(index);
                resized.contents[slot] = contents[slot(index)];
                resized.heapBytes += content(index).capacity();
                resized.claimSlot(index, ballot(index), receivedBallot(index), length(index));
                resized.ackMasks[slot] = ackMasks[slot(index)];
            }
        }
        mask = resized.mask;
        indexes = resized.indexes;
        ballots = resized.ballots;
        receivedBallots = resized.receivedBallots;
        ackMasks = resized.ackMasks;
        lengths = resized.lengths;
        contents = resized.contents;
        heapBytes = resized.heapBytes;
    }

    boolean contains(final long index) {
        return index > snapshotIndex && indexes[slot(index)] == index;
    }

    /** Returns the ballot of an entry, including the last one of the snapshot, or 0 if it is not in the ring. */
    long ballot(final long index) {
        return index == snapshotIndex ? snapshotBallot : contains(index) ? ballots[slot(index)] : 0;
    }

    /** Discards all entries up to and including the index, which a snapshot covers. */
    void compact(final long index, final long ballot) {
        snapshotIndex = index;
        snapshotBallot = ballot;
    }

    /** Returns the ballot of the leader that last sent the entry, or 0 if it is not in the ring. */
    long receivedBallot(final long index) {
        return contains(index) ? receivedBallots[slot(index)] : 0;
    }

    DirectBuffer content(final long index) {
        return contents[slot(index)];
    }

    int length(final long index) {
        return lengths[slot(index)];
    }

    /**
     * Stores an entry, overwriting the one with the same index or the one a full ring earlier.
     *
     * @param ballot the ballot in which it was proposed.
     * @param leaderBallot the ballot of the leader that sent it.
     */
    void put(
            final long index,
            final long ballot,
            final long leaderBallot,
            final DirectBuffer source,
            final int offset,
            final int length) {
        final UnsafeBuffer content = claimSlot(index, ballot, leaderBallot, length);
        content.putBytes(0, source, offset, length);
    }

    /** Stores a client command as a new entry. */
    void putCommand(
            final long index,
            final long ballot,
            final long clientId,
            final long sequence,
            final DirectBuffer source,
            final int offset,
            final int length) {
        final UnsafeBuffer content = claimSlot(index, ballot, ballot, COMMAND_OFFSET + length);
        content.putLong(0, clientId);
        content.putLong(Long.BYTES, sequence);
        content.putBytes(COMMAND_OFFSET, source, offset, length);
    }

    private UnsafeBuffer claimSlot(final long index, final long ballot, final long leaderBallot, final int length) {
        final int slot = slot(index);
        indexes[slot] = index;
        ballots[slot] = ballot;
        receivedBallots[slot] = leaderBallot;
        ackMasks[slot] = 0;
        lengths[slot] = length;
        final UnsafeBuffer content = contents[slot];
        if (content.capacity() < length) {
            final int grownBytes = BitUtil.findNextPositivePowerOfTwo(length);
            heapBytes += grownBytes - content.capacity();
            content.wrap(new byte[grownBytes]);
        }
        return content;
    }

    /** Re-proposes an entry in the leader's ballot and clears its ACKs. */
    void setBallot(final long index, final long ballot) {
        final int slot = slot(index);
        ballots[slot] = ballot;
        receivedBallots[slot] = ballot;
        ackMasks[slot] = 0;
    }

    /** Records that a node has acknowledged the entry. */
    void markAcked(final long index, final int nodeId) {
        if (contains(index)) {
            ackMasks[slot(index)] |= 1 << nodeId;
        }
    }

    /** Clears a node's ACK of the entry. */
    void clearAck(final long index, final int nodeId) {
        if (contains(index)) {
            ackMasks[slot(index)] &= ~(1 << nodeId);
        }
    }

    void clearAllAcks() {
        Arrays.fill(ackMasks, 0);
    }

    boolean isAckedBy(final long index, final int nodeId) {
        return contains(index) && (ackMasks[slot(index)] & 1 << nodeId) != 0;
    }

    /** Applies content written by {@link #putCommand} to the state machine. */
    static void execute(
            final StateMachine stateMachine,
            final DirectBuffer content,
            final int length,
            final MutableDirectBuffer reply) {
        final long sequence = content.getLong(Long.BYTES);
        stateMachine.execute(content.getLong(0), sequence, content, COMMAND_OFFSET, length - COMMAND_OFFSET, reply);
    }

    private int slot(final long index) {
        return (int) index & mask;
    }
}
