package io.fizeau.results.suite;

/** How the values of a row's forks are combined into one value. */
public enum Aggregation {
    /** The geometric mean. Ratios use the same estimator, so a ratio is the quotient of two aggregated values. */
    GEOMETRIC_MEAN,
    /** The arithmetic mean, for a fraction whose forks alternate between two conditions. A median would side with one of them. */
    MEAN,
    /** The percentile of all messages. It replaces the declared aggregation of every percentile from p90 on. */
    MERGED,
    /** The median, for values that may be zero. */
    MEDIAN,
    /** The largest value. */
    MAX,
    /** The total. */
    SUM
}
