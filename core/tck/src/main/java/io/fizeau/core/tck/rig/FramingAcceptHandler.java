package io.fizeau.core.tck.rig;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.Objects;
import org.agrona.DirectBuffer;

/** A handler that wraps each accepted connection in a {@link LengthPrefixedConnection}. */
final class FramingAcceptHandler implements ConnectionHandler {
    private final ConnectionHandler handler;

    FramingAcceptHandler(final ConnectionHandler handler) {
        this.handler = handler;
    }

    @Override
    public void onOpen(final Connection connection) {
        final LengthPrefixedConnection stream = new LengthPrefixedConnection(handler);
        connection.attach(stream);
        stream.onOpen(connection);
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        return framedConnection(connection).onMessage(connection, buffer, offset, length);
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        framedConnection(connection).onClosed(connection, reason);
    }

    private static LengthPrefixedConnection framedConnection(final Connection connection) {
        return (LengthPrefixedConnection)
                Objects.requireNonNull(connection.attachment(), "a callback came before onOpen");
    }
}
