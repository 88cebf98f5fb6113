package io.fizeau.transports.consensus;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The newest entries of a log, in a ring that grows only through {@link #retain}. An entry has an index from 1, the ballot in which it was proposed, and
 * content: the client (8 bytes), its sequence (8) and the command. An entry without content is a no-op. Used by one thread.
 */
final class Entries {
    /** Where the command begins. */
    static final int COMMAND = 16;

    /** Heap limit of a ring that has grown. */
    static final long MAX_RETAINED_BYTES = 64L << 20;

    /** Estimated heap usage of a slot without its content. */
    private static final int SLOT_BYTES = 96;

    private final int capacity;
    private int mask;
    private long[] indexes; // 0: the slot is empty
    private long[] ballots;
    private long[] heardIn;
    private int[] holders;
    private int[] lengths;
    private UnsafeBuffer[] contents;
    private long heapBytes;
    private long cutIndex;
    private long cutBallot;

    Entries(final int capacity) {
        final int slots = capacity <= 1 ? 1 : Integer.highestOneBit(capacity - 1) << 1;
        this.capacity = slots;
        this.mask = slots - 1;
        this.indexes = new long[slots];
        this.ballots = new long[slots];
        this.heardIn = new long[slots];
        this.holders = new int[slots];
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
        final Entries resized = new Entries(slots);
        for (long index = last - slots + 1; index <= last; index++) {
            if (has(index)) {
                final int slot = resized.slot(index);
                resized.contents[slot] = contents[slot(index)];
                resized.heapBytes += content(index).capacity();
                resized.room(index, ballot(index), heardIn(index), length(index));
                resized.holders[slot] = holders[slot(index)];
            }
        }
        mask = resized.mask;
        indexes = resized.indexes;
        ballots = resized.ballots;
        heardIn = resized.heardIn;
        holders = resized.holders;
        lengths = resized.lengths;
        contents = resized.contents;
        heapBytes = resized.heapBytes;
    }

    boolean has(final long index) {
        return index > cutIndex && indexes[slot(index)] == index;
    }

    /** {@return in which ballot it was proposed, also of the last one in a snapshot; 0 if it is not kept} */
    long ballot(final long index) {
        return index == cutIndex ? cutBallot : has(index) ? ballots[slot(index)] : 0;
    }

    /** Forgets this entry and all before it, because a snapshot has them. */
    void cut(final long index, final long ballot) {
        cutIndex = index;
        cutBallot = ballot;
    }

    /** {@return in which ballot a leader sent it last; 0 if it is not kept} */
    long heardIn(final long index) {
        return has(index) ? heardIn[slot(index)] : 0;
    }

    DirectBuffer content(final long index) {
        return contents[slot(index)];
    }

    int length(final long index) {
        return lengths[slot(index)];
    }

    /**
     * Keeps an entry, in place of the one with this index, or of one that is older by the capacity.
     *
     * @param ballot in which it was proposed.
     * @param heard in which it was sent.
     */
    void put(
            final long index,
            final long ballot,
            final long heard,
            final DirectBuffer from,
            final int offset,
            final int length) {
        final UnsafeBuffer content = room(index, ballot, heard, length);
        content.putBytes(0, from, offset, length);
    }

    /** Keeps a command that a client has sent here. */
    void putCommand(
            final long index,
            final long ballot,
            final long client,
            final long sequence,
            final DirectBuffer from,
            final int offset,
            final int length) {
        final UnsafeBuffer content = room(index, ballot, ballot, COMMAND + length);
        content.putLong(0, client);
        content.putLong(Long.BYTES, sequence);
        content.putBytes(COMMAND, from, offset, length);
    }

    private UnsafeBuffer room(final long index, final long ballot, final long heard, final int length) {
        final int slot = slot(index);
        indexes[slot] = index;
        ballots[slot] = ballot;
        heardIn[slot] = heard;
        holders[slot] = 0;
        lengths[slot] = length;
        final UnsafeBuffer content = contents[slot];
        if (content.capacity() < length) {
            final int grownBytes = BitUtil.findNextPositivePowerOfTwo(length);
            heapBytes += grownBytes - content.capacity();
            content.wrap(new byte[grownBytes]);
        }
        return content;
    }

    /** The leader proposes it again, in its own ballot. */
    void stamp(final long index, final long ballot) {
        final int slot = slot(index);
        ballots[slot] = ballot;
        heardIn[slot] = ballot;
        holders[slot] = 0;
    }

    /** Notes that a member has acknowledged it. */
    void hold(final long index, final int member) {
        if (has(index)) {
            holders[slot(index)] |= 1 << member;
        }
    }

    /** Forgets that a member has acknowledged it. */
    void release(final long index, final int member) {
        if (has(index)) {
            holders[slot(index)] &= ~(1 << member);
        }
    }

    /** Forgets all that members have acknowledged. */
    void releaseAll() {
        Arrays.fill(holders, 0);
    }

    boolean isHeldBy(final long index, final int member) {
        return has(index) && (holders[slot(index)] & 1 << member) != 0;
    }

    /** Executes what {@link #putCommand} has put together. */
    static void execute(
            final StateMachine machine, final DirectBuffer content, final int length, final MutableDirectBuffer reply) {
        final long sequence = content.getLong(Long.BYTES);
        machine.execute(content.getLong(0), sequence, content, COMMAND, length - COMMAND, reply);
    }

    private int slot(final long index) {
        return (int) index & mask;
    }
}
