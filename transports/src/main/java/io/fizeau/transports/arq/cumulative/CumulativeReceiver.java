package io.fizeau.transports.arq.cumulative;

import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.arq.stream.SegmentReceiver;
import io.fizeau.transports.arq.stream.SpuriousRetransmissionDetector;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Go-back-N receiver. Accepts only the next expected segment and responds to every segment with a cumulative ACK. */
final class CumulativeReceiver extends SegmentReceiver {
    private final SpuriousRetransmissionDetector duplicates;
    private boolean isEchoPending;
    private int latestTransmissionId;

    CumulativeReceiver(final ProtocolEnvironment environment, final int payloadBytes) {
        super(environment, payloadBytes, AckHeader.BYTES_WITH_ECHO);
        this.duplicates =
                new SpuriousRetransmissionDetector(environment.settings().windowDatagrams());
    }

    /** Handles a segment within the receive window. May deliver messages, whose handler may send re-entrantly. */
    void onSegment(
            final long sequence,
            final int transmissionId,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        scheduleAck(nowNs);
        isEchoPending = true;
        latestTransmissionId = transmissionId;
        if (sequence < queue.nextExpected()) {
            duplicates.onDuplicate(sequence, transmissionId);
            counters.duplicate++;
        } else if (sequence > queue.nextExpected()) {
            counters.outOfWindow++;
        } else {
            duplicates.onNew(sequence, transmissionId);
            counters.received++;
            accept(sequence, buffer, offset, length, nowNs);
        }
    }

    @Override
    protected void onDelivered(final long nowNs) {
        if (needsWindowUpdate(queue.nextExpected())) {
            scheduleAck(nowNs);
        }
    }

    /** Writes the ACK header and returns the flags for its datagram. */
    int putAck(final UnsafeBuffer buffer, final int offset) {
        AckHeader.put(buffer, offset, queue.nextExpected(), queue.credit(), duplicates.count());
        AckHeader.putEcho(buffer, offset, latestTransmissionId);
        return isEchoPending ? AckHeader.ECHO_FLAG : 0;
    }

    /** Records that the header written by {@link #putAck} was sent. */
    void onAckSent() {
        ackDeadlineNs = ReliabilityProtocol.NEVER;
        isEchoPending = false;
        advertisedCredit = queue.credit();
    }

    @Override
    protected void sendAck(final long nowNs) {
        if (send(CumulativeCodec.ACK)) {
            counters.acksSent++;
        }
    }

    /** Sends a standalone ACK, or a probe (an ACK that elicits an ACK). Returns false if the socket buffer is full. */
    boolean send(final byte type) {
        final int flags = putAck(controlBuffer.view(), DatagramHeaderCodec.HEADER_BYTES);
        if (!output.send(type, flags, controlBuffer, 0, DatagramHeaderCodec.HEADER_BYTES + AckHeader.BYTES_WITH_ECHO)) {
            return false;
        }
        onAckSent();
        return true;
    }
}
