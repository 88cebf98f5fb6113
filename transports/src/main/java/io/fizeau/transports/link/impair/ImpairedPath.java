package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Applies an impairment to the packets of one direction. It reads no clock; all times are nanoseconds on the caller's
 * clock, with any origin. The stages are, in order: blackouts, drop list, loss model, queue and rate limit, delay with
 * jitter, reordering, and finally duplication and corruption.
 *
 * <p>Random decisions are a function of seed, direction and packet index. Time-based bursts use the time since the
 * first packet instead of the index. Packets leave in FIFO order unless they are reordered. Memory is bounded, and
 * there is no per-packet allocation.
 *
 * <p>Not thread-safe. A packet that does not fit is counted as overflow and causes no exception.
 */
public final class ImpairedPath {
    private final PathImpairment impairment;
    private final PathLimits limits;
    private final LossProcess loss;
    private final long[] drops;
    private final BlackoutSchedule blackouts;
    private final RateLimiter rateLimiter;
    private final PacketDelayQueue queue;
    private final long jitterStream;
    private final long reorderStream;
    private final long duplicateStream;
    private final long corruptStream;
    private final long corruptBitStream;
    private final DispositionCounts dispositions = new DispositionCounts();

    private int nextDropIndex;
    private long seen;
    private long corrupted;
    private long firstPacketNs;
    private long lastNs;
    private long lastDueNs;

    ImpairedPath(final PathImpairment impairment, final long seed, final PathLimits limits) {
        this.impairment = impairment;
        this.limits = limits;
        loss = LossProcess.of(impairment.loss(), seed);
        drops = impairment.drops().stream().mapToLong(Long::longValue).toArray();
        blackouts = new BlackoutSchedule(impairment.blackouts());
        rateLimiter = new RateLimiter(impairment.rateBitsPerSecond(), impairment.queueBytes());
        queue = new PacketDelayQueue(limits);
        jitterStream = RandomStreams.stream(seed, RandomStreams.JITTER);
        reorderStream = RandomStreams.stream(seed, RandomStreams.REORDER);
        duplicateStream = RandomStreams.stream(seed, RandomStreams.DUPLICATE);
        corruptStream = RandomStreams.stream(seed, RandomStreams.CORRUPT);
        corruptBitStream = RandomStreams.stream(seed, RandomStreams.BIT);
    }

    /**
     * Offers a packet, which is copied unless it is lost.
     *
     * @param nowNs the current time; a value earlier than in the last call is treated as that value.
     * @return {@link PacketDisposition#HELD}, or the cause of the loss.
     */
    public PacketDisposition offer(final long nowNs, final DirectBuffer buffer, final int offset, final int length) {
        if (seen == 0) {
            firstPacketNs = nowNs;
            lastNs = nowNs;
            lastDueNs = nowNs;
        } else if (nowNs - lastNs > 0) {
            lastNs = nowNs;
        }
        final long index = seen;
        final PacketDisposition disposition = decide(index, length);
        seen++;
        dispositions.add(disposition);
        if (disposition == PacketDisposition.HELD) {
            final int slot = queue.allocate(
                    length, lastNs, RandomStreams.isSelected(impairment.duplicatePpm(), duplicateStream, index));
            queue.slab().putBytes(queue.offset(slot), buffer, offset, length);
            enqueue(slot, length, index);
        }
        return disposition;
    }

    /**
     * Returns when the next packet is due, or {@link Long#MAX_VALUE} if none is held. Only offering a packet can make
     * it earlier.
     */
    public long nextReleaseNs() {
        return queue.nextReleaseNs();
    }

    /**
     * Releases the packets that are due. If the sink rejects one, it and all later ones stay queued.
     *
     * @return the number of packets that the sink accepted, including duplicates.
     */
    public int poll(final long nowNs, final PacketSink sink) {
        return queue.poll(nowNs, sink);
    }

    /**
     * Drops all packets offered in an interval, in addition to the schedule. Packets already held still arrive.
     *
     * @param fromNs the start, inclusive.
     * @param untilNs the end, exclusive.
     * @throws io.fizeau.core.error.TransportException if the end is not after the start.
     */
    public void blackout(final long fromNs, final long untilNs) {
        blackouts.add(fromNs, untilNs);
    }

    /** Returns a newly allocated snapshot of the counters. */
    public PathCounts counts() {
        return queue.counts(seen, dispositions, corrupted);
    }

    /** Decides whether a packet is lost. After {@link PacketDisposition#HELD}, {@link #lastDueNs} is its release time. */
    private PacketDisposition decide(final long index, final int length) {
        final long sinceFirstNs = lastNs - firstPacketNs;
        // Every loss process sees every packet, even one lost for another cause, so that their draws stay independent.
        final boolean isLost = loss.isLost(index, sinceFirstNs);
        final boolean isInDropList = isInDropList(index);
        if (blackouts.isActive(lastNs, sinceFirstNs)) {
            return PacketDisposition.BLACKOUT;
        }
        if (isInDropList) {
            return PacketDisposition.DROP_LIST;
        }
        if (isLost) {
            return PacketDisposition.LOSS;
        }
        if (!queue.hasCapacityFor(length)) {
            return PacketDisposition.OVERFLOW;
        }
        final long departureNs = rateLimiter.departureNs(lastNs, length + limits.framingBytes());
        if (departureNs == RateLimiter.FULL) {
            return PacketDisposition.QUEUE;
        }
        final long dueNs = departureNs + delayNs(index);
        if (dueNs - lastDueNs > 0) {
            lastDueNs = dueNs;
        }
        return PacketDisposition.HELD;
    }

    private boolean isInDropList(final long index) {
        if (nextDropIndex < drops.length && drops[nextDropIndex] == index) {
            nextDropIndex++;
            return true;
        }
        return false;
    }

    private long delayNs(final long index) {
        final long jitterNs = impairment.jitterNs();
        return jitterNs == 0
                ? impairment.delayNs()
                : impairment.delayNs() - jitterNs + RandomStreams.below(2 * jitterNs + 1, jitterStream, index);
    }

    private void enqueue(final int slot, final int length, final long index) {
        if (length > limits.protectedBytes()
                && RandomStreams.isSelected(impairment.corruptPpm(), corruptStream, index)) {
            corrupt(queue.offset(slot) + limits.protectedBytes(), length - limits.protectedBytes(), index);
        }
        if (RandomStreams.isSelected(impairment.reorderPpm(), reorderStream, index) && queue.canHoldBack()) {
            queue.holdBack(slot, impairment.reorderDistance(), lastDueNs + impairment.reorderHoldNs());
        } else {
            queue.enqueue(slot, lastDueNs);
        }
    }

    private void corrupt(final int offset, final int length, final long index) {
        final long bit = RandomStreams.below(8L * length, corruptBitStream, index);
        final int byteOffset = offset + (int) (bit >>> 3);
        queue.slab().putByte(byteOffset, (byte) (queue.slab().getByte(byteOffset) ^ (1 << (bit & 7))));
        corrupted++;
    }

    /** A rate limiter with a bounded queue in virtual time. Rounding errors do not accumulate while it is busy. */
    private static final class RateLimiter {
        /** Indicates a full queue. */
        static final long FULL = Long.MIN_VALUE;

        private static final long BIT_NS_PER_BYTE_SECOND = 8_000_000_000L;

        private final long bitsPerSecond;
        private final long queueBytes;
        private boolean isStarted;
        private long busyUntilNs;
        private long remainder;

        RateLimiter(final long bitsPerSecond, final long queueBytes) {
            this.bitsPerSecond = bitsPerSecond;
            this.queueBytes = queueBytes;
        }

        /** Returns when the last bit of a packet that arrives now is serialized, or {@link #FULL}. */
        long departureNs(final long nowNs, final int bytes) {
            if (bitsPerSecond == 0) {
                return nowNs;
            }
            if (!isStarted || busyUntilNs - nowNs <= 0) {
                isStarted = true;
                busyUntilNs = nowNs;
                remainder = 0;
            }
            if (queuedBytes(nowNs) + bytes > queueBytes) {
                return FULL;
            }
            final long scaledBits = bytes * BIT_NS_PER_BYTE_SECOND + remainder;
            busyUntilNs += scaledBits / bitsPerSecond;
            remainder = scaledBits % bitsPerSecond;
            return busyUntilNs;
        }

        /** Returns the queued bytes. The wait is bounded by the queue size, so the product stays below 2^63. */
        private long queuedBytes(final long nowNs) {
            return ((busyUntilNs - nowNs) * bitsPerSecond + BIT_NS_PER_BYTE_SECOND - 1) / BIT_NS_PER_BYTE_SECOND;
        }
    }

    /** The blackouts of a path: scheduled ones and those requested at run time. */
    private static final class BlackoutSchedule {
        private final BlackoutWindow[] scheduled;
        private int next;
        private final List<Interval> requested = new ArrayList<>();

        /** An interval on the path's clock. */
        private record Interval(long fromNs, long untilNs) {}

        BlackoutSchedule(final List<BlackoutWindow> scheduled) {
            this.scheduled = scheduled.toArray(new BlackoutWindow[0]);
        }

        /** Adds a blackout on the path's clock. This is the only method that allocates. */
        void add(final long fromNs, final long untilNs) {
            if (untilNs - fromNs <= 0) {
                throw TransportException.badRequest(
                        "blackout from " + fromNs + " ns until " + untilNs + " ns must end after it begins");
            }
            requested.add(new Interval(fromNs, untilNs));
        }

        boolean isActive(final long nowNs, final long sinceFirstNs) {
            while (next < scheduled.length && sinceFirstNs >= scheduled[next].untilNs()) {
                next++;
            }
            final boolean isScheduled = next < scheduled.length && sinceFirstNs >= scheduled[next].fromNs();
            return isRequested(nowNs) || isScheduled;
        }

        private boolean isRequested(final long nowNs) {
            boolean isActive = false;
            for (int i = requested.size() - 1; i >= 0; i--) {
                if (nowNs - requested.get(i).untilNs >= 0) {
                    requested.remove(i);
                } else {
                    isActive |= nowNs - requested.get(i).fromNs >= 0;
                }
            }
            return isActive;
        }
    }
}
