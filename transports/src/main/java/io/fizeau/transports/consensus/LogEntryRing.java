package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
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
        final int slotCount = capacity <= 1 ? 1 : Integer.highestOneBit(capacity - 1) << 1;
        this.capacity = slotCount;
        this.mask = slotCount - 1;
        this.indexes = new long[slotCount];
        this.ballots = new long[slotCount];
        this.receivedBallots = new long[slotCount];
        this.ackMasks = new int[slotCount];
        this.lengths = new int[slotCount];
        this.contents = new UnsafeBuffer[slotCount];
        this.heapBytes = (long) slotCount * SLOT_BYTES;
        for (int i = 0; i < slotCount; i++) {
            contents[i] = new UnsafeBuffer(new byte[0]);
        }
    }

    /** Returns the minimum number of entries that the ring holds. */
    int capacity() {
        return capacity;
    }

    /**
     * Grows the ring if appending after {@code lastIndex} would overwrite the entry at {@code firstIndex}. If the ring
     * exceeds {@link #MAX_RETAINED_BYTES}, shrinks it instead. Only a leader may call this method, because resizing
     * discards the entries after {@code lastIndex}.
     */
    void retain(final long firstIndex, final long lastIndex) {
        if (heapBytes > MAX_RETAINED_BYTES) {
            shrink(lastIndex);
        } else if (lastIndex - firstIndex >= mask) {
            resize(2 * indexes.length, lastIndex);
        }
    }

    /** Undoes {@link #retain}, keeping the newest entries up to {@code lastIndex}. */
    void shrink(final long lastIndex) {
        if (indexes.length > capacity) {
            resize(capacity, lastIndex);
        }
    }

    private void resize(final int slotCount, final long lastIndex) {
        final LogEntryRing resizedRing = new LogEntryRing(slotCount);
        for (long index = lastIndex - slotCount + 1; index <= lastIndex; index++) {
            if (contains(index)) {
                final int slot = resizedRing.slot(index);
                resizedRing.contents[slot] = contents[slot(index)];
                resizedRing.heapBytes += content(index).capacity();
                resizedRing.claimSlot(index, ballot(index), receivedBallot(index), length(index));
                resizedRing.ackMasks[slot] = ackMasks[slot(index)];
            }
        }
        mask = resizedRing.mask;
        indexes = resizedRing.indexes;
        ballots = resizedRing.ballots;
        receivedBallots = resizedRing.receivedBallots;
        ackMasks = resizedRing.ackMasks;
        lengths = resizedRing.lengths;
        contents = resizedRing.contents;
        heapBytes = resizedRing.heapBytes;
    }

    boolean contains(final long index) {
        return index > snapshotIndex && indexes[slot(index)] == index;
    }

    /**
     * Returns the ballot of an entry, which may be the last entry that the snapshot covers, or 0 if the entry is not in
     * the ring.
     */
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
     * Stores an entry. It overwrites the entry with the same index, or an older entry that occupies the same slot.
     *
     * @param ballot the ballot in which the entry was proposed.
     * @param leaderBallot the ballot of the leader that sent the entry.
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

    private int slot(final long index) {
        return (int) index & mask;
    }
}
