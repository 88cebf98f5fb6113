package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.framing.FrameReader;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReadResult;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a session: the unconsumed messages of the current request and the outgoing messages for the next
 * response. Non-volatile fields are confined to the thread that handles the current request.
 */
final class HttpServerSession extends BaseConnection {
    private final HttpSessionRegistry sessions;
    private final HttpOptions options;
    private final String id;
    private final FrameReader reader;
    private final ResponseBuffer responseBuffer;
    final MemoryAccount memory = new MemoryAccount();
    private final ReceiveBuffer in = ReceiveBuffer.onHeap(0).budgeted();
    private final BufferTrimmer trimmer =
            new BufferTrimmer(); // this and the next field are confined to the request thread
    private int requestBytes;
    private final AtomicBoolean isRequestActive = new AtomicBoolean();
    private volatile long lastActivityNs; // this and the next field are written by the request thread
    private volatile boolean hasUnacknowledged; // the peer may not have consumed the last response's messages yet

    HttpServerSession(
            final HttpSessionRegistry sessions,
            final HttpOptions options,
            final String id,
            final Address remote,
            final ConnectionHandler handler) {
        super(remote, ThreadingMode.INTERNAL, options.maxMessageBytes(), handler, sessions.context.errors(), true);
        this.sessions = sessions;
        this.options = options;
        this.id = id;
        this.reader = new FrameReader(this, handler, lifecycle, options.maxMessageBytes());
        this.responseBuffer = new ResponseBuffer(options.maxBodyBytes());
        this.lastActivityNs = System.nanoTime();
    }

    String id() {
        return id;
    }

    boolean open() {
        return lifecycle.open();
    }

    /** Begins a request, or returns false if another request of this session is in flight. */
    boolean beginRequest() {
        lastActivityNs = System.nanoTime();
        final boolean isAcquired = isRequestActive.compareAndSet(false, true);
        if (isAcquired) {
            hasUnacknowledged = false;
        }
        return isAcquired;
    }

    /** Returns the buffer of unconsumed bytes, to which a request body is appended. */
    ReceiveBuffer in() {
        return in;
    }

    /**
     * Delivers the buffered messages.
     *
     * @return the response status; 0 if the handler asked for redelivery and no outgoing messages are pending; -1 if
     *     the body is malformed.
     */
    int deliver() {
        requestBytes = Math.max(requestBytes, in.available());
        if (in.available() > 0 && lifecycle.beginDelivery()) {
            try {
                reader.deliver(in, Integer.MAX_VALUE);
            } catch (final Throwable t) {
                lifecycle.fail(t);
            }
            lifecycle.endDelivery();
        }
        if (!lifecycle.isOpen()) {
            return HttpSessionProtocol.GONE;
        }
        if (in.available() == 0) {
            return HttpSessionProtocol.OK;
        }
        if (reader.lastResult() == ReadResult.RETRY) {
            return responseBuffer.isEmpty() ? 0 : HttpSessionProtocol.NOT_CONSUMED;
        }
        return -1;
    }

    /** Runs the task once the previous response has been written, or immediately if no response is in flight. */
    void afterResponseWritten(final Runnable task) {
        responseBuffer.afterResponseWritten(task);
    }

    /** Returns the response body and allows the next request. The previous response must have been written. */
    ByteBuffer endRequest() {
        lastActivityNs = System.nanoTime();
        final boolean shouldTrim = trimmer.shouldTrim(Math.max(requestBytes, responseBuffer.size()));
        requestBytes = 0;
        if (shouldTrim && in.available() == 0) {
            in.release();
        }
        hasUnacknowledged = true; // set before take, so that a thread that finds the buffer empty also sees this flag
        final ByteBuffer response = responseBuffer.take(shouldTrim);
        hasUnacknowledged = response.hasRemaining();
        isRequestActive.set(false);
        return response;
    }

    void onResponseWritten(final ByteBuffer response) {
        responseBuffer.onResponseWritten(response);
    }

    /** Closes the session if it has been idle for the liveness timeout. */
    void checkTimeout(final long nowNs) {
        if (!isRequestActive.get() && nowNs - lastActivityNs > options.livenessTimeoutNs()) {
            lifecycle.close(CloseReason.PEER_LOST);
        }
    }

    void closeWith(final CloseReason reason) {
        lifecycle.close(reason);
    }

    @Override
    protected void release() {
        memory.close();
        in.close();
        responseBuffer.close();
        sessions.remove(this, lifecycle.closeReason());
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        if (length > maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        return responseBuffer.add(buffer, offset, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** Writes nothing, because messages can only be sent with the next response. */
    @Override
    public SendStatus flush() {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        return responseBuffer.isEmpty() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** Completes when the next request confirms that the peer's handler has consumed the last response's messages. */
    @Override
    public SendStatus shutdownOutput() {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        return responseBuffer.isEmpty() && !hasUnacknowledged ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    public int poll(final int limit) {
        return 0;
    }

    /**
     * Decides when to release buffers that have grown to hold a large body. Release is delayed until several small
     * requests have passed, because large bodies tend to repeat. Confined to the request thread.
     */
    static final class BufferTrimmer {
        /** The buffer size that a session always retains, which is the initial capacity of its send buffer. */
        static final int RETAINED_BYTES = 4 << 10;

        /** The number of consecutive small requests before trimming. */
        static final int SMALL_REQUESTS_BEFORE_TRIM = 8;

        private boolean isGrown;
        private int smallRequestCount;

        /** Records the buffer size that a request needed and returns whether to release the grown buffers. */
        boolean shouldTrim(final int bytes) {
            if (bytes > RETAINED_BYTES) {
                isGrown = true;
                smallRequestCount = 0;
                return false;
            }
            if (isGrown) {
                smallRequestCount++;
            }
            if (smallRequestCount < SMALL_REQUESTS_BEFORE_TRIM) {
                return false;
            }
            isGrown = false;
            smallRequestCount = 0;
            return true;
        }
    }

    /**
     * The double-buffered messages for the next response. Thread-safe: one thread may add messages while another takes
     * a response.
     */
    private static final class ResponseBuffer {
        private final int limitBytes;
        private FrameWriter pending; // this and the next four fields are guarded by this
        private FrameWriter inFlight;
        private @Nullable ByteBuffer inFlightBytes;
        private @Nullable Runnable pendingTask;
        private boolean isReleasing;

        ResponseBuffer(final int limitBytes) {
            this.limitBytes = limitBytes;
            this.pending = newWriter();
            this.inFlight = newWriter();
        }

        private FrameWriter newWriter() {
            return FrameWriter.direct(limitBytes).budgeted();
        }

        /** Releases the budgeted memory after the session has closed. */
        synchronized void close() {
            pending.close();
            inFlight.close();
        }

        /** Appends a message, or returns false if the buffer is full until the next response. */
        synchronized boolean add(final DirectBuffer source, final int offset, final int length) {
            return pending.append(source, offset, length)
                    || (pending.grow(length) && pending.append(source, offset, length));
        }

        synchronized boolean isEmpty() {
            return pending.isEmpty();
        }

        /** Returns the number of pending bytes. */
        synchronized int size() {
            return pending.unwrittenBytes();
        }

        /** Runs the task once no response is in flight. At most one task may be pending. */
        void afterResponseWritten(final Runnable task) {
            synchronized (this) {
                if (inFlightBytes != null) {
                    pendingTask = task;
                    return;
                }
            }
            task.run();
        }

        /**
         * Returns the pending bytes, which stay valid until {@link #onResponseWritten}. No response may be in flight.
         *
         * @param shouldReleaseMemory whether to release the buffers afterwards.
         */
        synchronized ByteBuffer take(final boolean shouldReleaseMemory) {
            isReleasing = shouldReleaseMemory;
            if (shouldReleaseMemory) {
                inFlight.close();
            }
            final FrameWriter nextWriter = shouldReleaseMemory ? newWriter() : inFlight;
            inFlight = pending;
            pending = nextWriter;
            inFlightBytes = inFlight.unwritten();
            return inFlightBytes;
        }

        /** Called when the write has completed or failed. */
        void onResponseWritten(final ByteBuffer response) {
            final Runnable task = completeWrite(response);
            if (task != null) {
                task.run();
            }
        }

        @SuppressWarnings("ReferenceEquality") // compares buffer identity, not contents
        private synchronized @Nullable Runnable completeWrite(final ByteBuffer response) {
            if (inFlightBytes != response) {
                return null;
            }
            if (isReleasing) {
                inFlight.close();
                inFlight = newWriter();
            } else {
                inFlight.clear();
            }
            inFlightBytes = null;
            final Runnable task = pendingTask;
            pendingTask = null;
            return task;
        }
    }
}
