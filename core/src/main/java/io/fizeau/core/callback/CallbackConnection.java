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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A base class for a connection of a callback-based library. The library's callbacks call {@link #dispatchOpen},
 * {@link #dispatchMessage} and {@link #dispatchClose}, which never block.
 *
 * <p>The handler runs in place, on the library's buffer and without a copy, whenever the {@link CallbackNode} permits it.
 * An event joins the connection's <em>backlog</em> only if it arrives outside a poll or beyond the poll's limit, if the
 * handler returns {@link io.fizeau.core.transport.Delivery#RETRY RETRY}, or if earlier events are still in the backlog.
 *
 * <p><b>Flow control.</b> {@link #pauseReading} is called when the backlog exceeds {@value #MAX_QUEUED_BYTES} bytes, and
 * {@link #resumeReading} when it has drained to half of that. A transport may declare
 * {@link io.fizeau.core.transport.Guarantee#FLOW_CONTROLLED} only if it implements both.
 *
 * <p><b>Thread safety.</b> The open event and the messages of one connection must not be dispatched concurrently. Any thread
 * may dispatch the close. All other methods follow the rules of {@link Connection}.
 */
public abstract class CallbackConnection extends BaseConnection {
    /** The size of the backlog in bytes above which reading is paused. */
    public static final int MAX_QUEUED_BYTES = 1 << 20;

    /** The estimated heap overhead of a queued message, in addition to its payload. */
    private static final int ENTRY_OVERHEAD_BYTES = 48;

    private static final Object OPEN_EVENT = new Object();

    private final CallbackNode node;
    private final Queue<Object> backlog = new ConcurrentLinkedQueue<>();
    /** Decremented only after the callback has returned, so 0 also means that no queued event is being delivered. */
    private final AtomicInteger queuedEvents = new AtomicInteger();

    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean isServiceRequested = new AtomicBoolean();
    private final MemoryAccount memoryAccount = new MemoryAccount();
    private long reservedBytes; // accessed only by the dispatching thread, as is isOverBudget
    private boolean isOverBudget;
    private boolean isInBatch; // written only by the polling thread
    private final Object flowControlLock = new Object();
    private volatile boolean isReadingPaused; // written under flowControlLock
    private final UnsafeBuffer dispatchedMessage = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer queuedMessage = new UnsafeBuffer(0, 0);

    /**
     * Creates a connection in the {@link ConnectionState#CONNECTING} state. Register it with {@link CallbackNode#add}.
     *
     * @param remoteAddress the peer's address, or the listener's if the peer has none.
     * @param handler receives the connection's callbacks.
     * @param isAccepted whether a listener accepted the connection.
     */
    protected CallbackConnection(
            final CallbackNode node,
            final Address remoteAddress,
            final int maxMessageBytes,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(
                remoteAddress,
                node.threadingMode(),
                maxMessageBytes,
                handler,
                node.context().errors(),
                isAccepted);
        this.node = node;
    }

    /** Dispatches the event that the connection has opened. */
    public final void dispatchOpen() {
        if (mayDeliverInPlace()) {
            lifecycle.open();
            node.onDeliveredInPlace();
        } else {
            enqueue(OPEN_EVENT);
        }
    }

    /**
     * Dispatches a received message. A message that precedes {@link #dispatchOpen} is discarded. If the backlog exhausts
     * the memory budget, the connection closes with {@link CloseReason#FAILED}.
     *
     * @param buffer contains the message. The caller may reuse or release it on return.
     */
    public final void dispatchMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (!tryDeliverInPlace(buffer, offset, length) && reserve(length)) {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            enqueueMessage(bytes);
        }
    }

    /**
     * Dispatches a received message, as {@link #dispatchMessage(DirectBuffer, int, int)} does.
     *
     * @param bytes the message. This connection takes ownership of the array.
     */
    public final void dispatchMessage(final byte[] bytes) {
        dispatchedMessage.wrap(bytes);
        if (!tryDeliverInPlace(dispatchedMessage, 0, bytes.length) && reserve(bytes.length)) {
            enqueueMessage(bytes);
        }
    }

    /**
     * Dispatches the event that the connection has closed. The handler receives the backlog first. Has no effect after
     * {@link #close()}.
     *
     * @param reason the close reason; {@link CloseReason#UNREACHABLE} if the connection never opened.
     */
    public final void dispatchClose(final CloseReason reason) {
        if (lifecycle.isClosed()) {
            return;
        }
        if (mayDeliverInPlace()) {
            lifecycle.close(reason);
            node.onDeliveredInPlace();
        } else {
            enqueue(reason);
        }
    }

    /**
     * Begins the messages of one read, which then share the two atomic operations of a delivery. Has no effect outside a poll. The
     * dispatching thread must call {@link #endBatch} before it returns to the event loop. Not reentrant.
     */
    protected final void beginBatch() {
        if (threadingMode() == ThreadingMode.CALLER && mayDeliverInPlace()) {
            isInBatch = lifecycle.beginDelivery();
        }
    }

    /** Ends the messages of one read, and invokes {@code onClosed} if the connection was closed meanwhile. */
    protected final void endBatch() {
        if (isInBatch) {
            isInBatch = false;
            lifecycle.endDelivery();
        }
    }

    /** Returns the number of events in the backlog. */
    public final int queuedEvents() {
        return queuedEvents.get();
    }

    /**
     * Sends a message through the library. The connection state and the message length have already been checked.
     *
     * @return the status, as specified by {@link Connection#send}.
     */
    protected abstract SendStatus write(DirectBuffer buffer, int offset, int length);

    /**
     * Closes the library's connection. This method is called once, by the closing thread, even if the library's connection
     * is already closed, and possibly during a {@link #write} or a callback. Must not block.
     */
    protected abstract void disconnect();

    /**
     * Pauses reading on this connection. Called by the dispatching thread; must not block. Messages that were already read
     * may still be dispatched. The default does nothing, so the backlog keeps growing.
     */
    protected void pauseReading() {}

    /** Resumes reading on this connection. Called by the thread that delivers the backlog; must not block. */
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
        if (threadingMode() == ThreadingMode.INTERNAL || lifecycle.isClosed()) {
            return 0;
        }
        if (queuedEvents.get() == 0) {
            return node.pollFor(this, limit, true);
        }
        final int eventCount = deliverBacklog(limit);
        // After RETRY, the library must still write, or the handler might never be able to send.
        return eventCount > 0 ? eventCount : node.pollFor(this, limit, false);
    }

    /**
     * Flushes the messages that the handler sent while it received the backlog. Called only with internal threads, on the
     * thread of {@link CallbackNode#schedule}. The default does nothing.
     */
    protected void flushCallbackSends() {}

    @Override
    protected final void release() {
        node.remove(this);
        memoryAccount.close();
        disconnect();
    }

    /** Waits for a queued event that is being delivered, and closes the connection. */
    final synchronized void closeAfterCallback() {
        close();
    }

    /** Delivers from the backlog on the node's request, and repeats the request if events remain. */
    final int serviceBacklog(final int limit) {
        isServiceRequested.set(false);
        final int eventCount = deliverBacklog(limit);
        if (queuedEvents.get() > 0) {
            requestService();
        }
        return eventCount;
    }

    final void serviceBacklogAndFlush() {
        if (serviceBacklog(Integer.MAX_VALUE) > 0) {
            flushCallbackSends();
        }
    }

    private boolean mayDeliverInPlace() {
        return queuedEvents.get() == 0 && node.mayDeliverInPlace(this);
    }

    /** Returns true if the message was consumed, or discarded because the connection is closed. */
    private boolean tryDeliverInPlace(final DirectBuffer buffer, final int offset, final int length) {
        if (lifecycle.isClosed()) {
            return true;
        }
        if (mayDeliverInPlace()
                && (isInBatch
                        ? lifecycle.deliverInBatch(buffer, offset, length)
                        : lifecycle.deliver(buffer, offset, length))) {
            node.onDeliveredInPlace();
            return true;
        }
        return false;
    }

    /** Reserves memory if a new message raises the backlog's high-water mark. Returns false if the budget is exhausted. */
    private boolean reserve(final int messageBytes) {
        final long requiredBytes = queuedBytes.get() + MemoryBudget.arrayBytes(messageBytes) + ENTRY_OVERHEAD_BYTES;
        if (requiredBytes > reservedBytes && !isOverBudget) {
            try {
                memoryAccount.reserve(requiredBytes - reservedBytes, 0);
                reservedBytes = requiredBytes;
            } catch (final MemoryBudgetExceededException e) {
                isOverBudget = true;
                node.context()
                        .errors()
                        .onError(new TransportException(
                                RecoveryAction.CONTINUE,
                                "closed the connection with " + remoteAddress().text() + ": " + e.getMessage()));
                enqueue(CloseReason.FAILED);
            }
        }
        return !isOverBudget;
    }

    private void enqueueMessage(final byte[] bytes) {
        final long totalBytes = queuedBytes.addAndGet((long) bytes.length + ENTRY_OVERHEAD_BYTES);
        enqueue(bytes);
        if (totalBytes > MAX_QUEUED_BYTES && !isReadingPaused) {
            updateFlowControl();
        }
    }

    private void enqueue(final Object event) {
        queuedEvents.incrementAndGet();
        backlog.add(event);
        requestService();
    }

    private void requestService() {
        if (!isServiceRequested.get() && isServiceRequested.compareAndSet(false, true)) {
            node.onBacklog(this);
        }
    }

    /**
     * Pauses or resumes reading. The flag is set before the backlog is read again, so either the producer sees that the
     * backlog has drained meanwhile, or the consumer sees the flag.
     */
    private void updateFlowControl() {
        synchronized (flowControlLock) {
            if (!isReadingPaused && queuedBytes.get() > MAX_QUEUED_BYTES) {
                isReadingPaused = true;
                pauseReading();
            }
            if (isReadingPaused && queuedBytes.get() <= MAX_QUEUED_BYTES / 2) {
                isReadingPaused = false;
                resumeReading();
            }
        }
    }

    private int deliverBacklog(final int limit) {
        int eventCount = 0;
        while (eventCount < limit && deliverNextEvent()) {
            eventCount++;
        }
        if (isReadingPaused && !lifecycle.isClosed()) {
            updateFlowControl();
        }
        return eventCount;
    }

    /** Delivers the event at the head of the backlog, and returns whether the event was consumed. */
    private synchronized boolean deliverNextEvent() {
        if (lifecycle.isClosed()) {
            while (backlog.poll() != null) {
                queuedEvents.decrementAndGet();
            }
            return false;
        }
        final Object event = backlog.peek();
        if (event == null) {
            return false;
        }
        if (event instanceof byte[] bytes) {
            queuedMessage.wrap(bytes);
            if (!lifecycle.deliver(queuedMessage, 0, bytes.length)) {
                return false;
            }
            queuedBytes.addAndGet(-((long) bytes.length + ENTRY_OVERHEAD_BYTES));
        } else if (event instanceof CloseReason reason) {
            lifecycle.close(reason);
        } else {
            lifecycle.open();
        }
        backlog.remove();
        queuedEvents.decrementAndGet();
        return true;
    }
}
