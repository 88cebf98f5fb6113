package io.fizeau.transports.consensus;

import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.layer.Refusals;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The connection between a client and a group, at the group. Keeps each message until it is committed and the user's handler has taken it,
 * so that a new leader can propose it again.
 */
final class GroupConnection extends LayeredConnection {
    private static final int MASK = Sessions.WINDOW / 2 - 1;
    private static final long LOOK_MS = 100;
    /** An estimate for the slots, without their content. */
    private static final int STATE_BYTES = 10 << 10;

    private final Group group;
    private final int maxMessageBytes;
    private final Refusals refusals;
    private final MemoryAccount memory = new MemoryAccount();
    private final UnsafeBuffer[] messages = new UnsafeBuffer[MASK + 1];
    private final int[] lengths = new int[MASK + 1];
    private final boolean[] isCommitted = new boolean[MASK + 1];
    private long id; // of the current session
    private long received;
    private long proposed;
    private long delivered;
    private boolean isProposing;
    private boolean isDelivering;
    private boolean hasFailed;
    private boolean isAwaited;
    private volatile boolean isRejected; // the delivering thread
    private final AtomicBoolean isOver = new AtomicBoolean();
    private volatile @Nullable CloseReason ended;

    GroupConnection(
            final Group group,
            final long id,
            final GroupSettings settings,
            final ConnectionHandler handler,
            final Refusals refusals) {
        super(handler);
        this.maxMessageBytes = settings.maxCommandBytes();
        this.group = group;
        this.id = id;
        this.refusals = refusals;
        memory.charge(STATE_BYTES);
    }

    /** Other members and clients must be heard too, so that a message gets through. */
    @Override
    public int poll(final int limit) {
        return group.poll(limit);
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
                            + ": give both ends the same layers");
        }
        try {
            return onCommand(buffer, offset, length);
        } catch (final MemoryBudget.ExceededException e) {
            return reject(connection, e.getMessage());
        }
    }

    private Delivery reject(final Connection connection, final @Nullable String reason) {
        isRejected = true;
        refusals.refuse(connection, reason);
        return Delivery.CONSUMED;
    }

    private Delivery onCommand(final DirectBuffer buffer, final int offset, final int length) {
        if (group.isThreaded) {
            return awaitCommit(buffer, offset, length);
        }
        if (received - delivered > MASK) {
            return Delivery.RETRY;
        }
        keep(buffer, offset, length);
        return Delivery.CONSUMED;
    }

    /** On the connection's own thread, which has nothing else to do: the message is delivered here, once it is committed. */
    private Delivery awaitCommit(final DirectBuffer buffer, final int offset, final int length) {
        synchronized (group.lock()) {
            if (delivered == received) {
                keep(buffer, offset, length); // else the user has refused it before
                group.onProgress();
            }
            while (!isCommitted[slot(delivered)]) {
                if (isOver.get() || ended != null || group.isClosing()) {
                    return Delivery.CONSUMED;
                }
                try {
                    group.lock().wait(LOOK_MS);
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return Delivery.CONSUMED;
                }
            }
        }
        if (handler().onMessage(this, buffer, offset, length) == Delivery.RETRY) {
            return Delivery.RETRY;
        }
        synchronized (group.lock()) {
            delivered++;
        }
        return Delivery.CONSUMED;
    }

    private void keep(final DirectBuffer buffer, final int offset, final int length) {
        group.reserveLogs(length);
        final int slot = slot(received);
        UnsafeBuffer message = messages[slot];
        if (message == null) {
            message = new UnsafeBuffer(new byte[0]);
            messages[slot] = message;
        }
        if (message.capacity() < length) {
            message.wrap(memory.replace(message.byteArray(), length));
        }
        message.putBytes(0, buffer, offset, length);
        lengths[slot] = length;
        isCommitted[slot] = false;
        if (group.trace.isPresent()) {
            group.trace.get().onAccepted(id, received);
        }
        received++;
        requestProposal();
    }

    private void requestProposal() {
        if (!isProposing) {
            isProposing = true;
            group.add(this);
        }
    }

    /** There is a new leader, which may not have what the last one had. */
    void proposeAnew() {
        if (delivered < received) {
            proposed = delivered;
            requestProposal();
        }
    }

    /** Continues in a new session. Sequences carry over, so the handler still receives each message exactly once. */
    void renewSession(final long newId) {
        id = newId;
        proposeAnew();
    }

    /** {@return whether the leader has taken everything} */
    boolean propose(final Replica leader) {
        while (proposed < received && !isOver.get()) {
            final int slot = slot(proposed);
            final Replica.Proposal proposal = proposed < delivered || isCommitted[slot]
                    ? Replica.Proposal.TAKEN
                    : leader.propose(id, proposed, messages[slot], 0, lengths[slot]);
            switch (proposal) {
                case TAKEN -> proposed++;
                case SESSION_EXPIRED -> group.onSessionExpired(id);
                default -> {
                    return false;
                }
            }
        }
        isProposing = false;
        return true;
    }

    void onCommitted(final long sequence) {
        if (sequence >= delivered && sequence < received) {
            final int slot = slot(sequence);
            if (!isCommitted[slot] && group.trace.isPresent()) {
                group.trace.get().onCommitted(id, sequence, lengths[slot]);
            }
            isCommitted[slot] = true;
            if (group.isThreaded) {
                group.lock().notifyAll();
            } else {
                handOut();
            }
        }
    }

    /** Gives the user what is committed, in order. {@return how many messages it took} */
    int handOut() {
        if (isDelivering) {
            return 0;
        }
        isDelivering = true;
        int taken = 0;
        while (isWaiting() && isTaken()) {
            delivered++;
            taken++;
        }
        isDelivering = false;
        if (isWaiting() != isAwaited) {
            isAwaited = !isAwaited;
            if (isAwaited) {
                group.await(this);
            }
        }
        if (ended != null) {
            endIfDelivered();
        }
        return taken;
    }

    /** {@return whether there is a committed message that the user has not taken} */
    boolean isWaiting() {
        return ended != CloseReason.LOCAL && delivered < received && isCommitted[slot(delivered)];
    }

    private boolean isTaken() {
        final int slot = slot(delivered);
        try {
            return hasFailed || handler().onMessage(this, messages[slot], 0, lengths[slot]) == Delivery.CONSUMED;
        } catch (final RuntimeException | Error e) {
            hasFailed = true;
            group.onError(e);
            close();
            return true;
        }
    }

    /** By any thread. The user hears of it from the polling one. */
    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        ended = reason;
        group.onEnded(this);
    }

    /** A client may leave after its last message, which must arrive nevertheless. Its own thread, if it has one, has seen to that. */
    void endIfDelivered() {
        if (ended == CloseReason.LOCAL || delivered == received || group.isThreaded) {
            end();
        }
    }

    /** Tells the user, once. */
    void end() {
        if (!isOver.compareAndSet(false, true)) {
            return;
        }
        final CloseReason reason = closeReason(); // known before the transport has told it
        group.remove(this, id);
        memory.close();
        try {
            handler().onClosed(this, reason == null ? CloseReason.LOCAL : reason);
        } catch (final RuntimeException | Error e) {
            group.onError(e);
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
        return (int) sequence & MASK;
    }
}
