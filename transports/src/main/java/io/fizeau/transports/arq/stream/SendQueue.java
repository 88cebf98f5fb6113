package io.fizeau.transports.arq.stream;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * Splits outgoing messages into numbered segments that each fit in one datagram. Each segment has headroom for the
 * headers, so it is sent without copying. It stays in its slot until it is released.
 *
 * <p>Each message has a 4-byte little-endian length prefix. Messages may share a segment or span several, but a prefix
 * is never split.
 *
 * <p>Not thread-safe; allocation-free after construction.
 */
public final class SendQueue {
    /** Size of the length prefix of each message. */
    public static final int LENGTH_BYTES = Integer.BYTES;

    private final DatagramBuffer memory;
    private final int headroomBytes;
    private final int payloadBytes;
    private final int slotBytes;
    private final int mask;
    private final int[] lengths;
    private final boolean isBatched;

    private long first;
    private long end;
    private boolean isLastSegmentOpen;

    /**
     * Allocates a queue that holds one window, or the largest message if that is more.
     *
     * @param settings the connection settings. With batching, the last segment stays open until {@link #closeLastSegment()}.
     * @param headroomBytes the bytes reserved before each payload.
     * @param payloadBytes the maximum segment payload, at least 5.
     */
    public SendQueue(final ProtocolSettings settings, final int headroomBytes, final int payloadBytes) {
        final int capacity = BitUtil.findNextPositivePowerOfTwo(
                Math.max(settings.windowDatagrams(), segmentCount(settings.maxMessageBytes(), payloadBytes) + 1));
        this.headroomBytes = headroomBytes;
        this.payloadBytes = payloadBytes;
        this.slotBytes = BitUtil.align(headroomBytes + payloadBytes, Long.BYTES);
        this.mask = capacity - 1;
        this.lengths = new int[capacity];
        this.memory = settings.allocate(Math.multiplyExact(capacity, slotBytes));
        this.isBatched = settings.isBatched();
        this.first = settings.initialSendSequence();
        this.end = first;
    }

    /** Returns the maximum number of segments that a message needs. */
    private static int segmentCount(final int messageBytes, final int payloadBytes) {
        return Math.max(1, (messageBytes + LENGTH_BYTES + payloadBytes - 1) / payloadBytes);
    }

    /**
     * Enqueues a message, either completely or not at all.
     *
     * @param firstUnsent the first unsent segment; the message may be appended to the last segment if that is unsent.
     *     {@link Long#MAX_VALUE} starts a new segment, unless batching has left one open.
     * @return false if the queue is full.
     */
    public boolean offer(final DirectBuffer buffer, final int offset, final int length, final long firstUnsent) {
        final boolean canAppend = end > first && (isLastSegmentOpen || end - 1 >= firstUnsent);
        final int usedBytes = canAppend ? lengths[index(end - 1)] : payloadBytes;
        final int freeBytes = payloadBytes - usedBytes;
        final boolean startsInLastSegment = freeBytes > LENGTH_BYTES || (freeBytes == LENGTH_BYTES && length == 0);
        final int appendedBytes = startsInLastSegment ? Math.min(freeBytes - LENGTH_BYTES, length) : 0;
        final int overflowBytes = length - appendedBytes;
        final int newSegmentCount = startsInLastSegment
                ? (overflowBytes + payloadBytes - 1) / payloadBytes
                : segmentCount(length, payloadBytes);
        if (end - first + newSegmentCount > lengths.length) {
            return false;
        }
        if (startsInLastSegment) {
            append(end - 1, usedBytes, buffer, offset, length, appendedBytes);
        }
        int copiedBytes = appendedBytes;
        boolean isPrefixWritten = startsInLastSegment;
        while (copiedBytes < length || !isPrefixWritten) {
            final int slot = index(end);
            lengths[slot] = 0;
            end++;
            if (isPrefixWritten) {
                final int chunkBytes = Math.min(payloadBytes, length - copiedBytes);
                memory.view().putBytes(slot * slotBytes + headroomBytes, buffer, offset + copiedBytes, chunkBytes);
                lengths[slot] = chunkBytes;
                copiedBytes += chunkBytes;
            } else {
                isPrefixWritten = true;
                final int chunkBytes = Math.min(payloadBytes - LENGTH_BYTES, length);
                append(end - 1, 0, buffer, offset, length, chunkBytes);
                copiedBytes = chunkBytes;
            }
        }
        isLastSegmentOpen = isBatched && payloadBytes - lengths[index(end - 1)] > LENGTH_BYTES;
        return true;
    }

    private void append(
            final long sequence,
            final int usedBytes,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final int chunkBytes) {
        final int slot = index(sequence);
        final int position = slot * slotBytes + headroomBytes + usedBytes;
        memory.view().putInt(position, length, ByteOrder.LITTLE_ENDIAN);
        memory.view().putBytes(position + LENGTH_BYTES, buffer, offset, chunkBytes);
        lengths[slot] = usedBytes + LENGTH_BYTES + chunkBytes;
    }

    /** Closes the last segment, so that it can be sent although it is not full. */
    public void closeLastSegment() {
        isLastSegmentOpen = false;
    }

    /** Returns the sequence number of the first queued segment, or {@link #end()} if there is none. */
    public long first() {
        return first;
    }

    /** Returns the end (exclusive) of the segments that are ready to send. */
    public long end() {
        return isLastSegmentOpen ? end - 1 : end;
    }

    /** Returns whether the queue holds no segment, not even an open one. */
    public boolean isEmpty() {
        return first == end;
    }

    /** Returns the capacity in segments, a power of two. */
    public int capacity() {
        return lengths.length;
    }

    /**
     * Releases the segments before a sequence number.
     *
     * @param sequence from {@link #first()} to {@link #end()}.
     */
    public void release(final long sequence) {
        first = sequence;
    }

    /** Returns the payload length of a queued segment. */
    public int length(final long sequence) {
        return lengths[index(sequence)];
    }

    /** Returns the offset in {@link #memory()} of a queued segment's headroom, which the payload follows. */
    public int offset(final long sequence) {
        return index(sequence) * slotBytes;
    }

    /** Returns the memory that holds the segments. */
    public DatagramBuffer memory() {
        return memory;
    }

    /** Returns the index of a segment in an array of the queue's capacity. */
    int index(final long sequence) {
        return (int) sequence & mask;
    }
}
