package io.fizeau.transports.arq.stream;

import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import org.agrona.DirectBuffer;

/** The base class of senders, which owns the send queue and applies flow control. */
public abstract class SegmentSender {
    /** The datagram output. */
    protected final ProtocolContext output;

    /** The protocol counters. */
    protected final ArqCounters counters;

    /** The unacknowledged segments. */
    protected final SendQueue queue;

    /** The first segment that was never sent. */
    protected long nextUnsent;

    /** The first segment beyond the peer's receive window. */
    protected long credit;

    /**
     * The time at which the socket rejected a send, or {@link ReliabilityProtocol#NEVER} if the last send succeeded.
     */
    protected long socketBlockedNs = ReliabilityProtocol.NEVER;

    /**
     * Allocates a queue that holds one window, or the largest message if that is more.
     *
     * @param headroomBytes the bytes reserved for headers before each payload.
     * @param payloadBytes the maximum segment payload.
     */
    protected SegmentSender(final ProtocolEnvironment environment, final int headroomBytes, final int payloadBytes) {
        this.output = environment.protocolContext();
        this.counters = environment.counters();
        this.queue = new SendQueue(environment.settings(), headroomBytes, payloadBytes);
        this.nextUnsent = environment.settings().initialSendSequence();
        this.credit = nextUnsent + environment.settings().windowDatagrams();
    }

    /** Sends all segments that may be sent now. */
    public abstract void transmit(long nowNs);

    /** Runs expired timers. */
    protected abstract void onTimer(long nowNs);

    /** Returns the next timer deadline, or {@link ReliabilityProtocol#NEVER}. Not used while the socket is blocked. */
    protected abstract long timerDeadlineNs();

    /**
     * Returns the first segment to which a new message may be appended; see {@link SendQueue#offer}. The default is
     * {@link Long#MAX_VALUE}: each message starts a new segment unless sends are batched.
     */
    protected long firstAppendable() {
        return Long.MAX_VALUE;
    }

    final SendStatus offer(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!queue.offer(buffer, offset, length, firstAppendable())) {
            return SendStatus.BACK_PRESSURED;
        }
        transmit(nowNs);
        return SendStatus.ACCEPTED;
    }

    final SendStatus flush(final long nowNs) {
        queue.closeLastSegment();
        transmit(nowNs);
        return nextUnsent < queue.end() ? SendStatus.BACK_PRESSURED : SendStatus.ACCEPTED;
    }

    final long deadlineNs() {
        return socketBlockedNs == ReliabilityProtocol.NEVER ? timerDeadlineNs() : socketBlockedNs;
    }

    /** Returns the sequence number of the first unacknowledged segment. */
    public final long firstUnacked() {
        return queue.first();
    }

    /** Returns the sequence number of the first segment that was never sent. */
    public final long nextUnsent() {
        return nextUnsent;
    }

    /** Returns the index of a queued segment in an array of the queue's capacity. */
    protected final int index(final long sequence) {
        return queue.index(sequence);
    }

    /**
     * Releases all segments before {@code end}, which the peer has acknowledged.
     *
     * @return false if they were already released.
     */
    protected final boolean release(final long end) {
        if (end <= queue.first()) {
            return false;
        }
        queue.release(end);
        return true;
    }
}
