package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.SegmentReceiver;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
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

    SelectiveReceiver(final ProtocolEnvironment context, final SelectiveOptions options, final int payloadBytes) {
        super(
                context,
                payloadBytes,
                SelectiveCodec.RANGES_OFFSET + SelectiveCodec.MAX_RANGES * SelectiveCodec.RANGE_BYTES);
        this.options = options;
        this.packets = new ReceivedPackets(context.settings().initialReceiveSequence());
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
            trace.record(nowNs, DatagramTraceEvent.DUPLICATE, packet, segment, payloadBytes);
            onPacket(packet, nowNs);
            scheduleAck(nowNs);
            return;
        }
        onPacket(packet, nowNs);
        counters.received++;
        trace.record(nowNs, DatagramTraceEvent.RECEIVED, packet, segment, payloadBytes);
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
        final UnsafeBuffer body = controlBuffer.view();
        final int at = DatagramHeaderCodec.HEADER_BYTES;
        final long credit = queue.credit();
        body.putInt(at + SelectiveCodec.ACK_CREDIT_OFFSET, (int) credit, ByteOrder.LITTLE_ENDIAN);
        body.putInt(at + SelectiveCodec.ACK_DELAY_OFFSET, ackDelayNs(nowNs), ByteOrder.LITTLE_ENDIAN);
        int position = at + SelectiveCodec.RANGES_OFFSET;
        // Older packet numbers are long resolved, and would be ambiguous in 32 bits.
        final long oldest = packets.largest() - MAX_ACK_DISTANCE;
        for (int range = packets.ranges() - 1; range >= 0 && packets.high(range) >= oldest; range--) {
            body.putInt(position, (int) Math.max(packets.low(range), oldest), ByteOrder.LITTLE_ENDIAN);
            body.putInt(position + Integer.BYTES, (int) packets.high(range), ByteOrder.LITTLE_ENDIAN);
            position += SelectiveCodec.RANGE_BYTES;
        }
        if (output.send(SelectiveCodec.ACK, 0, controlBuffer, 0, position)) {
            counters.acksSent++;
            onAckSent(credit);
        }
    }

    /** Writes the credit and a piggybacked ACK, and returns the datagram flags. */
    int putPiggybackedAck(final UnsafeBuffer view, final int body, final long nowNs) {
        putCredit(view, body);
        final int ranges = packets.ranges();
        if (ranges == 0) {
            return 0;
        }
        final long high = packets.high(ranges - 1);
        final long rangeLength = Math.min(high - packets.low(ranges - 1), Integer.MAX_VALUE);
        view.putInt(body + SelectiveCodec.LARGEST_ACKED_OFFSET, (int) high, ByteOrder.LITTLE_ENDIAN);
        view.putInt(body + SelectiveCodec.ACK_RANGE_OFFSET, (int) rangeLength, ByteOrder.LITTLE_ENDIAN);
        view.putInt(body + SelectiveCodec.DATA_ACK_DELAY_OFFSET, ackDelayNs(nowNs), ByteOrder.LITTLE_ENDIAN);
        return SelectiveCodec.ACK_FLAG;
    }

    /** Writes only the credit. */
    void putCredit(final UnsafeBuffer view, final int body) {
        view.putInt(body + SelectiveCodec.CREDIT_OFFSET, (int) queue.credit(), ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Records a piggybacked ACK. It replaces a pending ACK only if its single range covers all unacknowledged packets.
     */
    void onAckPiggybacked() {
        final int ranges = packets.ranges();
        if (ranges > 0 && lowestUnacked >= packets.low(ranges - 1)) {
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
        private int count;
        private long floor; // lower numbers count as received

        ReceivedPackets(final long first) {
            floor = first;
        }

        /** Adds a packet number. Returns false if it already counts as received. */
        boolean add(final long number) {
            if (number < floor) {
                return false;
            }
            int at = count;
            while (at > 0 && low[at - 1] > number) {
                at--;
            }
            // Range at - 1 is the last that begins at or below the number.
            if (at > 0 && number <= high[at - 1]) {
                return false;
            }
            final boolean joinsLower = at > 0 && high[at - 1] + 1 == number;
            final boolean joinsUpper = at < count && low[at] == number + 1;
            if (joinsLower && joinsUpper) {
                high[at - 1] = high[at];
                remove(at);
            } else if (joinsLower) {
                high[at - 1] = number;
            } else if (joinsUpper) {
                low[at] = number;
            } else {
                insert(at, number);
            }
            return true;
        }

        private void insert(final int insertionIndex, final long number) {
            int at = insertionIndex;
            if (count == low.length) {
                floor = at == 0 ? number + 1 : high[0] + 1;
                if (at == 0) {
                    return; // older than all retained ranges, so evicted immediately
                }
                remove(0);
                at--;
            }
            System.arraycopy(low, at, low, at + 1, count - at);
            System.arraycopy(high, at, high, at + 1, count - at);
            low[at] = number;
            high[at] = number;
            count++;
        }

        private void remove(final int at) {
            count--;
            System.arraycopy(low, at + 1, low, at, count - at);
            System.arraycopy(high, at + 1, high, at, count - at);
        }

        int ranges() {
            return count;
        }

        /** The lowest number of a range; range 0 is the oldest. */
        long low(final int range) {
            return low[range];
        }

        /** The highest number of a range. */
        long high(final int range) {
            return high[range];
        }

        /** Returns the largest number received, or the initial number minus 1 if there is none. */
        long largest() {
            return count == 0 ? floor - 1 : high[count - 1];
        }
    }
}
