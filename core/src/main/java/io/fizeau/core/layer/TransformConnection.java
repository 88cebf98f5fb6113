package io.fizeau.core.layer;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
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
    /** An estimate for this object and the fixed state of its transform, such as ciphers. */
    private static final int STATE_BYTES = 8 << 10;

    /** The layer's state, in addition to that of the underlying connection. */
    private enum Phase {
        HANDSHAKING,
        OPEN,
        REJECTED,
        TIMED_OUT
    }

    private final TransformNodeConfig config;
    private final Transform transform;
    private final boolean isClient;
    private final RejectionReporter rejections;
    private final MemoryAccount memory = new MemoryAccount();
    private final @Nullable HandshakeDriver handshakeDriver;
    private final ReentrantLock lock = new ReentrantLock(); // guards encode-and-send and the handshake
    private final AtomicReference<Phase> phase;

    // Both the connecting thread and the thread of the first callback write these fields, with the same values, before
    // reading them.
    private int maxMessageBytes; // published by super.bind, as is the next field
    private boolean needsSendLock;

    private final UnsafeBuffer encoded = new UnsafeBuffer(new byte[0]); // sending thread, under lock if needsSendLock

    private final UnsafeBuffer message = new UnsafeBuffer(0, 0); // delivering thread only, as are the next five fields
    private volatile boolean isOpened;
    private @Nullable HandshakeAction pendingAction;
    private boolean hasReceivedHandshake; // whether any handshake message has arrived, valid or not
    private boolean isRetrying;
    private int inPlaceOffset; // offset of the message within the encoded input; negative if it was copied
    private volatile boolean isPollingHandshake; // written by the thread that polls the node

    TransformConnection(
            final TransformNodeConfig config,
            final ConnectionHandler handler,
            final @Nullable RejectionCounters counters) {
        super(handler);
        this.config = config;
        this.transform = config.source().newTransform(counters == null);
        this.isClient = counters == null;
        this.rejections = new RejectionReporter(config.layer().name(), config.context(), counters);
        final LayerHandshake handshake = transform.handshake();
        this.handshakeDriver = handshake == null ? null : new HandshakeDriver(handshake, config, lock);
        this.isOpened = handshake == null;
        this.phase = new AtomicReference<>(handshake == null ? Phase.OPEN : Phase.HANDSHAKING);
    }

    @Override
    public void bind(final Connection connection) {
        if (!isBound()) {
            maxMessageBytes = TransformNodeConfig.maxMessageBytes(
                    config.layer(), config.settings(), connection.maxMessageBytes());
            // Callbacks on internal threads can send concurrently with another thread. On an unreliable transport, the
            // handshake can also retransmit after the connection has opened.
            needsSendLock = config.supportsConcurrentSend()
                    && (connection.threadingMode() == ThreadingMode.INTERNAL
                            || (handshakeDriver != null && !config.isReliable()));
            super.bind(connection);
        }
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final Connection underlying = below();
        if (!isOpened) {
            return notOpenStatus();
        }
        if (length > maxMessageBytes) {
            return rejectionStatus(underlying.state());
        }
        try {
            return sendExclusively(underlying, buffer, offset, length);
        } catch (final MemoryBudgetExceededException e) {
            reject(underlying, e.getMessage());
            return SendStatus.CLOSED;
        }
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
        if (encoded.capacity() < maxEncodedBytes) {
            encoded.wrap(memory.ensureCapacity(encoded.byteArray(), Math.max(MIN_SCRATCH_BYTES, maxEncodedBytes)));
        }
        final SendStatus status = underlying.send(encoded, 0, transform.encode(buffer, offset, length, encoded));
        if (status == SendStatus.ACCEPTED) {
            transform.onAccepted();
        }
        return status;
    }

    @Override
    public SendStatus flush() {
        return isOpened ? below().flush() : notOpenStatus();
    }

    @Override
    public SendStatus shutdownOutput() {
        return isOpened ? below().shutdownOutput() : notOpenStatus();
    }

    @Override
    public int poll(final int limit) {
        // Only one thread may poll, and the node's poll that completed the handshake may not have returned yet.
        return isOpened && !isPollingHandshake ? below().poll(limit) : 0;
    }

    @Override
    public ConnectionState state() {
        final ConnectionState state = below().state();
        return isOpened || state == ConnectionState.CLOSED ? state : ConnectionState.CONNECTING;
    }

    @Override
    public @Nullable CloseReason closeReason() {
        final CloseReason reason = below().closeReason();
        return reason == null ? null : translate(reason);
    }

    @Override
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    @Override
    public void onOpen(final Connection connection) {
        bind(connection);
        memory.charge(STATE_BYTES);
        if (handshakeDriver == null) {
            handler().onOpen(this);
        } else {
            handshakeDriver.start(connection);
            config.handshakeMonitor().add(this);
        }
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        if (pendingAction != null && handshakeDriver != null) {
            return applyHandshakeAction(connection, pendingAction, handshakeDriver.sendIfPending(connection));
        }
        if (isRetrying) {
            // A stateful transform must not decode a message twice. Rewrap it, because the transport may have moved it.
            if (inPlaceOffset >= 0) {
                message.wrap(buffer, offset + inPlaceOffset, message.capacity());
            }
            return deliver();
        }
        final Phase currentPhase = phase.get();
        if (currentPhase == Phase.REJECTED || currentPhase == Phase.TIMED_OUT) {
            return Delivery.CONSUMED;
        }
        final DecodeResult result;
        try {
            result = transform.decode(buffer, offset, length, message);
        } catch (final MemoryBudgetExceededException e) {
            reject(connection, e.getMessage());
            return Delivery.CONSUMED;
        }
        switch (result) {
            case MESSAGE -> {
                inPlaceOffset = offsetInInput(buffer, offset, length);
                return isOpened || open(connection) ? deliver() : Delivery.CONSUMED;
            }
            case HANDSHAKE -> {
                return onHandshakeMessage(connection, buffer, offset, length);
            }
            case DROPPED -> rejections.drop(connection, transform.rejectionReason());
            case REJECTED -> reject(connection, transform.rejectionReason());
        }
        return Delivery.CONSUMED;
    }

    private Delivery deliver() {
        final Delivery delivery = handler().onMessage(this, message, 0, message.capacity());
        isRetrying = delivery == Delivery.RETRY;
        if (!isRetrying && inPlaceOffset >= 0) {
            message.wrap(0, 0); // the transport may return its buffer to the budget
        }
        return delivery;
    }

    private Delivery onHandshakeMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        final HandshakeDriver driver =
                Objects.requireNonNull(handshakeDriver, "a transform without a handshake returned HANDSHAKE");
        final HandshakeAction action = driver.onMessage(buffer, offset, length);
        hasReceivedHandshake = true;
        final boolean mustSend = action == HandshakeAction.SEND || action == HandshakeAction.SEND_AND_OPEN;
        return applyHandshakeAction(connection, action, !mustSend || driver.send(connection));
    }

    private Delivery applyHandshakeAction(
            final Connection connection, final HandshakeAction action, final boolean isSent) {
        pendingAction = isSent ? null : action;
        if (!isSent) {
            return Delivery.RETRY;
        }
        switch (action) {
            case OPEN, SEND_AND_OPEN -> open(connection);
            case DROP -> rejections.drop(connection, transform.rejectionReason());
            case REJECT -> reject(connection, transform.rejectionReason());
            case SEND, IGNORE -> {}
        }
        return Delivery.CONSUMED;
    }

    private boolean open(final Connection connection) {
        if (!phase.compareAndSet(Phase.HANDSHAKING, Phase.OPEN)) {
            return false;
        }
        isOpened = true;
        handler().onOpen(this);
        return connection.state() == ConnectionState.OPEN;
    }

    /**
     * Retransmits the handshake message if it is due, and closes the connection if the handshake has timed out.
     *
     * @param isPollingThread whether this is the thread that polls the node, which alone may send in caller-driven mode.
     * @return true if the handshake is over and needs no further checks.
     */
    boolean checkHandshake(final long nowNs, final boolean isPollingThread) {
        final Connection underlying = below();
        if (handshakeDriver == null
                || phase.get() != Phase.HANDSHAKING
                || underlying.state() == ConnectionState.CLOSED) {
            return true;
        }
        if (!handshakeDriver.isTimedOut(nowNs)) {
            if (isPollingThread == (underlying.threadingMode() == ThreadingMode.CALLER)) {
                handshakeDriver.retransmitIfDue(underlying, nowNs);
            }
            return false;
        }
        if (phase.compareAndSet(Phase.HANDSHAKING, Phase.TIMED_OUT)) {
            rejections.reject(
                    underlying, "the handshake did not complete within " + handshakeDriver.timeoutMs() + " ms");
        }
        return true;
    }

    /**
     * Polls the underlying connection for handshake messages, which the application does not do before it is open.
     * Called by the thread that polls the node.
     *
     * @return the work count.
     */
    int pollHandshake() {
        final Connection underlying = below();
        if (underlying.threadingMode() == ThreadingMode.INTERNAL) {
            return 0;
        }
        isPollingHandshake = true;
        final int workCount = isOpened ? 0 : underlying.poll(1);
        isPollingHandshake = false;
        return workCount;
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        bind(connection);
        if (!isOpened && (reason == CloseReason.PEER_CLOSED || reason == CloseReason.PEER_LOST)) {
            onHandshakeAborted(connection);
        }
        try {
            if (isOpened || isClient) { // otherwise the handler has never seen this connection
                handler().onClosed(this, translate(reason));
            }
        } finally {
            config.handshakeMonitor().remove(this);
            memory.close();
            transform.close();
        }
    }

    /**
     * Reports a close during the handshake. A client that sent nothing may be unrelated to the layer, and is ignored.
     */
    private void onHandshakeAborted(final Connection connection) {
        if (isClient || (hasReceivedHandshake && phase.compareAndSet(Phase.HANDSHAKING, Phase.REJECTED))) {
            rejections.reportAbortedHandshake(connection);
        }
    }

    private void reject(final Connection connection, final @Nullable String reason) {
        if (phase.getAndSet(Phase.REJECTED) != Phase.REJECTED) {
            rejections.reject(connection, reason);
        }
    }

    private int offsetInInput(final DirectBuffer buffer, final int offset, final int length) {
        if (message.byteArray() != buffer.byteArray()) {
            return -1;
        }
        final long relativeOffset = message.addressOffset() - buffer.addressOffset() - offset;
        return relativeOffset >= 0 && relativeOffset + message.capacity() <= length ? (int) relativeOffset : -1;
    }

    private CloseReason translate(final CloseReason reason) {
        final Phase finalPhase = phase.get();
        if (reason != CloseReason.LOCAL || finalPhase == Phase.OPEN || finalPhase == Phase.HANDSHAKING) {
            return reason;
        }
        return finalPhase == Phase.TIMED_OUT && isClient ? CloseReason.UNREACHABLE : CloseReason.PROTOCOL_ERROR;
    }

    private SendStatus notOpenStatus() {
        return below().state() == ConnectionState.CLOSED ? SendStatus.CLOSED : SendStatus.NOT_CONNECTED;
    }
}
