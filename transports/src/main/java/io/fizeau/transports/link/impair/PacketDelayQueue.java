package io.fizeau.transports.link.impair;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The packets that a path holds: a queue in release order, and a separate list of packets held back for reordering. No
 * queued packet has a release time later than the hold deadline of any held-back packet, so the queue is always FIFO.
 */
final class PacketDelayQueue {
    /** Indicates that no packet is due. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_HELD_BACK = 256;

    private final int maxPacketBytes;
    private final int framingBytes;
    private final UnsafeBuffer slab;
    private final int[] lengths;
    private final long[] offerTimesNs;
    private final long[] releaseTimesNs;
    private final boolean[] isDuplicated;
    private final int[] freeSlots;
    private final int[] queue;
    private final int[] heldBackSlots = new int[MAX_HELD_BACK];
    private final int[] remainingDistance = new int[MAX_HELD_BACK];
    private final long[] holdEndNs = new long[MAX_HELD_BACK];
    private int freeCount;
    private int queueHead;
    private int queueSize;
    private int heldBackCount;
    private boolean isDuplicatePending;

    private long passedCount;
    private long releasedBytes;
    private long duplicatedCount;
    private long reorderedCount;
    private long reorderTimeoutCount;
    private long delayedCount;
    private long intendedDelayNs;
    private long delayErrorNs;
    private long maxDelayErrorNs;

    PacketDelayQueue(final PathLimits limits) {
        maxPacketBytes = limits.packetBytes();
        framingBytes = limits.framingBytes();
        slab = new UnsafeBuffer(ByteBuffer.allocateDirect(limits.packets() * maxPacketBytes));
        lengths = new int[limits.packets()];
        offerTimesNs = new long[limits.packets()];
        releaseTimesNs = new long[limits.packets()];
        isDuplicated = new boolean[limits.packets()];
        freeSlots = new int[limits.packets()];
        queue = new int[limits.packets()];
        for (int slot = limits.packets() - 1; slot >= 0; slot--) {
            freeSlots[freeCount++] = slot;
        }
    }

    boolean hasCapacityFor(final int length) {
        return freeCount > 0 && length <= maxPacketBytes;
    }

    long releasedBytes() {
        return releasedBytes;
    }

    boolean canHoldBack() {
        return heldBackCount < MAX_HELD_BACK;
    }

    /** Allocates a slot. The caller writes the packet at {@link #offset}, then enqueues it or holds it back. */
    int allocate(final int length, final long nowNs, final boolean shouldDuplicate) {
        final int slot = freeSlots[--freeCount];
        lengths[slot] = length;
        offerTimesNs[slot] = nowNs;
        isDuplicated[slot] = shouldDuplicate;
        return slot;
    }

    /** Returns a slot that was neither enqueued nor held back. */
    void free(final int slot) {
        freeSlots[freeCount++] = slot;
    }

    int length(final int slot) {
        return lengths[slot];
    }

    UnsafeBuffer slab() {
        return slab;
    }

    int offset(final int slot) {
        return slot * maxPacketBytes;
    }

    /**
     * Appends a packet, whose release time must not be earlier than that of its predecessors. Then appends the
     * held-back packets that have now been overtaken by their full reordering distance.
     */
    void enqueue(final int slot, final long releaseNs) {
        while (heldBackCount > 0 && holdEndNs[0] - releaseNs < 0) {
            append(heldBackSlots[0], holdEndNs[0]);
            removeFirstHeldBack();
            reorderTimeoutCount++;
        }
        append(slot, releaseNs);
        for (int i = 0; i < heldBackCount; i++) {
            remainingDistance[i]--;
        }
        while (heldBackCount > 0 && remainingDistance[0] == 0) {
            append(heldBackSlots[0], releaseNs);
            removeFirstHeldBack();
            reorderedCount++;
        }
    }

    /** Holds a packet back until the given number of packets has been enqueued or the hold expires. */
    void holdBack(final int slot, final int distance, final long endNs) {
        heldBackSlots[heldBackCount] = slot;
        remainingDistance[heldBackCount] = distance;
        holdEndNs[heldBackCount] = endNs;
        heldBackCount++;
    }

    long nextReleaseNs() {
        if (queueSize > 0) {
            return releaseTimesNs[queue[queueHead]];
        }
        return heldBackCount > 0 ? holdEndNs[0] : NEVER;
    }

    int poll(final long nowNs, final PacketSink sink) {
        while (heldBackCount > 0 && holdEndNs[0] - nowNs <= 0) {
            append(heldBackSlots[0], holdEndNs[0]);
            removeFirstHeldBack();
            reorderTimeoutCount++;
        }
        int count = 0;
        while (queueSize > 0) {
            final int slot = queue[queueHead];
            if (releaseTimesNs[slot] - nowNs > 0 || !sink.onPacket(slab, offset(slot), lengths[slot])) {
                return count;
            }
            count++;
            onReleased(slot, nowNs);
        }
        return count;
    }

    private void append(final int slot, final long releaseNs) {
        releaseTimesNs[slot] = releaseNs;
        queue[wrapIndex(queueHead + queueSize)] = slot;
        queueSize++;
    }

    private void removeFirstHeldBack() {
        heldBackCount--;
        System.arraycopy(heldBackSlots, 1, heldBackSlots, 0, heldBackCount);
        System.arraycopy(remainingDistance, 1, remainingDistance, 0, heldBackCount);
        System.arraycopy(holdEndNs, 1, holdEndNs, 0, heldBackCount);
    }

    private void onReleased(final int slot, final long nowNs) {
        passedCount++;
        if (isDuplicatePending) {
            duplicatedCount++;
            isDuplicatePending = false;
        } else {
            recordDelay(slot, nowNs);
            releasedBytes += lengths[slot] + framingBytes;
            isDuplicatePending = isDuplicated[slot];
        }
        if (!isDuplicatePending) {
            queueHead = wrapIndex(queueHead + 1);
            queueSize--;
            freeSlots[freeCount++] = slot;
        }
    }

    private void recordDelay(final int slot, final long nowNs) {
        final long intendedNs = releaseTimesNs[slot] - offerTimesNs[slot];
        final long errorNs = nowNs - releaseTimesNs[slot];
        delayedCount += intendedNs > 0 ? 1 : 0;
        intendedDelayNs += intendedNs;
        delayErrorNs += errorNs;
        maxDelayErrorNs = Math.max(maxDelayErrorNs, errorNs);
    }

    private int wrapIndex(final int position) {
        return position < queue.length ? position : position - queue.length;
    }

    /** Combines this queue's counters with the given ones. */
    PathCounts counts(final long offeredCount, final DispositionCounts dispositions, final long corruptedCount) {
        return new PathCounts(
                offeredCount,
                passedCount,
                dispositions.get(PacketDisposition.LOST),
                dispositions.get(PacketDisposition.DROP_LIST) + dispositions.get(PacketDisposition.PLANTED),
                dispositions.get(PacketDisposition.BLACKOUT),
                dispositions.get(PacketDisposition.TAIL_DROP)
                        + dispositions.get(PacketDisposition.AQM_DROP)
                        + dispositions.get(PacketDisposition.POLICED),
                dispositions.get(PacketDisposition.OVERFLOW),
                duplicatedCount,
                corruptedCount,
                reorderedCount,
                reorderTimeoutCount,
                delayedCount,
                freeSlots.length - freeCount - (isDuplicatePending ? 1 : 0), // packets not released at all yet
                intendedDelayNs,
                delayErrorNs,
                maxDelayErrorNs);
    }
}
