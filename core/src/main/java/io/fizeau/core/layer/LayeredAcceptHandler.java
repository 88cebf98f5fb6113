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
    private final Supplier<? extends LayeredConnection> factory;

    /**
     * Creates the handler for one listener.
     *
     * @param factory creates an unbound connection. Called on the threads that run callbacks.
     */
    public LayeredAcceptHandler(final Supplier<? extends LayeredConnection> factory) {
        this.factory = factory;
    }

    @Override
    public void onOpen(final Connection below) {
        connectionFor(below).onOpen(below);
    }

    @Override
    public Delivery onMessage(final Connection below, final DirectBuffer buffer, final int offset, final int length) {
        return connectionFor(below).onMessage(below, buffer, offset, length);
    }

    @Override
    public void onClosed(final Connection below, final CloseReason reason) {
        final LayeredConnection connection = connectionFor(below);
        // The transport may retain a closed connection. Buffers that left the budget must become unreachable.
        below.attach(null);
        connection.onClosed(below, reason);
    }

    private LayeredConnection connectionFor(final Connection below) {
        final LayeredConnection existing = (LayeredConnection) below.attachment();
        if (existing != null) {
            return existing;
        }
        final LayeredConnection created = factory.get();
        created.bind(below);
        below.attach(created);
        return created;
    }
}
