package io.fizeau.transports.consensus;

import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.layer.RejectionReporter;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a client's connection to a cluster. It buffers each message until it is committed and the handler
 * has consumed it, so that it can be proposed again to a new leader.
 */
final class ClusterConnection extends LayeredConnection {
    private static final int SLOT_MASK = ClientSessions.WINDOW / 2 - 1;
    private static final long CLOSE_CHECK_INTERVAL_MS = 100;
    /** The estimated heap size of the message slots, without their content. */
    private static final int ESTIMATED_STATE_BYTES = 10 << 10;

    private final Cluster cluster;
    private final int maxMessageBytes;
    private final RejectionReporter rejectionReporter;
    private final MemoryAccount memoryAccount = new MemoryAccount();
    private final UnsafeBuffer[] messages = new UnsafeBuffer[SLOT_MASK + 1];
    private final int[] lengths = new int[SLOT_MASK + 1];
    private final boolean[] isCommitted = new boolean[SLOT_MASK + 1];
    private long sessionId;
    private long nextReceiveSequence;
    private long nextProposeSequence;
    private long nextDeliverSequence;
    private boolean isProposing;
    private boolean isDelivering;
    private boolean hasFailed;
    private boolean isQueuedForRedelivery;
    private volatile boolean isRejected; // written by the delivering thread
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile @Nullable CloseReason pendingCloseReason;

    ClusterConnection(
            final Cluster cluster,
            final long sessionId,
            final ClusterSettings settings,
            final ConnectionHandler handler,
            final RejectionReporter rejectionReporter) {
        super(handler);
        this.maxMessageBytes = settings.maxCommandBytes();
        this.cluster = cluster;
        this.sessionId = sessionId;
        this.rejectionReporter = rejectionReporter;
        memoryAccount.charge(ESTIMATED_STATE_BYTES);
    }

    /** Polls the whole cluster, because a commit needs the other nodes to make progress. */
    @Override
    public int poll(final int limit) {
        return cluster.poll(limit);
    }

    @Override
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        if (length > maxMessageBytes) {
            return reject(
                    connection,
                    "a command has " + length + " bytes, and the limit is " + maxMessageBytes
                            + ": use the same layers on client and server");
        }
        try {
            return onCommand(buffer, offset, length);
        } catch (final MemoryBudgetExceededException e) {
            return reject(connection, e.getMessage());
        }
    }

    private Delivery reject(final Connection connection, final @Nullable String reason) {
        isRejected = true;
        rejectionReporter.reject(connection, reason);
        return Delivery.CONSUMED;
    }

    private Delivery onCommand(final DirectBuffer buffer, final int offset, final int length) {
        if (cluster.isThreaded) {
            return awaitCommit(buffer, offset, length);
        }
        if (nextReceiveSequence - nextDeliverSequence > SLOT_MASK) {
            return Delivery.RETRY;
        }
        bufferCommand(buffer, offset, length);
        return Delivery.CONSUMED;
    }

    /** Blocks the connection's internal thread until the message is committed, and then delivers it. */
    private Delivery awaitCommit(final DirectBuffer buffer, final int offset, final int length) {
        synchronized (cluster.lock()) {
            if (nextDeliverSequence == nextReceiveSequence) {
                bufferCommand(buffer, offset, length); // otherwise this is a redelivery after RETRY
                cluster.onProgress();
            }
            while (!isCommitted[slot(nextDeliverSequence)]) {
                if (isClosed.get() || pendingCloseReason != null || cluster.isClosing()) {
                    return Delivery.CONSUMED;
                }
                try {
                    cluster.lock().wait(CLOSE_CHECK_INTERVAL_MS);
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return Delivery.CONSUMED;
                }
            }
        }
        if (handler().onMessage(this, buffer, offset, length) == Delivery.RETRY) {
            return Delivery.RETRY;
        }
        synchronized (cluster.lock()) {
            nextDeliverSequence++;
        }
        return Delivery.CONSUMED;
    }

    private void bufferCommand(final DirectBuffer buffer, final int offset, final int length) {
        cluster.reserveLogs(length);
        final int slot = slot(nextReceiveSequence);
        UnsafeBuffer message = messages[slot];
        if (message == null) {
            message = new UnsafeBuffer(new byte[0]);
            messages[slot] = message;
        }
        if (message.capacity() < length) {
            message.wrap(memoryAccount.replace(message.byteArray(), length));
        }
        message.putBytes(0, buffer, offset, length);
        lengths[slot] = length;
        isCommitted[slot] = false;
        if (cluster.trace.isPresent()) {
            cluster.trace.get().onAccepted(sessionId, nextReceiveSequence);
        }
        nextReceiveSequence++;
        requestProposal();
    }

    private void requestProposal() {
        if (!isProposing) {
            isProposing = true;
            cluster.enqueueForProposal(this);
        }
    }

    /** Proposes all undelivered commands again, because a new leader may lack them. */
    void reproposeUndelivered() {
        if (nextDeliverSequence < nextReceiveSequence) {
            nextProposeSequence = nextDeliverSequence;
            requestProposal();
        }
    }

    /** Continues in a new session. Sequences carry over, so the handler still receives each message exactly once. */
    void renewSession(final long newSessionId) {
        sessionId = newSessionId;
        reproposeUndelivered();
    }

    /** Proposes the pending commands and returns whether the leader accepted all of them. */
    boolean propose(final Replica leader) {
        while (nextProposeSequence < nextReceiveSequence && !isClosed.get()) {
            final int slot = slot(nextProposeSequence);
            final ProposalStatus status = nextProposeSequence < nextDeliverSequence || isCommitted[slot]
                    ? ProposalStatus.ACCEPTED
                    : leader.propose(sessionId, nextProposeSequence, messages[slot], 0, lengths[slot]);
            switch (status) {
                case ACCEPTED -> nextProposeSequence++;
                case SESSION_EXPIRED -> cluster.onSessionExpired(sessionId);
                default -> {
                    return false;
                }
            }
        }
        isProposing = false;
        return true;
    }

    void onCommitted(final long sequence) {
        if (sequence >= nextDeliverSequence && sequence < nextReceiveSequence) {
            final int slot = slot(sequence);
            if (!isCommitted[slot] && cluster.trace.isPresent()) {
                cluster.trace.get().onCommitted(sessionId, sequence, lengths[slot]);
            }
            isCommitted[slot] = true;
            if (cluster.isThreaded) {
                cluster.lock().notifyAll();
            } else {
                deliverCommitted();
            }
        }
    }

    /** Delivers committed messages in order and returns the number consumed. */
    int deliverCommitted() {
        if (isDelivering) {
            return 0;
        }
        isDelivering = true;
        int deliveredCount = 0;
        while (hasUndelivered() && deliverNext()) {
            nextDeliverSequence++;
            deliveredCount++;
        }
        isDelivering = false;
        if (hasUndelivered() != isQueuedForRedelivery) {
            isQueuedForRedelivery = !isQueuedForRedelivery;
            if (isQueuedForRedelivery) {
                cluster.enqueueForRedelivery(this);
            }
        }
        if (pendingCloseReason != null) {
            notifyClosedIfDrained();
        }
        return deliveredCount;
    }

    /** Returns whether a committed message awaits delivery. */
    boolean hasUndelivered() {
        return pendingCloseReason != CloseReason.LOCAL
                && nextDeliverSequence < nextReceiveSequence
                && isCommitted[slot(nextDeliverSequence)];
    }

    private boolean deliverNext() {
        final int slot = slot(nextDeliverSequence);
        try {
            return hasFailed || handler().onMessage(this, messages[slot], 0, lengths[slot]) == Delivery.CONSUMED;
        } catch (final RuntimeException | Error e) {
            hasFailed = true;
            cluster.onError(e);
            close();
            return true;
        }
    }

    /** Records the close from any thread. The polling thread notifies the handler. */
    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        pendingCloseReason = reason;
        cluster.onClientClosed(this);
    }

    /**
     * Notifies the handler of the close once all of the client's messages have been delivered. If the transport has
     * internal threads, the connection's thread has already delivered the messages.
     */
    void notifyClosedIfDrained() {
        if (pendingCloseReason == CloseReason.LOCAL
                || nextDeliverSequence == nextReceiveSequence
                || cluster.isThreaded) {
            notifyClosed();
        }
    }

    /** Notifies the handler of the close, once. */
    void notifyClosed() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        final CloseReason reason = closeReason(); // may be set before the transport has called onClosed
        cluster.remove(this, sessionId);
        memoryAccount.close();
        try {
            handler().onClosed(this, reason == null ? CloseReason.LOCAL : reason);
        } catch (final RuntimeException | Error e) {
            cluster.onError(e);
        }
    }

    @Override
    public @Nullable CloseReason closeReason() {
        final CloseReason reason = super.closeReason();
        if (isRejected && reason == CloseReason.LOCAL) {
            return CloseReason.PROTOCOL_ERROR;
        }
        return hasFailed && reason == CloseReason.LOCAL ? CloseReason.FAILED : reason;
    }

    private static int slot(final long sequence) {
        return (int) sequence & SLOT_MASK;
    }
}
