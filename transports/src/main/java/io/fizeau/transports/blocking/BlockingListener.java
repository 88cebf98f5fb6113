package io.fizeau.transports.blocking;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.blocking.BlockingSockets.Acceptor;
import io.fizeau.transports.loop.BaseListener;
import io.fizeau.transports.loop.OwnThreads;
import io.fizeau.transports.socket.MessageProgress;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Accepts connections on a thread of its own, and gives each a thread. */
final class BlockingListener extends BaseListener {
    private static final int EXPIRY_MS = 100;
    private static final long EXPIRY_NS = TimeUnit.MILLISECONDS.toNanos(EXPIRY_MS);
    private static final long PAUSE_NS = 100_000_000;

    private final BlockingNode node;
    private final Acceptor acceptor;
    private final Set<BlockingConnection> watched = ConcurrentHashMap.newKeySet();
    private boolean hasOpening; // by the accepting thread, as the next one
    private long sweptNs = System.nanoTime();

    @Nullable
    Thread thread; // written once, before anybody else knows the listener

    BlockingListener(final BlockingNode node, final Acceptor acceptor, final ConnectionHandler handler) {
        super(acceptor.address(), Driving.OWN, handler);
        this.node = node;
        this.acceptor = acceptor;
    }

    /** Accepts until it is closed. The whole life of the accepting thread. */
    void run() {
        while (!acceptor.isClosed()) {
            try {
                final BlockingStream peer = acceptor.accept(waitMs());
                if (peer != null) {
                    onAccepted();
                    node.accepted(peer, this, watched);
                    hasOpening = true;
                }
            } catch (final IOException e) {
                onFailed(SocketErrors.failed("accept at " + address().text(), e));
            } catch (final TransportException e) {
                onFailed(e);
            } catch (final OutOfMemoryError e) {
                onFailed(SocketErrors.noMemory(
                        node.stack.transport(), "a peer at " + address().text(), e));
            }
            expire();
        }
    }

    /** The wait ends by itself only while there are peers: often for those that have yet to introduce themselves, seldom for others. */
    private int waitMs() {
        if (watched.isEmpty()) {
            return 0;
        }
        final long lookMs = TimeUnit.NANOSECONDS.toMillis(MessageProgress.lookNs(node.stack.messageTimeoutNs()));
        return hasOpening ? EXPIRY_MS : (int) Math.max(EXPIRY_MS, Math.min(lookMs, Integer.MAX_VALUE));
    }

    /** Now and then, so that a rush of peers is not gone through for each of them. */
    private void expire() {
        final long nowNs = System.nanoTime();
        if (nowNs - sweptNs >= EXPIRY_NS) {
            sweptNs = nowNs;
            watched.removeIf(connection -> connection.expire(nowNs));
            hasOpening = watched.stream().anyMatch(connection -> connection.state() == ConnectionState.CONNECTING);
        }
    }

    /** Drops a closed connection at once, because its buffers have left the budget. By any thread. */
    void forget(final BlockingConnection connection) {
        watched.remove(connection);
    }

    private void onFailed(final TransportException e) {
        if (!acceptor.isClosed()) {
            // Out of descriptors or threads, as a rule: waiting peers stay, so look away for a while.
            node.context.errors().onError(e);
            LockSupport.parkNanos(this, PAUSE_NS);
        }
    }

    @Override
    public void close() {
        try {
            acceptor.close();
        } catch (final IOException e) {
            SocketErrors.report(
                    node.context, "close the listener at " + address().text(), e);
        }
        node.forget(this);
        final Thread accepting = thread;
        if (accepting != null) {
            // As long as it is inside accept, the kernel keeps the port.
            OwnThreads.join(accepting, node.context);
        }
    }
}
