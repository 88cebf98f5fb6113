package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.PlantedLossProcess.PlantedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies an impairment to the packets of one direction. It reads no clock; all times are nanoseconds on the caller's
 * clock, with any origin. The stages are, in order: blackouts, planted loss, drop list, loss model, bottleneck, delay with
 * jitter, reordering, and finally duplication and corruption.
 *
 * <p>Random decisions are a function of seed, direction and packet index. Time-based bursts and jitter use the time since
 * the first packet instead of the index. Packets leave in FIFO order unless they are reordered. Memory is bounded, and
 * there is no per-packet allocation.
 *
 * <p>Not thread-safe. A packet that exceeds the {@link PathLimits} is counted as overflow and causes no exception.
 */
public final class ImpairedPath {
    private static final int NO_SLOT = -1;
    private static final double BIT_NS_PER_BYTE_SECOND = 8e9;

    private final PathImpairment impairment;
    private final PathLimits limits;
    private final LossProcess lossProcess;
    private final long[] dropIndices;
    private final BlackoutSchedule blackouts;
    private final @Nullable BottleneckQueue bottleneck;
    private final PacketDelayQueue queue;
    private final DelayProcess delays;
    private final long reorderStream;
    private final long duplicateStream;
    private final long corruptStream;
    private final long corruptBitStream;
    private final DispositionCounts dispositions = new DispositionCounts();
    private final PlantedLossProcess plantedLoss = new PlantedLossProcess();

    // By slot: the packet's index, and the planted actions that follow its departure from the bottleneck.
    private final long[] indices;
    private final boolean[] isHeldBack;
    private final boolean[] releasesHeldBack;

    private LongConsumer aqmDropListener = arrivalNs -> {};
    private int heldBackSlot = NO_SLOT;
    private int nextDropIndex;
    private long offeredCount;
    private long corruptedCount;
    private long admittedBytes;
    private long lastBottleneckDropNs;
    private boolean hasBottleneckDrop;
    private long firstPacketNs;
    private long lastOfferNs;
    private long lastReleaseNs;

    ImpairedPath(final PathImpairment impairment, final long seed, final PathLimits limits) {
        this.impairment = impairment;
        this.limits = limits;
        lossProcess = LossProcess.of(impairment.loss(), seed);
        dropIndices = impairment.drops().stream().mapToLong(Long::longValue).toArray();
        blackouts = new BlackoutSchedule(impairment.blackouts());
        bottleneck = impairment
                .rateLimit()
                .map(limit -> new BottleneckQueue(limit, limits.packets(), seed, new Departures()))
                .orElse(null);
        indices = new long[limits.packets()];
        isHeldBack = new boolean[limits.packets()];
        releasesHeldBack = new boolean[limits.packets()];
        queue = new PacketDelayQueue(limits);
        delays = new DelayProcess(impairment, seed);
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
        advance(lastOfferNs);
        final long index = offeredCount;
        final PlantedAction action = isObserved ? plantedLoss.onPacket(lastOfferNs, length) : PlantedAction.PASS;
        PacketDisposition disposition = decide(index, length, action == PlantedAction.DROP);
        offeredCount++;
        if (disposition == PacketDisposition.QUEUED) {
            final int slot = queue.allocate(
                    length, lastOfferNs, RandomStreams.isSelected(impairment.duplicatePpm(), duplicateStream, index));
            queue.slab().putBytes(queue.offset(slot), buffer, offset, length);
            indices[slot] = index;
            isHeldBack[slot] = action == PlantedAction.HOLD_BACK;
            releasesHeldBack[slot] = false;
            disposition = isHeldBack[slot] ? PacketDisposition.HELD_BACK : disposition;
            admittedBytes += length + limits.framingBytes();
            if (bottleneck == null) {
                depart(slot, lastOfferNs);
            } else {
                bottleneck.add(lastOfferNs, slot, length + limits.framingBytes());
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

    /** Releases the held-back packet behind all that have been offered. */
    private void releaseHeldBack() {
        if (bottleneck == null || bottleneck.isEmpty()) {
            enqueueHeldBack();
        } else {
            releasesHeldBack[bottleneck.tailSlot()] = true;
        }
    }

    private void enqueueHeldBack() {
        if (heldBackSlot != NO_SLOT) {
            queue.enqueue(heldBackSlot, lastReleaseNs);
            heldBackSlot = NO_SLOT;
        }
    }

    /** Returns the release time of the next packet that has one, or {@link Long#MAX_VALUE}. Those in the bottleneck's queue have none yet. */
    public long nextScheduledReleaseNs() {
        return queue.nextReleaseNs();
    }

    /**
     * Returns a time before which no packet is due, or {@link Long#MAX_VALUE} if the path is empty. Only {@link #offer}
     * can make this time earlier.
     */
    public long nextReleaseNs() {
        final long releaseNs = queue.nextReleaseNs();
        if (bottleneck == null || bottleneck.isEmpty()) {
            return releaseNs;
        }
        final long waitingNs = bottleneck.busyUntilNs() + impairment.delayNs() - impairment.jitterNs();
        return releaseNs == PacketDelayQueue.NEVER || waitingNs - releaseNs < 0 ? waitingNs : releaseNs;
    }

    /**
     * Releases the packets that are due. If the sink rejects a packet, that packet and all later ones stay queued.
     *
     * @return the number of packets that the sink accepted, including duplicates.
     */
    public int poll(final long nowNs, final PacketSink sink) {
        advance(nowNs);
        return queue.poll(nowNs, sink);
    }

    private void advance(final long nowNs) {
        if (bottleneck != null) {
            bottleneck.advance(nowNs);
        }
    }

    /** Moves a changing rate to a time within its schedule, which may be negative. By default, the first packet meets time 0. */
    public void seekRate(final long nowNs, final long offsetNs) {
        impairment
                .changingRate()
                .ifPresent(rate -> Objects.requireNonNull(bottleneck).setSchedule(nowNs, rate, offsetNs));
    }

    /** Replaces a changing rate with its mean, until {@link #seekRate}. */
    public void holdMeanRate(final long nowNs) {
        impairment
                .changingRate()
                .ifPresent(rate -> Objects.requireNonNull(bottleneck)
                        .setSchedule(nowNs, RateSchedule.constant(rate.meanBitsPerSecond()), 0));
    }

    /** Sets the listener that gets the arrival time of each queued packet that active queue management drops later. */
    public void onAqmDrop(final LongConsumer listener) {
        aqmDropListener = listener;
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
        return bottleneck == null ? admittedBytes : bottleneck.sentBytes(nowNs);
    }

    /** Returns the bytes that the rate limit could have passed since the first packet; 0 without a limit. */
    public long capacityBytes(final long nowNs) {
        return bottleneck == null ? 0 : Math.round(bottleneck.capacityBytes(nowNs));
    }

    /** Returns the bytes of the packets that were not lost on entry, including the framing. */
    public long admittedBytes() {
        return admittedBytes;
    }

    /** Returns the bytes of the released packets, including the framing and excluding duplicates. */
    public long releasedBytes() {
        return queue.releasedBytes();
    }

    /** Returns the shortest time in which the bottleneck serializes some bytes; 0 without a queue. */
    public long serialisationNs(final long bytes) {
        return impairment.queueBytes() == 0
                ? 0
                : (long) (bytes * BIT_NS_PER_BYTE_SECOND / impairment.peakBitsPerSecond());
    }

    /** Returns the time since the bottleneck last dropped a packet, or {@link Long#MAX_VALUE} if it never has. */
    public long timeSinceBottleneckDropNs(final long nowNs) {
        return hasBottleneckDrop ? nowNs - lastBottleneckDropNs : Long.MAX_VALUE;
    }

    /** Returns a newly allocated snapshot of the counters. */
    public PathCounts counts() {
        return queue.counts(offeredCount, dispositions, corruptedCount);
    }

    /** Decides whether a packet is lost on entry. */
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
        final PacketDisposition disposition = bottleneck == null
                ? PacketDisposition.QUEUED
                : bottleneck.admit(lastOfferNs, length + limits.framingBytes());
        if (disposition.isDropped()) {
            onBottleneckDrop(lastOfferNs);
        }
        return disposition;
    }

    private void onBottleneckDrop(final long nowNs) {
        hasBottleneckDrop = true;
        lastBottleneckDropNs = nowNs;
    }

    private void depart(final int slot, final long departureNs) {
        final long releaseNs = departureNs + delays.nextDelayNs(departureNs - firstPacketNs);
        if (releaseNs - lastReleaseNs > 0) {
            lastReleaseNs = releaseNs;
        }
        if (isHeldBack[slot]) {
            heldBackSlot = slot;
        } else {
            enqueue(slot, queue.length(slot), indices[slot]);
        }
        if (releasesHeldBack[slot]) {
            enqueueHeldBack();
        }
    }

    private boolean isInDropList(final long index) {
        if (nextDropIndex < dropIndices.length && dropIndices[nextDropIndex] == index) {
            nextDropIndex++;
            return true;
        }
        return false;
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

    private final class Departures implements BottleneckQueue.Listener {
        @Override
        public void onDeparture(final int slot, final long departureNs) {
            depart(slot, departureNs);
        }

        @Override
        public void onDrop(final int slot, final long arrivalNs, final long nowNs) {
            queue.free(slot);
            dispositions.add(PacketDisposition.AQM_DROP);
            onBottleneckDrop(nowNs);
            aqmDropListener.accept(arrivalNs);
            if (releasesHeldBack[slot]) {
                enqueueHeldBack();
            }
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
