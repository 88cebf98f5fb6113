package io.fizeau.transports.arq.stream;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.DirectBuffer;

/** The base class of receivers, which owns the receive queue and schedules ACKs. */
public abstract class SegmentReceiver {
    /** The datagram output. */
    protected final ProtocolContext output;

    /** The protocol counters. */
    protected final ArqCounters counters;

    /** The received segments. */
    protected final ReceiveQueue queue;

    /** The buffer for control datagrams. */
    protected final DatagramBuffer controlBuffer;

    /** The credit last advertised to the peer. */
    protected long advertisedCredit;

    /** The deadline of the next ACK, or {@link ReliabilityProtocol#NEVER} if none is pending. */
    protected long ackDeadlineNs = ReliabilityProtocol.NEVER;

    private final int halfWindowSegments;

    /**
     * Allocates the buffers for one receive window.
     *
     * @param payloadBytes the maximum segment payload.
     * @param controlBytes the maximum body length of a control datagram.
     */
    protected SegmentReceiver(final ProtocolEnvironment environment, final int payloadBytes, final int controlBytes) {
        this.output = environment.protocolContext();
        this.counters = environment.counters();
        this.queue = new ReceiveQueue(environment, payloadBytes);
        this.controlBuffer = environment.settings().allocate(DatagramHeaderCodec.HEADER_BYTES + controlBytes);
        this.advertisedCredit = queue.credit();
        this.halfWindowSegments = environment.settings().windowDatagrams() / 2;
    }

    /** Sends an ACK unless the socket buffer is full. */
    protected abstract void sendAck(long nowNs);

    /** Called after messages were delivered, which may require a window update. */
    protected abstract void onDelivered(long nowNs);

    final void deliver(final long nowNs) {
        queue.deliver();
        onDelivered(nowNs);
    }

    /** Runs expired timers. */
    protected void onTimer(final long nowNs) {
        if (Deadlines.isDue(ackDeadlineNs, nowNs)) {
            sendAck(nowNs);
        }
    }

    /** Returns the next timer deadline, or {@link ReliabilityProtocol#NEVER}. */
    protected long deadlineNs() {
        return ackDeadlineNs;
    }

    /** Returns the sequence number of the first segment not yet received. */
    public final long nextExpected() {
        return queue.nextExpected();
    }

    /** Returns the sequence number of the first segment beyond the receive window. */
    public final long credit() {
        return queue.credit();
    }

    /** Schedules an ACK no later than the deadline, unless one is piggybacked earlier. */
    public final void scheduleAck(final long deadlineNs) {
        ackDeadlineNs = Deadlines.earlier(ackDeadlineNs, deadlineNs);
    }

    /**
     * Returns whether the credit has grown by half a window since it was advertised, or has grown at all while the peer
     * may be blocked.
     *
     * @param end the end (exclusive) of the segments that the peer is known to have sent.
     */
    protected final boolean needsWindowUpdate(final long end) {
        final long creditIncrease = queue.credit() - advertisedCredit;
        return creditIncrease > 0 && (creditIncrease >= halfWindowSegments || end >= advertisedCredit);
    }

    /**
     * Accepts a new segment within the receive window and delivers all in-order messages. A send from the message
     * handler may piggyback the ACK.
     *
     * @return false if the segment is malformed, which fails the connection.
     */
    protected final boolean accept(
            final long sequence, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        final boolean isValid = queue.accept(sequence, buffer, offset, length);
        if (!isValid) {
            output.fail(CloseReason.PROTOCOL_ERROR, nowNs);
        }
        return isValid;
    }
}
