package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.common.latency.SlowMessage;
import io.fizeau.bench.common.latency.SlowestMessages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The results of one phase of an open loop. Immutable.
 *
 * @param counts the message counters.
 * @param response the latency from the intended send time to the response, for all scheduled messages; a missing
 *     message counts as the deadline.
 * @param service the latency from the send start to the response, for messages with a response.
 * @param scheduleLag the time that messages waited for the sending thread.
 * @param sendLag the time that messages waited for the transport to accept them.
 * @param flight the latency from acceptance to the response.
 * @param slowest the slowest messages with a response.
 * @param elapsedNs the duration of the phase, from its first message to its last.
 */
public record PhaseReport(
        OpenLoopCounts counts,
        LatencyDistribution response,
        LatencyDistribution service,
        LatencyDistribution scheduleLag,
        LatencyDistribution sendLag,
        LatencyDistribution flight,
        List<SlowMessage> slowest,
        long elapsedNs) {
    /** Copies the list. */
    public PhaseReport {
        slowest = List.copyOf(slowest);
    }

    /**
     * Creates the report of a finished phase, draining the recorders of the sender and the trackers. No thread may be
     * recording.
     *
     * @param unsent the number of scheduled messages that were not sent.
     * @param trackers all response trackers, closed.
     * @param serverCorruptCount the number of corrupt messages that the server received.
     * @param stale the number of responses from earlier phases.
     * @param elapsedNs the duration of the phase.
     */
    public static PhaseReport of(
            final PacedSender sender,
            final long unsent,
            final Collection<ResponseTracker> trackers,
            final long serverCorruptCount,
            final long stale,
            final long elapsedNs) {
        final long responseCount = sum(trackers, ResponseTracker::responseCount);
        final long late = sum(trackers, tracker -> tracker.late);
        final OpenLoopCounts counts = new OpenLoopCounts(
                sender.accepted() + unsent,
                sender.accepted(),
                unsent,
                responseCount - late,
                late,
                sender.accepted() - responseCount,
                sum(trackers, tracker -> tracker.duplicated),
                sum(trackers, tracker -> tracker.reordered),
                serverCorruptCount + sum(trackers, tracker -> tracker.corrupt),
                sender.backPressureCount(),
                stale,
                sender.backlog());
        trackers.iterator().next().response.recordMissing(counts.missing(), 0, sender.deadlineNs);
        // Unsent messages have a common cause, so they form one episode across all trackers.
        trackers.forEach(tracker -> tracker.response.recordMissing(
                0, tracker.missingRuns(sender.accepted()) + (unsent > 0 ? 1 : 0), sender.deadlineNs));
        final List<SlowMessage> slowest = new ArrayList<>();
        trackers.forEach(tracker -> slowest.addAll(tracker.slowest.drain()));
        slowest.sort(Comparator.comparingLong(SlowMessage::latencyNs).reversed());
        return new PhaseReport(
                counts,
                take(trackers, tracker -> tracker.response),
                take(trackers, tracker -> tracker.service),
                sender.scheduleLag.drain(),
                sender.sendLag.drain(),
                take(trackers, tracker -> tracker.flight),
                slowest.subList(0, Math.min(slowest.size(), SlowestMessages.CAPACITY)),
                elapsedNs);
    }

    private static long sum(final Collection<ResponseTracker> trackers, final ToLongFunction<ResponseTracker> count) {
        return trackers.stream().mapToLong(count).sum();
    }

    private static LatencyDistribution take(
            final Collection<ResponseTracker> trackers, final Function<ResponseTracker, LatencyRecorder> recorder) {
        return LatencyDistribution.mergeConcurrent(trackers.stream()
                .map(tracker -> recorder.apply(tracker).drain())
                .toList());
    }
}
