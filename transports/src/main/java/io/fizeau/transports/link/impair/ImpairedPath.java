package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.PlantedLossProcess.PlantedAction;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Applies an impairment to the packets of one direction. It reads no clock; all times are nanoseconds on the caller's
 * clock, with any origin. The stages are, in order: blackouts, planted loss, drop list, loss model, queue and rate limit, delay with
 * jitter, reordering, and finally duplication and corruption.
 *
 * <p>Random decisions are a function of seed, direction and packet index. Time-based bursts use the time since the
 * first packet instead of the index. Packets leave in FIFO order unless they are reordered. Memory is bounded, and
 * there is no per-packet allocation.
 *
 * <p>Not thread-safe. A packet that exceeds the {@link PathLimits} is counted as overflow and causes no exception.
 */
public final class ImpairedPath {
    private static final int NO_SLOT = -1;

    private final PathImpairment impairment;
    private final PathLimits limits;
    private final LossProcess lossProcess;
    private final long[] dropIndices;
    private final BlackoutSchedule blackouts;
    private final RateLimiter rateLimiter;
    private final PacketDelayQueue queue;
    private final long jitterStream;
    private final long reorderStream;
    private final long duplicateStream;
    private final long corruptStream;
    private final long corruptBitStream;
    private final DispositionCounts dispositions = new DispositionCounts();
    private final PlantedLossProcess plantedLoss = new PlantedLossProcess();

    private int heldBackSlot = NO_SLOT;
    private int nextDropIndex;
    private long offeredCount;
    private long corruptedCount;
    private long admittedBytes;
    private long lastTailDropNs;
    private boolean hasTailDrop;
    private long firstPacketNs;
    private long lastOfferNs;
    private long lastReleaseNs;

    ImpairedPath(final PathImpairment impairment, final long seed, final PathLimits limits) {
        this.impairment = impairment;
        this.limits = limits;
        lossProcess = LossProcess.of(impairment.loss(), seed);
        dropIndices = impairment.drops().stream().mapToLong(Long::longValue).toArray();
        blackouts = new BlackoutSchedule(impairment.blackouts());
        rateLimiter = new RateLimiter(impairment.rateBitsPerSecond(), impairment.queueBytes());
        queue = new PacketDelayQueue(limits);
        jitterStream = RandomStreams.stream(seed, RandomStreams.JITTER);
        reorderStream = RandomStreams.stream(seed, RandomStreams.REORDER);
        duplicateStream = RandomStreams.stream(seed, RandomStreams.DUPLICATE);
        corruptStream = RandomStreams.stream(seed, RandomStreams.CORRUPT);
        corruptBitStream = RandomStreams.stream(seed, RandomStreams.CORRUPT_BIT);
    }

    /**
     * Offers a packet, which is copied unless it is lost.
     *
     * @param nowNs the current time. If it is earlier than in the previous call, the previous time is used.
     * @return what happens to the packet.
     */
    public PacketDisposition offer(final long nowNs, final DirectBuffer buffer, final int offset, final int length) {
        return offer(nowNs, buffer, offset, length, true);
    }

    /** Offers a packet, which a planted loss neither hits nor counts unless {@code isObserved}. */
    public PacketDisposition offer(
            final long nowNs, final DirectBuffer buffer, final int offset, final int length, final boolean isObserved) {
        if (offeredCount == 0) {
            firstPacketNs = nowNs;
            lastOfferNs = nowNs;
            lastReleaseNs = nowNs;
        } else if (nowNs - lastOfferNs > 0) {
            lastOfferNs = nowNs;
        }
        final long index = offeredCount;
        final PlantedAction action = isObserved ? plantedLoss.onPacket(lastOfferNs, length) : PlantedAction.PASS;
        PacketDisposition disposition = decide(index, length, action == PlantedAction.DROP);
        offeredCount++;
        if (disposition == PacketDisposition.QUEUED) {
            final int slot = queue.allocate(
                    length, lastOfferNs, RandomStreams.isSelected(impairment.duplicatePpm(), duplicateStream, index));
            queue.slab().putBytes(queue.offset(slot), buffer, offset, length);
            if (action == PlantedAction.HOLD_BACK) {
                heldBackSlot = slot;
                disposition = PacketDisposition.HELD_BACK;
            } else {
                enqueue(slot, length, index);
            }
        }
        if (action == PlantedAction.RELEASE) {
            releaseHeldBack();
        }
        dispositions.add(disposition);
        return disposition;
    }

    /** Plants a loss. It replaces one that is not complete, whose held-back packet is then released. */
    public void plant(final PlantedLoss loss) {
        releaseHeldBack();
        plantedLoss.arm(loss);
    }

    private void releaseHeldBack() {
        if (heldBackSlot != NO_SLOT) {
            queue.enqueue(heldBackSlot, lastReleaseNs);
            heldBackSlot = NO_SLOT;
        }
    }

    /**
     * Returns the release time of the next packet, or {@link Long#MAX_VALUE} if the path is empty. Only {@link #offer}
     * can make this time earlier.
     */
    public long nextReleaseNs() {
        return queue.nextReleaseNs();
    }

    /**
     * Releases the packets that are due. If the sink rejects a packet, that packet and all later ones stay queued.
     *
     * @return the number of packets that the sink accepted, including duplicates.
     */
    public int poll(final long nowNs, final PacketSink sink) {
        return queue.poll(nowNs, sink);
    }

    /**
     * Drops all packets offered in an interval, in addition to the schedule. Packets already held still arrive.
     *
     * @param startNs the start, inclusive.
     * @param endNs the end, exclusive.
     * @throws io.fizeau.core.error.TransportException if the end is not after the start.
     */
    public void blackout(final long startNs, final long endNs) {
        blackouts.add(startNs, endNs);
    }

    /** Returns the bytes of the packets that have passed the rate limit, including the framing. */
    public long sentBytes(final long nowNs) {
        return admittedBytes
                - (rateLimiter.isStarted && rateLimiter.busyUntilNs - nowNs > 0 ? rateLimiter.queuedBytes(nowNs) : 0);
    }

    /** Returns the bytes of the packets that were not lost on entry, including the framing. */
    public long admittedBytes() {
        return admittedBytes;
    }

    /** Returns the bytes of the released packets, including the framing and excluding duplicates. */
    public long releasedBytes() {
        return queue.releasedBytes();
    }

    /** Returns the time in which the rate limit passes some bytes; 0 without a limit. */
    public long serialisationNs(final long bytes) {
        final long bitsPerSecond = impairment.rateBitsPerSecond();
        return bitsPerSecond == 0 ? 0 : (long) ((double) bytes * RateLimiter.BIT_NS_PER_BYTE_SECOND / bitsPerSecond);
    }

    /** Returns the time since the queue last dropped a packet, or {@link Long#MAX_VALUE} if it never has. */
    public long timeSinceTailDropNs(final long nowNs) {
        return hasTailDrop ? nowNs - lastTailDropNs : Long.MAX_VALUE;
    }

    /** Returns a newly allocated snapshot of the counters. */
    public PathCounts counts() {
        return queue.counts(offeredCount, dispositions, corruptedCount);
    }

    /** Decides whether a packet is lost. After {@link PacketDisposition#QUEUED}, {@link #lastReleaseNs} is its release time. */
    private PacketDisposition decide(final long index, final int length, final boolean isPlanted) {
        final long elapsedNs = lastOfferNs - firstPacketNs;
        // The loss process and the drop list see every packet, even one lost for another cause, so that their decisions
        // stay independent.
        final boolean isLost = lossProcess.isLost(index, elapsedNs);
        final boolean isInDropList = isInDropList(index);
        if (blackouts.isActive(lastOfferNs, elapsedNs)) {
            return PacketDisposition.BLACKOUT;
        }
        if (isPlanted) {
            return PacketDisposition.PLANTED;
        }
        if (isInDropList) {
            return PacketDisposition.DROP_LIST;
        }
        if (isLost) {
            return PacketDisposition.LOST;
        }
        if (!queue.hasCapacityFor(length)) {
            return PacketDisposition.OVERFLOW;
        }
        final long departureNs = rateLimiter.departureNs(lastOfferNs, length + limits.framingBytes());
        if (departureNs == RateLimiter.FULL) {
            hasTailDrop = true;
            lastTailDropNs = lastOfferNs;
            return PacketDisposition.TAIL_DROP;
        }
        admittedBytes += length + limits.framingBytes();
        final long releaseNs = departureNs + delayNs(index);
        if (releaseNs - lastReleaseNs > 0) {
            lastReleaseNs = releaseNs;
        }
        return PacketDisposition.QUEUED;
    }

    private boolean isInDropList(final long index) {
        if (nextDropIndex < dropIndices.length && dropIndices[nextDropIndex] == index) {
            nextDropIndex++;
            return true;
        }
        return false;
    }

    private long delayNs(final long index) {
        final long jitterNs = impairment.jitterNs();
        return jitterNs == 0
                ? impairment.delayNs()
                : impairment.delayNs() - jitterNs + RandomStreams.nextLong(2 * jitterNs + 1, jitterStream, index);
    }

    private void enqueue(final int slot, final int length, final long index) {
        if (length > limits.protectedBytes()
                && RandomStreams.isSelected(impairment.corruptPpm(), corruptStream, index)) {
            corrupt(queue.offset(slot) + limits.protectedBytes(), length - limits.protectedBytes(), index);
        }
        if (RandomStreams.isSelected(impairment.reorderPpm(), reorderStream, index) && queue.canHoldBack()) {
            queue.holdBack(slot, impairment.reorderDistance(), lastReleaseNs + impairment.reorderHoldNs());
        } else {
            queue.enqueue(slot, lastReleaseNs);
        }
    }

    private void corrupt(final int offset, final int length, final long index) {
        final long bit = RandomStreams.nextLong(8L * length, corruptBitStream, index);
        final int byteOffset = offset + (int) (bit >>> 3);
        queue.slab().putByte(byteOffset, (byte) (queue.slab().getByte(byteOffset) ^ (1 << (bit & 7))));
        corruptedCount++;
    }

    /**
     * A rate limiter with a bounded queue in virtual time. Rounding errors do not accumulate while the queue is
     * non-empty.
     */
    private static final class RateLimiter {
        /** Indicates a full queue. */
        static final long FULL = Long.MIN_VALUE;

        static final long BIT_NS_PER_BYTE_SECOND = 8_000_000_000L;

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
        private final BlackoutWindow[] scheduledWindows;
        private int nextWindowIndex;
        private final List<Interval> requestedIntervals = new ArrayList<>();

        /** An interval on the path's clock. */
        private record Interval(long startNs, long endNs) {}

        BlackoutSchedule(final List<BlackoutWindow> scheduledWindows) {
            this.scheduledWindows = scheduledWindows.toArray(new BlackoutWindow[0]);
        }

        /** Adds a blackout on the path's clock. This is the only method that allocates. */
        void add(final long startNs, final long endNs) {
            if (endNs - startNs <= 0) {
                throw TransportException.badRequest(
                        "blackout from " + startNs + " ns until " + endNs + " ns must end after it begins");
            }
            requestedIntervals.add(new Interval(startNs, endNs));
        }

        boolean isActive(final long nowNs, final long elapsedNs) {
            while (nextWindowIndex < scheduledWindows.length
                    && elapsedNs >= scheduledWindows[nextWindowIndex].endNs()) {
                nextWindowIndex++;
            }
            final boolean isScheduled = nextWindowIndex < scheduledWindows.length
                    && elapsedNs >= scheduledWindows[nextWindowIndex].startNs();
            return isRequested(nowNs) || isScheduled;
        }

        private boolean isRequested(final long nowNs) {
            boolean isActive = false;
            for (int i = requestedIntervals.size() - 1; i >= 0; i--) {
                if (nowNs - requestedIntervals.get(i).endNs >= 0) {
                    requestedIntervals.remove(i);
                } else {
                    isActive |= nowNs - requestedIntervals.get(i).startNs >= 0;
                }
            }
            return isActive;
        }
    }
}
