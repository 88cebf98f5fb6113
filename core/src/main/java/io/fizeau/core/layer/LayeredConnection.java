package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Objects;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection of a layer, around one of the transport below, and at the same time the handler of that one. It passes everything on; a layer
 * overrides what it changes.
 */
public abstract class LayeredConnection implements Connection, ConnectionHandler {
    private final ConnectionHandler handler;
    private volatile @Nullable Connection below;
    private volatile @Nullable Object attachment;

    /**
     * Not bound yet.
     *
     * @param handler the user's.
     */
    protected LayeredConnection(final ConnectionHandler handler) {
        this.handler = handler;
    }

    /** {@return the user's handler} */
    protected final ConnectionHandler handler() {
        return handler;
    }

    /** Tells it which connection it is around. By whoever connected, and by the first callback, with the same value. */
    public void bind(final Connection connection) {
        below = connection;
    }

    /** {@return whether it knows which connection it is around} */
    protected final boolean isBound() {
        return below != null;
    }

    /** {@return the connection that it is around} */
    protected final Connection below() {
        return Objects.requireNonNull(below, "used before connect returned");
    }

    /**
     * {@return why a message is not taken that is too long, or that comes before or after the connection is open}
     *
     * @param state of the connection below, as it was when the message came: it may have opened since.
     */
    protected static SendStatus refused(final ConnectionState state) {
        return switch (state) {
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> SendStatus.TOO_LONG;
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        return length > maxMessageBytes() ? refused(below().state()) : below().send(buffer, offset, length);
    }

    @Override
    public SendStatus flush() {
        return below().flush();
    }

    @Override
    public SendStatus shutdownOutput() {
        return below().shutdownOutput();
    }

    @Override
    public int poll(final int limit) {
        return below().poll(limit);
    }

    @Override
    public ConnectionState state() {
        return below().state();
    }

    @Override
    public @Nullable CloseReason closeReason() {
        return below().closeReason();
    }

    @Override
    public final Driving driving() {
        return below().driving();
    }

    @Override
    public final Address remoteAddress() {
        return below().remoteAddress();
    }

    @Override
    public final void attach(final @Nullable Object user) {
        attachment = user;
    }

    @Override
    public final @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public final void close() {
        below().close();
    }

    @Override
    public void onOpen(final Connection connection) {
        bind(connection);
        handler.onOpen(this);
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        return handler.onMessage(this, buffer, offset, length);
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        bind(connection);
        handler.onClosed(this, reason);
    }

    /** The handler of a listener below: finds the layer's connection in the attachment, and makes it at the first callback. */
    public static final class Accepting implements ConnectionHandler {
        private final Supplier<? extends LayeredConnection> maker;

        /**
         * For one listener.
         *
         * @param maker makes a connection that is not bound yet. Called by the threads that run callbacks.
         */
        public Accepting(final Supplier<? extends LayeredConnection> maker) {
            this.maker = maker;
        }

        @Override
        public void onOpen(final Connection below) {
            of(below).onOpen(below);
        }

        @Override
        public Delivery onMessage(
                final Connection below, final DirectBuffer buffer, final int offset, final int length) {
            return of(below).onMessage(below, buffer, offset, length);
        }

        @Override
        public void onClosed(final Connection below, final CloseReason reason) {
            final LayeredConnection connection = of(below);
            // The transport may retain a closed connection. Buffers that left the budget must become unreachable.
            below.attach(null);
            connection.onClosed(below, reason);
        }

        private LayeredConnection of(final Connection below) {
            final LayeredConnection known = (LayeredConnection) below.attachment();
            if (known != null) {
                return known;
            }
            final LayeredConnection made = maker.get();
            made.bind(below);
            below.attach(made);
            return made;
        }
    }
}
