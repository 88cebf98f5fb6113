package io.fizeau.results.suite;

/** The direction in which a metric is better. */
public enum Direction {
    /** Lower is better, as for latency or CPU time. */
    LESS,
    /** Higher is better, as for throughput. */
    MORE,
    /** The metric is descriptive and never gets a verdict. */
    NEITHER;

    /** Returns the value in CSV, JSON and the store: {@code lower}, {@code higher} or {@code neither}. */
    public String label() {
        return switch (this) {
            case LESS -> "lower";
            case MORE -> "higher";
            case NEITHER -> "neither";
        };
    }
}
