package io.fizeau.transports.link.impair;

import java.util.List;

/**
 * The impairment settings of one direction. Immutable. {@link Impairment#parse} validates them.
 *
 * @param loss the random loss model.
 * @param drops the ascending zero-based indices of packets to drop.
 * @param blackouts the windows of total loss, sorted by start.
 * @param delayNs the delay after the queue.
 * @param jitterNs the delay is uniform from {@code delayNs - jitterNs} to {@code delayNs + jitterNs}; packets keep
 *     their order.
 * @param reorderPpm the fraction of reordered packets in parts per million.
 * @param reorderDistance the number of later packets that overtake a reordered packet.
 * @param reorderHoldNs the maximum extra delay of a reordered packet.
 * @param duplicatePpm the fraction of duplicated packets in parts per million.
 * @param corruptPpm the fraction of packets with one flipped bit in parts per million.
 * @param rateBitsPerSecond the rate limit, or 0 for none.
 * @param queueBytes the queue size of the rate limit, including the packet being serialized; 0 without a rate limit.
 */
public record PathImpairment(
        LossModel loss,
        List<Long> drops,
        List<BlackoutWindow> blackouts,
        long delayNs,
        long jitterNs,
        int reorderPpm,
        int reorderDistance,
        long reorderHoldNs,
        int duplicatePpm,
        int corruptPpm,
        long rateBitsPerSecond,
        long queueBytes) {
    /** No impairment. */
    public static final PathImpairment NONE =
            new PathImpairment(new LossModel.NoLoss(), List.of(), List.of(), 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Copies the lists. */
    public PathImpairment {
        drops = List.copyOf(drops);
        blackouts = List.copyOf(blackouts);
    }

    /** Returns settings with only a delay, independent loss in parts per million, a rate limit and its queue. Any may be 0. */
    public static PathImpairment of(
            final long delayNs, final int lossPpm, final long rateBitsPerSecond, final long queueBytes) {
        final LossModel loss = lossPpm == 0 ? new LossModel.NoLoss() : new LossModel.BernoulliLoss(lossPpm);
        return new PathImpairment(loss, List.of(), List.of(), delayNs, 0, 0, 0, 0, 0, 0, rateBitsPerSecond, queueBytes);
    }

    /** Returns whether packets are unaffected. */
    public boolean isNone() {
        return equals(NONE);
    }

    /** Returns a copy with another delay. The jitter is capped at that delay. */
    PathImpairment withDelay(final long newDelayNs) {
        return with(loss, drops, blackouts, newDelayNs, jitterNs);
    }

    /** Returns a copy with another jitter, which is capped at the delay. */
    PathImpairment withJitter(final long newJitterNs) {
        return with(loss, drops, blackouts, delayNs, newJitterNs);
    }

    PathImpairment withoutLoss() {
        return with(new LossModel.NoLoss(), List.of(), List.of(), delayNs, jitterNs);
    }

    private PathImpairment with(
            final LossModel newLoss,
            final List<Long> newDrops,
            final List<BlackoutWindow> newBlackouts,
            final long newDelayNs,
            final long newJitterNs) {
        return new PathImpairment(
                newLoss,
                newDrops,
                newBlackouts,
                newDelayNs,
                Math.min(newJitterNs, newDelayNs),
                reorderPpm,
                reorderDistance,
                reorderHoldNs,
                duplicatePpm,
                corruptPpm,
                rateBitsPerSecond,
                queueBytes);
    }
}
