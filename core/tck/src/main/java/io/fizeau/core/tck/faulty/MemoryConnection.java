package io.fizeau.core.tck.faulty;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that reads one ring buffer and writes another. Callbacks run under a lock, so any thread can close the
 * connection and report it.
 */
final class MemoryConnection implements Connection, ControlledMessageHandler {
    private static final long READ_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(12);
    private static final long PARK_NS = 20_000;

    private final MemoryNode node;
    private final ConnectionHandler handler;
    private final Address remote;
    private final OneToOneRingBuffer in;
    private final OneToOneRingBuffer out;
    private final FaultyRingWriter writer;
    private final boolean isClient;
    private final ReentrantLock callbackLock = new ReentrantLock();
    private final AtomicReference<@Nullable CloseReason> reason = new AtomicReference<>();
    private volatile @Nullable MemoryConnection peer; // written once by the accepting node
    private volatile boolean isRefused; // written by the listener
    private volatile boolean isOpen; // guarded by callbackLock
    private volatile @Nullable Object attachment; // written by the application
    private volatile @Nullable Thread deliveringThread; // guarded by callbackLock
    private boolean isCloseReported; // guarded by callbackLock, as are the next three fields
    private boolean isOpening;
    private boolean isRetryPending;
    private long delivered;
    private long sent; // sending thread only

    MemoryConnection(
            final MemoryNode node,
            final ConnectionHandler handler,
            final Address remote,
            final OneToOneRingBuffer in,
            final OneToOneRingBuffer out,
            final @Nullable MemoryConnection peer) {
        this.node = node;
        this.handler = handler;
        this.remote = remote;
        this.in = in;
        this.out = out;
        this.peer = peer;
        this.isClient = peer == null;
        this.writer = new FaultyRingWriter(out, node.fault(), node.sendMode());
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final SendStatus rejection = checkSend(length);
        if (rejection != null) {
            return rejection;
        }
        if (shouldDrop()) {
            return SendStatus.ACCEPTED;
        }
        final boolean isInCallback = callbackLock.isHeldByCurrentThread();
        final FaultyRingWriter target =
                node.has(Fault.CROSS_CONNECTIONS) && ++sent % 7 == 0 ? node.anyOther(this).writer : writer;
        while (!target.write(buffer, offset, length, isInCallback)) {
            if (node.has(Fault.THROW_WHEN_FULL)) {
                throw new IllegalStateException("full");
            }
            if (!node.isBlocking()) {
                return SendStatus.BACK_PRESSURED;
            }
            final MemoryConnection other = peer;
            if (other != null && other.reason.get() != null) {
                close(CloseReason.PEER_CLOSED);
            }
            if (reason.get() != null && !(node.has(Fault.KEEP_SENDER_WAITING) && !Thread.interrupted())) {
                return SendStatus.CLOSED;
            }
            LockSupport.parkNanos(PARK_NS);
        }
        return SendStatus.ACCEPTED;
    }

    @Override
    public SendStatus flush() {
        final SendStatus rejection = checkSend(0);
        if (rejection == null && node.has(Fault.CLOSE_WITHOUT_FLUSH)) {
            writer.flushHeld();
        }
        return rejection == null ? SendStatus.ACCEPTED : rejection;
    }

    @Override
    public SendStatus shutdownOutput() {
        return node.has(Fault.CLOSE_WITHOUT_FLUSH) ? SendStatus.ACCEPTED : flush();
    }

    @Override
    public int poll(final int limit) {
        if (node.threadingMode() == ThreadingMode.INTERNAL) {
            return 0;
        }
        final long startNs = System.nanoTime();
        int workCount = deliver(limit);
        while (node.isBlocking()
                && workCount == 0
                && !isRetryPending
                && isOpen
                && mayBlock()
                && System.nanoTime() - startNs < READ_TIMEOUT_NS) {
            LockSupport.parkNanos(PARK_NS);
            workCount = advance() + deliver(limit);
        }
        return workCount;
    }

    @Override
    public ConnectionState state() {
        if (reason.get() != null) {
            return ConnectionState.CLOSED;
        }
        return isOpen ? ConnectionState.OPEN : ConnectionState.CONNECTING;
    }

    @Override
    public @Nullable CloseReason closeReason() {
        return reason.get();
    }

    @Override
    public ThreadingMode threadingMode() {
        return node.threadingMode();
    }

    @Override
    public int maxMessageBytes() {
        return FaultyRingWriter.MAX_MESSAGE_BYTES;
    }

    @Override
    public Address remoteAddress() {
        return remote;
    }

    @Override
    public void attach(final @Nullable Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public void close() {
        if (node.has(Fault.IGNORE_CLOSE_IN_CALLBACK) && callbackLock.isHeldByCurrentThread()) {
            return;
        }
        if (!close(CloseReason.LOCAL) && node.has(Fault.CLOSE_ONCE_ONLY)) {
            throw new IllegalStateException("closed already");
        }
    }

    @Override
    public Action onMessage(final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        final boolean truncates = isRetryPending && node.has(Fault.RETRY_ANOTHER) && length > 0;
        final Delivery delivery;
        try {
            delivery = handler.onMessage(this, buffer, offset, truncates ? length - 1 : length);
        } catch (final RuntimeException | Error e) {
            fail(e);
            return Action.BREAK;
        }
        isRetryPending = delivery == Delivery.RETRY;
        if (isRetryPending && !node.has(Fault.IGNORE_RETRY) && !(node.has(Fault.DROP_WHEN_FULL) && isFull())) {
            return Action.ABORT;
        }
        isRetryPending = false;
        delivered++;
        return reason.get() == null ? Action.CONTINUE : Action.BREAK;
    }

    /** Performs the next state transition, if one is due, and returns the work count. */
    int advance() {
        if (isCloseReported) {
            return 0;
        }
        final MemoryConnection other = peer;
        if (isRefused) {
            close(CloseReason.UNREACHABLE);
        } else if (!isOpen && other != null) {
            open();
        } else if (other != null && other.reason.get() != null && isDrained() && canSeeCloseOf(other)) {
            close(CloseReason.PEER_CLOSED);
        } else {
            return 0;
        }
        return 1;
    }

    /** Delivers up to {@code limit} messages. */
    int deliver(final int limit) {
        if (!isOpen || reason.get() != null || !callbackLock.tryLock()) {
            return 0;
        }
        final long before = delivered;
        try {
            if (node.has(Fault.SEND_IN_POLLS_ONLY)) {
                writer.flushHeld();
            }
            deliveringThread = Thread.currentThread();
            in.controlledRead(this, node.has(Fault.EXCEED_LIMIT) ? limit + 3 : limit);
            if (node.has(Fault.SPURIOUS_MESSAGE) && delivered == before && delivered % 4 == 3) {
                onMessage(1, node.emptyBuffer(), 0, 0);
            }
        } finally {
            callbackLock.unlock();
        }
        reportClose();
        return (int) (delivered - before);
    }

    void refuse() {
        isRefused = true;
    }

    /** Creates and opens the server side of this connection. */
    MemoryConnection acceptAt(final MemoryNode serverNode, final ConnectionHandler serverHandler) {
        final MemoryConnection accepted = new MemoryConnection(serverNode, serverHandler, remote, out, in, this);
        accepted.open();
        peer = accepted;
        return accepted;
    }

    boolean hasReportedClose() {
        return isCloseReported;
    }

    boolean close(final CloseReason closeReason) {
        final boolean isFirst = reason.compareAndSet(null, closeReason);
        reportClose();
        return isFirst;
    }

    void reportCloseAgain() {
        handler.onClosed(this, CloseReason.LOCAL);
    }

    private void open() {
        callbackLock.lock();
        try {
            isOpen = true;
            isOpening = true;
            handler.onOpen(this);
        } catch (final RuntimeException | Error e) {
            fail(e);
        } finally {
            isOpening = false;
            callbackLock.unlock();
        }
        reportClose();
    }

    // The lock holder checks again after unlocking, so a close during a callback is reported after the callback.
    private void reportClose() {
        while (reason.get() != null && !isCloseReported && callbackLock.tryLock()) {
            try {
                final CloseReason closeReason = reason.get();
                if (!isCloseReported && closeReason != null && callbackLock.getHoldCount() == 1) {
                    isCloseReported = true;
                    handler.onClosed(this, closeReason);
                } else if (callbackLock.getHoldCount() > 1) {
                    return; // inside a callback: report after it returns
                }
            } catch (final RuntimeException | Error e) {
                node.reportError(e);
            } finally {
                callbackLock.unlock();
            }
        }
    }

    private void fail(final Throwable thrown) {
        if (node.has(Fault.SWALLOW_EXCEPTION)) {
            return;
        }
        node.reportError(thrown);
        close(CloseReason.FAILED);
        if (node.has(Fault.CLOSE_ALL_ON_EXCEPTION)) {
            node.closeConnections();
        }
    }

    private @Nullable SendStatus checkSend(final int length) {
        if (reason.get() != null) {
            if (node.has(Fault.THROW_WHEN_CLOSED)) {
                throw new IllegalStateException("closed");
            }
            return SendStatus.CLOSED;
        }
        if (!isOpen) {
            return node.has(Fault.ACCEPT_BEFORE_OPEN) ? SendStatus.ACCEPTED : SendStatus.NOT_CONNECTED;
        }
        if (length > FaultyRingWriter.MAX_MESSAGE_BYTES) {
            return node.has(Fault.ACCEPT_TOO_LONG) ? SendStatus.ACCEPTED : SendStatus.TOO_LONG;
        }
        return null;
    }

    private boolean shouldDrop() {
        return switch (node.fault()) {
            case DROP_IN_ON_OPEN -> isOpening;
            case DROP_FROM_OTHER_THREAD ->
                deliveringThread != null && deliveringThread != Thread.currentThread() && isClient && ++sent % 100 == 0;
            default -> false;
        };
    }

    private boolean isFull() {
        return out.size() > out.capacity() / 2;
    }

    private boolean isDrained() {
        return in.size() == 0 || node.has(Fault.CLOSE_BEFORE_THE_LAST_MESSAGE);
    }

    private boolean canSeeCloseOf(final MemoryConnection other) {
        return switch (node.fault()) {
            case HIDE_CLOSE_FROM_CLIENT -> !isClient;
            case HIDE_CLOSE_FROM_SERVER -> isClient;
            case HIDE_NODE_CLOSE -> !other.node.isClosed();
            default -> true;
        };
    }

    private boolean mayBlock() {
        if (node.has(Fault.KEEP_POLLER_WAITING) && !Thread.currentThread().isInterrupted()) {
            return true;
        }
        return reason.get() == null;
    }
}
