package io.fizeau.transports.inproc;

import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/** One side of an in-process connection. */
final class InprocConnection extends BaseConnection {
    private static final int MESSAGE_TYPE = 1;

    private final InprocNode node;
    private final InprocLink link;
    private final boolean isServer;
    private final ConnectionHandler handler;
    private final boolean usesInternalThread;
    private final OneToOneRingBuffer inbound;
    private final OneToOneRingBuffer outbound;
    private final ControlledMessageHandler onMessage = this::onMessage;
    private boolean isDelivering; // confined to the delivering thread

    /** Whether the handler asked for redelivery of the current message. Polling thread only. */
    private boolean isRetrying;

    /** Whether a send was rejected because the peer has disconnected. Written by the sending thread. */
    private volatile boolean isSendRejected;

    InprocConnection(
            final InprocNode node, final InprocLink link, final boolean isServer, final ConnectionHandler handler) {
        super(
                link.address,
                node.threadingMode(),
                node.maxMessageBytes(),
                handler,
                node.context().errors(),
                isServer);
        this.node = node;
        this.link = link;
        this.isServer = isServer;
        this.handler = handler;
        this.usesInternalThread = node.threadingMode() == ThreadingMode.INTERNAL;
        this.inbound = link.inbound(isServer);
        this.outbound = link.outbound(isServer);
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        if (length > maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        if (link.isPeerClosed(isServer)) {
            isSendRejected = true;
            return SendStatus.CLOSED;
        }
        return outbound.write(MESSAGE_TYPE, buffer, offset, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    public SendStatus flush() {
        return switch (lifecycle.state()) { // read once: it may open concurrently
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> SendStatus.ACCEPTED;
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    /**
     * Returns {@link SendStatus#CLOSED} if the peer closed before it read all messages. Otherwise the messages in the
     * ring buffer remain available to the peer.
     */
    @Override
    public SendStatus shutdownOutput() {
        return link.isPeerClosed(isServer) && outbound.size() > 0 ? SendStatus.CLOSED : flush();
    }

    @Override
    public int poll(final int limit) {
        return lifecycle.isOpen() && !usesInternalThread ? receive(limit) : 0;
    }

    /** Opens the connection. Called by the polling thread. */
    void open() {
        lifecycle.open();
    }

    /** Closes the connection because there is no listener. Called by the polling thread. */
    void closeUnreachable() {
        lifecycle.close(CloseReason.UNREACHABLE);
    }

    /** Delivers up to {@code limit} messages and returns the number consumed. Called by the polling thread. */
    int receive(final int limit) {
        // Read the flag before the ring, so that messages sent before the peer closed are not missed.
        final boolean isPeerClosed = link.isPeerClosed(isServer);
        isRetrying = false;
        int messageCount = 0;
        try {
            messageCount = inbound.controlledRead(onMessage, limit);
        } catch (final Throwable t) {
            lifecycle.fail(t);
        }
        if (isDelivering) {
            isDelivering = false;
            lifecycle.endDelivery();
        }
        // A read that stops at the wrap point returns 0, although more messages may follow at the start of the ring.
        if (isPeerClosed && messageCount == 0) {
            if (!isRetrying && inbound.size() == 0) {
                lifecycle.close(CloseReason.PEER_CLOSED);
            } else if (isRetrying && isSendRejected) {
                // The handler is retrying a response that can never be sent.
                lifecycle.close(CloseReason.PEER_LOST);
            }
        }
        return messageCount;
    }

    private ControlledMessageHandler.Action onMessage(
            final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        // Begin the delivery only at the first message, so that an empty poll writes no shared state.
        if (!isDelivering) {
            if (!lifecycle.beginDelivery()) {
                return ControlledMessageHandler.Action.ABORT;
            }
            isDelivering = true;
        }
        if (handler.onMessage(this, buffer, offset, length) != Delivery.CONSUMED) {
            isRetrying = true;
            return ControlledMessageHandler.Action.ABORT;
        }
        return lifecycle.isOpen() ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.BREAK;
    }

    @Override
    protected void release() {
        link.closeSide(isServer);
        node.remove(this);
    }
}
