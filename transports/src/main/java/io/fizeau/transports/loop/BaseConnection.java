package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import org.jspecify.annotations.Nullable;

/** Base class for connections. Holds the remote address, the limits and the user's attachment. */
public abstract class BaseConnection implements Connection {
    private final Address remoteAddress;
    private final ThreadingMode threadingMode;
    private final int maxMessageBytes;
    private volatile @Nullable Object attachment;

    /**
     * Creates a connection.
     *
     * @param remoteAddress the peer's address, or the listener's if the peer has none.
     */
    protected BaseConnection(
            final Address remoteAddress, final ThreadingMode threadingMode, final int maxMessageBytes) {
        this.remoteAddress = remoteAddress;
        this.threadingMode = threadingMode;
        this.maxMessageBytes = maxMessageBytes;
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
}
