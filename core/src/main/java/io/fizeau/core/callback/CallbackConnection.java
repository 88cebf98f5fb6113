package io.fizeau.core.callback;

import io.fizeau.core.address.Address;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A base class for connections that adapt a callback-based library to the polling SPI.
 *
 * <p>The library's threads only enqueue events and never block, because their event loop also serves other connections.
 * The caller's poll dequeues the events and invokes the handler. If the handler returns {@link io.fizeau.core.transport.Delivery#RETRY RETRY}, the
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
public abstract class CallbackConnection extends BaseConnection {
    /** The queue size in bytes above which reading is paused. */
    public static final int MAX_QUEUED_BYTES = 1 << 20;

    /** The estimated heap overhead of a queued message, in addition to its payload. */
    private static final int ENTRY_OVERHEAD_BYTES = 48;

    private static final Object OPEN_EVENT = new Object();

    private final Queue<Object> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedMessages = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final MemoryAccount memoryAccount = new MemoryAccount();
    private long reservedBytes; // accessed only by library threads, as is isOverBudget
    private boolean isOverBudget;
    private final Object flowControlLock = new Object();
    private volatile boolean isReadingPaused; // written under flowControlLock
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final ErrorHandler errorHandler;

    /**
     * Creates a connection in the {@link ConnectionState#CONNECTING} state.
     *
     * @param remoteAddress the peer's address, or the listener's if the peer has none.
     * @param handler receives the connection's callbacks.
     * @param errorHandler receives the exceptions that the handler throws.
     * @param isAccepted whether a listener accepted the connection.
     */
    protected CallbackConnection(
            final Address remoteAddress,
            final int maxMessageBytes,
            final ConnectionHandler handler,
            final ErrorHandler errorHandler,
            final boolean isAccepted) {
        super(remoteAddress, ThreadingMode.CALLER, maxMessageBytes, handler, errorHandler, isAccepted);
        this.errorHandler = errorHandler;
    }

    /** Enqueues the event that the connection has opened. */
    public final void enqueueOpen() {
        events.add(OPEN_EVENT);
    }

    /**
     * Enqueues a received message. A message that precedes {@link #enqueueOpen} is discarded. If the memory budget is
     * exhausted, the connection closes with {@link CloseReason#FAILED}.
     *
     * @param bytes the message. This connection takes ownership of the array.
     */
    public final void enqueueMessage(final byte[] bytes) {
        if (!lifecycle.isClosed() && reserve(bytes.length)) {
            queuedMessages.incrementAndGet();
            queuedBytes.addAndGet(bytes.length);
            events.add(bytes);
            if (queuedBytes.get() > MAX_QUEUED_BYTES && !isReadingPaused) {
                updateFlowControl();
            }
        }
    }

    /**
     * Reserves memory if the new message raises the queue's high-water mark. Returns false if the budget is exhausted.
     */
    private boolean reserve(final int messageBytes) {
        final long requiredBytes = queuedBytes.get()
                + MemoryBudget.arrayBytes(messageBytes)
                + (queuedMessages.get() + 1L) * ENTRY_OVERHEAD_BYTES;
        if (requiredBytes > reservedBytes && !isOverBudget) {
            try {
                memoryAccount.reserve(requiredBytes - reservedBytes, 0);
                reservedBytes = requiredBytes;
            } catch (final MemoryBudgetExceededException e) {
                isOverBudget = true;
                errorHandler.onError(new TransportException(
                        RecoveryAction.CONTINUE,
                        "closed the connection with " + remoteAddress().text() + ": " + e.getMessage()));
                enqueueClose(CloseReason.FAILED);
            }
        }
        return !isOverBudget;
    }

    /** Pauses or resumes reading. Producer and consumer both call this, so the check and the action share a lock. */
    private void updateFlowControl() {
        synchronized (flowControlLock) {
            final long currentQueuedBytes = queuedBytes.get();
            if (!isReadingPaused && currentQueuedBytes > MAX_QUEUED_BYTES) {
                isReadingPaused = true;
                pauseReading();
            } else if (isReadingPaused && currentQueuedBytes <= MAX_QUEUED_BYTES / 2) {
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

    /**
     * Closes the library's connection. This method is called once, from any thread, even if the library's connection is
     * already closed, and possibly during a {@link #write} or a callback. Must not block.
     */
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
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        return length > maxMessageBytes() ? SendStatus.TOO_LONG : write(buffer, offset, length);
    }

    /**
     * Does nothing, and returns {@code ACCEPTED} while the connection is open. Override it if the library buffers
     * messages until an explicit flush.
     */
    @Override
    public SendStatus flush() {
        return lifecycle.isOpen() ? SendStatus.ACCEPTED : lifecycle.notOpenStatus();
    }

    @Override
    public final int poll(final int limit) {
        if (!lifecycle.isClosed()) {
            onPoll();
            if (isReadingPaused) {
                updateFlowControl();
            }
        }
        int eventCount = 0;
        while (eventCount < limit && !events.isEmpty() && dispatchNextEvent()) {
            eventCount++;
        }
        return eventCount;
    }

    @Override
    protected final void release() {
        memoryAccount.close();
        disconnect();
    }

    /** Waits for any running callback and then closes the connection, so {@code onClosed} has completed on return. */
    final synchronized void closeAfterCallback() {
        close();
    }

    /** Dispatches the event at the head of the queue, and returns whether the event was consumed. */
    private synchronized boolean dispatchNextEvent() {
        final Object event = events.peek();
        if (event == null || lifecycle.isClosed()) {
            events.clear();
            return false;
        }
        if (event instanceof byte[] bytes) {
            if (!deliver(bytes)) {
                return false;
            }
        } else if (event instanceof CloseReason reason) {
            lifecycle.close(reason);
        } else {
            lifecycle.open();
        }
        events.poll();
        return true;
    }

    private boolean deliver(final byte[] bytes) {
        message.wrap(bytes);
        if (!lifecycle.deliver(message, 0, bytes.length)) {
            return false;
        }
        queuedMessages.decrementAndGet();
        queuedBytes.addAndGet(-bytes.length);
        return true;
    }
}
