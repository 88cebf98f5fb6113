package io.fizeau.bench.protocol;

/** How client and server validate each message of a phase. */
public enum MessageCheck {
    /** Checks the length, run ID, phase and sequence number, which is cheap enough for timed phases. */
    SEQUENCE,
    /** Checks the full payload and its checksum. Used in untimed phases. */
    CONTENT
}
