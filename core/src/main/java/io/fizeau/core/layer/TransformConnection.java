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
    /** The estimated heap size of this object and of the fixed state of its transform, such as ciphers. */
    private static final int ESTIMATED_STATE_BYTES = 8 << 10;

    /** The layer's state, in addition to that of the underlying connection. */
    private enum LayerState {
        HANDSHAKING,
        OPEN,
        REJECTED,
        TIMED_OUT
    }

    private final TransformNodeConfig config;
    private final Transform transform;
    private final boolean isClient;
    private final RejectionReporter rejectionReporter;
    private final MemoryAccount memoryAccount = new MemoryAccount();
    private final @Nullable HandshakeDriver handshakeDriver;
    private final ReentrantLock lock = new ReentrantLock(); // guards encode-and-send and the handshake
    private final AtomicReference<LayerState> layerState;

    // Both the connecting thread and the thread of the first callback write these fields, with the same values, before
    // reading them.
    private int maxMessageBytes; // published by super.bind, as is the next field
    private boolean needsSendLock;

    private final UnsafeBuffer encodeBuffer =
            new UnsafeBuffer(new byte[0]); // sending thread, under lock if needsSendLock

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
        this.rejectionReporter = new RejectionReporter(config.layer().name(), config.context(), counters);
        final LayerHandshake handshake = transform.handshake();
        this.handshakeDriver = handshake == null ? null : new HandshakeDriver(handshake, config, lock);
        this.isOpened = handshake == null;
        this.layerState = new AtomicReference<>(handshake == null ? LayerState.OPEN : LayerState.HANDSHAKING);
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
        final Connection underlying = underlying();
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
    public SendStatus flush() {
        return isOpened ? underlying().flush() : notOpenStatus();
    }

    @Override
    public SendStatus shutdownOutput() {
        return isOpened ? underlying().shutdownOutput() : notOpenStatus();
    }

    @Override
    public int poll(final int limit) {
        // Only one thread may poll, and the node's poll that completed the handshake may not have returned yet.
        return isOpened && !isPollingHandshake ? underlying().poll(limit) : 0;
    }

    @Override
    public ConnectionState state() {
        final ConnectionState state = underlying().state();
        return isOpened || state == ConnectionState.CLOSED ? state : ConnectionState.CONNECTING;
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
        final LayerState currentState = layerState.get();
        if (currentState == LayerState.REJECTED || currentState == LayerState.TIMED_OUT) {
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
            case DROP -> rejectionReporter.reportDrop(connection, transform.rejectionReason());
            case REJECT -> reject(connection, transform.rejectionReason());
            case SEND, IGNORE -> {}
        }
        return Delivery.CONSUMED;
    }

    private boolean open(final Connection connection) {
        if (!layerState.compareAndSet(LayerState.HANDSHAKING, LayerState.OPEN)) {
            return false;
        }
        isOpened = true;
        handler().onOpen(this);
        return connection.state() == ConnectionState.OPEN;
    }

    /**
     * Retransmits the handshake message if the RTO has expired, and closes the connection if the handshake has timed
     * out.
     *
     * @param isPollingThread whether the caller is the thread that polls the node. In caller-driven mode, no other
     *     thread may send.
     * @return true if the handshake has ended and needs no further checks.
     */
    boolean checkHandshake(final long nowNs, final boolean isPollingThread) {
        final Connection underlying = underlying();
        if (handshakeDriver == null
                || layerState.get() != LayerState.HANDSHAKING
                || underlying.state() == ConnectionState.CLOSED) {
            return true;
        }
        if (!handshakeDriver.isTimedOut(nowNs)) {
            if (isPollingThread == (underlying.threadingMode() == ThreadingMode.CALLER)) {
                handshakeDriver.retransmitIfDue(underlying, nowNs);
            }
            return false;
        }
        if (layerState.compareAndSet(LayerState.HANDSHAKING, LayerState.TIMED_OUT)) {
            rejectionReporter.reject(
                    underlying, "the handshake did not complete within " + handshakeDriver.timeoutMs() + " ms");
        }
        return true;
    }

    /**
     * Polls the underlying connection for handshake messages, because the application does not poll a connection before
     * it is open. Called by the thread that polls the node.
     *
     * @return the work count.
     */
    int pollHandshake() {
        final Connection underlying = underlying();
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
                handler().onClosed(this, translateCloseReason(reason));
            }
        } finally {
            config.handshakeMonitor().remove(this);
            memoryAccount.close();
            transform.close();
        }
    }

    /**
     * Reports that the peer closed the connection during the handshake. A server ignores a client that sent no
     * handshake message, because that client may not use this layer at all.
     */
    private void onHandshakeAborted(final Connection connection) {
        if (isClient
                || (hasReceivedHandshake && layerState.compareAndSet(LayerState.HANDSHAKING, LayerState.REJECTED))) {
            rejectionReporter.reportAbortedHandshake(connection);
        }
    }

    private void reject(final Connection connection, final @Nullable String reason) {
        if (layerState.getAndSet(LayerState.REJECTED) != LayerState.REJECTED) {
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
        final LayerState finalState = layerState.get();
        if (reason != CloseReason.LOCAL || finalState == LayerState.OPEN || finalState == LayerState.HANDSHAKING) {
            return reason;
        }
        return finalState == LayerState.TIMED_OUT && isClient ? CloseReason.UNREACHABLE : CloseReason.PROTOCOL_ERROR;
    }

    private SendStatus notOpenStatus() {
        return underlying().state() == ConnectionState.CLOSED ? SendStatus.CLOSED : SendStatus.NOT_CONNECTED;
    }
}
