package io.fizeau.results.artifact;

import java.util.Map;
import java.util.TreeMap;

/**
 * Selects one metric of one row.
 *
 * @param benchmark the benchmark as {@code Class.method}.
 * @param params the parameter values to match, which must select exactly one row.
 * @param metricName the name of the metric.
 */
record MetricSelector(String benchmark, Map<String, String> params, String metricName) {
    MetricSelector {
        params = Map.copyOf(params);
    }

    @Override
    public String toString() {
        return metricName + " of " + benchmark + " " + new TreeMap<>(params);
    }
}
