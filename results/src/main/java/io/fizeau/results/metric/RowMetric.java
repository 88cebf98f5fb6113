package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;

/**
 * A declared metric together with the function that reads its value from a fork.
 *
 * @param forkMetric returns NaN if the fork has no value.
 */
public record RowMetric(Metric metric, ForkMetric forkMetric) {
    /** Returns the id of the metric. */
    public String id() {
        return metric.id();
    }

    /** Returns the unit of the metric. */
    public String unit() {
        return metric.unit();
    }

    /** Returns whether lower or higher values are better. */
    public MetricDirection direction() {
        return metric.better();
    }

    /** Returns the value of one fork in {@link #unit()}, or NaN if it has none or failed. */
    public double valueIn(final ForkResult fork) {
        return forkMetric.applyAsDouble(fork);
    }

    /** Returns the value to use in a ratio: at least the metric's floor. */
    public double clampForRatio(final double value) {
        return Math.max(metric.floor(), value);
    }
}
