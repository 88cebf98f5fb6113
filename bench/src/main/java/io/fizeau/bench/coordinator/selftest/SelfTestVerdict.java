package io.fizeau.bench.coordinator.selftest;

/** The verdict on one expectation of a self-test. */
public enum SelfTestVerdict {
    /** The measurement is within the tolerance. */
    OK,
    /** The measurement is outside the tolerance, or failed. */
    FAILED,
    /** The measurement is outside the tolerance, but other load on the host can explain that. */
    UNDETERMINED,
    /** The host lacks a requirement of the self-test, which the note names. */
    SKIPPED
}
