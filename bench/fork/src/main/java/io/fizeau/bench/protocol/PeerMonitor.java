package io.fizeau.bench.protocol;

import io.fizeau.core.transport.Connection;

/**
 * A liveness monitor of the server's process or thread, which a load generator checks while it waits, and to which it reports
 * delivery faults. Thread-safe.
 */
public interface PeerMonitor {
    /** A monitor without any information about the server. */
    PeerMonitor NONE = new PeerMonitor() {};

    /**
     * Returns false once the server is known to have exited. Must be cheap, because it is called many times per
     * second.
     */
    default boolean isAlive() {
        return true;
    }

    /**
     * Returns a one-line description of the server's error, or an empty string. May block for a few hundred
     * milliseconds.
     */
    default String serverError() {
        return "";
    }

    /** Receives each connection that a load generator has opened. The default does nothing. */
    default void onConnected(final Connection connection) {}

    /** Records that the transport corrupted a message, or violated its guarantees of delivery. The default does nothing. */
    default void onDeliveryFault(final String description) {}

    /** Records that the fork fails because its backlog takes too long to drain. The default does nothing. */
    default void onSaturated(final String description) {}

    /** Returns an error message with the server's error appended, if there is one. */
    default String appendServerError(final String message) {
        final String serverError = serverError();
        return serverError.isEmpty() ? message : message + "; " + serverError;
    }
}
