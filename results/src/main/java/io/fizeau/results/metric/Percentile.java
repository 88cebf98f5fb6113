package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;

/**
 * A percentile of one latency distribution, in nanoseconds. It is uncertain if fewer than ten messages or episodes lie
 * beyond it. A raw response time is also uncertain if schedule lag is a significant part of it, and so is
 * every percentile beyond p99 of a time-sliced fork.
 *
 * @param latency such as {@code response}; {@link #CLOSED_LOOP} for the round trips of a closed loop.
 * @param point {@code p50} to {@code p99.99}, or {@code max}.
 */
public record Percentile(String latency, String point) implements ForkMetric {
    /** The round trips that the benchmark recorded itself, or else JMH's samples. */
    public static final String CLOSED_LOOP = "";

    /** The delays at the ends of each slice affect more than 0.1% of the messages. */
    private static final double MAX_SLICED_PERCENT = 99;

    private static final String RESPONSE = "response";
    private static final String RECORDED = "service";
    private static final String MAX = "max";

    /** Returns a percentile of the row's primary latency: the response time for an open loop, otherwise the RTT. */
    public static Percentile of(final Row row, final String point) {
        return new Percentile(OpenLoopMetrics.isOpenLoop(row) ? RESPONSE : CLOSED_LOOP, point);
    }

    @Override
    public double applyAsDouble(final ForkResult fork) {
        if (point.equals("p50")
                && (latency.equals(CLOSED_LOOP) || latency.equals(RESPONSE))
                && fork.slicedMedianNs() > 0
                && OpenLoopMetrics.missing(fork) == 0) {
            return fork.slicedMedianNs();
        }
        final double certain = certainNs(fork);
        return Double.isNaN(certain) ? observedNs(fork) : certain;
    }

    @Override
    public boolean isUncertain(final ForkResult fork) {
        if (percent() > MAX_SLICED_PERCENT && Slices.isSliced(fork)) {
            return !Double.isNaN(applyAsDouble(fork));
        }
        return Double.isNaN(certainNs(fork))
                ? !Double.isNaN(observedNs(fork))
                : latency.equals(RESPONSE) && OpenLoopMetrics.isDistortedByScheduleLag(fork, point);
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        return (latency.equals(RESPONSE) || Basis.of(latency) == Basis.CORRECTED)
                && OpenLoopMetrics.isCensored(fork, point);
    }

    private double percent() {
        return point.equals(MAX) ? 100 : Double.parseDouble(point.substring(1));
    }

    private double certainNs(final ForkResult fork) {
        return latency.equals(CLOSED_LOOP)
                ? ForkMetrics.closedLoopPercentileNs(fork, point)
                : ForkMetrics.merged(fork, latency + ':' + point);
    }

    private double observedNs(final ForkResult fork) {
        final double percent = percent();
        final String recorded = latency.equals(CLOSED_LOOP) ? RECORDED : latency;
        final double maxNs = ForkMetrics.merged(fork, recorded + ':' + MAX);
        if (!Double.isNaN(maxNs)) {
            final Samples all = fork.latencies().of(recorded);
            if (all.count() > 0) {
                return all.percentile(percent);
            }
        }
        final Samples samples = recorded.equals(RECORDED) ? fork.samples() : Samples.NONE;
        return samples.count() > 0 ? samples.percentile(percent) * ForkMetrics.nsPerUnit(fork) : maxNs;
    }
}
