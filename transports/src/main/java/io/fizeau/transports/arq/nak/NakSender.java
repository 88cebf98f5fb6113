package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.stream.RetransmissionCounter;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentSender;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** NAK sender. Retransmits only on a NAK, and sends heartbeats while it is idle with unacknowledged segments. */
final class NakSender extends SegmentSender {
    private final FecSendHook fec;
    private final int window;
    private final long[] retransmittedNs; // last retransmission time of each segment, or NEVER
    private final byte[] retransmissionBits; // flag bits of each segment's latest transmission
    private final boolean[] isNaked;
    private final RetransmissionCounter retransmissions;
    private final HeartbeatTimer heartbeats;
    private final DatagramBuffer controlBuffer;

    private long nakedFrom;
    private long nakedEnd;
    private boolean isAwaitingAck; // segments are unacknowledged, or the credit is exhausted

    NakSender(
            final ProtocolEnvironment context,
            final int payloadBytes,
            final NakOptions options,
            final FecSendHook fec) {
        super(context, NakCodec.OVERHEAD_BYTES, payloadBytes);
        final ProtocolSettings settings = context.settings();
        this.fec = fec;
        this.window = settings.windowDatagrams();
        this.retransmittedNs = new long[queue.capacity()];
        Arrays.fill(retransmittedNs, ReliabilityProtocol.NEVER);
        this.retransmissionBits = new byte[queue.capacity()];
        this.isNaked = new boolean[queue.capacity()];
        this.retransmissions = new RetransmissionCounter(context.counters());
        this.heartbeats = new HeartbeatTimer(settings.initialRttNs(), options.heartbeatMaxNs());
        this.controlBuffer = settings.allocate(DatagramHeaderCodec.HEADER_BYTES + NakCodec.HEARTBEAT_BYTES);
        this.nakedFrom = nextUnsent;
        this.nakedEnd = nextUnsent;
    }

    void onEcho(final int heartbeat, final long nowNs) {
        heartbeats.onEcho(heartbeat, nowNs);
    }

    /** Processes a cumulative ACK without sending anything. */
    void onAck(final long ackNumber, final long peerCredit, final short peerDuplicates, final long nowNs) {
        retransmissions.onSpuriousCount(peerDuplicates);
        credit = Math.max(credit, peerCredit);
        if (release(ackNumber, nowNs)) {
            heartbeats.onProgress(nowNs);
        }
    }

    /**
     * Queues NAKed segments for retransmission, except those retransmitted less than half an RTT ago. Such a NAK was
     * duplicated or crossed the retransmission, because the receiver waits at least one RTT before it retries.
     */
    void onNak(final long from, final long to, final long nowNs) {
        final long suppressionNs = heartbeats.smoothedRttNs() / 2;
        for (long sequence = Math.max(from, queue.first()); sequence < Math.min(to, nextUnsent); sequence++) {
            final int slot = index(sequence);
            final boolean isInFlight =
                    retransmittedNs[slot] != ReliabilityProtocol.NEVER && nowNs - retransmittedNs[slot] < suppressionNs;
            if (isInFlight || isNaked[slot]) {
                continue;
            }
            isNaked[slot] = true;
            nakedFrom = nakedFrom < nakedEnd ? Math.min(nakedFrom, sequence) : sequence;
            nakedEnd = Math.max(nakedEnd, sequence + 1);
            trace.record(nowNs, DatagramTraceEvent.LOST, -1, sequence, queue.length(sequence));
        }
    }

    @Override
    public void transmit(final long nowNs) {
        final boolean isSent = sendRetransmissions(nowNs) && sendRepairs(nowNs) && sendNew(nowNs);
        socketBlockedNs = isSent ? ReliabilityProtocol.NEVER : nowNs;
        final boolean wasAwaitingAck = isAwaitingAck;
        isAwaitingAck = queue.first() < nextUnsent || (nextUnsent < queue.end() && nextUnsent >= credit);
        if (isAwaitingAck && !wasAwaitingAck) {
            heartbeats.restart(nowNs);
        }
    }

    private boolean sendRetransmissions(final long nowNs) {
        for (long sequence = Math.max(nakedFrom, queue.first()); sequence < nakedEnd; sequence++) {
            final int slot = index(sequence);
            if (isNaked[slot]) {
                final int bits = NakCodec.nextRetransmissionBits(retransmissionBits[slot]);
                if (!send(sequence, bits)) {
                    nakedFrom = sequence;
                    return false;
                }
                retransmissionBits[slot] = (byte) bits;
                isNaked[slot] = false;
                retransmittedNs[slot] = nowNs;
                retransmissions.onSent();
                trace.record(nowNs, DatagramTraceEvent.RETRANSMITTED, -1, sequence, queue.length(sequence));
            }
        }
        nakedFrom = nakedEnd;
        return true;
    }

    private boolean sendRepairs(final long nowNs) {
        final boolean wasOpen = fec.isBlockOpen();
        final boolean isSent = fec.sendRepairs();
        if (wasOpen && !fec.isBlockOpen()) {
            heartbeats.restart(nowNs);
        }
        return isSent;
    }

    private boolean sendNew(final long nowNs) {
        final long end = Math.min(queue.end(), Math.min(queue.first() + window, credit));
        while (nextUnsent < end) {
            final long sequence = nextUnsent;
            if (!send(sequence, 0)) {
                return false;
            }
            nextUnsent++;
            retransmittedNs[index(sequence)] = ReliabilityProtocol.NEVER;
            retransmissionBits[index(sequence)] = 0;
            isNaked[index(sequence)] = false;
            final int length = queue.length(sequence);
            counters.sent++;
            trace.record(nowNs, DatagramTraceEvent.SENT, -1, sequence, length);
            heartbeats.restart(nowNs);
            fec.onSent(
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
                NakCodec.DATA, flags | fec.flags(sequence), queue.memory(), offset, NakCodec.OVERHEAD_BYTES + length);
    }

    @Override
    protected void onTime(final long nowNs) {
        if (isHeartbeatAllowed() && nowNs - heartbeats.deadlineNs() >= 0 && !sendHeartbeat(nowNs)) {
            return; // the deadline stays expired, so the next poll retries
        }
        transmit(nowNs);
        if (socketBlockedNs == ReliabilityProtocol.NEVER && fec.closeBlockIfDue(nowNs)) {
            transmit(nowNs);
        }
    }

    private boolean sendHeartbeat(final long nowNs) {
        NakCodec.putHeartbeat(
                controlBuffer.view(), DatagramHeaderCodec.HEADER_BYTES, nextUnsent, heartbeats.nextCount());
        if (!output.send(
                NakCodec.HEARTBEAT, 0, controlBuffer, 0, DatagramHeaderCodec.HEADER_BYTES + NakCodec.HEARTBEAT_BYTES)) {
            return false;
        }
        counters.probesSent++;
        heartbeats.onSent(nowNs);
        return true;
    }

    private boolean isHeartbeatAllowed() {
        return isAwaitingAck && !fec.isBlockOpen();
    }

    @Override
    protected long timerDeadlineNs() {
        return Deadlines.earlier(
                fec.deadlineNs(), isHeartbeatAllowed() ? heartbeats.deadlineNs() : ReliabilityProtocol.NEVER);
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
        private long sinceNs;
        private int count;
        private long sentNs;
        private boolean isEchoed = true;

        HeartbeatTimer(final long initialRttNs, final long maxNs) {
            this.estimator = new RttEstimator(initialRttNs);
            this.maxNs = maxNs;
        }

        /** Restarts the timer. The datagram sent last has shown the peer the sender's position. */
        void restart(final long nowNs) {
            sinceNs = nowNs;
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
            return count + 1;
        }

        void onSent(final long nowNs) {
            count++;
            sentNs = nowNs;
            isEchoed = false;
            sinceNs = nowNs;
            intervalNs = Math.min(maxNs, 2 * intervalNs);
        }

        void onEcho(final int echoedCount, final long nowNs) {
            if (echoedCount == count && !isEchoed) {
                isEchoed = true;
                estimator.onSample(nowNs - sentNs, 0, 0);
            }
        }

        long smoothedRttNs() {
            return estimator.smoothedNs();
        }

        long deadlineNs() {
            return sinceNs + intervalNs;
        }
    }
}
