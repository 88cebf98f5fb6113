package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;

/** A connection of a {@link PollingNode}. */
public abstract class PolledConnection extends BaseConnection {
    /** The user's handler. */
    protected final ConnectionHandler handler;

    private final boolean usesInternalThread;

    /** Whether a send was rejected because the peer has disconnected. Written by the sending thread. */
    protected volatile boolean isSendRejected;

    /** Whether the handler asked for redelivery of the current message. Polling thread only. */
    protected boolean isRetrying;

    /**
     * Creates a connection.
     *
     * @param remoteAddress the listener's address.
     * @param isAccepted whether the connection is inbound.
     */
    @SuppressWarnings("this-escape") // the lifecycle only stores the reference until the node is polled
    protected PolledConnection(
            final Address remoteAddress,
            final PollingNode node,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(
                remoteAddress,
                node.threadingMode,
                node.maxMessageBytes(),
                handler,
                node.context().errors(),
                isAccepted);
        this.usesInternalThread = node.threadingMode == ThreadingMode.INTERNAL;
        this.handler = handler;
    }

    /** Delivers up to {@code limit} messages and returns the number consumed. Called by the polling thread. */
    protected abstract int receive(int limit);

    @Override
    public int poll(final int limit) {
        return usesInternalThread ? 0 : receive(limit);
    }

    @Override
    public final SendStatus flush() {
        return switch (lifecycle.state()) { // read once: it may open concurrently
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> SendStatus.ACCEPTED;
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    /**
     * Closes the connection after the peer has disconnected, once all received messages are consumed or can no longer
     * be consumed. Called by the polling thread.
     *
     * @param reason the close reason if all messages were consumed.
     */
    protected final void onPeerDisconnected(final CloseReason reason) {
        if (!isRetrying) {
            lifecycle.close(reason);
        } else if (isSendRejected) {
            // The handler is retrying a response that can never be sent.
            lifecycle.close(CloseReason.PEER_LOST);
        }
    }
}
