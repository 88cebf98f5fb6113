package io.fizeau.core.error;

/** The recovery action for a {@link TransportException}. */
public enum NextStep {
    /**
     * The failure may be transient, such as a port in {@code TIME_WAIT} or a peer that is still starting. Retry.
     */
    RETRY,
    /** This run or row cannot produce a result. Others may continue. */
    FAIL_RUN,
    /** The request is invalid, such as an unknown option or a value out of range. It must be corrected first. */
    STOP,
    /**
     * No action is needed. A peer was rejected or one of its messages was dropped, the listener has counted it, and
     * other connections are not affected. Only passed to error handlers, never thrown.
     */
    CONTINUE
}
