package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SizeClass;
import java.util.Optional;

/**
 * A percentile of one latency distribution, in nanoseconds. It is uncertain if fewer than ten messages or episodes
 * (clusters of consecutive slow messages) lie beyond it. A response time is also uncertain if schedule lag is a
 * significant part of it. In a time-sliced fork, every percentile above p99 is uncertain. So is a percentile of the
 * message latencies that host stalls can determine ({@link StallRule}).
 *
 * @param latencyName the name of the distribution, such as {@code response}; {@link #CLOSED_LOOP} for the round-trip times
 *     of a closed loop.
 * @param percentileName {@code p50} to {@code p99.99}, or {@code max}.
 */
public record Percentile(String latencyName, String percentileName) implements ForkMetric {
    /** Selects the round-trip times that the benchmark recorded, or JMH's samples if it recorded none. */
    public static final String CLOSED_LOOP = "";

    /**
     * The highest reliable percentile of a time-sliced fork. The delays at slice boundaries affect more than 0.1% of
     * the messages.
     */
    public static final double MAX_SLICED_PERCENT = 99;

    private static final String RESPONSE = "response";
    private static final String SERVICE = "service";
    private static final String MAX = "max";

    /** Returns a percentile of the row's primary latency: the response time for an open loop, otherwise the RTT. */
    public static Percentile of(final Row row, final String percentileName) {
        return new Percentile(OpenLoopMetrics.isOpenLoop(row) ? RESPONSE : CLOSED_LOOP, percentileName);
    }

    @Override
    public double applyAsDouble(final ForkResult fork) {
        final double valueNs = reportedNs(fork);
        return Double.isNaN(valueNs) ? fromSamplesNs(fork) : valueNs;
    }

    @Override
    public boolean isUncertain(final ForkResult fork) {
        if (Saturation.isSaturated(fork)) {
            return false; // the queue is a single episode, but the percentile is a valid lower bound
        }
        if (isDeterminedByStalls(fork)) {
            return true;
        }
        if (percent() > MAX_SLICED_PERCENT && Slices.isSliced(fork)) {
            return !Double.isNaN(applyAsDouble(fork));
        }
        return Double.isNaN(reportedNs(fork))
                ? !Double.isNaN(fromSamplesNs(fork))
                : latencyName.equals(RESPONSE) && OpenLoopMetrics.isDistortedByScheduleLag(fork, percentileName);
    }

    @Override
    public boolean isDeterminedByStalls(final ForkResult fork) {
        final boolean isMessageLatency = latencyName.equals(CLOSED_LOOP)
                || latencyName.equals(RESPONSE)
                || latencyName.equals(SERVICE)
                || SizeClass.ofMetric(latencyName).isPresent();
        return isMessageLatency
                && !Saturation.isSaturated(fork)
                && StallRule.canDetermine(fork, percent(), applyAsDouble(fork));
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        final Optional<SizeClass> sizeClass = SizeClass.ofMetric(latencyName);
        if (sizeClass.isPresent()) {
            // Missing messages have the highest ranks.
            return ForkMetrics.count(fork, sizeClass.get().missing().id())
                            > ForkMetrics.count(fork, sizeClass.get().messages().id()) * (100 - percent()) / 100
                    || Saturation.isLatencyUnbounded(fork);
        }
        final boolean isFromIntendedTime = latencyName.equals(RESPONSE) || latencyName.equals(Metrics.RECEIVER);
        return isFromIntendedTime
                && (OpenLoopMetrics.isCensored(fork, percentileName) || Saturation.isLatencyUnbounded(fork));
    }

    double percent() {
        return percentileName.equals(MAX) ? 100 : Double.parseDouble(percentileName.substring(1));
    }

    /** Returns the percentile that the fork reported, or NaN if too few samples support it. */
    private double reportedNs(final ForkResult fork) {
        return latencyName.equals(CLOSED_LOOP)
                ? ForkMetrics.closedLoopPercentileNs(fork, percentileName)
                : ForkMetrics.mergedSecondary(fork, latencyName + ':' + percentileName);
    }

    /**
     * Computes the percentile from the samples, however few there are. Falls back to the maximum if there are no
     * samples.
     */
    private double fromSamplesNs(final ForkResult fork) {
        final double percent = percent();
        final String distributionName = latencyName.equals(CLOSED_LOOP) ? SERVICE : latencyName;
        final double maxNs = ForkMetrics.mergedSecondary(fork, distributionName + ':' + MAX);
        if (!Double.isNaN(maxNs)) {
            final Samples recordedSamples = fork.latencies().samples(distributionName);
            if (recordedSamples.count() > 0) {
                return recordedSamples.percentile(percent);
            }
        }
        final Samples samples = distributionName.equals(SERVICE) ? fork.samples() : Samples.NONE;
        if (samples.count() == 0) {
            return maxNs;
        }
        // JMH's samples include the benchmark's own clock reads, so they can exceed the recorded maximum.
        final double sampledNs = samples.percentile(percent) * ForkMetrics.nsPerUnit(fork);
        return sampledNs > maxNs ? maxNs : sampledNs;
    }
}
