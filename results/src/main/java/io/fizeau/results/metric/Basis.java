package io.fizeau.results.metric;

import io.fizeau.results.suite.Metrics;

/** The basis of a latency metric: raw, which includes host stalls, or stall-corrected, which excludes them. */
public enum Basis {
    /** Includes host stalls. */
    RAW("raw"),
    /** Excludes host stalls. */
    CORRECTED("stall-corrected");

    /** The sentence that states the basis in the legend of a table. */
    public static final String LEGEND = "Latencies are raw (host stalls included) unless labelled corrected.";

    private final String label;

    Basis(final String label) {
        this.label = label;
    }

    /** Returns the basis of a metric or a latency distribution, given its name. */
    public static Basis of(final String name) {
        return name.startsWith(StallMetrics.CORRECTED) || name.equals(Metrics.CORRECTED_P99_ID) ? CORRECTED : RAW;
    }

    /** Returns the name used in tables, charts and exports. */
    public String label() {
        return label;
    }
}
