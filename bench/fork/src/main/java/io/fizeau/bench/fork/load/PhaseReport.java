package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The results of one phase of an open loop. Immutable.
 *
 * @param counts the message counters.
 * @param responseTime the latency from the intended send time to the response, for all scheduled messages; a missing
 *     message counts as the deadline.
 * @param serviceTime the latency from the send start to the response, for messages with a response.
 * @param scheduleLag the time that messages waited for the sending thread.
 * @param sendLag the time that messages waited for the transport to accept them.
 * @param flightTime the latency from acceptance to the response.
 * @param elapsedNs the duration of the phase, from its first message to its last.
 * @param standingQueueFraction the {@link StandingQueue} of the responses, from 0 to 1.
 * @param longestSilencesNs the two longest waits of a connection for any response, added up.
 */
public record PhaseReport(
        OpenLoopCounts counts,
        LatencyDistribution responseTime,
        LatencyDistribution serviceTime,
        LatencyDistribution scheduleLag,
        LatencyDistribution sendLag,
        LatencyDistribution flightTime,
        long elapsedNs,
        double standingQueueFraction,
        long longestSilencesNs) {
    /**
     * Creates the report of a finished phase, draining the recorders of the sender and the trackers. No thread may be
     * recording.
     *
     * @param unsentCount the number of scheduled messages that were not sent.
     * @param trackers all response trackers, closed.
     * @param serverCorruptCount the number of corrupt messages that the server received.
     * @param staleCount the number of responses from earlier phases.
     * @param elapsedNs the duration of the phase.
     */
    public static PhaseReport of(
            final PacedSender sender,
            final long unsentCount,
            final Collection<ResponseTracker> trackers,
            final long serverCorruptCount,
            final long staleCount,
            final long elapsedNs) {
        final long responseCount = sum(trackers, ResponseTracker::responseCount);
        final long lateCount = sum(trackers, tracker -> tracker.lateCount);
        final OpenLoopCounts counts = new OpenLoopCounts(
                sender.accepted() + unsentCount,
                sender.accepted(),
                unsentCount,
                responseCount - lateCount,
                lateCount,
                sender.accepted() - responseCount,
                sum(trackers, tracker -> tracker.duplicateCount),
                sum(trackers, tracker -> tracker.reorderedCount),
                serverCorruptCount + sum(trackers, tracker -> tracker.corruptCount),
                sender.backPressureCount(),
                staleCount,
                sender.backlog());
        trackers.iterator().next().responseTimes.recordMissing(counts.missing(), 0, sender.deadlineNs);
        // Unsent messages have a common cause, so they form one episode across all trackers.
        trackers.forEach(tracker -> tracker.responseTimes.recordMissing(
                0, tracker.countMissingRuns(sender.accepted()) + (unsentCount > 0 ? 1 : 0), sender.deadlineNs));
        return new PhaseReport(
                counts,
                drainAndMerge(trackers, tracker -> tracker.responseTimes),
                drainAndMerge(trackers, tracker -> tracker.serviceTimes),
                sender.scheduleLag.drain(),
                sender.sendLag.drain(),
                drainAndMerge(trackers, tracker -> tracker.flightTimes),
                elapsedNs,
                trackers.stream()
                        .mapToDouble(tracker -> tracker.standingQueue.fraction(
                                sender.accepted() / trackers.size(), sender.lastIntendedNs, sender.transientDelayNs))
                        .max()
                        .orElseThrow(),
                trackers.stream()
                        .mapToLong(tracker -> tracker.standingQueue.longestSilencesNs())
                        .max()
                        .orElseThrow());
    }

    private static long sum(final Collection<ResponseTracker> trackers, final ToLongFunction<ResponseTracker> count) {
        return trackers.stream().mapToLong(count).sum();
    }

    private static LatencyDistribution drainAndMerge(
            final Collection<ResponseTracker> trackers, final Function<ResponseTracker, LatencyRecorder> recorder) {
        return LatencyDistribution.mergeConcurrent(trackers.stream()
                .map(tracker -> recorder.apply(tracker).drain())
                .toList());
    }
}
