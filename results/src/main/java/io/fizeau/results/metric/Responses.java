package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metrics;

/**
 * Decides whether a suite's fork has measured any response. JMH's operations do not show that: an open loop counts a send, or a
 * wait for one. Stateless.
 */
public final class Responses {
    private static final String RESPONSE = "response";

    private Responses() {}

    /** Returns whether a fork has no response, or a stream no delivery. */
    public static boolean areMissing(final Row row, final ForkResult fork) {
        final boolean lacksResponseTimes = OpenLoopMetrics.isOpenLoop(row)
                && !Double.isNaN(ForkMetrics.score(fork))
                && fork.result().orElseThrow().secondary().keySet().stream()
                        .noneMatch(label -> label.startsWith(RESPONSE))
                // A plug-in's suite may measure under other labels.
                && Double.isNaN(
                        RowMetrics.read(row, RowMetrics.primaryMetrics(row).get(0))
                                .valueIn(fork));
        return lacksResponseTimes || hasOnlyPlaceholders(fork) || ForkMetrics.goodputMbit(fork) == 0;
    }

    /** Returns whether a fork's latencies stand for no response: they are those of an empty histogram, or all the deadline. */
    static boolean hasOnlyPlaceholders(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, RESPONSE + ":max") == 0 || areAllLost(fork);
    }

    /** Returns whether a fork has scheduled messages, and each of them was lost or not sent. */
    public static boolean areAllLost(final ForkResult fork) {
        final double missingCount = OpenLoopMetrics.missingCount(fork);
        // A fan-out counts a message as lost if one subscriber lacks it.
        return missingCount > 0
                && missingCount == OpenLoopMetrics.count(fork, "scheduled")
                && !(ForkMetrics.secondary(fork, Metrics.RECEIVER) < ForkMetrics.secondary(fork, RESPONSE));
    }
}
