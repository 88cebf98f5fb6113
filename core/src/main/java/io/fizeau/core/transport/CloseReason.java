package io.fizeau.core.transport;

/** The reason why a {@link Connection} closed. */
public enum CloseReason {
    /** The connection or its node was closed locally. */
    LOCAL,
    /** The peer closed the connection, in an orderly way as far as the transport can detect. */
    PEER_CLOSED,
    /** The peer disappeared: it was killed, reset the connection, or was silent beyond the liveness timeout. */
    PEER_LOST,
    /** The connection never opened: there was no listener at the address, or the connect timeout expired. */
    UNREACHABLE,
    /** The peer violated the transport's protocol, for example with a message length above the limit. */
    PROTOCOL_ERROR,
    /** The handler threw an exception, or a local resource was exhausted. The error handler was notified. */
    FAILED
}
