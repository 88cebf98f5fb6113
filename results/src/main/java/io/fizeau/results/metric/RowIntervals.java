package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.Interval;
import io.fizeau.results.stats.RatioEstimate;
import java.util.List;

/** The confidence intervals of a row's absolute values. Stateless. */
public final class RowIntervals {
    private RowIntervals() {}

    /**
     * Returns the interval of a value over the row's forks. It holds only within the run, because all forks share the state
     * of the host. A lower bound, a maximum and a sum have none.
     *
     * @param value the value that the tables print.
     */
    public static Interval withinRun(final Row row, final MetricValue value) {
        if (value.isLowerBound()) {
            return Interval.NONE;
        }
        final ForkMetric reader = RowMetrics.read(row, value.metric()).forkMetric();
        final List<ForkResult> forks = row.successfulForks();
        final double[] values =
                forks.stream().mapToDouble(reader).filter(Double::isFinite).toArray();
        final double printed = value.measuredValue();
        return switch (value.metric().aggregation()) {
            case MERGED ->
                reader.merge(forks)
                        .map(merged -> new Interval(merged.lowNs(), merged.highNs()))
                        .orElse(Interval.NONE);
            case GEOMETRIC_MEAN ->
                value.forks().min() > 0
                        ? Interval.ofGeometricMean(values).times(printed / RatioEstimate.geometricMean(values))
                        : Interval.ofMedian(values);
            case MEAN -> Interval.ofMean(values);
            case MEDIAN -> Interval.ofMedian(values);
            case MAX, SUM -> Interval.NONE;
        };
    }
}
