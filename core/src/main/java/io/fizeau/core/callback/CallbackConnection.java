package io.fizeau.core.callback;

import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A base class for connections that adapt a callback-based library to the polling SPI.
 *
 * <p>The library's threads only enqueue events and never block, because their event loop also serves other connections.
 * The caller's poll dequeues the events and invokes the handler. If the handler returns {@link Delivery#RETRY}, the
 * message stays at the head of the queue.
 *
 * <p><b>Flow control.</b> {@link #pauseReading} is called when the queue exceeds {@value #MAX_QUEUED_BYTES} bytes, and
 * {@link #resumeReading} when it has drained to half of that. A transport may declare
 * {@link io.fizeau.core.transport.Guarantee#FLOW_CONTROLLED} only if it implements both. Every transport based on this
 * class declares {@link io.fizeau.core.transport.Guarantee#LIBRARY_THREADS}.
 *
 * <p><b>Thread safety.</b> The library's threads call {@link #enqueueOpen}, {@link #enqueueMessage} and {@link #enqueueClose}, never
 * concurrently for one connection. All other methods follow the rules of {@link Connection}.
 */
public abstract class CallbackConnection implements Connection {
    /** The queue size above which reading is paused. */
    public static final int MAX_QUEUED_BYTES = 1 << 20;

    private static final int QUEUE_ENTRY_BYTES = 48;
    private static final Object OPEN_EVENT = new Object();

    private final Queue<Object> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedMessages = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final MemoryAccount memory = new MemoryAccount();
    private long reservedBytes; // library threads only, as is isOverBudget
    private boolean isOverBudget;
    private final Object flowControlLock = new Object();
    private volatile boolean isReadingPaused; // written under flowControlLock
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final ConnectionHandler handler;
    private final ErrorHandler errors;
    private volatile ConnectionState state = ConnectionState.CONNECTING; // written under this monitor
    private volatile @Nullable CloseReason closeReason; // written under this monitor
    private @Nullable Object attachment; // accessed by the handler's owner

    /**
     * Creates a connection in the {@link ConnectionState#CONNECTING} state.
     *
     * @param handler receives the connection's callbacks.
     * @param errors receives the exceptions that the handler throws.
     */
    protected CallbackConnection(final ConnectionHandler handler, final ErrorHandler errors) {
        this.handler = handler;
        this.errors = errors;
    }

    /** Enqueues the event that the connection has opened. */
    public final void enqueueOpen() {
        events.add(OPEN_EVENT);
    }

    /**
     * Enqueues a received message. If the memory budget is exhausted, the connection closes with
     * {@link CloseReason#FAILED}.
     *
     * @param bytes the message. This connection takes ownership of the array.
     */
    public final void enqueueMessage(final byte[] bytes) {
        if (state != ConnectionState.CLOSED && reserve(bytes.length)) {
            queuedMessages.incrementAndGet();
            queuedBytes.addAndGet(bytes.length);
            events.add(bytes);
            if (queuedBytes.get() > MAX_QUEUED_BYTES && !isReadingPaused) {
                updateFlowControl();
            }
        }
    }

    /** Reserves the high-water mark of the queue. */
    private boolean reserve(final int messageBytes) {
        final long neededBytes = queuedBytes.get()
                + MemoryBudget.arrayBytes(messageBytes)
                + (queuedMessages.get() + 1L) * QUEUE_ENTRY_BYTES;
        if (neededBytes > reservedBytes && !isOverBudget) {
            try {
                memory.reserve(neededBytes - reservedBytes, 0);
                reservedBytes = neededBytes;
            } catch (final MemoryBudgetExceededException e) {
                isOverBudget = true;
                errors.onError(new TransportException(
                        NextStep.CONTINUE,
                        "closed the connection with " + remoteAddress().text() + ": " + e.getMessage()));
                enqueueClose(CloseReason.FAILED);
            }
        }
        return !isOverBudget;
    }

    /** Pauses or resumes reading. Producer and consumer both call this, so the check and the action share a lock. */
    private void updateFlowControl() {
        synchronized (flowControlLock) {
            final long bytes = queuedBytes.get();
            if (!isReadingPaused && bytes > MAX_QUEUED_BYTES) {
                isReadingPaused = true;
                pauseReading();
            } else if (isReadingPaused && bytes <= MAX_QUEUED_BYTES / 2) {
                isReadingPaused = false;
                resumeReading();
            }
        }
    }

    /**
     * Enqueues the event that the connection has closed. The handler receives all queued messages first. Has no effect
     * after {@link #close()}.
     *
     * @param reason the close reason; {@link CloseReason#UNREACHABLE} if the connection never opened.
     */
    public final void enqueueClose(final CloseReason reason) {
        events.add(reason);
    }

    /** Returns the number of messages that await delivery to the handler. */
    public final int queuedMessages() {
        return queuedMessages.get();
    }

    /**
     * Sends a message through the library. The connection state and the message length have already been checked.
     *
     * @return the status, as specified by {@link Connection#send}.
     */
    protected abstract SendStatus write(DirectBuffer buffer, int offset, int length);

    /** Closes the library's connection. Called once, from any thread, even if it is already closed. Must not block. */
    protected abstract void disconnect();

    /** Runs at the start of each poll. Override it if the library must be polled to receive or send. Must not block. */
    protected void onPoll() {}

    /**
     * Pauses reading on this connection. Called from a library thread; must not block. Messages that were already read
     * may still be enqueued. The default does nothing, so the queue keeps growing.
     */
    protected void pauseReading() {}

    /** Resumes reading on this connection. Called from the polling thread; must not block. */
    protected void resumeReading() {}

    @Override
    public final SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        return switch (state) {
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> length > maxMessageBytes() ? SendStatus.TOO_LONG : write(buffer, offset, length);
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    /** Reports that no messages are buffered. Override it if the library buffers messages until an explicit flush. */
    @Override
    public SendStatus flush() {
        return switch (state) {
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> SendStatus.ACCEPTED;
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    @Override
    public final int poll(final int limit) {
        if (state != ConnectionState.CLOSED) {
            onPoll();
            if (isReadingPaused) {
                updateFlowControl();
            }
        }
        int count = 0;
        while (count < limit && !events.isEmpty() && dispatchNextEvent()) {
            count++;
        }
        return count;
    }

    /** Synchronized so that a close from another thread cannot overlap a callback. */
    private synchronized boolean dispatchNextEvent() {
        final Object event = events.peek();
        if (event == null || state == ConnectionState.CLOSED) {
            events.clear();
            return false;
        }
        try {
            if (event instanceof byte[] bytes) {
                message.wrap(bytes);
                if (handler.onMessage(this, message, 0, bytes.length) == Delivery.RETRY) {
                    return false;
                }
                queuedMessages.decrementAndGet();
                queuedBytes.addAndGet(-bytes.length);
            } else if (event instanceof CloseReason reason) {
                closeWithReason(reason);
            } else {
                state = ConnectionState.OPEN;
                handler.onOpen(this);
            }
        } catch (final RuntimeException e) {
            errors.onError(e);
            closeWithReason(CloseReason.FAILED);
        }
        events.poll();
        return true;
    }

    private synchronized void closeWithReason(final CloseReason reason) {
        if (state != ConnectionState.CLOSED) {
            closeReason = reason;
            state = ConnectionState.CLOSED;
            memory.close();
            disconnect();
            handler.onClosed(this, reason);
        }
    }

    @Override
    public final ConnectionState state() {
        return state;
    }

    @Override
    public final @Nullable CloseReason closeReason() {
        return closeReason;
    }

    @Override
    public final ThreadingMode threadingMode() {
        return ThreadingMode.CALLER;
    }

    @Override
    public final void attach(final @Nullable Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public final @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public final void close() {
        closeWithReason(CloseReason.LOCAL);
    }
}
