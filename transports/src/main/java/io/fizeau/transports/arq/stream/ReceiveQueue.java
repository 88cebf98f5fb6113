package io.fizeau.transports.arq.stream;

import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reorders segments and delivers their messages in order, exactly once. An in-order segment is delivered without
 * copying; others are buffered, up to the receive window.
 *
 * <p>Not thread-safe. Allocates only to grow the reassembly buffer.
 */
public final class ReceiveQueue {
    private static final int NO_MESSAGE = -1;

    private final ProtocolContext output;
    private final int maxPayloadBytes;
    private final int maxMessageBytes;
    private final int window;
    private final int mask;
    private final UnsafeBuffer slots;
    private final int[] lengths; // -1 for an empty slot
    private final UnsafeBuffer reassemblyBuffer = new UnsafeBuffer(new byte[0]);

    private long nextToDeliver; // first segment not fully delivered
    private long nextExpected; // first segment not yet received
    private long receivedEnd; // highest segment received, plus 1
    private int consumedBytes; // bytes of segment nextToDeliver that have already been delivered
    private int messageBytes = NO_MESSAGE; // length of the message being reassembled
    private int assembledBytes;
    private boolean isMalformed;
    private boolean
            isBackPressured; // until the next deliver(), so that a rejected message is not retried for each segment

    /**
     * Allocates one receive window.
     *
     * @param maxPayloadBytes the maximum segment payload.
     */
    public ReceiveQueue(final ProtocolEnvironment environment, final int maxPayloadBytes) {
        final int capacity = environment.settings().receiveCapacitySegments();
        final long initialSequence = environment.settings().initialReceiveSequence();
        this.output = environment.protocolContext();
        this.maxPayloadBytes = maxPayloadBytes;
        this.maxMessageBytes = environment.settings().maxMessageBytes();
        this.window = environment.settings().windowDatagrams();
        this.mask = capacity - 1;
        this.slots = new UnsafeBuffer(new byte[Math.multiplyExact(capacity, maxPayloadBytes)]);
        this.lengths = new int[capacity];
        Arrays.fill(lengths, -1);
        this.nextToDeliver = initialSequence;
        this.nextExpected = initialSequence;
        this.receivedEnd = initialSequence;
    }

    /**
     * Accepts a new segment within the receive window and delivers all in-order messages.
     *
     * @return false if the segment is malformed: its length or a message length is out of range.
     */
    public boolean accept(final long sequence, final DirectBuffer buffer, final int offset, final int length) {
        if (length > maxPayloadBytes || length == 0) {
            return false;
        }
        receivedEnd = Math.max(receivedEnd, sequence + 1);
        if (sequence == nextExpected && nextToDeliver == nextExpected) {
            nextExpected++;
            final int parsedBytes = deliverSegment(buffer, offset, length, 0);
            if (parsedBytes == length) {
                nextToDeliver++;
                consumedBytes = 0;
            } else {
                store(sequence, buffer, offset, length);
                consumedBytes = parsedBytes;
                isBackPressured = true;
            }
        } else {
            store(sequence, buffer, offset, length);
        }
        while (nextExpected < receivedEnd && lengths[index(nextExpected)] >= 0) {
            nextExpected++;
        }
        if (!isBackPressured) {
            deliver();
        }
        return !isMalformed;
    }

    /** Delivers the pending in-order messages. */
    public void deliver() {
        isBackPressured = false;
        while (nextToDeliver < nextExpected && !isMalformed) {
            final int slot = index(nextToDeliver);
            final int length = lengths[slot];
            consumedBytes = deliverSegment(slots, slot * maxPayloadBytes, length, consumedBytes);
            if (consumedBytes < length) {
                isBackPressured = true;
                return;
            }
            lengths[slot] = -1;
            consumedBytes = 0;
            nextToDeliver++;
        }
    }

    /** Returns whether in-order segments await delivery. */
    public boolean hasUndelivered() {
        return nextToDeliver < nextExpected;
    }

    /** Returns whether the segment is buffered or was delivered. */
    public boolean contains(final long sequence) {
        return sequence < nextExpected || (sequence < receivedEnd && lengths[index(sequence)] >= 0);
    }

    /** Returns the sequence number of the first segment not yet received. */
    public long nextExpected() {
        return nextExpected;
    }

    /** Returns the highest sequence number received plus 1, which is at least {@link #nextExpected()}. */
    public long receivedEnd() {
        return receivedEnd;
    }

    /** Returns the first sequence number beyond the receive window. It never decreases. */
    public long credit() {
        return nextToDeliver + window;
    }

    /** Delivers the messages of a segment, starting at {@code startPosition}, and returns the position reached. */
    private int deliverSegment(final DirectBuffer buffer, final int offset, final int length, final int startPosition) {
        int position = startPosition;
        while (position < length) {
            if (messageBytes == NO_MESSAGE) {
                final int bodyPosition = position + SendQueue.LENGTH_BYTES;
                final int messageLength =
                        bodyPosition > length ? -1 : buffer.getInt(offset + position, ByteOrder.LITTLE_ENDIAN);
                if (messageLength < 0 || messageLength > maxMessageBytes) {
                    isMalformed = true;
                    return position;
                }
                if (messageLength <= length - bodyPosition) {
                    if (!output.deliver(buffer, offset + bodyPosition, messageLength)) {
                        return position;
                    }
                    position = bodyPosition + messageLength;
                    continue;
                }
                beginReassembly(messageLength);
                position = bodyPosition;
            }
            final int chunkBytes = Math.min(messageBytes - assembledBytes, length - position);
            reassemblyBuffer.putBytes(assembledBytes, buffer, offset + position, chunkBytes);
            if (assembledBytes + chunkBytes == messageBytes) {
                if (!output.deliver(reassemblyBuffer, 0, messageBytes)) {
                    return position;
                }
                messageBytes = NO_MESSAGE;
                assembledBytes = 0;
            } else {
                assembledBytes += chunkBytes;
            }
            position += chunkBytes;
        }
        return position;
    }

    private void beginReassembly(final int messageLength) {
        messageBytes = messageLength;
        assembledBytes = 0;
        if (reassemblyBuffer.capacity() < messageLength) {
            reassemblyBuffer.wrap(
                    new byte[Math.min(maxMessageBytes, BitUtil.findNextPositivePowerOfTwo(messageLength))]);
        }
    }

    private void store(final long sequence, final DirectBuffer buffer, final int offset, final int length) {
        final int slot = index(sequence);
        slots.putBytes(slot * maxPayloadBytes, buffer, offset, length);
        lengths[slot] = length;
    }

    private int index(final long sequence) {
        return (int) sequence & mask;
    }
}
