package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.link.ImpairedHop;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.results.AggregationPolicy;

/**
 * What the bad subscriber did to the others in one iteration. Immutable.
 *
 * @param isCause whether it explains a backlog of the others. Such a backlog is a result; any other is an overload.
 */
record BadSubscriberEffect(FanOutReport report, BadSubscriberReport bad, boolean isCause) {
    private static final double RATE_TOLERANCE = 0.1;
    private static final double SATURATED_THREAD = 0.75;

    private static final ForkFinding HELD_BACK = new ForkFinding(
            "HELD_BACK",
            ForkImpact.WARNING,
            "back-pressured by one subscriber",
            "the bad subscriber back-pressured the others. Their backlog was still growing, so latencies and their ratios are lower bounds");
    private static final ForkFinding HIDDEN = new ForkFinding(
            "SLOW_SUBSCRIBER_HIDDEN",
            ForkImpact.WARNING,
            "slow subscriber hidden",
            "buffers hid the lasting effect of the bad subscriber; use longer forks, larger messages or smaller buffers");

    /** Judges an iteration, whose {@code costs} have the {@link Counter}s of both threads. */
    static BadSubscriberEffect of(
            final FanOutParams params,
            final Guarantees guarantees,
            final FanOutReport report,
            final BadSubscriberReport bad,
            final List<SecondaryMetric> costs) {
        // A media driver waits for its own subscribers under any flow control.
        final boolean isAwaited =
                params.slow().filter(SlowSubscription::isDropping).isEmpty()
                        && (guarantees.has(Guarantee.RELIABLE) || params.sharesDriver());
        final boolean isAtItsLimit = params.slow()
                .filter(slow -> bad.ratePerSecond() >= (1 - RATE_TOLERANCE) * slow.ratePerSecond())
                .isPresent();
        final boolean hasOnlyBadPath = params.hop() == ImpairedHop.ONE
                && sum(costs, Counter.CLIENT_BUSY, Counter.CLIENT_RUN_QUEUE) < SATURATED_THREAD
                && sum(costs, Counter.SERVER_BUSY, Counter.SERVER_RUN_QUEUE) < SATURATED_THREAD;
        final boolean isAloneBehind = FanOutTrial.hasBacklog(bad.standingQueueFraction())
                && !FanOutTrial.hasBacklog(report.lastCopy().standingQueueFraction());
        return new BadSubscriberEffect(report, bad, isAwaited && (isAtItsLimit || hasOnlyBadPath || isAloneBehind));
    }

    private static double sum(final List<SecondaryMetric> costs, final Counter... counters) {
        return costs.stream()
                .filter(cost -> Stream.of(counters)
                        .anyMatch(counter -> counter.metric().id().equals(cost.label())))
                .mapToDouble(SecondaryMetric::value)
                .sum();
    }

    /** Returns the rate of the others; NaN if they are back-pressured, but a buffer was still growing. */
    double deliveredPerSecond() {
        return isCause && areOthersBehind() && report.deliveredPerSecond() > (1 + RATE_TOLERANCE) * bad.ratePerSecond()
                ? Double.NaN
                : report.deliveredPerSecond();
    }

    List<ForkFinding> findings() {
        if (!areOthersBehind()) {
            return FanOutTrial.hasBacklog(bad.standingQueueFraction()) && bad.lost() == 0 ? List.of(HIDDEN) : List.of();
        }
        if (!isCause) {
            return List.of();
        }
        return Double.isNaN(deliveredPerSecond()) ? List.of(HELD_BACK, HIDDEN) : List.of(HELD_BACK);
    }

    List<SecondaryMetric> metrics() {
        return List.of(
                SecondaryMetric.mean(FanOutMetrics.BAD_RATE, bad.ratePerSecond()),
                SecondaryMetric.count(FanOutMetrics.BAD_BACKLOG.id(), (double) bad.backlog()),
                SecondaryMetric.count(FanOutMetrics.BAD_LOST.id(), (double) bad.lost()),
                SecondaryMetric.count(FanOutMetrics.BAD_GAPS.id(), (double) bad.gaps()),
                SecondaryMetric.count(FanOutMetrics.BAD_DISCONNECTS.id(), (double) bad.disconnects()),
                new SecondaryMetric(
                        FanOutMetrics.BAD_SILENCE.id(), (double) bad.maxSilenceNs(), "ns", AggregationPolicy.MAX),
                SecondaryMetric.mean(Metrics.BLOCKING_QUEUE, isCause ? bad.standingQueueFraction() : Double.NaN),
                SecondaryMetric.mean(Counter.BLOCKED.metric(), isCause ? bad.blockedFraction() : Double.NaN));
    }

    private boolean areOthersBehind() {
        return FanOutTrial.hasBacklog(report.lastCopy().standingQueueFraction());
    }
}
