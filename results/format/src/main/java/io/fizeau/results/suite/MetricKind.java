package io.fizeau.results.suite;

/** What a metric describes, which determines its role in the regression gate. */
public enum MetricKind {
    /** A median, a mean or a rate. The gate passes only if it excludes a regression of this metric. */
    CENTRAL,
    /**
     * The 99th or a higher percentile, any percentile beside the score of a JMH jar, or the p50 of an open loop beside a
     * closed one.
     * It can fail the gate. A shared host rarely resolves it, so the gate waits for it only
     * if the user selects it.
     */
    TAIL,
    /** CPU time or memory. The gate treats it like a tail, and its tests are corrected as a separate family. */
    COST,
    /** One of JMH's {@code @AuxCounters}. It is tested even if its direction is unknown, and the gate requires it once that is known. */
    COUNTER
}
