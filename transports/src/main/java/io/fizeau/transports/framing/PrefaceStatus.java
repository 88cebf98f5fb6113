package io.fizeau.transports.framing;

/** The result of checking a peer's connection preface. */
public enum PrefaceStatus {
    /** The bytes match so far, but more are needed. */
    INCOMPLETE,
    /** The peer uses the same protocol and configuration. */
    VALID,
    /** The bytes do not match. */
    INVALID
}
