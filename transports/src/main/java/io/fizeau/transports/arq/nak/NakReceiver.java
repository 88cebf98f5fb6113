package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.stream.PieceReceiver;
import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.arq.stream.ReceiveQueue.Duplicates;
import io.fizeau.transports.arq.stream.Report;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.datagram.session.DatagramTrace.Event;
import io.fizeau.transports.datagram.session.MechanismKind.MechanismContext;
import io.fizeau.transports.datagram.session.MechanismKind.MechanismSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocol.Deadlines;
import io.fizeau.transports.datagram.session.Wire;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/** The receiving half: keeps what comes, asks for what is missing, and says now and then what it has. */
final class NakReceiver extends PieceReceiver {
    private static final int REPORTS_PER_WINDOW = 4;

    private final Duplicates duplicates;
    private final Gaps gaps;
    private final int reportEvery;

    private long reportedMissing;
    private boolean isAnswerDue;
    private int heartbeat; // the last one

    NakReceiver(final MechanismContext context, final int payloadBytes, final NakOptions options) {
        super(context, payloadBytes, Report.BYTES + mostRanges(context) * NakWire.RANGE_BYTES);
        final MechanismSettings settings = context.settings();
        this.duplicates = new Duplicates(settings.windowDatagrams());
        this.gaps = new Gaps(queue, settings.windowDatagrams(), mostRanges(context), settings.initialRttNs(), options);
        this.reportEvery = Math.max(1, settings.windowDatagrams() / REPORTS_PER_WINDOW);
        this.reportedMissing = queue.missing();
    }

    /** How many ranges a request has room for: with one there is room for what a status answers. */
    private static int mostRanges(final MechanismContext context) {
        final int room = context.settings().maxDatagramBytes() - Wire.HEADER_BYTES - Report.BYTES;
        return Math.max(1, Math.min(NakWire.MOST_RANGES, room / NakWire.RANGE_BYTES));
    }

    /** Whether a piece came or was restored. */
    boolean has(final long number) {
        return queue.has(number);
    }

    /** A piece came, by its first sending if the repetition is 0; returns whether it was missing. May hand out messages. */
    boolean onPiece(
            final long number,
            final int repetition,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        if (number >= queue.credit()) {
            counters.beyondWindow++;
            return false;
        }
        if (queue.has(number)) {
            duplicates.onDuplicate(number, repetition);
            counters.duplicate++;
            trace.record(nowNs, Event.DUPLICATE, -1, number, length);
            return false;
        }
        gaps.onPiece(number, repetition, nowNs);
        duplicates.onNew(number, repetition);
        counters.received++;
        trace.record(nowNs, Event.RECEIVED, -1, number, length);
        takeNew(number, buffer, offset, length, nowNs);
        return true;
    }

    /** Redundancy has restored a piece. May hand out messages. */
    void onRestored(
            final long number, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (number < queue.credit() && !queue.has(number)) {
            gaps.onPiece(number, 0, nowNs);
            duplicates.onNew(number, 0);
            counters.restored++;
            trace.record(nowNs, Event.RESTORED, -1, number, length);
            takeNew(number, buffer, offset, length, nowNs);
        }
    }

    private void takeNew(
            final long number, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (take(number, buffer, offset, length, nowNs)) {
            onDelivered(nowNs);
        }
    }

    /** The peer has sent all pieces before a number, which is no greater than the credit. */
    void onKnown(final long end, final long nowNs) {
        gaps.onKnown(end, nowNs);
    }

    /** What is still missing before a piece will not be restored: it is asked for without a delay. */
    void onPassed(final long end, final long nowNs) {
        gaps.onPassed(end, nowNs);
    }

    /** The peer has sent all before a number, and waits; returns false if that cannot be. */
    boolean onHeartbeat(final long end, final int count, final long nowNs) {
        if (end > queue.credit()) {
            counters.beyondWindow++;
            return false;
        }
        gaps.onKnown(end, nowNs);
        heartbeat = count;
        isAnswerDue = true;
        reportBy(nowNs);
        return true;
    }

    @Override
    protected void onDelivered(final long nowNs) {
        if (queue.missing() - reportedMissing >= reportEvery || hasOpened(queue.missing())) {
            reportBy(nowNs);
        }
    }

    @Override
    protected void onTime(final long nowNs) {
        while (Deadlines.isDue(gaps.deadlineNs(), nowNs)) {
            final int ranges = gaps.findDue(nowNs);
            if (ranges == 0) {
                break;
            }
            if (!request(ranges, nowNs)) {
                return;
            }
        }
        super.onTime(nowNs);
    }

    private boolean request(final int ranges, final long nowNs) {
        putReport();
        for (int i = 0; i < ranges; i++) {
            NakWire.putRange(control.view(), Wire.HEADER_BYTES, i, gaps.from(i), gaps.to(i));
        }
        final int length = Wire.HEADER_BYTES + Report.BYTES + ranges * NakWire.RANGE_BYTES;
        if (!carrier.send(NakWire.REQUEST, ranges, control, 0, length)) {
            return false;
        }
        onReported();
        counters.requestsSent++;
        for (int i = 0; i < ranges; i++) {
            final int pieces = (int) (gaps.to(i) - gaps.from(i));
            trace.record(nowNs, Event.REQUESTED, -1, gaps.from(i), pieces);
        }
        gaps.onAsked(nowNs);
        return true;
    }

    @Override
    protected void report(final long nowNs) {
        putReport();
        Report.putAnswered(control.view(), Wire.HEADER_BYTES, heartbeat);
        final int flags = isAnswerDue ? Report.IS_ANSWER : 0;
        if (carrier.send(NakWire.STATUS, flags, control, 0, Wire.HEADER_BYTES + Report.ANSWER_BYTES)) {
            counters.acknowledgementsSent++;
            isAnswerDue = false;
            onReported();
        }
    }

    private void putReport() {
        Report.put(control.view(), Wire.HEADER_BYTES, queue.missing(), queue.credit(), duplicates.count());
    }

    private void onReported() {
        reportedMissing = queue.missing();
        toldCredit = queue.credit();
        reportNs = isAnswerDue ? reportNs : ReliabilityProtocol.NEVER;
    }

    @Override
    protected long deadlineNs() {
        return Deadlines.earlier(gaps.deadlineNs(), super.deadlineNs());
    }

    /**
     * Which pieces are missing, as far as is known, and when each is to be asked for. What was asked for is asked for again when the round
     * trip, as measured from a request to the piece, has passed with a margin (RFC 6298), and then after twice as long each time.
     */
    private static final class Gaps {
        private static final long GRANULARITY_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final int MOST_DOUBLINGS = 30;

        private final ReceiveQueue queue;
        private final NakOptions options;
        private final RttEstimator estimator;
        private final int mask;
        private final long[] dueNs; // of the pieces from missing to knownEnd
        private final long[] askedNs; // time of the first NAK
        private final byte[] asks;
        private final long[] from;
        private final long[] to;

        private int ranges;
        private long lastSampleNs;
        private long backedOffTimeoutNs; // lower bound of the timeout until the next valid RTT sample
        private long knownEnd; // one beyond the last piece that the peer is known to have sent
        private long passedEnd; // gaps before it wait for nothing
        private long nextDueNs = ReliabilityProtocol.NEVER;

        Gaps(
                final ReceiveQueue queue,
                final int window,
                final int mostRanges,
                final long initialRttNs,
                final NakOptions options) {
            final int capacity = BitUtil.findNextPositivePowerOfTwo(window);
            this.queue = queue;
            this.options = options;
            this.estimator = new RttEstimator(initialRttNs);
            this.mask = capacity - 1;
            this.dueNs = new long[capacity];
            this.askedNs = new long[capacity];
            this.asks = new byte[capacity];
            this.from = new long[mostRanges];
            this.to = new long[mostRanges];
            this.knownEnd = queue.missing();
            this.passedEnd = queue.missing();
        }

        /** The peer has sent all pieces before a number. */
        void onKnown(final long end, final long nowNs) {
            for (long number = knownEnd; number < end; number++) {
                final int at = index(number);
                asks[at] = 0;
                dueNs[at] = number < passedEnd ? nowNs : nowNs + options.nakDelayNs();
                nextDueNs = Deadlines.earlier(nextDueNs, dueNs[at]);
            }
            knownEnd = Math.max(knownEnd, end);
        }

        /** A piece has come that was missing. */
        void onPiece(final long number, final int repetition, final long nowNs) {
            if (number >= knownEnd) {
                onKnown(number, nowNs);
                knownEnd = number + 1;
            } else if (repetition != 0 && asks[index(number)] == 1) {
                // Asked for once, and sent again for that: the sample is of this request (Karn).
                estimator.onSample(nowNs - askedNs[index(number)], 0, 0);
                backedOffTimeoutNs = 0;
                lastSampleNs = nowNs;
            } else if (repetition == NakWire.ONE_REPETITION
                    && asks[index(number)] > 1
                    && !hasSampleSince(askedNs[index(number)])) {
                // Either a NAK was lost or the RTT exceeds the timeout. Without a back-off that outlasts this gap,
                // a longer RTT would never give a valid sample (Karn's algorithm).
                final long maxRttNs = nowNs - askedNs[index(number)];
                backedOffTimeoutNs = maxRttNs + Math.max(GRANULARITY_NS, maxRttNs / 8);
            }
        }

        private boolean hasSampleSince(final long timeNs) {
            return estimator.hasSample() && lastSampleNs - timeNs > 0;
        }

        /** What is missing before a number waits for nothing. */
        void onPassed(final long end, final long nowNs) {
            for (long number = Math.max(passedEnd, queue.missing()); number < Math.min(end, knownEnd); number++) {
                final int at = index(number);
                if (asks[at] == 0 && dueNs[at] - nowNs > 0 && !queue.has(number)) {
                    dueNs[at] = nowNs;
                    nextDueNs = Deadlines.earlier(nextDueNs, nowNs);
                }
            }
            passedEnd = Math.max(passedEnd, end);
        }

        /** Finds the first ranges that are due. */
        int findDue(final long nowNs) {
            ranges = 0;
            long laterNs = ReliabilityProtocol.NEVER;
            boolean isWithin = false;
            for (long number = queue.missing(); number < knownEnd; number++) {
                final boolean isMissing = !queue.has(number);
                final boolean isDue = isMissing && nowNs - dueNs[index(number)] >= 0;
                if (isMissing && !isDue) {
                    laterNs = Deadlines.earlier(laterNs, dueNs[index(number)]);
                }
                if (isDue) {
                    if (!isWithin) {
                        if (ranges == from.length) {
                            laterNs = nowNs;
                            break;
                        }
                        from[ranges++] = number;
                    }
                    to[ranges - 1] = number + 1;
                }
                isWithin = isDue;
            }
            nextDueNs = ranges > 0 ? nowNs : laterNs;
            return ranges;
        }

        long from(final int range) {
            return from[range];
        }

        long to(final int range) {
            return to[range];
        }

        /** What {@link #findDue} found has been asked for. */
        void onAsked(final long nowNs) {
            final long timeoutNs = estimator.retransmissionTimeoutNs(GRANULARITY_NS, 1, options.retryMaxNs());
            for (int range = 0; range < ranges; range++) {
                for (long number = from[range]; number < to[range]; number++) {
                    final int at = index(number);
                    final long waitNs = Math.max(timeoutNs << asks[at], backedOffTimeoutNs);
                    if (asks[at] == 0) {
                        askedNs[at] = nowNs;
                    }
                    asks[at] = (byte) Math.min(MOST_DOUBLINGS, asks[at] + 1);
                    dueNs[at] = nowNs + Math.min(waitNs, options.retryMaxNs());
                }
            }
        }

        /** When {@link #findDue} may find something. */
        long deadlineNs() {
            return nextDueNs;
        }

        private int index(final long number) {
            return (int) number & mask;
        }
    }
}
