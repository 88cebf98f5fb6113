package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.SegmentReceiver;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Selective-repeat receiver. Buffers out-of-order segments and schedules ACKs. */
final class SelectiveReceiver extends SegmentReceiver {
    private static final long MAX_ACK_DISTANCE = 1L << 30;

    private final SelectiveOptions options;
    private final ReceivedPackets packets;

    private int unackedCount; // ack-eliciting datagrams since the last ACK
    private long lowestUnacked = Long.MAX_VALUE; // lowest packet number since the last ACK
    private long largestReceivedNs; // arrival time of the largest packet number

    SelectiveReceiver(final ProtocolEnvironment environment, final SelectiveOptions options, final int payloadBytes) {
        super(
                environment,
                payloadBytes,
                SelectiveCodec.RANGES_OFFSET + SelectiveCodec.MAX_RANGES * SelectiveCodec.RANGE_BYTES);
        this.options = options;
        this.packets = new ReceivedPackets(environment.settings().initialReceiveSequence());
    }

    /** Handles the body of a data datagram. */
    void onData(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final long packet = packetNumber(buffer, offset);
        final long segment =
                SequenceNumbers.read(buffer, offset + SelectiveCodec.SEQUENCE_OFFSET, queue.nextExpected());
        final int payloadBytes = length - SelectiveCodec.DATA_BYTES;
        if (segment >= queue.credit()) {
            counters.outOfWindow++; // exceeds the credit: neither stored nor acknowledged
            return;
        }
        if (queue.contains(segment)) {
            counters.duplicate++;
            onPacket(packet, nowNs);
            scheduleAck(nowNs);
            return;
        }
        onPacket(packet, nowNs);
        counters.received++;
        if (accept(segment, buffer, offset + SelectiveCodec.DATA_BYTES, payloadBytes, nowNs)) {
            onDelivered(nowNs);
        }
    }

    /** Handles a probe, which only elicits an ACK. */
    void onProbe(final DirectBuffer buffer, final int offset, final long nowNs) {
        onPacket(packetNumber(buffer, offset), nowNs);
        scheduleAck(nowNs);
    }

    private long packetNumber(final DirectBuffer buffer, final int offset) {
        return SequenceNumbers.read(buffer, offset + SelectiveCodec.PACKET_NUMBER_OFFSET, packets.largest() + 1);
    }

    private void onPacket(final long packet, final long nowNs) {
        final long largest = packets.largest();
        if (!packets.add(packet)) {
            return;
        }
        if (packet > largest) {
            largestReceivedNs = nowNs;
        }
        unackedCount++;
        lowestUnacked = Math.min(lowestUnacked, packet);
        final boolean isInOrder = packet == largest + 1;
        scheduleAck(isInOrder && unackedCount < options.ackEvery() ? nowNs + options.maxAckDelayNs() : nowNs);
    }

    /** Schedules a window update if the peer may be waiting for one. */
    @Override
    protected void onDelivered(final long nowNs) {
        if (needsWindowUpdate(queue.receivedEnd())) {
            scheduleAck(nowNs);
        }
    }

    @Override
    protected void sendAck(final long nowNs) {
        final UnsafeBuffer buffer = controlBuffer.view();
        final int bodyOffset = DatagramHeaderCodec.HEADER_BYTES;
        final long credit = queue.credit();
        buffer.putInt(bodyOffset + SelectiveCodec.ACK_CREDIT_OFFSET, (int) credit, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(bodyOffset + SelectiveCodec.ACK_DELAY_OFFSET, ackDelayNs(nowNs), ByteOrder.LITTLE_ENDIAN);
        int position = bodyOffset + SelectiveCodec.RANGES_OFFSET;
        // Older packets were acknowledged or declared lost long ago, and their numbers would be ambiguous in 32 bits.
        final long oldestPacketNumber = packets.largest() - MAX_ACK_DISTANCE;
        for (int range = packets.rangeCount() - 1; range >= 0 && packets.high(range) >= oldestPacketNumber; range--) {
            buffer.putInt(position, (int) Math.max(packets.low(range), oldestPacketNumber), ByteOrder.LITTLE_ENDIAN);
            buffer.putInt(position + Integer.BYTES, (int) packets.high(range), ByteOrder.LITTLE_ENDIAN);
            position += SelectiveCodec.RANGE_BYTES;
        }
        if (output.send(SelectiveCodec.ACK, 0, controlBuffer, 0, position)) {
            counters.acksSent++;
            onAckSent(credit);
        }
    }

    /** Writes the credit and a piggybacked ACK, and returns the datagram flags. */
    int putPiggybackedAck(final UnsafeBuffer buffer, final int bodyOffset, final long nowNs) {
        putCredit(buffer, bodyOffset);
        final int rangeCount = packets.rangeCount();
        if (rangeCount == 0) {
            return 0;
        }
        final long high = packets.high(rangeCount - 1);
        final long rangeLength = Math.min(high - packets.low(rangeCount - 1), Integer.MAX_VALUE);
        buffer.putInt(bodyOffset + SelectiveCodec.LARGEST_ACKED_OFFSET, (int) high, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(bodyOffset + SelectiveCodec.ACK_RANGE_OFFSET, (int) rangeLength, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(bodyOffset + SelectiveCodec.DATA_ACK_DELAY_OFFSET, ackDelayNs(nowNs), ByteOrder.LITTLE_ENDIAN);
        return SelectiveCodec.ACK_FLAG;
    }

    /** Writes only the credit. */
    void putCredit(final UnsafeBuffer buffer, final int bodyOffset) {
        buffer.putInt(bodyOffset + SelectiveCodec.CREDIT_OFFSET, (int) queue.credit(), ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Records that a piggybacked ACK was sent. It cancels a pending standalone ACK only if its single range covers all
     * unacknowledged packets.
     */
    void onAckPiggybacked() {
        final int rangeCount = packets.rangeCount();
        if (rangeCount > 0 && lowestUnacked >= packets.low(rangeCount - 1)) {
            onAckSent(queue.credit());
        } else {
            advertisedCredit = queue.credit();
        }
    }

    private void onAckSent(final long credit) {
        unackedCount = 0;
        lowestUnacked = Long.MAX_VALUE;
        ackDeadlineNs = ReliabilityProtocol.NEVER;
        advertisedCredit = credit;
    }

    private int ackDelayNs(final long nowNs) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, nowNs - largestReceivedNs));
    }

    /**
     * The latest {@link SelectiveCodec#MAX_RANGES} ranges of received packet numbers. Numbers in or below evicted ranges
     * count as received. Not thread-safe; allocation-free.
     */
    private static final class ReceivedPackets {
        private final long[] low = new long[SelectiveCodec.MAX_RANGES]; // ascending
        private final long[] high = new long[SelectiveCodec.MAX_RANGES]; // inclusive
        private int size;
        private long floor; // lower numbers count as received

        ReceivedPackets(final long firstPacketNumber) {
            floor = firstPacketNumber;
        }

        /** Adds a packet number. Returns false if it already counts as received. */
        boolean add(final long packetNumber) {
            if (packetNumber < floor) {
                return false;
            }
            int index = size;
            while (index > 0 && low[index - 1] > packetNumber) {
                index--;
            }
            // The range at index - 1 is the last range that begins at or below the packet number.
            if (index > 0 && packetNumber <= high[index - 1]) {
                return false;
            }
            final boolean isAdjacentToLower = index > 0 && high[index - 1] + 1 == packetNumber;
            final boolean isAdjacentToUpper = index < size && low[index] == packetNumber + 1;
            if (isAdjacentToLower && isAdjacentToUpper) {
                high[index - 1] = high[index];
                remove(index);
            } else if (isAdjacentToLower) {
                high[index - 1] = packetNumber;
            } else if (isAdjacentToUpper) {
                low[index] = packetNumber;
            } else {
                insert(index, packetNumber);
            }
            return true;
        }

        private void insert(final int insertionIndex, final long packetNumber) {
            int index = insertionIndex;
            if (size == low.length) {
                floor = index == 0 ? packetNumber + 1 : high[0] + 1;
                if (index == 0) {
                    return; // older than all retained ranges, so evicted immediately
                }
                remove(0);
                index--;
            }
            System.arraycopy(low, index, low, index + 1, size - index);
            System.arraycopy(high, index, high, index + 1, size - index);
            low[index] = packetNumber;
            high[index] = packetNumber;
            size++;
        }

        private void remove(final int index) {
            size--;
            System.arraycopy(low, index + 1, low, index, size - index);
            System.arraycopy(high, index + 1, high, index, size - index);
        }

        int rangeCount() {
            return size;
        }

        /** Returns the lowest packet number of a range. Range 0 is the oldest. */
        long low(final int range) {
            return low[range];
        }

        /** Returns the highest packet number of a range. */
        long high(final int range) {
            return high[range];
        }

        /** Returns the largest number received, or the initial number minus 1 if there is none. */
        long largest() {
            return size == 0 ? floor - 1 : high[size - 1];
        }
    }
}
