package io.fizeau.core.connection;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The base class of a transport's connections. It implements the state, closing and the attachment, using a
 * {@link ConnectionLifecycle}, and leaves {@link #send}, {@link #flush} and {@link #poll} to the subclass. The methods
 * that this class implements are thread-safe.
 *
 * @implSpec Call {@link ConnectionLifecycle#open()} on the polling thread when the connection is established. Pass each
 *     message to {@link ConnectionLifecycle#deliver}, which costs two CAS operations. To amortise this cost over a
 *     batch, instead invoke {@link ConnectionHandler#onMessage} between {@link ConnectionLifecycle#beginDelivery()} and
 *     {@link ConnectionLifecycle#endDelivery()}, and pass any exception to {@link ConnectionLifecycle#fail}.
 */
public abstract class BaseConnection implements Connection {
    /** The state machine of this connection. */
    protected final ConnectionLifecycle lifecycle;

    private final Address remoteAddress;
    private final ThreadingMode threadingMode;
    private final int maxMessageBytes;
    private volatile @Nullable Object attachment; // written by the handler's owner

    /**
     * Creates a connection in the state {@link ConnectionState#CONNECTING}.
     *
     * @param remoteAddress the peer's address, or the listener's address if the peer has none.
     * @param errorHandler receives local failures and the exceptions that {@code handler} throws.
     * @param isAccepted whether a listener accepted the connection. If an accepted connection closes before it opens,
     *     its handler is not notified.
     */
    @SuppressWarnings("this-escape") // the lifecycle only stores the reference
    protected BaseConnection(
            final Address remoteAddress,
            final ThreadingMode threadingMode,
            final int maxMessageBytes,
            final ConnectionHandler handler,
            final ErrorHandler errorHandler,
            final boolean isAccepted) {
        this.remoteAddress = remoteAddress;
        this.threadingMode = threadingMode;
        this.maxMessageBytes = maxMessageBytes;
        this.lifecycle = new ConnectionLifecycle(this, handler, errorHandler, this::release, !isAccepted);
    }

    /**
     * Frees the connection's resources and wakes up the threads that are blocked on the connection. The closing thread
     * calls this method once. If a callback is running on the polling thread, this method may overlap that callback and
     * the subsequent {@code onClosed}; otherwise it returns before {@code onClosed} is called. Must not block.
     */
    protected abstract void release();

    @Override
    public final ConnectionState state() {
        return lifecycle.state();
    }

    @Override
    public final @Nullable CloseReason closeReason() {
        return lifecycle.closeReason();
    }

    @Override
    public final ThreadingMode threadingMode() {
        return threadingMode;
    }

    @Override
    public final int maxMessageBytes() {
        return maxMessageBytes;
    }

    @Override
    public final Address remoteAddress() {
        return remoteAddress;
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
    public void close() {
        lifecycle.close(CloseReason.LOCAL);
    }

    @Override
    public final String toString() {
        return getClass().getSimpleName() + " to " + remoteAddress.text() + ", " + state();
    }
}
