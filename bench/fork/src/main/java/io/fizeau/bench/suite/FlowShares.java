package io.fizeau.bench.suite;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The progress of two flows, of which the latest period of a fixed length is the result. Not thread-safe. */
final class FlowShares {
    /** The largest difference between the shares in the two halves of a converged period. */
    private static final double MAX_DRIFT = 0.1;

    private final long periodNs;
    private final NavigableMap<Long, Progress> progressByTime = new TreeMap<>();

    /** The bytes that the receivers have got, at a time or during one. */
    record Progress(long timeNs, long ownBytes, long otherBytes) {
        Progress since(final Progress start) {
            return new Progress(timeNs - start.timeNs, ownBytes - start.ownBytes, otherBytes - start.otherBytes);
        }

        double share() {
            return (double) ownBytes / (ownBytes + otherBytes);
        }
    }

    FlowShares(final long periodNs) {
        this.periodNs = periodNs;
    }

    void add(final long timeNs, final long ownBytes, final long otherBytes) {
        progressByTime.put(timeNs, new Progress(timeNs, ownBytes, otherBytes));
    }

    Progress lastPeriod() {
        return before(0).since(before(periodNs));
    }

    double earlyShare() {
        return before(periodNs / 2).since(before(periodNs)).share();
    }

    double lateShare() {
        return before(0).since(before(periodNs / 2)).share();
    }

    boolean hasConverged() {
        return Math.abs(lateShare() - earlyShare()) <= MAX_DRIFT;
    }

    private Progress before(final long ageNs) {
        return Objects.requireNonNullElse(
                        progressByTime.floorEntry(progressByTime.lastKey() - ageNs), progressByTime.firstEntry())
                .getValue();
    }
}
