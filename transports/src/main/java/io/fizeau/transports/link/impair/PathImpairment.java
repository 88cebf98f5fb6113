package io.fizeau.transports.link.impair;

import java.util.List;
import java.util.Optional;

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
 * @param rateLimit the bottleneck; empty for none.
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
        Optional<RateLimit> rateLimit) {
    /** No impairment. */
    public static final PathImpairment NONE =
            new PathImpairment(new LossModel.NoLoss(), List.of(), List.of(), 0, 0, 0, 0, 0, 0, 0, Optional.empty());

    /** Copies the lists. */
    public PathImpairment {
        drops = List.copyOf(drops);
        blackouts = List.copyOf(blackouts);
    }

    /** Returns settings with only a delay, independent loss in parts per million, a rate limit and its queue. Any may be 0. */
    public static PathImpairment of(
            final long delayNs, final int lossPpm, final long rateBitsPerSecond, final long queueBytes) {
        final LossModel loss = lossPpm == 0 ? new LossModel.NoLoss() : new LossModel.BernoulliLoss(lossPpm);
        return new PathImpairment(
                loss,
                List.of(),
                List.of(),
                delayNs,
                0,
                0,
                0,
                0,
                0,
                0,
                rateBitsPerSecond == 0
                        ? Optional.empty()
                        : Optional.of(RateLimit.dropTail(rateBitsPerSecond, queueBytes)));
    }

    /** Returns the mean rate of the bottleneck, or 0 if there is none. */
    public long meanBitsPerSecond() {
        return rateLimit.isEmpty() ? 0 : rateLimit.get().rate().meanBitsPerSecond();
    }

    /** Returns its {@link RateSchedule#peakBitsPerSecond}, or 0. */
    public long peakBitsPerSecond() {
        return rateLimit.isEmpty() ? 0 : rateLimit.get().rate().peakBitsPerSecond();
    }

    /** Returns its {@link RateLimit#queueBytes}, or 0. */
    public long queueBytes() {
        return rateLimit.isEmpty() ? 0 : rateLimit.get().queueBytes();
    }

    /** Returns its rate, unless that is constant. */
    public Optional<RateSchedule> changingRate() {
        return rateLimit.map(RateLimit::rate).filter(rate -> !rate.isConstant());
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
                rateLimit);
    }
}
