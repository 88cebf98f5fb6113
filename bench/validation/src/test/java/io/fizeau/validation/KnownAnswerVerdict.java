package io.fizeau.validation;

/** The verdict on one {@link Expectation}. */
enum KnownAnswerVerdict {
    /** The measurement is within the tolerance. */
    OK,
    /** The measurement is outside the tolerance. */
    FAILED,
    /** The measurement is outside the tolerance, and the host was noisy enough to explain that. */
    HOST_TOO_NOISY
}
