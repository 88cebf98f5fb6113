package io.fizeau.plugins.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a transport without {@link io.fizeau.core.transport.Guarantee#DUPLEX}. Each dispatched message is a
 * request, and gets one response, in the order of dispatch. While it handles a request, the handler may send one message
 * in that response. Any other send is back-pressured.
 */
public abstract class RespondingConnection extends LoopConnection {
    // Written by the delivering thread. Any other thread only finds that it is not that thread.
    private @Nullable Thread handlingThread;
    // A request that the handler retries may already have its response.
    private boolean hasResponded;

    /** Creates a connection; register it with {@link LoopNode#add}. */
    protected RespondingConnection(final LoopNode node, final Address remoteAddress, final ConnectionHandler handler) {
        super(node, remoteAddress, new RequestHandler(handler), true);
    }

    /** Responds to the oldest pending request with a message, which may be buffered until {@link #transmit}. */
    protected abstract void respond(DirectBuffer buffer, int offset, int length);

    /** Responds to the oldest pending request without a message. No call of {@link #transmit} follows. */
    protected abstract void respondWithoutMessage();

    /** Returns whether there is room for a response. Requests wait in the backlog until there is. The default is true. */
    protected boolean canRespond() {
        return true;
    }

    @Override
    protected final SendStatus writability() {
        return handlingThread == Thread.currentThread() && !hasResponded
                ? SendStatus.ACCEPTED
                : SendStatus.BACK_PRESSURED;
    }

    @Override
    protected final void append(final DirectBuffer buffer, final int offset, final int length) {
        hasResponded = true;
        respond(buffer, offset, length);
    }

    @Override
    protected final SendStatus halfClose() {
        return flush();
    }

    private Delivery handle(
            final ConnectionHandler handler, final DirectBuffer buffer, final int offset, final int length) {
        if (!canRespond()) {
            return Delivery.RETRY;
        }
        handlingThread = Thread.currentThread();
        final Delivery delivery = handler.onMessage(this, buffer, offset, length);
        handlingThread = null;
        if (delivery == Delivery.CONSUMED) {
            if (!hasResponded) {
                respondWithoutMessage();
            }
            hasResponded = false;
        }
        return delivery;
    }

    /** Associates each delivery with its response. */
    private record RequestHandler(ConnectionHandler handler) implements ConnectionHandler {
        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return ((RespondingConnection) connection).handle(handler, buffer, offset, length);
        }

        @Override
        public void onOpen(final Connection connection) {
            handler.onOpen(connection);
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            handler.onClosed(connection, reason);
        }
    }
}
