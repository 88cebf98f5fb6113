package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Objects;

/**
 * The declaration of a metric, shared by the benchmark that writes it and the code that reads it. Immutable.
 *
 * @param id the name for {@code --metric} and in CSV. It is the label of a JMH secondary result, unless {@link Metrics}
 *     describes the metric as derived.
 * @param label the name in sentences, such as {@code mean response time}.
 * @param unit the unit, such as {@code ns}, {@code 1/s} or {@code Mbit/s}; {@code #} for a count and {@code fraction}
 *     for a fraction.
 * @param better whether lower or higher values are better.
 * @param threshold the default equivalence margin, as a fraction greater than 0 and at most 1.
 * @param floor the value up to which smaller values are raised in a ratio, because they do not differ in practice; 0 for
 *     none.
 * @param zeroText the word that tables print for a value of 0, such as {@code never}; empty to print the number.
 */
public record Metric(
        String id,
        String label,
        String unit,
        MetricKind kind,
        MetricDirection better,
        Aggregation aggregation,
        double threshold,
        double floor,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String zeroText) {
    /** The equivalence margin of a metric that declares no other. */
    public static final double DEFAULT_THRESHOLD = 0.03;

    /** Rejects null components and a threshold that is out of range. */
    public Metric {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(label, "label");
        Objects.requireNonNull(unit, "unit");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(better, "better");
        Objects.requireNonNull(aggregation, "aggregation");
        Objects.requireNonNull(zeroText, "zeroText");
        if (!(threshold > 0 && threshold <= 1)) {
            throw new IllegalArgumentException(
                    "metric " + id + ": threshold " + threshold + " must be greater than 0 and at most 1");
        }
    }

    /** Declares a positive metric for which lower is better. */
    public static Metric lowerIsBetter(final String id, final String label, final String unit) {
        return new Metric(
                id,
                label,
                unit,
                MetricKind.CENTRAL,
                MetricDirection.LOWER,
                Aggregation.GEOMETRIC_MEAN,
                DEFAULT_THRESHOLD,
                0,
                "");
    }

    /** Declares a positive metric for which higher is better. */
    public static Metric higherIsBetter(final String id, final String label, final String unit) {
        return new Metric(
                id,
                label,
                unit,
                MetricKind.CENTRAL,
                MetricDirection.HIGHER,
                Aggregation.GEOMETRIC_MEAN,
                DEFAULT_THRESHOLD,
                0,
                "");
    }

    /** Declares a metric that is reported as the median over forks and never gets a verdict. */
    public static Metric descriptive(final String id, final String unit) {
        return new Metric(
                id,
                id,
                unit,
                MetricKind.CENTRAL,
                MetricDirection.NEITHER,
                Aggregation.MEDIAN,
                DEFAULT_THRESHOLD,
                0,
                "");
    }

    /** Returns a copy with another aggregation. */
    public Metric withAggregation(final Aggregation newAggregation) {
        return new Metric(id, label, unit, kind, better, newAggregation, threshold, floor, zeroText);
    }

    /** Returns a copy with another default threshold. */
    public Metric withThreshold(final double newThreshold) {
        return new Metric(id, label, unit, kind, better, aggregation, newThreshold, floor, zeroText);
    }

    /** Returns a copy of another kind. */
    public Metric withKind(final MetricKind newKind) {
        return new Metric(id, label, unit, newKind, better, aggregation, threshold, floor, zeroText);
    }

    /** Returns a copy with another direction. */
    public Metric withDirection(final MetricDirection direction) {
        return new Metric(id, label, unit, kind, direction, aggregation, threshold, floor, zeroText);
    }

    /** Returns a copy with another floor. */
    public Metric withFloor(final double newFloor) {
        return new Metric(id, label, unit, kind, better, aggregation, threshold, newFloor, zeroText);
    }

    /** Returns a copy whose value 0 is printed as a word. */
    public Metric withZeroText(final String text) {
        return new Metric(id, label, unit, kind, better, aggregation, threshold, floor, text);
    }
}
