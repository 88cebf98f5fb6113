package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/**
 * Reads whether the receivers of an open loop kept up with the sender. Every method returns false for a fork that
 * reports no {@link Metrics#STANDING_QUEUE}. Stateless.
 */
public final class Saturation {

    /** The longest standing queue of a sustainable load, as a fraction of the iteration time. */
    public static final double MAX_STANDING_QUEUE = 0.01;

    private Saturation() {}

    /** Returns whether the measured receivers fell behind, so that their latency grows with the fork's duration. */
    public static boolean isSaturated(final ForkResult fork) {
        return hasQueue(fork, Metrics.STANDING_QUEUE);
    }

    /** Returns whether the fork is saturated and its server waits for a slow receiver. That is a result, not an error. */
    public static boolean isHeldBack(final ForkResult fork) {
        return isSaturated(fork) && fork.secondary(Metrics.BLOCKING_QUEUE.id()).isPresent();
    }

    /** Returns whether a longer fork would have higher latencies, because a queue that cannot drop was growing. */
    static boolean isLatencyUnbounded(final ForkResult fork) {
        return isSaturated(fork) || hasQueue(fork, Metrics.BLOCKING_QUEUE);
    }

    private static boolean hasQueue(final ForkResult fork, final Metric queue) {
        return ForkMetrics.secondary(fork, queue.id()) > MAX_STANDING_QUEUE;
    }
}
