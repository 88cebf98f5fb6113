package io.fizeau.core.layer;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * The handler of an underlying listener. It creates the layer's connection on the first callback and stores it as
 * the attachment of the underlying connection.
 */
public final class LayeredAcceptHandler implements ConnectionHandler {
    private final Supplier<? extends LayeredConnection> connectionFactory;

    /**
     * Creates the handler for one listener.
     *
     * @param connectionFactory creates an unbound connection. Called on the threads that run callbacks.
     */
    public LayeredAcceptHandler(final Supplier<? extends LayeredConnection> connectionFactory) {
        this.connectionFactory = connectionFactory;
    }

    @Override
    public void onOpen(final Connection underlying) {
        connectionFor(underlying).onOpen(underlying);
    }

    @Override
    public Delivery onMessage(
            final Connection underlying, final DirectBuffer buffer, final int offset, final int length) {
        return connectionFor(underlying).onMessage(underlying, buffer, offset, length);
    }

    @Override
    public void onClosed(final Connection underlying, final CloseReason reason) {
        final LayeredConnection connection = connectionFor(underlying);
        // The transport may retain a closed connection. Detach the layer's connection, so that its buffers, which the
        // memory budget no longer counts, can be garbage collected.
        underlying.attach(null);
        connection.onClosed(underlying, reason);
    }

    private LayeredConnection connectionFor(final Connection underlying) {
        final LayeredConnection existingConnection = (LayeredConnection) underlying.attachment();
        if (existingConnection != null) {
            return existingConnection;
        }
        final LayeredConnection newConnection = connectionFactory.get();
        newConnection.bind(underlying);
        underlying.attach(newConnection);
        return newConnection;
    }
}
