package io.fizeau.core.transport;

/**
 * The result of {@link Connection#send}, {@link Connection#flush} or {@link Connection#shutdownOutput}. A message is
 * sent only if the result is {@link #ACCEPTED}; there are no partial sends.
 */
public enum SendStatus {
    /**
     * The transport accepted the message. With {@link Guarantee#RELIABLE}, it is delivered unless the connection is
     * lost.
     */
    ACCEPTED,
    /** A buffer or window is full. Retry after polling, or after the peer has read. */
    BACK_PRESSURED,
    /** The connection is not open yet. */
    NOT_CONNECTED,
    /** The connection is permanently closed. */
    CLOSED,
    /** The message is longer than {@link Connection#maxMessageBytes()}. A retry cannot succeed. */
    TOO_LONG
}
