package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import org.jspecify.annotations.Nullable;

/** Base class for connections whose state is managed by a {@link ConnectionLifecycle}. */
public abstract class LifecycleConnection extends BaseConnection {
    private final String transportName;

    /**
     * Creates a connection.
     *
     * @param remoteAddress the peer's address, or the listener's if the peer has none.
     */
    protected LifecycleConnection(
            final String transportName,
            final Address remoteAddress,
            final ThreadingMode threadingMode,
            final int maxMessageBytes) {
        super(remoteAddress, threadingMode, maxMessageBytes);
        this.transportName = transportName;
    }

    /** Returns the lifecycle, always the same instance. */
    protected abstract ConnectionLifecycle lifecycle();

    @Override
    public final ConnectionState state() {
        return lifecycle().state();
    }

    @Override
    public final @Nullable CloseReason closeReason() {
        return lifecycle().closeReason();
    }

    @Override
    public void close() {
        lifecycle().close(CloseReason.LOCAL);
    }

    @Override
    public final String toString() {
        return transportName + " connection to " + remoteAddress().text() + ", " + state();
    }
}
