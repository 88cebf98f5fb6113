package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.LatencyBin;
import io.fizeau.results.metric.WarmUpMetrics;
import java.util.Arrays;
import java.util.List;

/** Computes {@link WarmUpMetrics#SPEED_UP} from the finest series of scores that an interval has. Stateless. */
final class SpeedUp {
    private SpeedUp() {}

    /**
     * Returns the factor, or NaN if the interval has a single score and nothing ran before it.
     *
     * @param timeline the latencies in chronological order; empty for a throughput.
     * @param costs JMH's time per operation in each iteration of the interval, in any unit.
     * @param previousCost that of the iteration before the interval, or NaN.
     * @param ofWarmUp the factor of the adaptive warm-up, or NaN.
     */
    static double of(
            final List<LatencyBin> timeline, final double[] costs, final double previousCost, final double ofWarmUp) {
        final double[] series = timeline.isEmpty()
                ? costs
                : timeline.stream()
                        .mapToDouble(bin -> (double) bin.sumNs() / bin.count())
                        .toArray();
        if (series.length < 2) {
            return Double.isNaN(ofWarmUp) && costs.length > 0 ? previousCost / costs[0] : ofWarmUp;
        }
        final int third = Math.max(1, series.length / 3);
        final double factor =
                lowerQuartile(series, 0, third) / lowerQuartile(series, series.length - third, series.length);
        return ofWarmUp > factor ? ofWarmUp : factor;
    }

    /** Stalls and lost packets can only raise a cost. */
    private static double lowerQuartile(final double[] values, final int fromIndex, final int toIndex) {
        final double[] sorted = Arrays.copyOfRange(values, fromIndex, toIndex);
        Arrays.sort(sorted);
        return sorted[sorted.length / 4];
    }
}
