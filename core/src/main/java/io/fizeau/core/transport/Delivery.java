package io.fizeau.core.transport;

/** The action that a transport takes after {@link ConnectionHandler#onMessage} returns. */
public enum Delivery {
    /** The handler has consumed the message. The transport advances to the next one. */
    CONSUMED,
    /**
     * The handler cannot consume the message yet, for example because its response was back-pressured. The transport
     * stops reading from this connection and redelivers the message on a later poll. This lets an echo handler
     * propagate back pressure without dropping messages or deadlocking.
     */
    RETRY
}
