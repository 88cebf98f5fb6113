package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.AcceptedSessionHandler;
import io.fizeau.transports.datagram.session.DatagramSession;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link DatagramSession} to the connection SPI. Session callbacks arrive with the socket lock held; the lock
 * is released while the user's handler runs. The mutable boolean fields are confined to the polling thread.
 */
final class DatagramConnection extends BaseConnection implements AcceptedSessionHandler {
    private final DatagramNode node;
    private final DatagramLoop loop;
    final NodeSocket socket;
    private final ConnectionHandler handler;
    private final boolean hasInternalThread;
    private final boolean shouldFlushAfterCallbacks;
    private final AtomicLong nextDeadlineNs =
            new AtomicLong(ReliabilityProtocol.NEVER); // written under the lock, read by the polling thread
    private @Nullable DatagramSession session; // written once, before this connection is published
    private boolean isFlushPending;
    boolean isDirty; // queued in the loop for processPending
    boolean isDeliveryPending; // queued in the loop for redelivery

    DatagramConnection(
            final DatagramNode node,
            final NodeSocket socket,
            final HostPort remoteAddress,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(
                remoteAddress,
                node.threadingMode,
                node.options.session().maxMessageBytes(),
                handler,
                node.context.errors(),
                isAccepted);
        this.node = node;
        this.loop = node.loop;
        this.socket = socket;
        this.handler = handler;
        this.hasInternalThread = node.threadingMode == ThreadingMode.INTERNAL;
        this.shouldFlushAfterCallbacks =
                hasInternalThread && node.options.session().isBatched();
    }

    @Override
    public void onSession(final DatagramSession newSession) {
        session = newSession;
        if (!node.add(this)) {
            lifecycle.close(CloseReason.LOCAL); // the node was closed by another thread
        }
    }

    DatagramSession session() {
        return Objects.requireNonNull(session, "before onSession");
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        if (shouldFlushAfterCallbacks && loop.isPollingThread()) {
            isFlushPending = true;
            loop.markDirty(this);
        }
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            final SendStatus status = session().send(buffer, offset, length, nowNs);
            updateDeadline(nowNs);
            return status;
        } finally {
            socket.unlock();
        }
    }

    @Override
    public SendStatus flush() {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            final SendStatus status = session().flush(nowNs);
            updateDeadline(nowNs);
            return status;
        } finally {
            socket.unlock();
        }
    }

    @Override
    public SendStatus shutdownOutput() {
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            final SendStatus status = session().shutdownOutput(nowNs);
            updateDeadline(nowNs);
            return status;
        } finally {
            socket.unlock();
        }
    }

    @Override
    public int poll(final int limit) {
        return hasInternalThread || !lifecycle.isOpen() ? 0 : loop.pollConnection(this, limit);
    }

    /** Schedules follow-up work after a received datagram. Called by the polling thread with the lock held. */
    void onDatagramReceived(final long nowNs) {
        final long deadlineNs = deadlineNs(nowNs);
        nextDeadlineNs.set(deadlineNs);
        if (Deadlines.isDue(deadlineNs, nowNs)) {
            loop.markDirty(this);
        } else {
            loop.scheduleAt(deadlineNs);
        }
        if (session().hasUndelivered()) {
            loop.scheduleRedelivery(this);
        }
    }

    /** Redelivers pending messages. Called by the polling thread. */
    void deliver() {
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            session().deliver(nowNs);
            onDatagramReceived(nowNs);
        } finally {
            socket.unlock();
        }
    }

    /** Runs a pending flush and expired timers. Called by the polling thread. */
    void processPending() {
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            if (isFlushPending) {
                isFlushPending = false;
                session().flush(nowNs); // the session sends any remainder later
            }
            if (socket.isUnreachable()) {
                session().onUnreachable();
            }
            final long deadlineNs = session().deadlineNs();
            if (Deadlines.isDue(deadlineNs, nowNs)) {
                session().onTimer(nowNs);
            }
            updateDeadline(nowNs);
        } finally {
            socket.unlock();
        }
    }

    /** Returns whether the deadline has expired. Called by the polling thread. */
    boolean isDue(final long nowNs) {
        return Deadlines.isDue(nextDeadlineNs.getAcquire(), nowNs);
    }

    /** Registers this connection's deadline with the loop. */
    void scheduleDeadline() {
        loop.scheduleAt(nextDeadlineNs.getAcquire());
    }

    private long deadlineNs(final long nowNs) {
        final long deadlineNs = session().deadlineNs();
        return deadlineNs != ReliabilityProtocol.NEVER && socket.isUnreachable() ? nowNs : deadlineNs;
    }

    /** Publishes the session's next deadline. Requires the lock. */
    void updateDeadline(final long nowNs) {
        final long deadlineNs = deadlineNs(nowNs);
        nextDeadlineNs.set(deadlineNs);
        loop.scheduleAt(deadlineNs);
    }

    @Override
    public void onOpen() {
        runUnlocked(lifecycle::open);
    }

    @Override
    public boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!loop.canDeliver(this)) {
            return false;
        }
        socket.unlock();
        try {
            return dispatch(buffer, offset, length);
        } finally {
            socket.lock();
        }
    }

    private boolean dispatch(final DirectBuffer buffer, final int offset, final int length) {
        if (!lifecycle.beginDelivery()) {
            return false;
        }
        boolean isConsumed = false;
        try {
            isConsumed = handler.onMessage(this, buffer, offset, length) == Delivery.CONSUMED;
        } catch (final Throwable t) {
            lifecycle.fail(t);
        }
        lifecycle.endDelivery();
        if (isConsumed) {
            loop.onDelivered();
        }
        return isConsumed;
    }

    @Override
    public void onClosed(final CloseReason reason) {
        runUnlocked(() -> lifecycle.close(reason));
    }

    private void runUnlocked(final Runnable callback) {
        socket.unlock();
        try {
            callback.run();
        } finally {
            socket.lock();
        }
    }

    @Override
    protected void release() {
        socket.onConnectionClosed(this);
        node.remove(this);
    }
}
