package io.fizeau.transports.link.impair;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The packet counters of one direction. Immutable. Invariant: {@code seen = passed - duplicated + lost() + held}.
 *
 * @param seen packets offered.
 * @param passed packets released, including duplicates.
 * @param lostByLoss packets lost by the loss model.
 * @param lostByDropList packets lost by the drop list, and planted losses.
 * @param lostByBlackout packets lost in blackouts.
 * @param lostByQueue packets dropped at the bottleneck: by its full queue, its active queue management or its policer.
 * @param lostByOverflow packets dropped by the emulator itself for lack of capacity, not by the impairment.
 * @param duplicated duplicates released.
 * @param corrupted packets with a flipped bit.
 * @param reordered packets reordered by the full distance.
 * @param reorderTimeouts packets whose hold expired before they were reordered by the full distance.
 * @param delayed released packets with a positive intended delay.
 * @param held packets still in the path.
 * @param intendedDelayNs the sum of the intended delays of released packets.
 * @param delayErrorNs the sum of the delay errors, each the actual minus the intended delay.
 * @param maxDelayErrorNs the maximum delay error.
 */
public record PathCounts(
        long seen,
        long passed,
        long lostByLoss,
        long lostByDropList,
        long lostByBlackout,
        long lostByQueue,
        long lostByOverflow,
        long duplicated,
        long corrupted,
        long reordered,
        long reorderTimeouts,
        long delayed,
        long held,
        long intendedDelayNs,
        long delayErrorNs,
        long maxDelayErrorNs) {
    /** All counters zero. */
    public static final PathCounts ZERO = new PathCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns the number of packets lost for any cause. */
    public long lost() {
        return lostByLoss + lostByDropList + lostByBlackout + lostByQueue + lostByOverflow;
    }

    /** Returns the number of packets released at least once, which the delay sums cover. */
    public long delivered() {
        return passed - duplicated;
    }

    /** Returns the counters of two paths together. */
    public PathCounts plus(final PathCounts other) {
        return new PathCounts(
                seen + other.seen,
                passed + other.passed,
                lostByLoss + other.lostByLoss,
                lostByDropList + other.lostByDropList,
                lostByBlackout + other.lostByBlackout,
                lostByQueue + other.lostByQueue,
                lostByOverflow + other.lostByOverflow,
                duplicated + other.duplicated,
                corrupted + other.corrupted,
                reordered + other.reordered,
                reorderTimeouts + other.reorderTimeouts,
                delayed + other.delayed,
                held + other.held,
                intendedDelayNs + other.intendedDelayNs,
                delayErrorNs + other.delayErrorNs,
                Math.max(maxDelayErrorNs, other.maxDelayErrorNs));
    }

    /** Returns a new map of the counters by component name, in declaration order. */
    public Map<String, Long> toMap() {
        final Map<String, Long> map = new LinkedHashMap<>();
        for (final RecordComponent component : PathCounts.class.getRecordComponents()) {
            try {
                map.put(component.getName(), (Long) component.getAccessor().invoke(this));
            } catch (final ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read the count " + component.getName(), e);
            }
        }
        return map;
    }
}
