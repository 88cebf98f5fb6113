package io.fizeau.plugins.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a transport without {@link io.fizeau.core.transport.Guarantee#DUPLEX}. Each dispatched message is a
 * request, and gets one response, in the order of dispatch. While it handles a request, the handler may send one message
 * in that response, or {@linkplain #deferResponse defer} it. Any other send is back-pressured.
 */
public abstract class RespondingConnection extends LoopConnection {
    // Written by the delivering thread. Any other thread only finds that it is not that thread.
    private @Nullable Thread handlingThread;
    // A request that the handler retries may already have its response.
    private boolean hasResponded;

    private @Nullable Responder resumed; // written by the sending thread

    /** Responds to one request with a message, which may be buffered until {@link #transmit}. */
    protected interface Responder {
        /** Copies the message. */
        void respond(DirectBuffer buffer, int offset, int length);
    }

    /** Creates a connection; register it with {@link LoopNode#add}. */
    protected RespondingConnection(final LoopNode node, final Address remoteAddress, final ConnectionHandler handler) {
        super(node, remoteAddress, new RequestHandler(handler), true);
    }

    /** Responds to the oldest pending request with a message, which may be buffered until {@link #transmit}. */
    protected abstract void respond(DirectBuffer buffer, int offset, int length);

    /** Removes the oldest pending request, and returns what responds to it later. */
    protected abstract Responder takeRequest();

    /** Responds to the oldest pending request without a message. No call of {@link #transmit} follows. */
    protected abstract void respondWithoutMessage();

    /** Returns whether there is room for a response. Requests wait in the backlog until there is. The default is true. */
    protected boolean canRespond() {
        return true;
    }

    @Override
    public final Runnable deferResponse() {
        hasResponded = true;
        final Responder responder = takeRequest();
        return () -> resumed = responder;
    }

    @Override
    protected final SendStatus writability() {
        return mayRespondInPlace() || (resumed != null && canRespond())
                ? SendStatus.ACCEPTED
                : SendStatus.BACK_PRESSURED;
    }

    private boolean mayRespondInPlace() {
        return handlingThread == Thread.currentThread() && !hasResponded;
    }

    @Override
    protected final void append(final DirectBuffer buffer, final int offset, final int length) {
        if (mayRespondInPlace()) {
            hasResponded = true;
            respond(buffer, offset, length);
        } else {
            Objects.requireNonNull(resumed).respond(buffer, offset, length);
            resumed = null;
        }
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
