package io.fizeau.core.layer;

/** The action to take after a handshake message was received. */
public enum HandshakeAction {
    /** Send the current message and wait for the next one from the peer. */
    SEND,
    /** Send the current message, then open the connection. */
    SEND_AND_OPEN,
    /** Open the connection. */
    OPEN,
    /** Ignore the message, which is a duplicate. */
    IGNORE,
    /** Drop the message, as for {@link DecodeResult#DROPPED}. */
    DROP,
    /** Close the connection, as for {@link DecodeResult#REJECTED}. */
    REJECT
}
