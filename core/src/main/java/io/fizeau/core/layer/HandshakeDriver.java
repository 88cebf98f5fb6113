package io.fizeau.core.layer;

import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Drives the {@link LayerHandshake} of one connection: sends its messages and retransmits them with exponential
 * backoff.
 *
 * <p>The connection's lock is held while a message is handled or sent, because a timer thread may send concurrently
 * with the delivering thread. The lock is not a monitor, because a virtual thread that blocked in a send would pin its
 * carrier thread.
 */
final class HandshakeDriver {
    private static final long INITIAL_RTO_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_RTO_NS = TimeUnit.MILLISECONDS.toNanos(320);

    private final LayerHandshake handshake;
    private final boolean isReliable;
    private final boolean supportsConcurrentSend;
    private final long timeoutNs;
    private final UnsafeBuffer sendBuffer;
    private final ReentrantLock lock;
    private long deadlineNs; // written by start, before publication
    private long retransmitAtNs; // guarded by lock, as are the next two fields
    private long rtoNs = INITIAL_RTO_NS;
    private boolean isMessageSent = true;

    HandshakeDriver(final LayerHandshake handshake, final TransformNodeConfig config, final ReentrantLock lock) {
        this.handshake = handshake;
        this.lock = lock;
        this.isReliable = config.isReliable();
        this.supportsConcurrentSend = config.supportsConcurrentSend();
        this.timeoutNs = config.source().handshakeTimeoutNs();
        this.sendBuffer = new UnsafeBuffer(new byte[config.source().maxHandshakeBytes()]);
    }

    void start(final Connection underlying) {
        final long nowNs = System.nanoTime();
        deadlineNs = nowNs + timeoutNs;
        withLock(() -> {
            retransmitAtNs = nowNs + rtoNs;
            return sendLocked(underlying);
        });
    }

    HandshakeAction onMessage(final DirectBuffer buffer, final int offset, final int length) {
        return withLock(() -> handshake.onMessage(buffer, offset, length));
    }

    /**
     * Sends the current handshake message.
     *
     * @return false if a reliable transport applied back pressure, which leaves the message pending.
     */
    boolean send(final Connection underlying) {
        return withLock(() -> sendLocked(underlying));
    }

    /**
     * Sends the current handshake message if an earlier attempt was back-pressured.
     *
     * @return false if the message is still pending.
     */
    boolean sendIfPending(final Connection underlying) {
        return withLock(() -> isMessageSent || sendLocked(underlying));
    }

    /**
     * Retransmits the handshake message if the RTO has expired. On a reliable transport, only a pending message is
     * sent. Called by the polling thread in caller-driven mode, or by any thread if the transport has internal threads
     * and supports concurrent sends.
     */
    void retransmitIfDue(final Connection underlying, final long nowNs) {
        withLock(() -> {
            if (nowNs - retransmitAtNs < 0 || (isReliable && isMessageSent) || !canSendOutsideCallback(underlying)) {
                return false;
            }
            rtoNs = Math.min(2 * rtoNs, MAX_RTO_NS);
            retransmitAtNs = nowNs + rtoNs;
            return sendLocked(underlying);
        });
    }

    private <T> T withLock(final Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    boolean isTimedOut(final long nowNs) {
        return nowNs - deadlineNs >= 0;
    }

    long timeoutMs() {
        return TimeUnit.NANOSECONDS.toMillis(timeoutNs);
    }

    /** Returns whether a send is allowed outside a callback. */
    private boolean canSendOutsideCallback(final Connection underlying) {
        return supportsConcurrentSend || underlying.threadingMode() == ThreadingMode.CALLER;
    }

    private boolean sendLocked(final Connection underlying) {
        final int length = handshake.encodeMessage(sendBuffer);
        if (length == LayerHandshake.NO_MESSAGE) {
            return true;
        }
        final SendStatus status = underlying.send(sendBuffer, 0, length);
        if (status == SendStatus.ACCEPTED) {
            underlying.flush();
        }
        isMessageSent = !isReliable || status != SendStatus.BACK_PRESSURED;
        return isMessageSent;
    }
}
