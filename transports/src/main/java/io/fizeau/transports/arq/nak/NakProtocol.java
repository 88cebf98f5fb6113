package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.arq.stream.SegmentProtocol;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * One endpoint of a NAK-based connection. Decodes datagrams and dispatches them to the sender, the receiver and the FEC
 * decoder.
 */
final class NakProtocol extends SegmentProtocol<NakSender, NakReceiver> {
    /** The first datagram type reserved for FEC. */
    static final byte FIRST_FEC_TYPE = NakCodec.HEARTBEAT + 1;

    private final int payloadBytes;
    private final int windowDatagrams;
    private final ArqCounters counters;
    private final FecReceiveHook fecHook;

    /**
     * Creates an endpoint.
     *
     * @param payloadBytes the maximum segment payload. Together with {@link NakCodec#OVERHEAD_BYTES} it must fit in a datagram.
     */
    NakProtocol(
            final ProtocolEnvironment environment,
            final int payloadBytes,
            final NakSender sender,
            final NakReceiver receiver,
            final FecReceiveHook fecHook) {
        super(sender, receiver);
        this.payloadBytes = payloadBytes;
        this.windowDatagrams = environment.settings().windowDatagrams();
        this.counters = environment.counters();
        this.fecHook = fecHook;
    }

    @Override
    public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final byte type = DatagramHeaderCodec.type(buffer, offset);
        if (type >= FIRST_FEC_TYPE) {
            return fecHook.onDatagram(buffer, offset, length, nowNs);
        }
        if (!NakCodec.isValid(buffer, offset, length, payloadBytes)) {
            return false;
        }
        final int flags = DatagramHeaderCodec.flags(buffer, offset);
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        switch (type) {
            case NakCodec.DATA -> {
                final long sequence =
                        SequenceNumbers.read(buffer, bodyOffset + NakCodec.SEQUENCE_OFFSET, receiver.nextExpected());
                final int payloadOffset = offset + NakCodec.OVERHEAD_BYTES;
                final int payloadLength = length - NakCodec.OVERHEAD_BYTES;
                if (receiver.onSegment(
                        sequence, flags & NakCodec.RETRANSMISSION_MASK, buffer, payloadOffset, payloadLength, nowNs)) {
                    fecHook.onSegment(sequence, flags & NakCodec.FEC_MASK, buffer, payloadOffset, payloadLength, nowNs);
                }
            }
            case NakCodec.HEARTBEAT -> {
                final long end =
                        SequenceNumbers.read(buffer, bodyOffset + NakCodec.END_OFFSET, receiver.nextExpected());
                if (receiver.onHeartbeat(
                        end, buffer.getInt(bodyOffset + NakCodec.COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN), nowNs)) {
                    fecHook.onHeartbeat(end, nowNs);
                }
            }
            default -> {
                return onFeedback(type, flags, buffer, bodyOffset, nowNs);
            }
        }
        return true;
    }

    /** Handles a STATUS or a NAK. Both begin with an {@link AckHeader}. */
    private boolean onFeedback(
            final byte type, final int flags, final DirectBuffer buffer, final int offset, final long nowNs) {
        final long ackNumber =
                SequenceNumbers.read(buffer, offset + AckHeader.ACK_NUMBER_OFFSET, sender.firstUnacked());
        final long credit = SequenceNumbers.read(buffer, offset + AckHeader.CREDIT_OFFSET, ackNumber);
        if (credit < ackNumber || credit > ackNumber + windowDatagrams) {
            return false;
        }
        final int rangesOffset = offset + AckHeader.BYTES;
        final int rangesEndOffset = rangesOffset + (type == NakCodec.NAK ? flags * NakCodec.RANGE_BYTES : 0);
        long end = ackNumber;
        for (int rangeOffset = rangesOffset; rangeOffset < rangesEndOffset; rangeOffset += NakCodec.RANGE_BYTES) {
            final long rangeStart = SequenceNumbers.read(buffer, rangeOffset, ackNumber);
            final long rangeEnd = SequenceNumbers.read(buffer, rangeOffset + NakCodec.RANGE_END_OFFSET, ackNumber);
            if (rangeStart < end || rangeEnd <= rangeStart) {
                return false;
            }
            end = rangeEnd;
        }
        if (end > sender.nextUnsent()) {
            counters.outOfWindow++;
            return true;
        }
        sender.onAck(ackNumber, credit, AckHeader.spuriousCount(buffer, offset), nowNs);
        if (type == NakCodec.STATUS && (flags & AckHeader.ECHO_FLAG) != 0) {
            sender.onEcho(AckHeader.echo(buffer, offset), nowNs);
        }
        for (int rangeOffset = rangesOffset; rangeOffset < rangesEndOffset; rangeOffset += NakCodec.RANGE_BYTES) {
            final long rangeStart = SequenceNumbers.read(buffer, rangeOffset, ackNumber);
            sender.onNak(
                    rangeStart,
                    SequenceNumbers.read(buffer, rangeOffset + NakCodec.RANGE_END_OFFSET, ackNumber),
                    nowNs);
        }
        sender.transmit(nowNs);
        return true;
    }
}
