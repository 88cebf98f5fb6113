package io.fizeau.bench.coordinator.selftest.correction;

/** The result of comparing the corrected p99 with the expected p99. */
public enum ValidationOutcome {
    /** The corrected p99 is a point estimate within 25% of the expected p99. */
    POINT,
    /** The corrected p99 is a range that contains the expected p99. */
    RANGE,
    /**
     * The corrected p99 is below a baseline that host stalls may have inflated. This is neither a pass nor a failure.
     */
    UNDETERMINED,
    /** The fork reported no corrected latency. */
    UNCORRECTED,
    /** The corrected p99 contradicts the expected p99. */
    FAILED
}
