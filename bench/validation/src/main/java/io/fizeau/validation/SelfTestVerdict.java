package io.fizeau.validation;

/** The verdict on one expectation of a self-test. */
public enum SelfTestVerdict {
    /** The measurement is within the tolerance. */
    OK,
    /** The measurement is outside the tolerance, or failed. */
    FAILED,
    /** The measurement is outside the tolerance, and a {@link HostNoiseMeter} found enough stalls to explain that. */
    HOST_TOO_NOISY,
    /** The host lacks a requirement of the self-test, which the note names. */
    SKIPPED;

    /** Returns the text for the table. */
    String label() {
        return name().replace('_', ' ');
    }
}
