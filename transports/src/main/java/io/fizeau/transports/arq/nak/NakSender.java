package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.stream.RetransmissionCounter;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentSender;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** NAK sender. Retransmits only on a NAK, and sends heartbeats while it is idle with unacknowledged segments. */
final class NakSender extends SegmentSender {
    private final FecSendHook fecHook;
    private final long[] retransmitTimesNs; // last retransmission time of each segment, or NEVER
    private final byte[] retransmissionBits; // flag bits of each segment's latest transmission
    private final boolean[] isRetransmitPending;
    private final RetransmissionCounter retransmissionCounter;
    private final HeartbeatTimer heartbeatTimer;
    private final DatagramBuffer controlBuffer;

    private long nakRangeStart;
    private long nakRangeEnd;
    private boolean isAwaitingAck; // segments are unacknowledged, or the credit is exhausted

    NakSender(
            final ProtocolEnvironment environment,
            final int payloadBytes,
            final NakOptions options,
            final FecSendHook fecHook) {
        super(environment, NakCodec.OVERHEAD_BYTES, payloadBytes);
        final ProtocolSettings settings = environment.settings();
        this.fecHook = fecHook;
        this.retransmitTimesNs = new long[queue.capacity()];
        Arrays.fill(retransmitTimesNs, ReliabilityProtocol.NEVER);
        this.retransmissionBits = new byte[queue.capacity()];
        this.isRetransmitPending = new boolean[queue.capacity()];
        this.retransmissionCounter = new RetransmissionCounter(environment.counters());
        this.heartbeatTimer = new HeartbeatTimer(settings.initialRttNs(), options.heartbeatMaxNs());
        this.controlBuffer = settings.allocate(DatagramHeaderCodec.HEADER_BYTES + NakCodec.HEARTBEAT_BYTES);
        this.nakRangeStart = nextUnsent;
        this.nakRangeEnd = nextUnsent;
    }

    void onEcho(final int echoedCount, final long nowNs) {
        heartbeatTimer.onEcho(echoedCount, nowNs);
    }

    /** Processes a cumulative ACK without sending anything. */
    void onAck(final long ackNumber, final long peerCredit, final short peerSpuriousCount, final long nowNs) {
        retransmissionCounter.onSpuriousCount(peerSpuriousCount);
        credit = Math.max(credit, peerCredit);
        if (release(ackNumber)) {
            heartbeatTimer.onProgress(nowNs);
        }
    }

    /**
     * Queues NAKed segments for retransmission, except those that were retransmitted less than half an RTT ago. The
     * receiver waits at least one RTT before it retries, so a NAK for such a segment is either a duplicate or was sent
     * while the retransmission was in flight.
     */
    void onNak(final long rangeStart, final long rangeEnd, final long nowNs) {
        final long suppressionNs = heartbeatTimer.smoothedRttNs() / 2;
        for (long sequence = Math.max(rangeStart, queue.first());
                sequence < Math.min(rangeEnd, nextUnsent);
                sequence++) {
            final int slot = index(sequence);
            final boolean isInFlight = retransmitTimesNs[slot] != ReliabilityProtocol.NEVER
                    && nowNs - retransmitTimesNs[slot] < suppressionNs;
            if (isInFlight || isRetransmitPending[slot]) {
                continue;
            }
            isRetransmitPending[slot] = true;
            nakRangeStart = nakRangeStart < nakRangeEnd ? Math.min(nakRangeStart, sequence) : sequence;
            nakRangeEnd = Math.max(nakRangeEnd, sequence + 1);
        }
    }

    @Override
    public void transmit(final long nowNs) {
        final boolean isSent = sendRetransmissions(nowNs) && sendRepairs(nowNs) && sendNewSegments(nowNs);
        socketBlockedNs = isSent ? ReliabilityProtocol.NEVER : nowNs;
        final boolean wasAwaitingAck = isAwaitingAck;
        isAwaitingAck = queue.first() < nextUnsent || (nextUnsent < queue.end() && nextUnsent >= credit);
        if (isAwaitingAck && !wasAwaitingAck) {
            heartbeatTimer.restart(nowNs);
        }
    }

    private boolean sendRetransmissions(final long nowNs) {
        for (long sequence = Math.max(nakRangeStart, queue.first()); sequence < nakRangeEnd; sequence++) {
            final int slot = index(sequence);
            if (isRetransmitPending[slot]) {
                final int bits = NakCodec.nextRetransmissionBits(retransmissionBits[slot]);
                if (!send(sequence, bits)) {
                    nakRangeStart = sequence;
                    return false;
                }
                retransmissionBits[slot] = (byte) bits;
                isRetransmitPending[slot] = false;
                retransmitTimesNs[slot] = nowNs;
                retransmissionCounter.onRetransmit();
            }
        }
        nakRangeStart = nakRangeEnd;
        return true;
    }

    private boolean sendRepairs(final long nowNs) {
        final boolean wasBlockOpen = fecHook.isBlockOpen();
        final boolean isSent = fecHook.sendRepairs();
        if (wasBlockOpen && !fecHook.isBlockOpen()) {
            heartbeatTimer.restart(nowNs);
        }
        return isSent;
    }

    private boolean sendNewSegments(final long nowNs) {
        final long end = Math.min(queue.end(), credit);
        while (nextUnsent < end) {
            final long sequence = nextUnsent;
            if (!send(sequence, 0)) {
                return false;
            }
            nextUnsent++;
            retransmitTimesNs[index(sequence)] = ReliabilityProtocol.NEVER;
            retransmissionBits[index(sequence)] = 0;
            isRetransmitPending[index(sequence)] = false;
            final int length = queue.length(sequence);
            counters.sent++;
            heartbeatTimer.restart(nowNs);
            fecHook.onSent(
                    sequence, queue.memory().view(), queue.offset(sequence) + NakCodec.OVERHEAD_BYTES, length, nowNs);
            if (!sendRepairs(nowNs)) {
                return false;
            }
        }
        return true;
    }

    private boolean send(final long sequence, final int flags) {
        final int offset = queue.offset(sequence);
        final int length = queue.length(sequence);
        NakCodec.putSegment(queue.memory().view(), offset + DatagramHeaderCodec.HEADER_BYTES, sequence, length);
        return output.send(
                NakCodec.DATA,
                flags | fecHook.flags(sequence),
                queue.memory(),
                offset,
                NakCodec.OVERHEAD_BYTES + length);
    }

    @Override
    protected void onTimer(final long nowNs) {
        if (isHeartbeatAllowed() && nowNs - heartbeatTimer.deadlineNs() >= 0 && !sendHeartbeat(nowNs)) {
            return; // the deadline stays expired, so the next poll retries
        }
        transmit(nowNs);
        if (socketBlockedNs == ReliabilityProtocol.NEVER && fecHook.closeBlockIfDue(nowNs)) {
            transmit(nowNs);
        }
    }

    private boolean sendHeartbeat(final long nowNs) {
        NakCodec.putHeartbeat(
                controlBuffer.view(), DatagramHeaderCodec.HEADER_BYTES, nextUnsent, heartbeatTimer.nextCount());
        if (!output.send(
                NakCodec.HEARTBEAT, 0, controlBuffer, 0, DatagramHeaderCodec.HEADER_BYTES + NakCodec.HEARTBEAT_BYTES)) {
            return false;
        }
        counters.probesSent++;
        heartbeatTimer.onSent(nowNs);
        return true;
    }

    private boolean isHeartbeatAllowed() {
        return isAwaitingAck && !fecHook.isBlockOpen();
    }

    @Override
    protected long timerDeadlineNs() {
        return Deadlines.earlier(
                fecHook.deadlineNs(), isHeartbeatAllowed() ? heartbeatTimer.deadlineNs() : ReliabilityProtocol.NEVER);
    }

    /**
     * Heartbeat schedule of an idle sender: first after 9/8 RTT (the time threshold of RFC 9002 section 6.1.2), then
     * with exponential backoff. Each response echoes the heartbeat count, which gives an unambiguous RTT sample.
     */
    private static final class HeartbeatTimer {
        private static final long MIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private final RttEstimator estimator;
        private final long maxNs;
        private long intervalNs;
        private long startNs;
        private int heartbeatCount;
        private long sentNs;
        private boolean isEchoed = true;

        HeartbeatTimer(final long initialRttNs, final long maxNs) {
            this.estimator = new RttEstimator(initialRttNs);
            this.maxNs = maxNs;
        }

        /** Restarts the timer, because the last datagram already carried the sender's position. */
        void restart(final long nowNs) {
            startNs = nowNs;
            intervalNs = initialIntervalNs();
        }

        /**
         * Resets the backoff when the ACK advances. Never postpones a heartbeat, because the last segment may still be
         * missing.
         */
        void onProgress(final long nowNs) {
            if (deadlineNs() - nowNs > initialIntervalNs()) {
                restart(nowNs);
            }
        }

        private long initialIntervalNs() {
            return Math.min(maxNs, estimator.lossDelayNs(MIN_INTERVAL_NS));
        }

        /** Returns the count of the next heartbeat. */
        int nextCount() {
            return heartbeatCount + 1;
        }

        void onSent(final long nowNs) {
            heartbeatCount++;
            sentNs = nowNs;
            isEchoed = false;
            startNs = nowNs;
            intervalNs = Math.min(maxNs, 2 * intervalNs);
        }

        void onEcho(final int echoedCount, final long nowNs) {
            if (echoedCount == heartbeatCount && !isEchoed) {
                isEchoed = true;
                estimator.onSample(nowNs - sentNs, 0, 0);
            }
        }

        long smoothedRttNs() {
            return estimator.smoothedNs();
        }

        long deadlineNs() {
            return startNs + intervalNs;
        }
    }
}
