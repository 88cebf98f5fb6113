package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;

/**
 * Decodes the messages of one connection and delivers them to its handler without copying. Confined to the
 * delivering thread.
 */
public interface MessageReader {

    /** Returns whether the peer's connection preface is still outstanding. Always false if none is expected. */
    boolean isAwaitingPreface();

    /** Checks the peer's connection preface, and consumes it if it is {@link PrefaceStatus#VALID}. */
    PrefaceStatus readPreface(ReceiveBuffer in);

    /**
     * Delivers complete messages until one of the conditions in {@link ReadResult} applies. Exceptions from the
     * handler propagate, and the caller must then close the connection. Call only between {@link ConnectionLifecycle#beginDelivery()}
     * and {@link ConnectionLifecycle#endDelivery()}.
     *
     * @param in the received bytes; consumed messages are removed.
     * @param limit the maximum number of messages.
     * @return the number of consumed messages.
     */
    int deliver(ReceiveBuffer in, int limit);

    /** Returns why the last {@link #deliver} call stopped. */
    ReadResult lastResult();

    /**
     * Returns the number of contiguous bytes that the next delivery is known to need. The result exceeds the number of
     * readable bytes unless a message is complete, and is bounded by the maximum message length.
     *
     * @param in the received bytes, which {@link #deliver} has not found malformed.
     */
    int requiredBytes(ReceiveBuffer in);
}
