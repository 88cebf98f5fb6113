package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.arq.stream.RttEstimator;
import io.fizeau.transports.arq.stream.SegmentReceiver;
import io.fizeau.transports.arq.stream.SpuriousRetransmissionDetector;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/** NAK receiver. Buffers out-of-order segments, NAKs gaps and sends a periodic status. */
final class NakReceiver extends SegmentReceiver {
    private static final int STATUSES_PER_WINDOW = 4;
    /** The sender cannot use the part of its window that awaits a status, so a large window gets more of them. */
    private static final int MAX_STATUS_INTERVAL_SEGMENTS = 32;

    private final SpuriousRetransmissionDetector duplicates;
    private final GapTracker gapTracker;
    private final int statusIntervalSegments;

    private long lastAckNumber;
    private boolean isEchoPending;
    private int lastHeartbeatCount;

    NakReceiver(final ProtocolEnvironment environment, final int payloadBytes, final NakOptions options) {
        super(environment, payloadBytes, AckHeader.BYTES + maxRanges(environment) * NakCodec.RANGE_BYTES);
        final ProtocolSettings settings = environment.settings();
        this.duplicates = new SpuriousRetransmissionDetector(settings.windowDatagrams());
        this.gapTracker = new GapTracker(
                queue, settings.windowDatagrams(), maxRanges(environment), settings.initialRttNs(), options);
        this.statusIntervalSegments =
                Math.max(1, Math.min(MAX_STATUS_INTERVAL_SEGMENTS, settings.windowDatagrams() / STATUSES_PER_WINDOW));
        this.lastAckNumber = queue.nextExpected();
    }

    /**
     * Returns the maximum number of ranges per NAK. The result is at least 1, so the control buffer is also large
     * enough for a STATUS datagram with its echo.
     */
    private static int maxRanges(final ProtocolEnvironment environment) {
        final int availableBytes =
                environment.settings().maxDatagramBytes() - DatagramHeaderCodec.HEADER_BYTES - AckHeader.BYTES;
        return Math.max(1, Math.min(NakCodec.MAX_RANGES, availableBytes / NakCodec.RANGE_BYTES));
    }

    /** Returns whether a segment was received or recovered. */
    boolean contains(final long sequence) {
        return queue.contains(sequence);
    }

    /**
     * Handles a segment and returns whether it was new. The retransmission bits are 0 for a first transmission. May
     * deliver messages.
     */
    boolean onSegment(
            final long sequence,
            final int retransmissionBits,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        if (sequence >= queue.credit()) {
            counters.outOfWindow++;
            return false;
        }
        if (queue.contains(sequence)) {
            duplicates.onDuplicate(sequence, retransmissionBits);
            counters.duplicate++;
            return false;
        }
        gapTracker.onSegment(sequence, retransmissionBits, nowNs);
        duplicates.onNew(sequence, retransmissionBits);
        counters.received++;
        acceptNew(sequence, buffer, offset, length, nowNs);
        return true;
    }

    /** Handles a segment recovered by FEC. May deliver messages. */
    void onRecovered(
            final long sequence, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (sequence < queue.credit() && !queue.contains(sequence)) {
            gapTracker.onSegment(sequence, 0, nowNs);
            duplicates.onNew(sequence, 0);
            counters.recovered++;
            acceptNew(sequence, buffer, offset, length, nowNs);
        }
    }

    private void acceptNew(
            final long sequence, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (accept(sequence, buffer, offset, length, nowNs)) {
            onDelivered(nowNs);
        }
    }

    /** Records that the peer has sent all segments before {@code end}, which must not exceed the credit. */
    void onSentUpTo(final long end, final long nowNs) {
        gapTracker.onSentUpTo(end, nowNs);
    }

    /** Skips the NAK delay for gaps before {@code end}, because FEC can no longer recover them. */
    void expediteNaks(final long end, final long nowNs) {
        gapTracker.expediteNaks(end, nowNs);
    }

    /**
     * Handles a heartbeat, which reports that the peer has sent all segments before {@code end}. Returns false if
     * {@code end} exceeds the credit.
     */
    boolean onHeartbeat(final long end, final int count, final long nowNs) {
        if (end > queue.credit()) {
            counters.outOfWindow++;
            return false;
        }
        gapTracker.onSentUpTo(end, nowNs);
        lastHeartbeatCount = count;
        isEchoPending = true;
        scheduleAck(nowNs);
        return true;
    }

    @Override
    protected void onDelivered(final long nowNs) {
        if (queue.nextExpected() - lastAckNumber >= statusIntervalSegments || needsWindowUpdate(queue.nextExpected())) {
            scheduleAck(nowNs);
        }
    }

    @Override
    protected void onTimer(final long nowNs) {
        while (Deadlines.isDue(gapTracker.deadlineNs(), nowNs)) {
            final int rangeCount = gapTracker.findDueRanges(nowNs);
            if (rangeCount == 0) {
                break;
            }
            if (!sendNak(rangeCount, nowNs)) {
                return;
            }
        }
        super.onTimer(nowNs);
    }

    private boolean sendNak(final int rangeCount, final long nowNs) {
        putAckHeader();
        for (int i = 0; i < rangeCount; i++) {
            NakCodec.putRange(
                    controlBuffer.view(),
                    DatagramHeaderCodec.HEADER_BYTES,
                    i,
                    gapTracker.rangeStart(i),
                    gapTracker.rangeEnd(i));
        }
        final int length = DatagramHeaderCodec.HEADER_BYTES + AckHeader.BYTES + rangeCount * NakCodec.RANGE_BYTES;
        if (!output.send(NakCodec.NAK, rangeCount, controlBuffer, 0, length)) {
            return false;
        }
        onAckSent();
        counters.naksSent++;
        gapTracker.onNakSent(nowNs);
        return true;
    }

    @Override
    protected void sendAck(final long nowNs) {
        putAckHeader();
        AckHeader.putEcho(controlBuffer.view(), DatagramHeaderCodec.HEADER_BYTES, lastHeartbeatCount);
        final int flags = isEchoPending ? AckHeader.ECHO_FLAG : 0;
        if (output.send(
                NakCodec.STATUS,
                flags,
                controlBuffer,
                0,
                DatagramHeaderCodec.HEADER_BYTES + AckHeader.BYTES_WITH_ECHO)) {
            counters.acksSent++;
            isEchoPending = false;
            onAckSent();
        }
    }

    private void putAckHeader() {
        AckHeader.put(
                controlBuffer.view(),
                DatagramHeaderCodec.HEADER_BYTES,
                queue.nextExpected(),
                queue.credit(),
                duplicates.count());
    }

    private void onAckSent() {
        lastAckNumber = queue.nextExpected();
        advertisedCredit = queue.credit();
        ackDeadlineNs = isEchoPending ? ackDeadlineNs : ReliabilityProtocol.NEVER;
    }

    @Override
    protected long deadlineNs() {
        return Deadlines.earlier(gapTracker.deadlineNs(), super.deadlineNs());
    }

    /**
     * Tracks the missing segments and the NAK deadline of each. A NAK is retried after an RFC 6298 timeout, based on
     * the RTT from NAK to retransmission, with exponential backoff.
     */
    private static final class GapTracker {
        private static final long GRANULARITY_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final int MAX_BACKOFF_COUNT = 30;

        private final ReceiveQueue queue;
        private final NakOptions options;
        private final RttEstimator estimator;
        private final int mask;
        private final long[] nakDeadlinesNs; // NAK deadline of each segment up to knownEnd
        private final long[] firstNakNs; // time of the first NAK
        private final byte[] nakCounts;
        private final long[] rangeStarts;
        private final long[] rangeEnds;

        private int rangeCount;
        private long lastSampleNs;
        private long backedOffTimeoutNs; // lower bound of the timeout until the next valid RTT sample
        private long knownEnd; // end (exclusive) of the segments that the peer is known to have sent
        private long expeditedEnd; // earlier gaps skip the NAK delay
        private long earliestDeadlineNs = ReliabilityProtocol.NEVER;

        GapTracker(
                final ReceiveQueue queue,
                final int window,
                final int maxRanges,
                final long initialRttNs,
                final NakOptions options) {
            final int capacity = BitUtil.findNextPositivePowerOfTwo(window);
            this.queue = queue;
            this.options = options;
            this.estimator = new RttEstimator(initialRttNs);
            this.mask = capacity - 1;
            this.nakDeadlinesNs = new long[capacity];
            this.firstNakNs = new long[capacity];
            this.nakCounts = new byte[capacity];
            this.rangeStarts = new long[maxRanges];
            this.rangeEnds = new long[maxRanges];
            this.knownEnd = queue.nextExpected();
            this.expeditedEnd = queue.nextExpected();
        }

        /** Records that the peer has sent all segments before {@code end}. */
        void onSentUpTo(final long end, final long nowNs) {
            for (long sequence = knownEnd; sequence < end; sequence++) {
                final int slot = index(sequence);
                nakCounts[slot] = 0;
                nakDeadlinesNs[slot] = sequence < expeditedEnd ? nowNs : nowNs + options.nakDelayNs();
                earliestDeadlineNs = Deadlines.earlier(earliestDeadlineNs, nakDeadlinesNs[slot]);
            }
            knownEnd = Math.max(knownEnd, end);
        }

        /** Records the arrival of a missing segment. */
        void onSegment(final long sequence, final int retransmissionBits, final long nowNs) {
            if (sequence >= knownEnd) {
                onSentUpTo(sequence, nowNs);
                knownEnd = sequence + 1;
            } else if (retransmissionBits != 0 && nakCounts[index(sequence)] == 1) {
                // NAKed exactly once and retransmitted, so the RTT sample is unambiguous (Karn's algorithm).
                estimator.onSample(nowNs - firstNakNs[index(sequence)], 0, 0);
                backedOffTimeoutNs = 0;
                lastSampleNs = nowNs;
            } else if (retransmissionBits == NakCodec.FIRST_RETRANSMISSION
                    && nakCounts[index(sequence)] > 1
                    && !hasSampleSince(firstNakNs[index(sequence)])) {
                // Either a NAK was lost or the RTT exceeds the timeout. The backed-off timeout must also apply to later
                // gaps, or a longer RTT would never give a valid sample (Karn's algorithm).
                final long maxRttNs = nowNs - firstNakNs[index(sequence)];
                backedOffTimeoutNs = maxRttNs + Math.max(GRANULARITY_NS, maxRttNs / 8);
            }
        }

        private boolean hasSampleSince(final long timeNs) {
            return estimator.hasSample() && lastSampleNs - timeNs > 0;
        }

        /** Skips the NAK delay for gaps before {@code end}. */
        void expediteNaks(final long end, final long nowNs) {
            for (long sequence = Math.max(expeditedEnd, queue.nextExpected());
                    sequence < Math.min(end, knownEnd);
                    sequence++) {
                final int slot = index(sequence);
                if (nakCounts[slot] == 0 && nakDeadlinesNs[slot] - nowNs > 0 && !queue.contains(sequence)) {
                    nakDeadlinesNs[slot] = nowNs;
                    earliestDeadlineNs = Deadlines.earlier(earliestDeadlineNs, nowNs);
                }
            }
            expeditedEnd = Math.max(expeditedEnd, end);
        }

        /** Collects the first ranges that are due for a NAK and returns their count. */
        int findDueRanges(final long nowNs) {
            rangeCount = 0;
            long nextDeadlineNs = ReliabilityProtocol.NEVER;
            boolean isInRange = false;
            for (long sequence = queue.nextExpected(); sequence < knownEnd; sequence++) {
                final boolean isMissing = !queue.contains(sequence);
                final boolean isDue = isMissing && nowNs - nakDeadlinesNs[index(sequence)] >= 0;
                if (isMissing && !isDue) {
                    nextDeadlineNs = Deadlines.earlier(nextDeadlineNs, nakDeadlinesNs[index(sequence)]);
                }
                if (isDue) {
                    if (!isInRange) {
                        if (rangeCount == rangeStarts.length) {
                            nextDeadlineNs = nowNs;
                            break;
                        }
                        rangeStarts[rangeCount++] = sequence;
                    }
                    rangeEnds[rangeCount - 1] = sequence + 1;
                }
                isInRange = isDue;
            }
            earliestDeadlineNs = rangeCount > 0 ? nowNs : nextDeadlineNs;
            return rangeCount;
        }

        long rangeStart(final int range) {
            return rangeStarts[range];
        }

        long rangeEnd(final int range) {
            return rangeEnds[range];
        }

        /** Records that the ranges collected by {@link #findDueRanges} were NAKed. */
        void onNakSent(final long nowNs) {
            final long timeoutNs = estimator.retransmissionTimeoutNs(GRANULARITY_NS, 1, options.retryMaxNs());
            for (int range = 0; range < rangeCount; range++) {
                for (long sequence = rangeStarts[range]; sequence < rangeEnds[range]; sequence++) {
                    final int slot = index(sequence);
                    final long waitNs = Math.max(timeoutNs << nakCounts[slot], backedOffTimeoutNs);
                    if (nakCounts[slot] == 0) {
                        firstNakNs[slot] = nowNs;
                    }
                    nakCounts[slot] = (byte) Math.min(MAX_BACKOFF_COUNT, nakCounts[slot] + 1);
                    nakDeadlinesNs[slot] = nowNs + Math.min(waitNs, options.retryMaxNs());
                }
            }
        }

        /** Returns the earliest time at which {@link #findDueRanges} may find a range. */
        long deadlineNs() {
            return earliestDeadlineNs;
        }

        private int index(final long sequence) {
            return (int) sequence & mask;
        }
    }
}
