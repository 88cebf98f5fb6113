package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.suite.FanOutMetrics;
import io.fizeau.results.suite.Metric;

/**
 * Reads whether the subscribers of a fan-out kept up with the publisher. The send rate does not show this, because
 * buffers accept messages for seconds. Every method returns false for a fork of another benchmark. Stateless.
 */
public final class Saturation {
    private Saturation() {}

    /** Returns whether the measured subscribers fell behind, so that their latency grows with the fork's duration. */
    public static boolean isSaturated(final ForkResult fork) {
        return hasQueue(fork, FanOutMetrics.STANDING_QUEUE);
    }

    /** Returns whether the fork is saturated and its server waits for a slow subscriber. Saturation is then a result, not an error. */
    public static boolean isHeldBack(final ForkResult fork) {
        return isSaturated(fork)
                && fork.secondary(FanOutMetrics.SLOW_LOSSLESS_QUEUE.id()).isPresent();
    }

    /** Returns whether the slow subscriber fell behind, but buffers absorbed its whole backlog. */
    public static boolean isSlowSubscriberHidden(final ForkResult fork) {
        return (hasQueue(fork, FanOutMetrics.SLOW_LOSSLESS_QUEUE) || hasQueue(fork, FanOutMetrics.SLOW_LOSSY_QUEUE))
                && !isSaturated(fork)
                && ForkMetrics.count(fork, FanOutMetrics.SLOW_LOST.id()) == 0;
    }

    /** Returns whether a longer fork would have higher latencies, because a queue that cannot drop was growing. */
    static boolean isLatencyUnbounded(final ForkResult fork) {
        return isSaturated(fork) || hasQueue(fork, FanOutMetrics.SLOW_LOSSLESS_QUEUE);
    }

    private static boolean hasQueue(final ForkResult fork, final Metric queue) {
        return ForkMetrics.secondary(fork, queue.id()) > FanOutMetrics.MAX_STANDING_QUEUE;
    }
}
