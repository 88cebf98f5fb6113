package io.fizeau.transports.framing;

/** The reason why a {@link MessageReader} stopped delivering. */
public enum ReadResult {
    /** The next message is incomplete. */
    INCOMPLETE,
    /** The message limit was reached; more messages may be buffered. */
    LIMIT_REACHED,
    /** The handler asked for redelivery. The message and all later ones remain buffered. */
    RETRY,
    /** The received bytes violate the protocol. */
    MALFORMED,
    /** The connection was closed, by the handler or by another thread. */
    CLOSED
}
