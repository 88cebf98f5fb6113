package io.fizeau.bench.coordinator.selftest.correction;

/** The result of comparing the corrected p99 with the expected p99. */
public enum ValidationOutcome {
    /** A point value within 25% of the expected p99. */
    POINT,
    /** A range that contains the expected p99. */
    RANGE,
    /** A value below a baseline that host stalls may have inflated; neither a pass nor a failure. */
    UNDETERMINED,
    /** The fork reported no corrected latency. */
    UNCORRECTED,
    /** Any other point value or range. */
    FAILED
}
