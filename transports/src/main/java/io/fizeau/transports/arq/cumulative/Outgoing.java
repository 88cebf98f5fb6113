package io.fizeau.transports.arq.cumulative;

import io.fizeau.transports.arq.cumulative.CumulativeMachine.CumulativeWire;
import io.fizeau.transports.arq.stream.PieceSender;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SendQueue.Repetitions;
import io.fizeau.transports.datagram.session.DatagramTrace.Event;
import io.fizeau.transports.datagram.session.MechanismKind.MechanismContext;
import io.fizeau.transports.datagram.session.MechanismKind.MechanismSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocol.Deadlines;
import io.fizeau.transports.datagram.session.Wire;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/**
 * The sending half: pieces from the first unacknowledged one on, as many as the window and the peer's credit allow; at a time-out all of
 * them again, at the pace of a window in a round trip.
 */
final class Outgoing extends PieceSender {
    private static final int LEAST_SENDINGS = 16;

    private final int window;
    private final Incoming incoming;
    private final Repetitions repetitions;
    private final RetransmissionTimeout timeout;
    private final long[] sentNs; // of the pieces on the way, the last time
    private final long[] sendingNs; // of the latest sendings, by their number

    private long next; // the piece to be sent next
    private long repeatedEnd; // pieces before this one may have been sent more than once
    private int sendings;
    private long againFirst; // where sending again began
    private long againNs;
    private boolean isBlocked; // by the credit, with nothing on the way that would be answered
    private long blockedNs;
    private int doublingsBeforeProbes;

    Outgoing(
            final MechanismContext context,
            final int payloadBytes,
            final int window,
            final CumulativeOptions options,
            final Incoming incoming) {
        super(context, CumulativeMachine.OVERHEAD_BYTES, payloadBytes);
        final MechanismSettings settings = context.settings();
        this.window = window;
        this.incoming = incoming;
        this.repetitions = new Repetitions(context.counters());
        this.timeout = new RetransmissionTimeout(settings.initialRttNs(), options);
        this.sentNs = new long[queue.capacity()];
        this.sendingNs = new long[Math.max(LEAST_SENDINGS, 2 * BitUtil.findNextPositivePowerOfTwo(window))];
        this.next = nextNew;
        this.repeatedEnd = nextNew;
    }

    /**
     * The oldest piece is about to be acknowledged, by the answer to a sending. The sample begins with that sending, or with the latest one
     * of the oldest piece if that was earlier: then acknowledgements between were lost, and the time-out has to allow for that.
     */
    void onAnswer(final int sending, final long acknowledged, final long nowNs) {
        final int age = sendings - sending;
        if (age > 0 && age <= sendingNs.length) {
            final long answeredNs = sendingNs[sending & (sendingNs.length - 1)];
            final long sampleNs = Math.max(nowNs - answeredNs, nowNs - sentNs[index(queue.first())]);
            timeout.onSample(sampleNs, acknowledged <= repeatedEnd);
        }
    }

    /** What the peer has, of what was sent. Sends nothing. */
    void onAcknowledgement(
            final long acknowledged, final long peerCredit, final short peerDuplicates, final long nowNs) {
        repetitions.onReport(peerDuplicates);
        credit = Math.max(credit, peerCredit);
        if (release(acknowledged, nowNs)) {
            next = Math.max(next, acknowledged);
        }
    }

    @Override
    public void transmit(final long nowNs) {
        refusedNs = ReliabilityProtocol.NEVER;
        final long end = Math.min(queue.end(), Math.min(queue.first() + window, credit));
        while (next < end && !isTooEarly(nowNs)) {
            if (!send(next, nowNs)) {
                refusedNs = nowNs;
                break;
            }
            next++;
            nextNew = Math.max(nextNew, next);
        }
        final boolean wasBlocked = isBlocked;
        isBlocked = next == queue.first() && next < queue.end() && next >= credit;
        if (isBlocked && !wasBlocked) {
            blockedNs = nowNs;
            doublingsBeforeProbes = timeout.doublings();
        } else if (wasBlocked && !isBlocked) {
            timeout.restoreBackoff(doublingsBeforeProbes);
        }
    }

    private boolean send(final long number, final long nowNs) {
        final int at = index(number);
        final int offset = queue.offset(number);
        final int length = queue.length(number);
        final int body = offset + Wire.HEADER_BYTES;
        final int flags = incoming.putAcknowledgement(queue.memory().view(), body);
        CumulativeWire.putPiece(queue.memory().view(), body, number, length, sendings);
        if (!carrier.send(
                CumulativeWire.DATA, flags, queue.memory(), offset, CumulativeMachine.OVERHEAD_BYTES + length)) {
            return false;
        }
        incoming.onAcknowledged();
        sentNs[at] = nowNs;
        sendingNs[sendings & (sendingNs.length - 1)] = nowNs;
        sendings++;
        if (number < nextNew) {
            repetitions.onSent();
            trace.record(nowNs, Event.RESENT, -1, number, length);
        } else {
            counters.sent++;
            trace.record(nowNs, Event.SENT, -1, number, length);
        }
        return true;
    }

    @Override
    protected void onTime(final long nowNs) {
        if (next > queue.first()) {
            if (nowNs - retransmitNs() >= 0) {
                onTimeout(nowNs);
            }
        } else if (isBlocked && nowNs - blockedNs - timeout.timeoutNs() >= 0) {
            probe(nowNs);
            return;
        }
        transmit(nowNs);
    }

    private void onTimeout(final long nowNs) {
        final long first = queue.first();
        timeout.onTimeout();
        counters.timeouts++;
        trace.record(nowNs, Event.TIMEOUT, -1, first, timeout.doublings());
        trace.record(nowNs, Event.LOST, -1, first, queue.length(first));
        repeatedEnd = nextNew;
        next = first;
        againFirst = first;
        againNs = nowNs;
    }

    /**
     * What is sent again is spread over a round trip, at the pace at which a window passes: in one burst the last pieces would wait in the
     * queues of the network for longer than their time-out.
     */
    private boolean isTooEarly(final long nowNs) {
        return next < nextNew && nowNs - paceNs() < 0;
    }

    private long paceNs() {
        final long spreadNs = Math.min(timeout.roundTripNs(), timeout.timeoutNs());
        return againNs + (next - againFirst) * spreadNs / window;
    }

    private void probe(final long nowNs) {
        if (incoming.send(CumulativeWire.PROBE)) {
            counters.probesSent++;
            timeout.onTimeout();
            blockedNs = nowNs;
        }
        // Else the time is past still, and it is tried with the next poll.
    }

    private long retransmitNs() {
        return sentNs[index(queue.first())] + timeout.timeoutNs();
    }

    @Override
    protected long timerNs() {
        if (isBlocked) {
            return blockedNs + timeout.timeoutNs();
        }
        final long retransmit = next > queue.first() ? retransmitNs() : ReliabilityProtocol.NEVER;
        final boolean isPaced = next < nextNew && next < queue.first() + window;
        return isPaced ? Deadlines.earlier(retransmit, paceNs()) : retransmit;
    }

    /**
     * How long the oldest piece waits for its acknowledgement: RFC 6298, doubled with each time-out up to a limit. The back-off stays
     * until there is a valid RTT sample (Karn's algorithm). An acknowledgement of a transmission whose send time has
     * been overwritten gives no sample; resetting the back-off then would keep the RTO below the RTT forever.
     *
     * <p>An answer names the sending that it answers, so the sample of a repeated piece is right as well (Karn's problem, section 3). It counts
     * only if it shows that the time-out is too short: a window that is repeated fills the queue of a slow link, and a time-out as short as the
     * round trip through that queue would repeat it again before the queue is empty.
     */
    private static final class RetransmissionTimeout {
        /** As in RFC 9002 section 6.1.2; keeps the time-out away from the round trip when that does not vary. */
        private static final long GRANULARITY_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private final RttEstimator estimator;
        private final CumulativeOptions options;
        private int doublings;
        private long timeoutNs;

        RetransmissionTimeout(final long initialRttNs, final CumulativeOptions options) {
            this.estimator = new RttEstimator(initialRttNs);
            this.options = options;
            compute();
        }

        long timeoutNs() {
            return timeoutNs;
        }

        /** Returns the number of timeouts since the last valid RTT sample. */
        int doublings() {
            return doublings;
        }

        void onTimeout() {
            doublings++;
            compute();
        }

        /** Takes a valid RTT sample and resets the back-off. */
        void onSample(final long sampleNs, final boolean isRepeated) {
            if (!isRepeated || sampleNs >= onceNs()) {
                estimator.onSample(sampleNs, 0, 0);
            }
            restoreBackoff(0);
        }

        void restoreBackoff(final int previousDoublings) {
            doublings = previousDoublings;
            compute();
        }

        long roundTripNs() {
            return estimator.smoothedNs();
        }

        private long onceNs() {
            return estimator.retransmissionTimeoutNs(GRANULARITY_NS, options.rtoMinNs(), options.rtoMaxNs());
        }

        private void compute() {
            final long once = onceNs();
            final boolean isWithin =
                    doublings < Long.numberOfLeadingZeros(once) && once << doublings < options.rtoMaxNs();
            timeoutNs = isWithin ? once << doublings : options.rtoMaxNs();
        }
    }
}
