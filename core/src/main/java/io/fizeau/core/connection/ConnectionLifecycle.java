package io.fizeau.core.connection;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a connection. It orders the handler's callbacks regardless of which thread closes:
 * {@code onOpen} first, messages only while open, {@code onClosed} once and last, and never two concurrently.
 *
 * <p>The polling thread calls {@link #open()} once, and brackets each batch of messages with {@link #beginDelivery()} and
 * {@link #endDelivery()}. Any thread may call {@link #close(CloseReason)} at any time. Outside a batch the closing thread
 * invokes {@code onClosed}; during a batch, including from a callback, the polling thread invokes it at the end of the
 * batch. An empty poll incurs no cost. Exceptions from the handler go to the error handler.
 *
 * @implNote One word holds the state, the in-callback flag and the close reason, so a single CAS decides which thread
 *     invokes {@code onClosed}. See {@code ConnectionLifecycleStressTest}.
 */
public final class ConnectionLifecycle {
    private static final int CONNECTING = 0;
    private static final int OPEN = 1;
    private static final int CLOSED = 2;
    private static final int STATE_MASK = 3;
    private static final int IN_CALLBACK = 4;
    private static final int REASON_SHIFT = 4;
    private static final CloseReason[] REASONS = CloseReason.values();
    private static final VarHandle WORD;

    static {
        try {
            WORD = MethodHandles.lookup().findVarHandle(ConnectionLifecycle.class, "word", int.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Connection connection;
    private final ConnectionHandler handler;
    private final ErrorHandler errorHandler;
    private final Runnable releaseAction;
    private final boolean notifyIfNeverOpened;

    @SuppressWarnings("unused") // written through WORD by the polling thread and the closing thread
    private volatile int word;

    /**
     * Creates a lifecycle in the state {@link ConnectionState#CONNECTING}.
     *
     * @param connection the connection passed to the handler.
     * @param errorHandler receives exceptions thrown by the handler.
     * @param releaseAction frees the connection's resources and wakes up waiters. The closing thread calls it once, right
     *     after the transition to {@link ConnectionState#CLOSED}, possibly while a callback is still running on the
     *     polling thread.
     * @param notifyIfNeverOpened whether to invoke {@code onClosed} without a preceding {@code onOpen}: true for outbound
     *     connections, false for accepted ones.
     */
    public ConnectionLifecycle(
            final Connection connection,
            final ConnectionHandler handler,
            final ErrorHandler errorHandler,
            final Runnable releaseAction,
            final boolean notifyIfNeverOpened) {
        this.connection = connection;
        this.handler = handler;
        this.errorHandler = errorHandler;
        this.releaseAction = releaseAction;
        this.notifyIfNeverOpened = notifyIfNeverOpened;
    }

    /** Returns true from {@link #open()} until the first {@link #close(CloseReason)}. */
    public boolean isOpen() {
        return (word & STATE_MASK) == OPEN;
    }

    /** Returns true after the first {@link #close(CloseReason)}. */
    public boolean isClosed() {
        return (word & STATE_MASK) == CLOSED;
    }

    /** Returns the current state. */
    public ConnectionState state() {
        return switch (word & STATE_MASK) {
            case CONNECTING -> ConnectionState.CONNECTING;
            case OPEN -> ConnectionState.OPEN;
            default -> ConnectionState.CLOSED;
        };
    }

    /**
     * Returns the status of a send that found the connection not open: {@link SendStatus#CLOSED} if it is closed, otherwise
     * {@link SendStatus#NOT_CONNECTED}, even if the polling thread has opened it since.
     */
    public SendStatus notOpenStatus() {
        return isClosed() ? SendStatus.CLOSED : SendStatus.NOT_CONNECTED;
    }

    /** Returns the reason of the first close, or null if not closed. */
    public @Nullable CloseReason closeReason() {
        final int currentWord = word;
        return (currentWord & STATE_MASK) == CLOSED ? REASONS[currentWord >>> REASON_SHIFT] : null;
    }

    /**
     * Opens the connection and invokes {@code onOpen}. Called once by the polling thread.
     *
     * @return whether the connection is open afterwards.
     */
    public boolean open() {
        if (!WORD.compareAndSet(this, CONNECTING, OPEN | IN_CALLBACK)) {
            return false;
        }
        try {
            handler.onOpen(connection);
        } catch (final Throwable t) {
            fail(t);
        }
        endDelivery();
        return isOpen();
    }

    /**
     * Begins a batch of messages. Called by the polling thread; not reentrant.
     *
     * @return true if the handler may be called until {@link #endDelivery()}, false if the connection is not open.
     */
    public boolean beginDelivery() {
        return WORD.compareAndSet(this, OPEN, OPEN | IN_CALLBACK);
    }

    /** Ends a batch begun by {@link #beginDelivery()}, and invokes {@code onClosed} if the connection was closed meanwhile. */
    public void endDelivery() {
        if (!WORD.compareAndSet(this, OPEN | IN_CALLBACK, OPEN)) {
            notifyClosed();
        }
    }

    /**
     * Delivers one message as a batch of its own. Called by the polling thread. If the handler throws, the connection fails.
     *
     * @return false if the handler returned {@link Delivery#RETRY}; true if it consumed the message, or if the message was
     *     discarded because the connection is not open.
     */
    public boolean deliver(final DirectBuffer buffer, final int offset, final int length) {
        if (!beginDelivery()) {
            return true;
        }
        try {
            return deliverInBatch(buffer, offset, length);
        } finally {
            endDelivery();
        }
    }

    /** Delivers one message as {@link #deliver} does, but between {@link #beginDelivery()} and {@link #endDelivery()}, while the connection is open. */
    public boolean deliverInBatch(final DirectBuffer buffer, final int offset, final int length) {
        try {
            return handler.onMessage(connection, buffer, offset, length) == Delivery.CONSUMED;
        } catch (final Throwable t) {
            fail(t);
            return true;
        }
    }

    /**
     * Closes the connection after a local failure.
     *
     * @param failure the cause. It goes to the error handler, unless it is an exception on an already closed
     *     connection.
     */
    public void fail(final Throwable failure) {
        final boolean wasClosed = isClosed();
        close(CloseReason.FAILED);
        if (!wasClosed || failure instanceof Error) {
            errorHandler.onError(failure);
        }
    }

    /**
     * Closes the connection. Thread-safe and idempotent.
     *
     * @return true if this call closed it.
     */
    @SuppressWarnings("EnumOrdinal") // the ordinal never leaves this class
    public boolean close(final CloseReason reason) {
        int currentWord;
        do {
            currentWord = word;
            if ((currentWord & STATE_MASK) == CLOSED) {
                return false;
            }
        } while (!WORD.compareAndSet(this, currentWord, CLOSED | (reason.ordinal() << REASON_SHIFT)));
        try {
            releaseAction.run();
        } catch (final RuntimeException e) {
            errorHandler.onError(e);
        }
        // If a callback is running, the CAS in endDelivery() fails and the polling thread notifies the handler.
        final boolean shouldNotify = (currentWord & STATE_MASK) == OPEN || notifyIfNeverOpened;
        if ((currentWord & IN_CALLBACK) == 0 && shouldNotify) {
            notifyClosed();
        }
        return true;
    }

    private void notifyClosed() {
        final CloseReason reason = closeReason();
        try {
            if (reason != null) {
                handler.onClosed(connection, reason);
            }
        } catch (final Throwable t) {
            errorHandler.onError(t);
        }
    }
}
