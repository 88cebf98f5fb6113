package io.fizeau.transports.arq.cumulative;

import io.fizeau.transports.arq.stream.RetransmissionCounter;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentSender;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/**
 * Go-back-N sender. Sends as many segments as the window and the peer's credit allow. On timeout it retransmits all
 * unacknowledged segments, paced at one window per RTT.
 */
final class CumulativeSender extends SegmentSender {
    private static final int MIN_TRANSMISSION_HISTORY = 16;

    private final int window;
    private final CumulativeReceiver receiver;
    private final RetransmissionCounter retransmissionCounter;
    private final RetransmissionTimeout timeout;
    private final long[] lastSendTimesNs; // last send time of each segment in flight
    private final long[] transmissionTimesNs; // send times of recent transmissions, by transmission ID

    private long nextToSend; // next segment to send
    private long retransmittedEnd; // earlier segments may have been retransmitted
    private int transmissionCount;
    private long retransmitStartSequence; // first segment of the current retransmission run
    private long retransmitStartNs;
    private boolean isZeroWindow; // no credit, and nothing in flight that would elicit an ACK
    private long probeTimerStartNs;
    private int backoffBeforeProbes;

    CumulativeSender(
            final ProtocolEnvironment environment,
            final int payloadBytes,
            final int window,
            final CumulativeOptions options,
            final CumulativeReceiver receiver) {
        super(environment, CumulativeCodec.OVERHEAD_BYTES, payloadBytes);
        final ProtocolSettings settings = environment.settings();
        this.window = window;
        this.receiver = receiver;
        this.retransmissionCounter = new RetransmissionCounter(environment.counters());
        this.timeout = new RetransmissionTimeout(settings.initialRttNs(), options);
        this.lastSendTimesNs = new long[queue.capacity()];
        this.transmissionTimesNs =
                new long[Math.max(MIN_TRANSMISSION_HISTORY, 2 * BitUtil.findNextPositivePowerOfTwo(window))];
        this.nextToSend = nextUnsent;
        this.retransmittedEnd = nextUnsent;
    }

    /**
     * Takes an RTT sample from an ACK that echoes a transmission ID and covers the oldest segment. The sample is
     * measured from the echoed transmission, or from the last transmission of the oldest segment if that was earlier.
     * The second case means that ACKs were lost, and the RTO must allow for such losses.
     */
    void onEcho(final int transmissionId, final long ackNumber, final long nowNs) {
        final int age = transmissionCount - transmissionId;
        if (age > 0 && age <= transmissionTimesNs.length) {
            final long echoedSendNs = transmissionTimesNs[transmissionId & (transmissionTimesNs.length - 1)];
            final long sampleNs = Math.max(nowNs - echoedSendNs, nowNs - lastSendTimesNs[index(queue.first())]);
            timeout.onSample(sampleNs, ackNumber <= retransmittedEnd);
        }
    }

    /** Processes a cumulative ACK without sending anything. */
    void onAck(final long ackNumber, final long peerCredit, final short peerSpuriousCount) {
        retransmissionCounter.onSpuriousCount(peerSpuriousCount);
        credit = Math.max(credit, peerCredit);
        if (release(ackNumber)) {
            nextToSend = Math.max(nextToSend, ackNumber);
        }
    }

    @Override
    public void transmit(final long nowNs) {
        socketBlockedNs = ReliabilityProtocol.NEVER;
        final long end = Math.min(queue.end(), Math.min(queue.first() + window, credit));
        while (nextToSend < end && !isPacingLimited(nowNs)) {
            if (!send(nextToSend, nowNs)) {
                socketBlockedNs = nowNs;
                break;
            }
            nextToSend++;
            nextUnsent = Math.max(nextUnsent, nextToSend);
        }
        final boolean wasZeroWindow = isZeroWindow;
        isZeroWindow = nextToSend == queue.first() && nextToSend < queue.end() && nextToSend >= credit;
        if (isZeroWindow && !wasZeroWindow) {
            probeTimerStartNs = nowNs;
            backoffBeforeProbes = timeout.backoffCount();
        } else if (wasZeroWindow && !isZeroWindow) {
            timeout.restoreBackoff(backoffBeforeProbes);
        }
    }

    private boolean send(final long sequence, final long nowNs) {
        final int slot = index(sequence);
        final int offset = queue.offset(sequence);
        final int length = queue.length(sequence);
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final int flags = receiver.putAck(queue.memory().view(), bodyOffset);
        CumulativeCodec.putSegment(queue.memory().view(), bodyOffset, sequence, length, transmissionCount);
        if (!output.send(
                CumulativeCodec.DATA, flags, queue.memory(), offset, CumulativeCodec.OVERHEAD_BYTES + length)) {
            return false;
        }
        receiver.onAckSent();
        lastSendTimesNs[slot] = nowNs;
        transmissionTimesNs[transmissionCount & (transmissionTimesNs.length - 1)] = nowNs;
        transmissionCount++;
        if (sequence < nextUnsent) {
            retransmissionCounter.onRetransmit();
        } else {
            counters.sent++;
        }
        return true;
    }

    @Override
    protected void onTimer(final long nowNs) {
        if (nextToSend > queue.first()) {
            if (nowNs - retransmitDeadlineNs() >= 0) {
                onTimeout(nowNs);
            }
        } else if (isZeroWindow && nowNs - probeTimerStartNs - timeout.timeoutNs() >= 0) {
            sendProbe(nowNs);
            return;
        }
        transmit(nowNs);
    }

    private void onTimeout(final long nowNs) {
        final long firstUnacked = queue.first();
        timeout.onTimeout();
        counters.timeouts++;
        retransmittedEnd = nextUnsent;
        nextToSend = firstUnacked;
        retransmitStartSequence = firstUnacked;
        retransmitStartNs = nowNs;
    }

    /**
     * Returns whether pacing delays the next retransmission. Without pacing, the last segments of a retransmitted
     * window would wait in network queues for longer than their RTO.
     */
    private boolean isPacingLimited(final long nowNs) {
        return nextToSend < nextUnsent && nowNs - pacingDeadlineNs() < 0;
    }

    private long pacingDeadlineNs() {
        final long pacingPeriodNs = Math.min(timeout.smoothedRttNs(), timeout.timeoutNs());
        return retransmitStartNs + (nextToSend - retransmitStartSequence) * pacingPeriodNs / window;
    }

    private void sendProbe(final long nowNs) {
        if (receiver.send(CumulativeCodec.PROBE)) {
            counters.probesSent++;
            timeout.onTimeout();
            probeTimerStartNs = nowNs;
        }
        // Otherwise the deadline stays expired and the next poll retries.
    }

    private long retransmitDeadlineNs() {
        return lastSendTimesNs[index(queue.first())] + timeout.timeoutNs();
    }

    @Override
    protected long timerDeadlineNs() {
        if (isZeroWindow) {
            return probeTimerStartNs + timeout.timeoutNs();
        }
        final long retransmitDeadlineNs =
                nextToSend > queue.first() ? retransmitDeadlineNs() : ReliabilityProtocol.NEVER;
        final boolean isPaced = nextToSend < nextUnsent && nextToSend < queue.first() + window;
        return isPaced ? Deadlines.earlier(retransmitDeadlineNs, pacingDeadlineNs()) : retransmitDeadlineNs;
    }

    /**
     * The retransmission timeout (RTO) of RFC 6298, with capped exponential backoff. The backoff stays in effect until
     * there is a valid RTT sample (Karn's algorithm). An ACK of a transmission whose send time has been overwritten
     * gives no sample; resetting the backoff on such an ACK would keep the RTO below the RTT forever.
     *
     * <p>ACKs echo the transmission ID, so samples of retransmitted segments are unambiguous (RFC 6298 section 3). Such
     * a sample is used only if it shows that the RTO is too short. The reason is that a retransmitted window fills the
     * queue of a slow link. Unless the RTO exceeds the RTT through that queue, the sender would retransmit again before
     * the queue has drained.
     */
    private static final class RetransmissionTimeout {
        /** Timer granularity (RFC 9002 section 6.1.2). Keeps the RTO above a constant RTT. */
        private static final long GRANULARITY_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private final RttEstimator estimator;
        private final CumulativeOptions options;
        private int backoffCount;
        private long timeoutNs;

        RetransmissionTimeout(final long initialRttNs, final CumulativeOptions options) {
            this.estimator = new RttEstimator(initialRttNs);
            this.options = options;
            updateTimeout();
        }

        long timeoutNs() {
            return timeoutNs;
        }

        /** Returns the number of timeouts since the last valid RTT sample. */
        int backoffCount() {
            return backoffCount;
        }

        void onTimeout() {
            backoffCount++;
            updateTimeout();
        }

        /** Takes a valid RTT sample and resets the backoff. */
        void onSample(final long sampleNs, final boolean isRetransmitted) {
            if (!isRetransmitted || sampleNs >= baseTimeoutNs()) {
                estimator.onSample(sampleNs, 0, 0);
            }
            restoreBackoff(0);
        }

        void restoreBackoff(final int previousBackoffCount) {
            backoffCount = previousBackoffCount;
            updateTimeout();
        }

        long smoothedRttNs() {
            return estimator.smoothedNs();
        }

        private long baseTimeoutNs() {
            return estimator.retransmissionTimeoutNs(GRANULARITY_NS, options.rtoMinNs(), options.rtoMaxNs());
        }

        private void updateTimeout() {
            final long baseNs = baseTimeoutNs();
            final boolean isBelowMax =
                    backoffCount < Long.numberOfLeadingZeros(baseNs) && baseNs << backoffCount < options.rtoMaxNs();
            timeoutNs = isBelowMax ? baseNs << backoffCount : options.rtoMaxNs();
        }
    }
}
