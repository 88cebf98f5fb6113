package io.fizeau.transports.shm;

import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Reads a ring that another process writes with Agrona's {@link OneToOneRingBuffer}. Unlike Agrona's reader it does
 * not trust the writer: it validates each record's bounds, type and length, and keeps its own copy of the head
 * position. Not thread-safe.
 */
final class RingReader {
    /** The type of every message. */
    static final int MESSAGE_TYPE = 1;

    /** Returned if no message is available. */
    static final int EMPTY = -1;

    /** Returned if the next record is invalid. */
    static final int CORRUPT = -2;

    private static final int HEAD_PUBLICATIONS_PER_LAP = 4;

    private final UnsafeBuffer ring;
    private final int capacity;
    private final int maxMessageBytes;
    private long head;
    private long publishedHead;
    private int length;

    RingReader(final UnsafeBuffer ring, final int capacity, final int maxMessageBytes) {
        this.ring = ring;
        this.capacity = capacity;
        this.maxMessageBytes = maxMessageBytes;
    }

    UnsafeBuffer buffer() {
        return ring;
    }

    /**
     * Returns the offset of the next message in {@link #buffer()} without consuming it, or {@link #EMPTY} or
     * {@link #CORRUPT}.
     */
    int peek() {
        int index = (int) head & (capacity - 1);
        int recordBytes = ring.getIntVolatile(RecordDescriptor.lengthOffset(index));
        if (recordBytes <= 0) {
            return EMPTY; // negative while it is being written
        }
        if (ring.getInt(RecordDescriptor.typeOffset(index)) == RingBuffer.PADDING_MSG_TYPE_ID) {
            // Padding is valid only up to the end of the buffer, which rules out an endless loop.
            if (index == 0 || recordBytes != capacity - index) {
                return CORRUPT;
            }
            head += recordBytes;
            index = 0;
            recordBytes = ring.getIntVolatile(RecordDescriptor.lengthOffset(index));
            if (recordBytes <= 0) {
                return EMPTY;
            }
        }
        length = recordBytes - RecordDescriptor.HEADER_LENGTH;
        final boolean isValid = length >= 0
                && length <= maxMessageBytes
                && recordBytes <= capacity - index
                && ring.getInt(RecordDescriptor.typeOffset(index)) == MESSAGE_TYPE;
        return isValid ? RecordDescriptor.encodedMsgOffset(index) : CORRUPT;
    }

    /** Returns the length in bytes of the message found by {@link #peek()}. */
    int length() {
        return length;
    }

    /** Consumes the current message, and periodically publishes the head position. */
    void advance() {
        head += BitUtil.align(length + RecordDescriptor.HEADER_LENGTH, RecordDescriptor.ALIGNMENT);
        if (head - publishedHead > capacity / HEAD_PUBLICATIONS_PER_LAP) {
            publishHead();
        }
    }

    /** Publishes the head position, which frees the consumed space for the writer. */
    void publishHead() {
        if (head != publishedHead) {
            publishedHead = head;
            ring.putLongRelease(capacity + RingBufferDescriptor.HEAD_POSITION_OFFSET, head);
        }
    }
}
