package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentProtocol;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * One endpoint of a selective-repeat connection. Decodes datagrams and dispatches them to the sender and the receiver.
 */
final class SelectiveProtocol extends SegmentProtocol<SelectiveSender, SelectiveReceiver> {
    private SelectiveProtocol(final SelectiveSender sender, final SelectiveReceiver receiver) {
        super(sender, receiver);
    }

    static SelectiveProtocol create(final ProtocolEnvironment environment, final SelectiveOptions options) {
        final int payloadBytes = environment.settings().maxDatagramBytes() - SelectiveCodec.DATA_HEADER_BYTES;
        final SelectiveReceiver receiver = new SelectiveReceiver(environment, options, payloadBytes);
        return new SelectiveProtocol(new SelectiveSender(environment, options, payloadBytes, receiver), receiver);
    }

    @Override
    public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final int bodyLength = length - DatagramHeaderCodec.HEADER_BYTES;
        return switch (DatagramHeaderCodec.type(buffer, offset)) {
            case SelectiveCodec.DATA ->
                onData(DatagramHeaderCodec.flags(buffer, offset), buffer, bodyOffset, bodyLength, nowNs);
            case SelectiveCodec.ACK -> onAck(buffer, bodyOffset, bodyLength, nowNs);
            case SelectiveCodec.PROBE -> onProbe(buffer, bodyOffset, bodyLength, nowNs);
            default -> false;
        };
    }

    private boolean onData(
            final int flags, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (length <= SelectiveCodec.DATA_BYTES || (flags & ~SelectiveCodec.ACK_FLAG) != 0) {
            return false;
        }
        final int credit = getInt(buffer, offset + SelectiveCodec.CREDIT_OFFSET);
        if ((flags & SelectiveCodec.ACK_FLAG) == 0) {
            sender.onCredit(credit);
        } else {
            final long largestAcked = sender.readPacketNumber(buffer, offset + SelectiveCodec.LARGEST_ACKED_OFFSET);
            final int rangeLength = getInt(buffer, offset + SelectiveCodec.ACK_RANGE_OFFSET);
            if (!sender.wasSent(largestAcked) || rangeLength < 0) {
                return false;
            }
            sender.onCredit(credit);
            final int ackDelayNs = getInt(buffer, offset + SelectiveCodec.DATA_ACK_DELAY_OFFSET);
            sender.onAckRange(largestAcked - rangeLength, largestAcked, largestAcked, Math.max(0, ackDelayNs), nowNs);
            sender.onAckEnd(nowNs);
        }
        receiver.onData(buffer, offset, length, nowNs);
        return true;
    }

    private boolean onAck(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final int rangeCount = (length - SelectiveCodec.RANGES_OFFSET) / SelectiveCodec.RANGE_BYTES;
        if (length < SelectiveCodec.RANGES_OFFSET
                || rangeCount > SelectiveCodec.MAX_RANGES
                || length != SelectiveCodec.RANGES_OFFSET + rangeCount * SelectiveCodec.RANGE_BYTES
                || !areRangesValid(buffer, offset, rangeCount)) {
            return false;
        }
        sender.onCredit(getInt(buffer, offset + SelectiveCodec.ACK_CREDIT_OFFSET));
        final int ackDelayNs = Math.max(0, getInt(buffer, offset + SelectiveCodec.ACK_DELAY_OFFSET));
        for (int range = 0; range < rangeCount; range++) {
            sender.onAckRange(
                    readRangeLow(buffer, offset, range),
                    readRangeHigh(buffer, offset, range),
                    readRangeHigh(buffer, offset, 0),
                    ackDelayNs,
                    nowNs);
        }
        sender.onAckEnd(nowNs);
        return true;
    }

    /** Returns whether the ACK ranges are descending and disjoint, and contain no unsent packet. */
    private boolean areRangesValid(final DirectBuffer buffer, final int offset, final int rangeCount) {
        for (int range = 0; range < rangeCount; range++) {
            final long high = readRangeHigh(buffer, offset, range);
            final boolean isBelowPreviousRange =
                    range == 0 ? sender.wasSent(high) : high < readRangeLow(buffer, offset, range - 1);
            if (!isBelowPreviousRange || readRangeLow(buffer, offset, range) > high) {
                return false;
            }
        }
        return true;
    }

    private long readRangeLow(final DirectBuffer buffer, final int offset, final int range) {
        return sender.readPacketNumber(
                buffer, offset + SelectiveCodec.RANGES_OFFSET + range * SelectiveCodec.RANGE_BYTES);
    }

    private long readRangeHigh(final DirectBuffer buffer, final int offset, final int range) {
        return sender.readPacketNumber(
                buffer, offset + SelectiveCodec.RANGES_OFFSET + range * SelectiveCodec.RANGE_BYTES + Integer.BYTES);
    }

    private boolean onProbe(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (length != SelectiveCodec.PROBE_BYTES) {
            return false;
        }
        sender.onCredit(getInt(buffer, offset + SelectiveCodec.CREDIT_OFFSET));
        receiver.onProbe(buffer, offset, nowNs);
        return true;
    }

    /** Returns the RTT estimator. Visible for testing. */
    RttEstimator rtt() {
        return sender.rtt();
    }

    private static int getInt(final DirectBuffer buffer, final int index) {
        return buffer.getInt(index, ByteOrder.LITTLE_ENDIAN);
    }
}
