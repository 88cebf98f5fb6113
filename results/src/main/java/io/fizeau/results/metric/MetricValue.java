package io.fizeau.results.metric;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The value of a metric, aggregated over forks. Immutable.
 *
 * @param value the aggregated value in the unit of the metric; NaN if no fork has a value.
 * @param forks the number, median and range of the forks' values.
 * @param isLowerBound whether the value of any fork is censored, because missing messages were recorded with the
 *     deadline as their latency, or because the fork was overloaded.
 */
public record MetricValue(Metric metric, double value, Summary forks, Uncertainty uncertainty, boolean isLowerBound) {

    private static final double NS_PER_MS = 1e6;

    /** One value does not describe forks that differ by more than this factor. */
    private static final double MAX_FORK_RATIO = 2;

    /** Aggregates the forks with the metric's {@link Aggregation}. */
    public static MetricValue of(final RowMetric rowMetric, final List<ForkResult> forks) {
        final ForkMetric reader = rowMetric.forkMetric();
        final double[] values = forks.stream().mapToDouble(reader).toArray();
        final Optional<MergedPercentile> merged = reader.merge(forks);
        return new MetricValue(
                merged.isPresent() ? rowMetric.metric().withAggregation(Aggregation.MERGED) : rowMetric.metric(),
                merged.isPresent() ? merged.get().valueNs() : aggregate(rowMetric.metric(), values),
                Summary.of(values),
                reader.uncertainty(forks),
                forks.stream().anyMatch(reader::isCensored));
    }

    /** Aggregates one value per fork. */
    public static MetricValue of(final Metric metric, final double... values) {
        return new MetricValue(metric, aggregate(metric, values), Summary.of(values), Uncertainty.NONE, false);
    }

    /** Skips values that are not finite. Uses the median instead of the geometric mean if a value is not positive. */
    private static double aggregate(final Metric metric, final double[] values) {
        final Summary summary = Summary.of(values);
        return switch (metric.aggregation()) {
            case GEOMETRIC_MEAN -> summary.min() > 0 ? RatioEstimate.geometricMean(values) : summary.median();
            case MEAN ->
                Arrays.stream(values).filter(Double::isFinite).average().orElse(Double.NaN);
            case MEDIAN -> summary.median();
            case MAX, MERGED -> summary.max();
            case SUM ->
                summary.isPresent()
                        ? Arrays.stream(values).filter(Double::isFinite).sum()
                        : Double.NaN;
        };
    }

    /** Returns a copy whose value is the given geometric mean. */
    public MetricValue withGeometricMean(final double mean) {
        return new MetricValue(
                metric.withAggregation(Aggregation.GEOMETRIC_MEAN), mean, forks, uncertainty, isLowerBound);
    }

    /** Returns a copy in ns or 1/s if the unit is one of JMH's times or rates, as a score is printed. */
    public MetricValue inCommonUnit() {
        final double nsPerOp = ForkMetrics.nsPerOp(metric.unit());
        final double factor = Double.isNaN(nsPerOp) ? ForkMetrics.opsPerSecond(metric.unit()) : nsPerOp;
        if (Double.isNaN(factor)) {
            return this;
        }
        return new MetricValue(
                Double.isNaN(nsPerOp)
                        ? Metric.higherIsBetter(metric.id(), metric.label(), "1/s")
                        : Metric.lowerIsBetter(metric.id(), metric.label(), "ns"),
                factor * value,
                new Summary(forks.count(), factor * forks.median(), factor * forks.min(), factor * forks.max()),
                uncertainty,
                isLowerBound);
    }

    /** Returns whether a comparison has raised this value to the metric's floor. */
    private boolean isRaised() {
        return value == metric.floor() && forks.max() < value;
    }

    /** Returns the value to export: the median of the forks if the value is only the floor of a ratio. */
    public double measuredValue() {
        return isRaised() ? forks.median() : value;
    }

    /** Returns whether this is a {@link MergedPercentile}. */
    public boolean isMerged() {
        return metric.aggregation() == Aggregation.MERGED;
    }

    /** Returns whether any fork has a value. */
    public boolean isPresent() {
        return forks.isPresent();
    }

    /** Returns whether the data does not support this latency. */
    public boolean isUncertain() {
        return uncertainty != Uncertainty.NONE;
    }

    /**
     * Returns the value with its unit, prefixed with {@code >=} if it is a lower bound, and with {@code ~} if it is uncertain.
     */
    public String text() {
        if (!isPresent()) {
            return NumberFormats.NONE;
        }
        if ((value == 0 || forks.max() == 0) && !metric.zeroText().isEmpty()) {
            return metric.zeroText();
        }
        final boolean isRaised = isRaised();
        final String prefix = isRaised ? "<" : isLowerBound ? ">=" : isUncertain() ? "~" : "";
        return prefix
                + switch (metric.unit()) {
                    case "ns", "ns/op" -> NumberFormats.duration(value);
                    case "ms" -> NumberFormats.duration(value * NS_PER_MS);
                    case "1/s" -> NumberFormats.count(value) + "/s";
                    case "#", "RTTs" ->
                        value == Math.rint(value) && value < 100 ? "" + Math.round(value) : NumberFormats.count(value);
                    case "fraction" -> NumberFormats.percent(value);
                    case "B" -> Math.round(value) + " B";
                    case "B/op" ->
                        (isRaised
                                        ? "1"
                                        : value < 1
                                                ? NumberFormats.bytesPerOp(value)
                                                : NumberFormats.significant(value))
                                + " B";
                    case "B/connection" -> NumberFormats.count(value) + " B";
                    case "B/B", "ratio", "" -> NumberFormats.significant(value);
                    default -> NumberFormats.significant(value) + ' ' + metric.unit();
                };
    }

    /** Returns the value, the range and the number of forks, for JSON. */
    public Fields fields() {
        return new Fields()
                .with("value", measuredValue())
                .with("min", forks.min())
                .with("max", forks.max())
                .with("forks", forks.count())
                .with("uncertain", isUncertain())
                .with("lower_bound", isLowerBound);
    }

    /** Returns the minimum and max over the forks, or an empty string for fewer than two forks. */
    public String rangeText() {
        if (forks.count() < 2) {
            return "";
        }
        return switch (metric.unit()) {
            case "ns", "ns/op" -> durationRange(1);
            case "ms" -> durationRange(NS_PER_MS);
            case "1/s" -> NumberFormats.countRange(forks);
            case "fraction" -> NumberFormats.percent(forks.min()) + '-' + NumberFormats.percent(forks.max());
            default -> NumberFormats.significant(forks.min()) + '-' + NumberFormats.significant(forks.max());
        };
    }

    /** Returns the {@link #rangeText} if the forks differ more than twofold, and otherwise an empty string. */
    public String wideRangeText() {
        return forks.max() > MAX_FORK_RATIO * Math.max(metric.floor(), forks.min()) ? rangeText() : "";
    }

    /** Returns the values of the lowest and the highest fork, each with its unit. */
    public String rangeWithUnit() {
        return of(metric, forks.min()).text() + " to " + of(metric, forks.max()).text();
    }

    /** Returns the {@link #text}, followed by the {@link #wideRangeText} if there is one. */
    public String textWithWideRange() {
        return wideRangeText().isEmpty() ? text() : text() + " (forks " + wideRangeText() + ')';
    }

    /** Formats the range in the same time unit as the value. */
    private String durationRange(final double nsPerUnit) {
        return NumberFormats.durationRange(
                new Summary(forks.count(), value * nsPerUnit, forks.min() * nsPerUnit, forks.max() * nsPerUnit));
    }
}
