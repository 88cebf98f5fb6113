package io.fizeau.bench.protocol;

/** How client and server validate each message of a phase. */
public enum MessageCheck {
    /** Length, run, phase and sequence: cheap enough for timed phases. */
    SEQUENCE,
    /** The full payload and its checksum: for untimed phases. */
    CONTENT
}
