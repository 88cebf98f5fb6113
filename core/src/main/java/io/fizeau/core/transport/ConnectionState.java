package io.fizeau.core.transport;

/** The lifecycle state of a {@link Connection}. Transitions only go forward, in declaration order. */
public enum ConnectionState {
    /** The connection is not open yet. Sending returns {@link SendStatus#NOT_CONNECTED}. */
    CONNECTING,
    /** The connection can send and receive messages. */
    OPEN,
    /** The connection has closed or failed to open. Sending returns {@link SendStatus#CLOSED}. */
    CLOSED
}
