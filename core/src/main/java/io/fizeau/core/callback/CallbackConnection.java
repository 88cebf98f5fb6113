package io.fizeau.core.callback;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.Driving;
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
 * A connection over a library that calls back on its own threads. These only put into a queue what has happened, and never wait: a library's
 * event loop serves other connections too. The caller's poll takes it from there and calls the handler. A message that the handler answers with
 * {@link Delivery#RETRY} stays at the head of the queue.
 *
 * <p>The queue grows while the handler does not take messages. With more than {@value #MOST_QUEUED_BYTES} bytes in it, {@link #stopReading} is
 * called, and {@link #goOnReading} when it is half empty. A library that can do this lets a transport promise {@link
 * io.fizeau.core.transport.Guarantee#FLOW_CONTROLLED}. Another one leaves the promise out. All of them promise {@link
 * io.fizeau.core.transport.Guarantee#LIBRARY_THREADS}.
 *
 * <p><b>Thread-safety.</b> {@link #opened}, {@link #received} and {@link #ended} are for the library's threads; for one connection they are called
 * one after another. All else is as {@link Connection} says.
 */
public abstract class CallbackConnection implements Connection {
    /** With more bytes in the queue, the library is to stop reading. */
    public static final int MOST_QUEUED_BYTES = 1 << 20;

    private static final int QUEUE_ENTRY_BYTES = 48;
    private static final Object OPENED = new Object();

    private final Queue<Object> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedMessages = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final MemoryAccount memory = new MemoryAccount();
    private long reservedBytes; // the library's threads, as is the next one
    private boolean isOverBudget;
    private final Object reading = new Object();
    private volatile boolean isStopped; // under reading
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final ConnectionHandler handler;
    private final ErrorHandler errors;
    private volatile ConnectionState state = ConnectionState.CONNECTING; // under the lock
    private volatile @Nullable CloseReason closeReason; // under the lock
    private @Nullable Object attachment; // the handler's owner

    /**
     * Creates one that is connecting.
     *
     * @param handler gets what happens.
     * @param errors is told of what the handler throws.
     */
    protected CallbackConnection(final ConnectionHandler handler, final ErrorHandler errors) {
        this.handler = handler;
        this.errors = errors;
    }

    /** The library says that the connection is open. */
    public final void opened() {
        events.add(OPENED);
    }

    /**
     * The library has received a message. If the memory budget is exhausted, the connection closes as {@link CloseReason#FAILED}.
     *
     * @param bytes the message, which now belongs to this connection.
     */
    public final void received(final byte[] bytes) {
        if (state != ConnectionState.CLOSED && reserve(bytes.length)) {
            queuedMessages.incrementAndGet();
            queuedBytes.addAndGet(bytes.length);
            events.add(bytes);
            if (queuedBytes.get() > MOST_QUEUED_BYTES && !isStopped) {
                controlReading();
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
            } catch (final MemoryBudget.ExceededException e) {
                isOverBudget = true;
                errors.onError(new TransportException(
                        TransportException.NextStep.GO_ON,
                        "closed the connection with " + remoteAddress().text() + ": " + e.getMessage()));
                ended(CloseReason.FAILED);
            }
        }
        return !isOverBudget;
    }

    /** One thread fills the queue and another empties it, so both decide and act under one lock. */
    private void controlReading() {
        synchronized (reading) {
            final long bytes = queuedBytes.get();
            if (!isStopped && bytes > MOST_QUEUED_BYTES) {
                isStopped = true;
                stopReading();
            } else if (isStopped && bytes <= MOST_QUEUED_BYTES / 2) {
                isStopped = false;
                goOnReading();
            }
        }
    }

    /**
     * The library says that the connection has ended. The handler gets all messages first. Allowed also after {@link #close()}, when it does
     * nothing.
     *
     * @param reason why; of a connection that never opened {@link CloseReason#UNREACHABLE}.
     */
    public final void ended(final CloseReason reason) {
        events.add(reason);
    }

    /** How many messages wait for the handler. */
    public final int queuedMessages() {
        return queuedMessages.get();
    }

    /**
     * Sends a message by the library.
     *
     * @return as {@link Connection#send}, which has checked that the connection is open and the message not too long.
     */
    protected abstract SendStatus write(DirectBuffer buffer, int offset, int length);

    /** Ends the library's connection. Called once, by any thread, also if the library has ended it already. Must not wait. */
    protected abstract void disconnect();

    /**
     * Called by each poll before it delivers. A library that has to be asked for messages, or reminded to send, is asked here; by default
     * nothing happens. Does not wait.
     */
    protected void onPoll() {}

    /**
     * Has the library read no more for this connection. By default nothing happens, and the queue grows. Called by a thread of the library;
     * must not wait. Messages that it has read already may still come.
     */
    protected void stopReading() {}

    /** Has the library read again. Called by the polling thread; must not wait. */
    protected void goOnReading() {}

    @Override
    public final SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        return switch (state) {
            case CONNECTING -> SendStatus.NOT_CONNECTED;
            case OPEN -> length > maxMessageBytes() ? SendStatus.TOO_LONG : write(buffer, offset, length);
            case CLOSED -> SendStatus.CLOSED;
        };
    }

    /** Says that everything has left. To be overridden if the library keeps messages until it is told to send them. */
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
            if (isStopped) {
                controlReading();
            }
        }
        int count = 0;
        while (count < limit && !events.isEmpty() && takeOne()) {
            count++;
        }
        return count;
    }

    /** Callbacks of a connection never overlap, though another thread may close it: hence the lock. */
    private synchronized boolean takeOne() {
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
                finish(reason);
            } else {
                state = ConnectionState.OPEN;
                handler.onOpen(this);
            }
        } catch (final RuntimeException e) {
            errors.onError(e);
            finish(CloseReason.FAILED);
        }
        events.poll();
        return true;
    }

    private synchronized void finish(final CloseReason reason) {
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
    public final Driving driving() {
        return Driving.CALLER;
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
        finish(CloseReason.LOCAL);
    }
}
