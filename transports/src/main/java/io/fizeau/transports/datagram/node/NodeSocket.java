package io.fizeau.transports.datagram.node;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramOutput;
import io.fizeau.transports.datagram.session.SessionResources;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/**
 * A UDP socket and the sessions that use it. Its lock guards these sessions and their shared state. The polling thread
 * receives without the lock, and the lock is never held during a user callback, so a callback may send on or close any
 * connection.
 */
abstract class NodeSocket implements DatagramOutput {
    final DatagramNode node;
    final DatagramChannel channel;
    private final String addressText;
    private final ErrorHandler errors;
    final SessionResources resources;
    private final ReentrantLock lock = new ReentrantLock();
    private long lastTimestampNs; // guarded by lock
    private boolean isFailureReported; // guarded by lock
    boolean isQueued; // in the ready queue; polling thread only
    private volatile boolean isUnreachable; // written under lock or by the polling thread

    NodeSocket(final DatagramNode node, final DatagramChannel channel, final String addressText) {
        this.node = node;
        this.channel = channel;
        this.addressText = addressText;
        this.errors = node.context.errors();
        this.resources = SessionResources.create();
        this.lastTimestampNs = System.nanoTime();
    }

    /**
     * Receives and dispatches one datagram. Called by the polling thread without the lock.
     *
     * @param buffer the receive buffer.
     * @return false if no datagram was available.
     */
    abstract boolean receive(DatagramBuffer buffer);

    /** Closes the session of a closed connection, and the socket if it is no longer used. */
    abstract void onConnectionClosed(DatagramConnection connection);

    final void lock() {
        lock.lock();
    }

    final void unlock() {
        lock.unlock();
    }

    /** Runs an action with the lock held. May allocate, so it must not be used on the hot path. */
    final <T> T withLock(final Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    /** Returns a non-decreasing timestamp. Requires the lock. */
    final long nowNs() {
        final long nowNs = System.nanoTime();
        if (nowNs - lastTimestampNs > 0) {
            lastTimestampNs = nowNs;
        }
        return lastTimestampNs;
    }

    /** Returns whether the network reported the peer's host or port as unreachable. */
    final boolean isUnreachable() {
        return isUnreachable;
    }

    final void markUnreachable() {
        isUnreachable = true;
    }

    final void register(final Selector selector) throws ClosedChannelException {
        if (channel.isOpen() && channel.keyFor(selector) == null) {
            channel.register(selector, SelectionKey.OP_READ, this);
        }
    }

    /** Returns the backing buffer, positioned for sending the given range. */
    static ByteBuffer byteBufferOf(final DatagramBuffer buffer, final int offset, final int length) {
        return buffer.byteBuffer().limit(offset + length).position(offset);
    }

    /**
     * Handles a send or receive error. A transient error is treated as datagram loss, which the protocol recovers from.
     */
    final void onFailure(final String operation, final IOException e) {
        if (e instanceof PortUnreachableException) {
            markUnreachable();
        } else if (!(e instanceof ClosedChannelException) && channel.isOpen() && !isFailureReported) {
            isFailureReported = true;
            errors.onError(SocketErrors.operationFailed(operation + ' ' + addressText, e));
        }
    }

    final Map<String, Long> counters() {
        return withLock(() -> {
            final Map<String, Long> values =
                    new LinkedHashMap<>(resources.arqCounters().values());
            values.putAll(resources.dropCounters().values());
            return values;
        });
    }

    final void closeChannel() {
        try {
            channel.close();
        } catch (final IOException e) {
            errors.onError(SocketErrors.operationFailed("close the socket of " + addressText, e));
        }
    }
}
