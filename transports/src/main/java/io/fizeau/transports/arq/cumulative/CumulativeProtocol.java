package io.fizeau.transports.arq.cumulative;

import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.arq.stream.SegmentProtocol;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * One endpoint of a cumulative-ACK connection. Decodes datagrams and dispatches them to the sender and the receiver.
 */
final class CumulativeProtocol extends SegmentProtocol<CumulativeSender, CumulativeReceiver> {
    private final int payloadBytes;
    private final int windowDatagrams;
    private final ArqCounters counters;

    private CumulativeProtocol(
            final ProtocolEnvironment environment, final CumulativeSender sender, final CumulativeReceiver receiver) {
        super(sender, receiver);
        this.payloadBytes = payloadBytes(environment);
        this.windowDatagrams = environment.settings().windowDatagrams();
        this.counters = environment.counters();
    }

    /** Creates an endpoint with a send window of {@code window} segments. */
    static CumulativeProtocol create(
            final ProtocolEnvironment environment, final int window, final CumulativeOptions options) {
        final CumulativeReceiver receiver = new CumulativeReceiver(environment, payloadBytes(environment));
        final CumulativeSender sender =
                new CumulativeSender(environment, payloadBytes(environment), window, options, receiver);
        return new CumulativeProtocol(environment, sender, receiver);
    }

    private static int payloadBytes(final ProtocolEnvironment environment) {
        return environment.settings().maxDatagramBytes() - CumulativeCodec.OVERHEAD_BYTES;
    }

    @Override
    public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!CumulativeCodec.isValid(buffer, offset, length, payloadBytes)) {
            return false;
        }
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final long ackNumber =
                SequenceNumbers.read(buffer, bodyOffset + AckHeader.ACK_NUMBER_OFFSET, sender.firstUnacked());
        final long credit = SequenceNumbers.read(buffer, bodyOffset + AckHeader.CREDIT_OFFSET, ackNumber);
        if (credit < ackNumber || credit > ackNumber + windowDatagrams) {
            return false;
        }
        final boolean isData = DatagramHeaderCodec.type(buffer, offset) == CumulativeCodec.DATA;
        final long sequence = isData
                ? SequenceNumbers.read(buffer, bodyOffset + CumulativeCodec.SEQUENCE_OFFSET, receiver.nextExpected())
                : 0;
        if (ackNumber > sender.nextUnsent() || (isData && sequence >= receiver.credit())) {
            counters.outOfWindow++;
            return true;
        }
        if ((DatagramHeaderCodec.flags(buffer, offset) & AckHeader.ECHO_FLAG) != 0
                && ackNumber > sender.firstUnacked()) {
            sender.onEcho(AckHeader.echo(buffer, bodyOffset), ackNumber, nowNs);
        }
        sender.onAck(ackNumber, credit, AckHeader.spuriousCount(buffer, bodyOffset));
        if (isData) {
            final int transmissionId =
                    buffer.getInt(bodyOffset + CumulativeCodec.TRANSMISSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
            receiver.onSegment(
                    sequence,
                    transmissionId,
                    buffer,
                    offset + CumulativeCodec.OVERHEAD_BYTES,
                    length - CumulativeCodec.OVERHEAD_BYTES,
                    nowNs);
        } else if (DatagramHeaderCodec.type(buffer, offset) == CumulativeCodec.PROBE) {
            receiver.scheduleAck(nowNs);
        }
        sender.transmit(nowNs);
        return true;
    }
}
