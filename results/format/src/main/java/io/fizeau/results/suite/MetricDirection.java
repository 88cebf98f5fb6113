package io.fizeau.results.suite;

/** Whether lower or higher values of a metric are better. */
public enum MetricDirection {
    /** Lower is better, as for latency or CPU time. */
    LOWER,
    /** Higher is better, as for throughput. */
    HIGHER,
    /** The metric is descriptive and never gets a verdict. */
    NEITHER;

    /** Returns the value in CSV, JSON and the store: {@code lower}, {@code higher} or {@code neither}. */
    public String label() {
        return switch (this) {
            case LOWER -> "lower";
            case HIGHER -> "higher";
            case NEITHER -> "neither";
        };
    }
}
