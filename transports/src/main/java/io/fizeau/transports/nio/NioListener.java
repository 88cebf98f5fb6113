package io.fizeau.transports.nio;

import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.loop.BaseListener;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Accepts connections for a node. */
final class NioListener extends BaseListener implements Selectable {
    private static final int MAX_ACCEPTS_PER_POLL = 64;

    private final NioNode node;
    private final BoundSocket boundSocket;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private @Nullable SelectionKey key; // written once, before the listener is published

    private boolean isQueued; // polling thread only

    NioListener(final NioNode node, final BoundSocket boundSocket, final ConnectionHandler handler) {
        super(boundSocket.address(), node.stack.threadingMode(), handler);
        this.node = node;
        this.boundSocket = boundSocket;
    }

    void setSelectionKey(final SelectionKey selectionKey) {
        key = selectionKey;
    }

    @Override
    public int serve(final int limit) {
        int acceptedCount = 0;
        try {
            while (acceptedCount < MAX_ACCEPTS_PER_POLL) {
                final SocketChannel socket = boundSocket.channel().accept();
                if (socket == null) {
                    break;
                }
                acceptedCount++;
                onAccepted();
                node.onAccepted(socket, this);
            }
        } catch (final ClosedChannelException e) {
            // Closed by another thread: nothing more to accept.
            return acceptedCount;
        } catch (final IOException e) {
            // Usually out of file descriptors. Back off, or every select would report the pending connection again.
            node.acceptBackoff.pause(key, System.nanoTime());
            SocketErrors.report(node.context, "accept at " + address().text(), e);
        }
        return acceptedCount;
    }

    @Override
    public boolean markQueued() {
        final boolean wasQueued = isQueued;
        isQueued = true;
        return !wasQueued;
    }

    @Override
    public void clearQueued() {
        isQueued = false;
    }

    @Override
    public void close() {
        if (closeChannel()) {
            node.remove(this);
        }
    }

    /** Closes the socket and deletes its leftover files. Returns false if the listener is already closed. */
    boolean closeChannel() {
        if (!isClosed.compareAndSet(false, true)) {
            return false;
        }
        try {
            boundSocket.close();
        } catch (final IOException e) {
            SocketErrors.report(
                    node.context, "close the listener at " + address().text(), e);
        }
        return true;
    }
}
