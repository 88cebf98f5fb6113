package io.fizeau.transports.http;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.CloseReason;

/**
 * The request/response state that the reader and writer of one connection share. They may run on different threads,
 * so the shared fields are volatile.
 */
final class HttpExchangeState {
    private final HttpOptions options;
    private final ConnectionLifecycle lifecycle;
    private volatile boolean canSendRequest = true; // written alternately by writer and reader
    private volatile boolean requiresEmptyBody; // written by the reader
    private volatile long lastTransitionNs = System.nanoTime(); // written alternately by writer and reader
    private volatile byte[] sessionId = {}; // written once by the reader
    private long pollIntervalNs; // confined to the polling thread

    HttpExchangeState(final HttpOptions options, final ConnectionLifecycle lifecycle) {
        this.options = options;
        this.lifecycle = lifecycle;
        this.pollIntervalNs = options.pollIntervalNs();
    }

    boolean canSendRequest() {
        return canSendRequest;
    }

    /**
     * Returns whether the next request must have an empty body, because the server has not consumed the previous body.
     */
    boolean requiresEmptyBody() {
        return requiresEmptyBody;
    }

    /** Stores the session ID. The reader calls this before it completes the first response. */
    void onSessionOpened(final byte[] id) {
        sessionId = id;
    }

    byte[] sessionId() {
        return sessionId;
    }

    /** Marks a request as in flight. */
    void onRequestSent() {
        canSendRequest = false;
        lastTransitionNs = System.nanoTime();
    }

    /**
     * Allows the next request after the response has been consumed.
     *
     * @param wasRequestConsumed whether the server has consumed all messages of the previous request.
     * @param hadMessages whether the response contained messages, which resets the poll interval.
     */
    void onResponseConsumed(final boolean wasRequestConsumed, final boolean hadMessages) {
        requiresEmptyBody = !wasRequestConsumed;
        lastTransitionNs = System.nanoTime();
        if (hadMessages) {
            pollIntervalNs = options.pollIntervalNs();
        }
        canSendRequest = true;
    }

    /** Returns whether an empty poll request is due. Closes the connection if the response has timed out. */
    boolean checkTimers(final long nowNs) {
        final long elapsedNs = nowNs - lastTransitionNs;
        if (canSendRequest) {
            if (elapsedNs < pollIntervalNs) {
                return false;
            }
            pollIntervalNs = Math.min(2 * pollIntervalNs, options.heartbeatIntervalNs());
            return true;
        }
        if (elapsedNs > options.livenessTimeoutNs()) {
            lifecycle.close(CloseReason.PEER_LOST);
        }
        return false;
    }
}
