package io.fizeau.core.transport;

import org.agrona.DirectBuffer;

/**
 * The callbacks through which a transport delivers messages and lifecycle events.
 *
 * <p><b>Ordering.</b> The callbacks of one connection never run concurrently. {@link #onOpen} is called first, unless
 * the connection fails to open, then {@link #onMessage} for each message, and finally {@link #onClosed}, exactly once.
 *
 * <p><b>Threading.</b> Callbacks run on the thread that drives the connection. After a local close, {@link #onClosed}
 * may run on the closing thread. If a callback closes the connection, {@link #onClosed} may run before that callback
 * returns.
 *
 * <p><b>Restrictions.</b> A callback may send on its connection and may close it. It must not block, poll, or close the
 * node. It should return quickly, because its run time is part of every measured latency.
 *
 * <p><b>Errors.</b> If a callback throws, the exception is passed to the node's error handler and the connection closes
 * with {@link CloseReason#FAILED}. Other connections are not affected.
 *
 * <p>A transport may discard an exception from {@code onOpen} or {@code onMessage} if the connection is already closed,
 * because the close is the likely cause.
 */
@FunctionalInterface
public interface ConnectionHandler {
    /**
     * Handles a received message.
     *
     * @param connection the connection that received the message, on which a response can be sent.
     * @param buffer the buffer that contains the message. It is read-only and valid only until this method returns.
     * @param offset the index of the message's first byte.
     * @param length the message length in bytes, which may be 0.
     * @return {@link Delivery#CONSUMED}, or {@link Delivery#RETRY} to have the same message redelivered by a later
     *     poll, ahead of all other messages of this connection.
     */
    Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length);

    /** Signals that the connection is open and can send. Does nothing by default. */
    default void onOpen(final Connection connection) {}

    /**
     * Signals that the connection has closed or failed to open. Called exactly once per connection. Does nothing by
     * default.
     *
     * @param connection the connection, on which {@link Connection#send} now returns {@link SendStatus#CLOSED}.
     * @param reason the cause of the close.
     */
    default void onClosed(final Connection connection, final CloseReason reason) {}
}
