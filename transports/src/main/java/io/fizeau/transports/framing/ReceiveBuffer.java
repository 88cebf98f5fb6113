package io.fizeau.transports.framing;

import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A contiguous buffer of received but unconsumed bytes, between a position and a limit. It grows on request and shrinks
 * in {@link #release()} and {@link #shrinkIfEmpty()}. Confined to the delivering thread.
 */
public final class ReceiveBuffer extends GrowableBuffer {
    /**
     * A read justifies its system call if more than an eighth of the buffer is free. Otherwise the buffer grows first.
     */
    private static final int MIN_FREE_FRACTION_SHIFT = 3;

    private int position;
    private int limit;

    private ReceiveBuffer(final boolean isDirect, final int capacityBytes) {
        super(isDirect, capacityBytes);
    }

    /**
     * Creates an off-heap buffer for channels.
     *
     * @param capacityBytes the initial capacity; 0 to allocate lazily.
     */
    public static ReceiveBuffer direct(final int capacityBytes) {
        return new ReceiveBuffer(true, capacityBytes);
    }

    /**
     * Creates a heap buffer for streams.
     *
     * @param capacityBytes the initial capacity.
     */
    public static ReceiveBuffer onHeap(final int capacityBytes) {
        return new ReceiveBuffer(false, capacityBytes);
    }

    /**
     * Charges growth to the process-wide memory budget and returns this buffer. The buffer must then be closed. Growth
     * may throw {@link io.fizeau.core.memory.MemoryBudgetExceededException}, which leaves the buffer unchanged.
     */
    public ReceiveBuffer budgeted() {
        enableBudget();
        return this;
    }

    /** Returns the number of readable bytes. */
    public int available() {
        return limit - position;
    }

    /** Returns the current capacity in bytes. */
    public int capacity() {
        return capacity;
    }

    /** Discards the readable bytes. */
    public void clear() {
        position = 0;
        limit = 0;
    }

    /** Discards the readable bytes and releases the memory. */
    public void release() {
        discardBuffers();
        clear();
    }

    /**
     * Reverts to the small idle buffer if this buffer is empty and either it is large or memory is scarce. Only a
     * {@link #budgeted()} buffer shrinks.
     */
    public void shrinkIfEmpty() {
        if (position == limit) {
            clear();
            shrinkIfWorthwhile();
        }
    }

    /**
     * Ensures that the given number of bytes is writable, by compacting if that suffices and otherwise by growing to
     * the next power of two.
     */
    public void ensureWritable(final int additionalBytes) {
        ensureWritable(additionalBytes, Integer.MAX_VALUE);
    }

    /**
     * Ensures that the given number of bytes is writable, but grows beyond {@code maxCapacityBytes} only as far as
     * necessary.
     */
    public void ensureWritable(final int additionalBytes, final int maxCapacityBytes) {
        final int available = limit - position;
        if (available == 0) {
            position = 0;
            limit = 0;
        }
        if (capacity - limit >= additionalBytes) {
            return;
        }
        if (capacity - available >= additionalBytes) {
            view.putBytes(0, view, position, available);
            position = 0;
            limit = available;
        } else {
            final int requiredBytes = Math.addExact(available, additionalBytes);
            grow(Math.max(
                    requiredBytes, Math.min(maxCapacityBytes, BitUtil.findNextPositivePowerOfTwo(requiredBytes))));
        }
    }

    /**
     * Makes room for some or all of the outstanding bytes of a message, growing to at most twice the number of readable
     * bytes. Memory use thus follows the bytes actually received, not the length that a peer claims.
     *
     * @param additionalBytes the number of outstanding bytes, at least 1. At least one byte is writable afterwards.
     */
    public void ensureWritableUpTo(final int additionalBytes) {
        final int available = limit - position;
        final int freeBytes = capacity - available;
        if (freeBytes >= additionalBytes) {
            ensureWritable(additionalBytes);
        } else if (freeBytes > capacity >> MIN_FREE_FRACTION_SHIFT) {
            ensureWritable(freeBytes);
        } else {
            final int fullCapacity = BitUtil.findNextPositivePowerOfTwo(Math.addExact(available, additionalBytes));
            grow(Math.min(fullCapacity, Math.max(2 * available, 1)));
        }
    }

    private void grow(final int capacityBytes) {
        final int available = limit - position;
        final ByteBuffer newBuffer = allocate(capacityBytes);
        view.getBytes(position, newBuffer, 0, available);
        replace(newBuffer);
        position = 0;
        limit = available;
    }

    /**
     * Returns the backing buffer, positioned at the writable region, for a channel read. Call {@link #advanceWriterIndex(int)}
     * afterwards.
     */
    public ByteBuffer writableBuffer() {
        return bytes.limit(capacity).position(limit);
    }

    /** Returns the backing array of a heap buffer, for a stream read at {@link #writerIndex()}. */
    @SuppressWarnings("ByteBufferBackingArray") // allocated here, so its array starts at 0
    public byte[] array() {
        return bytes.array();
    }

    /** Returns the start of the writable region in {@link #array()}. */
    public int writerIndex() {
        return limit;
    }

    /** Makes bytes that were written to the writable region readable. */
    public void advanceWriterIndex(final int count) {
        limit += count;
    }

    /** Clears the buffer and reserves headroom for a later {@link #prependFrom}. */
    public void clearWithHeadroom(final int headroomBytes) {
        position = headroomBytes;
        limit = headroomBytes;
    }

    /**
     * Moves the readable bytes of another buffer into the headroom reserved by {@link #clearWithHeadroom}.
     *
     * @param source a buffer with exactly as many readable bytes as the headroom; empty afterwards.
     */
    public void prependFrom(final ReceiveBuffer source) {
        final int count = source.available();
        position -= count;
        view.putBytes(position, source.view, source.position, count);
        source.clear();
    }

    /** Appends the readable bytes of another buffer and clears that buffer. */
    public void appendFrom(final ReceiveBuffer source) {
        final int count = source.available();
        ensureWritable(count);
        view.putBytes(limit, source.view, source.position, count);
        limit += count;
        source.clear();
    }

    /** Consumes {@code target.length} bytes, which must be available. */
    public void read(final byte[] target) {
        view.getBytes(position, target);
        position += target.length;
    }

    /**
     * Returns a readable byte without consuming it.
     *
     * @param index relative to the position; less than {@link #available()}.
     */
    public byte peek(final int index) {
        return view.getByte(position + index);
    }

    /**
     * Consumes and discards bytes.
     *
     * @param count at most {@link #available()}.
     */
    public void skip(final int count) {
        position += count;
    }

    /** Returns the index of the first readable byte in {@link #view()}. */
    public int position() {
        return position;
    }

    void position(final int newPosition) {
        position = newPosition;
    }

    /** Returns a view of the whole buffer. It must not be written to, and its contents move when the buffer grows. */
    public UnsafeBuffer view() {
        return view;
    }
}
