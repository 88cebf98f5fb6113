package io.fizeau.core.error;

/** The action that the caller should take to recover from a {@link TransportException}. */
public enum RecoveryAction {
    /**
     * The failure may be transient, such as a port in {@code TIME_WAIT} or a peer that is still starting. Retry.
     */
    RETRY,
    /** The current benchmark fails. The remaining benchmarks may still run. */
    FAIL_BENCHMARK,
    /**
     * The whole run must be aborted, typically because the request is invalid: for example, an option is unknown or a
     * value is out of range. A retry cannot succeed until the request is corrected.
     */
    ABORT,
    /**
     * No action is needed. A peer was rejected or one of its messages was dropped, the listener has counted the event,
     * and other connections are not affected. An exception with this action is only passed to error handlers, never
     * thrown.
     */
    CONTINUE
}
