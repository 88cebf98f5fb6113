package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.OpenLoopCounts;
import io.fizeau.bench.fork.load.PacedSender;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.fork.load.ResponseTracker;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Records the copies that the measured subscribers receive. The last copy of a message takes the place of an open
 * loop's response. Thread-safe, because each subscriber may have its own delivering thread.
 */
final class CopyTracker {
    private static final double NS_PER_SECOND = 1e9;

    /** Polls and wake-ups on an unimpaired path take far less. */
    private static final long MIN_BLOCKED_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final PacedSender sender;
    private final long deadlineNs;
    private final ResponseTracker lastCopies;
    private final PendingCopies pendingCopies;
    private final BackloggedRate backloggedRate;
    private final LatencyRecorder copyLatencies = LatencyRecorder.withEpisodes();
    private final long[] nextSequences; // per subscriber

    private long copyCount; // this and the following fields are guarded by this
    private long duplicateCount;
    private long reorderedCount;
    private long staleCount;
    private long corruptCount;
    private long badSequence;
    private long blockedCount;

    /** Creates a tracker that does not allocate in phases of up to {@code maxPhaseNs}. */
    CopyTracker(final PacedSender sender, final FanOutSettings settings, final long maxPhaseNs) {
        this.sender = sender;
        this.deadlineNs = settings.deadlineNs();
        this.lastCopies = new ResponseTracker(sender, 1, 1);
        lastCopies.reserve((long) Math.ceil(settings.arrivals().ratePerSecond() * maxPhaseNs / NS_PER_SECOND));
        this.backloggedRate = new BackloggedRate(maxPhaseNs);
        // Twice the messages of one deadline; older copies are late anyway.
        this.pendingCopies = new PendingCopies(
                settings.subscribers(), (long) (2 * settings.arrivals().ratePerSecond() * deadlineNs / NS_PER_SECOND));
        this.nextSequences = new long[settings.subscribers()];
    }

    /** Starts a phase. */
    synchronized void reset() {
        lastCopies.open();
        pendingCopies.clear();
        backloggedRate.reset();
        copyLatencies.reset();
        Arrays.fill(nextSequences, 0);
        copyCount = 0;
        duplicateCount = 0;
        reorderedCount = 0;
        staleCount = 0;
        corruptCount = 0;
        badSequence = 0;
        blockedCount = 0;
    }

    /** Records a copy of the open phase. Hot path. */
    synchronized void onCopy(final int subscriber, final long sequence, final long intendedNs, final long nowNs) {

        if (!pendingCopies.add(sequence, subscriber, nowNs)) {
            duplicateCount++;
            return;
        }
        if (sequence < nextSequences[subscriber]) {
            reorderedCount++;
        } else {
            nextSequences[subscriber] = sequence + 1;
        }
        copyCount++;
        copyLatencies.recordConcurrent(intendedNs, nowNs);
        if (pendingCopies.isComplete(sequence)) {
            lastCopies.onResponse(sequence, intendedNs, pendingCopies.lastArrivalNs(sequence));
            backloggedRate.record(intendedNs, nowNs);
            blockedCount += nowNs - intendedNs > MIN_BLOCKED_NS && sequence > badSequence + 1 ? 1 : 0;
        }
    }

    synchronized void onBadCopy(final long sequence) {
        badSequence = sequence;
    }

    /** Returns {@link BadSubscriberReport#blockedFraction()}. */
    synchronized double blockedFraction() {
        return (double) blockedCount / Math.max(1, completeCount());
    }

    /** Counts a copy that arrived after its phase had closed. */
    synchronized void onStale() {
        staleCount++;
    }

    synchronized void onCorrupt() {
        corruptCount++;
        lastCopies.onCorrupt();
    }

    /** Returns the number of messages that every measured subscriber has received. Does not lock. */
    long completeCount() {
        return lastCopies.responseCount();
    }

    synchronized long corruptCount() {
        return corruptCount;
    }

    /** Returns the {@link BackloggedRate} of the complete messages. */
    synchronized double backloggedPerSecond(final long nowNs) {
        return backloggedRate.perSecond(nowNs);
    }

    /** Returns the number of copies that have arrived since the start of the phase, including stale ones. */
    synchronized long arrivalCount() {
        return copyCount + staleCount;
    }

    /** Returns the latencies to the last subscriber and the message counters. Call it once, after the phase. */
    synchronized PhaseReport reportLastCopies(
            final long unsentCount, final long serverCorruptCount, final long durationNs) {
        return PhaseReport.of(sender, unsentCount, List.of(lastCopies), serverCorruptCount, staleCount, durationNs);
    }

    /** Returns the counters with duplicates and reordering counted per subscriber. */
    synchronized OpenLoopCounts withCopyCounts(final OpenLoopCounts counts) {
        return new OpenLoopCounts(
                counts.scheduled(),
                counts.accepted(),
                counts.unsent(),
                counts.onTime(),
                counts.late(),
                counts.lost(),
                duplicateCount,
                reorderedCount,
                counts.corrupt(),
                counts.backPressured(),
                counts.stale(),
                counts.backlog());
    }

    /** Returns the number of copies of the scheduled messages that did not arrive while the phase was open. */
    synchronized long missingCopyCount(final long scheduledCount) {
        return Math.max(0, scheduledCount * nextSequences.length - copyCount);
    }

    /** Returns the latencies of all copies; a missing copy counts as the deadline. Call it once, after the phase. */
    synchronized LatencyDistribution drainCopyLatencies(final long scheduledCount) {
        final long missingCount = missingCopyCount(scheduledCount);
        copyLatencies.recordMissing(missingCount, Math.min(1, missingCount), deadlineNs);
        return copyLatencies.drain();
    }
}
