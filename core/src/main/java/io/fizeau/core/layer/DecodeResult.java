package io.fizeau.core.layer;

/** The result of {@link Transform#decode}. */
public enum DecodeResult {
    /** An application message, which is delivered to the handler. */
    MESSAGE,
    /**
     * An invalid message, which is dropped and counted by the listener while the connection stays open. Used on
     * unreliable transports, where an unknown peer can inject a message and the network can duplicate one.
     */
    DROPPED,
    /**
     * An invalid message that cannot result from loss or duplication in the underlying transport. The connection closes
     * with {@link io.fizeau.core.transport.CloseReason#PROTOCOL_ERROR}, and the listener counts the connection as
     * rejected.
     */
    REJECTED
}
