package io.fizeau.core.layer;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a {@link TransformLayer}, and the handler of the underlying connection. Send state and receive
 * state are separate. If internal threads deliver and concurrent sends are allowed, a callback can send at the same
 * time as another thread, so a lock serialises the sends.
 */
final class TransformConnection extends LayeredConnection {
    private static final int MIN_SCRATCH_BYTES = 256;
    /** The estimated heap size of this object and of the fixed state of its transform. */
    private static final int ESTIMATED_STATE_BYTES = 8 << 10;

    private final TransformNodeConfig config;
    private final Transform transform;
    private final RejectionReporter rejectionReporter;
    private final MemoryAccount memoryAccount = new MemoryAccount();
    private final ReentrantLock lock = new ReentrantLock(); // guards encode-and-send
    private final AtomicBoolean isRejected = new AtomicBoolean();

    // Both the connecting thread and the thread of the first callback write these fields, with the same values, before
    // reading them.
    private int maxMessageBytes; // published by super.bind, as are the next two fields
    private boolean needsSendLock;
    private boolean isOffloaded;

    private final UnsafeBuffer encodeBuffer =
            new UnsafeBuffer(new byte[0]); // sending thread, under lock if needsSendLock

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0); // delivering thread only, as are the next two fields
    private boolean isRetrying;
    private int inPlaceOffset; // offset of the message within the encoded input; negative if it was copied

    TransformConnection(
            final TransformNodeConfig config,
            final ConnectionHandler handler,
            final @Nullable RejectionCounters counters) {
        super(handler);
        this.config = config;
        this.transform = config.source().newTransform(counters == null);
        this.rejectionReporter = new RejectionReporter(config.layer().name(), config.context(), counters);
    }

    @Override
    public void bind(final Connection connection) {
        if (!isBound()) {
            maxMessageBytes = TransformNodeConfig.maxMessageBytes(
                    config.layer(), config.settings(), connection.maxMessageBytes());
            // Callbacks on internal threads can send concurrently with another thread.
            needsSendLock = config.supportsConcurrentSend() && connection.threadingMode() == ThreadingMode.INTERNAL;
            isOffloaded = connection instanceof TrailerOffload offload
                    && transform.trailer().map(offload::offload).orElse(false);
            super.bind(connection);
        }
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final Connection underlying = underlying();
        if (length > maxMessageBytes) {
            return rejectionStatus(underlying.state());
        }
        if (isOffloaded) {
            return underlying.send(buffer, offset, length);
        }
        try {
            return sendExclusively(underlying, buffer, offset, length);
        } catch (final MemoryBudgetExceededException e) {
            reject(underlying, String.valueOf(e.getMessage()));
            return SendStatus.CLOSED;
        }
    }

    @Override
    public int fillBatch(final DirectBuffer buffer, final int offset, final int length, final int count) {
        final Connection underlying = underlying();
        return isOffloaded && length <= maxMessageBytes ? underlying.fillBatch(buffer, offset, length, count) : 0;
    }

    private SendStatus sendExclusively(
            final Connection underlying, final DirectBuffer buffer, final int offset, final int length) {
        if (!needsSendLock) {
            return encodeAndSend(underlying, buffer, offset, length);
        }
        lock.lock();
        try {
            return encodeAndSend(underlying, buffer, offset, length);
        } finally {
            lock.unlock();
        }
    }

    private SendStatus encodeAndSend(
            final Connection underlying, final DirectBuffer buffer, final int offset, final int length) {
        final int maxEncodedBytes = length + config.layer().maxOverheadBytes(config.settings(), length);
        if (encodeBuffer.capacity() < maxEncodedBytes) {
            encodeBuffer.wrap(memoryAccount.ensureCapacity(
                    encodeBuffer.byteArray(), Math.max(MIN_SCRATCH_BYTES, maxEncodedBytes)));
        }
        final SendStatus status =
                underlying.send(encodeBuffer, 0, transform.encode(buffer, offset, length, encodeBuffer));
        if (status == SendStatus.ACCEPTED) {
            transform.onAccepted();
        }
        return status;
    }

    @Override
    public @Nullable CloseReason closeReason() {
        final CloseReason reason = underlying().closeReason();
        return reason == null ? null : translateCloseReason(reason);
    }

    @Override
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    @Override
    public void onOpen(final Connection connection) {
        bind(connection);
        memoryAccount.charge(ESTIMATED_STATE_BYTES);
        handler().onOpen(this);
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        if (isRetrying) {
            // A stateful transform must not decode a message twice. Rewrap it, because the transport may have moved it.
            if (inPlaceOffset >= 0) {
                message.wrap(buffer, offset + inPlaceOffset, message.capacity());
            }
            return deliver();
        }
        if (isRejected.get()) {
            return Delivery.CONSUMED;
        }
        final DecodeResult result;
        try {
            result = transform.decode(buffer, offset, length, message);
        } catch (final MemoryBudgetExceededException e) {
            reject(connection, String.valueOf(e.getMessage()));
            return Delivery.CONSUMED;
        }
        switch (result) {
            case MESSAGE -> {
                inPlaceOffset = offsetInInput(buffer, offset, length);
                return deliver();
            }
            case DROPPED -> rejectionReporter.reportDrop(connection, transform.rejectionReason());
            case REJECTED -> reject(connection, transform.rejectionReason());
        }
        return Delivery.CONSUMED;
    }

    private Delivery deliver() {
        final Delivery delivery = handler().onMessage(this, message, 0, message.capacity());
        isRetrying = delivery == Delivery.RETRY;
        if (!isRetrying && inPlaceOffset >= 0) {
            message.wrap(0, 0); // drop the reference, because the transport may release its buffer
        }
        return delivery;
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        bind(connection);
        try {
            handler().onClosed(this, translateCloseReason(reason));
        } finally {
            memoryAccount.close();
            transform.close();
        }
    }

    private void reject(final Connection connection, final String reason) {
        if (!isRejected.getAndSet(true)) {
            rejectionReporter.reject(connection, reason);
        }
    }

    private int offsetInInput(final DirectBuffer buffer, final int offset, final int length) {
        if (message.byteArray() != buffer.byteArray()) {
            return -1;
        }
        final long relativeOffset = message.addressOffset() - buffer.addressOffset() - offset;
        return relativeOffset >= 0 && relativeOffset + message.capacity() <= length ? (int) relativeOffset : -1;
    }

    private CloseReason translateCloseReason(final CloseReason reason) {
        return reason == CloseReason.LOCAL && isRejected.get() ? CloseReason.PROTOCOL_ERROR : reason;
    }
}
