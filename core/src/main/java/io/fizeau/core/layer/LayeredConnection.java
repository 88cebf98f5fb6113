package io.fizeau.core.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A base class for the connections of a layer. It wraps an underlying connection and is also that connection's handler.
 * All methods delegate, so a layer overrides only those that it changes.
 */
public abstract class LayeredConnection implements Connection, ConnectionHandler {
    private final ConnectionHandler handler;
    private volatile @Nullable Connection underlying;
    private volatile @Nullable Object attachment;

    /**
     * Creates an unbound connection.
     *
     * @param handler the application's handler.
     */
    protected LayeredConnection(final ConnectionHandler handler) {
        this.handler = handler;
    }

    /** Returns the application's handler. */
    protected final ConnectionHandler handler() {
        return handler;
    }

    /**
     * Sets the underlying connection. Both the connecting thread and the first callback call this, with the same value.
     */
    public void bind(final Connection connection) {
        underlying = connection;
    }

    /** Returns whether the underlying connection has been set. */
    protected final boolean isBound() {
        return underlying != null;
    }

    /** Returns the underlying connection. */
    protected final Connection underlying() {
        return Objects.requireNonNull(underlying, "used before connect returned");
    }

    /**
     * Returns the status for a message that is too long or is sent while the connection is not open.
     *
     * @param state the state of the underlying connection when the message was offered. The connection may have opened
     *     since then.
     */
    protected static SendStatus rejectionStatus(final ConnectionState state) {
        return switch (state) {
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> SendStatus.TOO_LONG;
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        return length > maxMessageBytes()
                ? rejectionStatus(underlying().state())
                : underlying().send(buffer, offset, length);
    }

    @Override
    public final Runnable deferResponse() {
        return underlying().deferResponse();
    }

    @Override
    public SendStatus flush() {
        return underlying().flush();
    }

    @Override
    public SendStatus shutdownOutput() {
        return underlying().shutdownOutput();
    }

    @Override
    public int poll(final int limit) {
        return underlying().poll(limit);
    }

    @Override
    public ConnectionState state() {
        return underlying().state();
    }

    @Override
    public @Nullable CloseReason closeReason() {
        return underlying().closeReason();
    }

    @Override
    public final ThreadingMode threadingMode() {
        return underlying().threadingMode();
    }

    @Override
    public final Address remoteAddress() {
        return underlying().remoteAddress();
    }

    @Override
    public final void attach(final @Nullable Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public final @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public final void close() {
        underlying().close();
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

    @Override
    public Map<String, Long> counters() {
        return underlying().counters();
    }
}
