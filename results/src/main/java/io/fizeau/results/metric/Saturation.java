package io.fizeau.results.metric;

import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Samples;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;

/** Reads whether the responses of an open loop kept up with its schedule. Stateless. */
public final class Saturation {

    /** The largest {@link Metrics#OVERFLOW} of a sustainable load. */
    public static final double MAX_OVERFLOW = 0.01;

    private Saturation() {}

    /** Returns whether a backlog grew in the sender or on the path, or a full queue dropped messages. */
    public static boolean isSaturated(final ForkResult fork) {
        if (!fork.entry().ok()) {
            return isAbandoned(fork.entry().findings());
        }
        return hasQueue(fork, Metrics.STANDING_QUEUE)
                || ForkMetrics.secondary(fork, Metrics.OVERFLOW.id()) > MAX_OVERFLOW
                || !OpenLoopMetrics.isRateSustained(fork);
    }

    /**
     * Returns whether messages that were overdue at the end of an iteration only show that it ended in a pause or a stall.
     * A send rate that falls short also leaves a {@link Metrics#STANDING_QUEUE}.
     */
    public static boolean isBacklogTransient(final double standingQueueFraction) {
        return standingQueueFraction < (1 - OpenLoopMetrics.MIN_ACCEPTED_FRACTION) / 2;
    }

    /** Returns whether the findings of a failed fork say that it gave up waiting for its backlog. */
    public static boolean isAbandoned(final List<ForkFinding> findings) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(ForkFinding.SATURATED));
    }

    /** Returns whether the fork is saturated and its server waits for a slow receiver. That is a result, not an error. */
    public static boolean isHeldBack(final ForkResult fork) {
        return hasQueue(fork, Metrics.STANDING_QUEUE)
                && fork.secondary(Metrics.BLOCKING_QUEUE.id()).isPresent();
    }

    /** Returns whether the fork is saturated, or the server's queue grew, or the server shed requests. */
    public static boolean isOverloaded(final ForkResult fork) {
        return isLatencyUnbounded(fork) || ForkMetrics.secondary(fork, Metrics.UNANSWERED.id()) > MAX_OVERFLOW;
    }

    /** Returns whether the fork ended in a pause, or a tenth of its answered messages were delayed for a tenth of its time. */
    public static boolean hasLongPause(final ForkResult fork) {
        final Samples responsesNs = fork.latencies().samples("response");
        // Missing messages have the highest ranks.
        final double answeredFraction =
                Math.max(0, 1 - OpenLoopMetrics.missingCount(fork) / (double) responsesNs.count());
        return OpenLoopMetrics.acceptedInTimeFraction(fork) < OpenLoopMetrics.MIN_ACCEPTED_FRACTION
                || (responsesNs.count() > 0
                        && responsesNs.percentile(90 * answeredFraction) - responsesNs.percentile(1)
                                > 1e6 * OpenLoopMetrics.measuredMs(fork) / 10);
    }

    /** Returns whether a longer fork would have higher latencies, because a queue that cannot drop was growing. */
    public static boolean isLatencyUnbounded(final ForkResult fork) {
        return isSaturated(fork) || hasQueue(fork, Metrics.BLOCKING_QUEUE);
    }

    private static boolean hasQueue(final ForkResult fork, final Metric queue) {
        return ForkMetrics.secondary(fork, queue.id()) > Metrics.MAX_STANDING_QUEUE;
    }
}
