package io.fizeau.core.tck;

/** The status of a completed TCK test. */
public enum TckTestStatus {
    /** The transport met the requirement. */
    PASSED,
    /** The transport violated the requirement. */
    FAILED,
    /** An advisory test failed. This is a warning; the transport may still be benchmarked. */
    WARNING,
    /** The transport does not declare the required guarantee, or is not available. */
    SKIPPED
}
