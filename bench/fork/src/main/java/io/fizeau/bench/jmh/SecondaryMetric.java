package io.fizeau.bench.jmh;

import io.fizeau.results.suite.Metric;
import org.openjdk.jmh.results.AggregationPolicy;

/**
 * A scalar secondary result of an iteration.
 *
 * @param label the result's label.
 * @param value the value; NaN omits the result.
 * @param unit the unit.
 * @param aggregation the aggregation over iterations and forks.
 */
public record SecondaryMetric(String label, double value, String unit, AggregationPolicy aggregation) {
    /** Returns a count, which JMH sums over iterations. */
    public static SecondaryMetric count(final String label, final double value) {
        return new SecondaryMetric(label, value, "#", AggregationPolicy.SUM);
    }

    /** Returns a value that JMH averages over iterations. */
    public static SecondaryMetric mean(final String label, final double value, final String unit) {
        return new SecondaryMetric(label, value, unit, AggregationPolicy.AVG);
    }

    /** Returns a value of a declared metric, in its unit. JMH averages it over the iterations. */
    public static SecondaryMetric mean(final Metric metric, final double value) {
        return mean(metric.id(), value, metric.unit());
    }
}
