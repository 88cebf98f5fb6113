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
 * Drives the {@link LayerHandshake} of one connection: sends its messages and retransmits them with exponential backoff.
 *
 * <p>The connection's lock is held while a message is handled or sent, because a timer thread may send concurrently
 * with the delivering thread. It is not a monitor, because a virtual thread that blocked in a send would pin its
 * carrier.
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
    private boolean isSent = true;

    HandshakeDriver(final LayerHandshake handshake, final TransformNodeConfig config, final ReentrantLock lock) {
        this.handshake = handshake;
        this.lock = lock;
        this.isReliable = config.isReliable();
        this.supportsConcurrentSend = config.supportsConcurrentSend();
        this.timeoutNs = config.source().handshakeTimeoutNs();
        this.sendBuffer = new UnsafeBuffer(new byte[config.source().maxHandshakeBytes()]);
    }

    void start(final Connection below) {
        final long nowNs = System.nanoTime();
        deadlineNs = nowNs + timeoutNs;
        withLock(() -> {
            retransmitAtNs = nowNs + rtoNs;
            return sendLocked(below);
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
    boolean send(final Connection below) {
        return withLock(() -> sendLocked(below));
    }

    /**
     * Sends the current handshake message if it is pending.
     *
     * @return false if it is still pending.
     */
    boolean sendIfPending(final Connection below) {
        return withLock(() -> isSent || sendLocked(below));
    }

    /**
     * Retransmits the handshake message if the RTO has expired. On a reliable transport, only a pending message is
     * sent. Called by the polling thread in caller-driven mode, or by any thread if the transport has internal threads
     * and supports concurrent sends.
     */
    void retransmitIfDue(final Connection below, final long nowNs) {
        withLock(() -> {
            if (nowNs - retransmitAtNs < 0 || (isReliable && isSent) || !canSendOutsideCallback(below)) {
                return false;
            }
            rtoNs = Math.min(2 * rtoNs, MAX_RTO_NS);
            retransmitAtNs = nowNs + rtoNs;
            return sendLocked(below);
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
    private boolean canSendOutsideCallback(final Connection below) {
        return supportsConcurrentSend || below.threadingMode() == ThreadingMode.CALLER;
    }

    private boolean sendLocked(final Connection below) {
        final int length = handshake.encodeMessage(sendBuffer);
        if (length == LayerHandshake.NO_MESSAGE) {
            return true;
        }
        final SendStatus status = below.send(sendBuffer, 0, length);
        if (status == SendStatus.ACCEPTED) {
            below.flush();
        }
        isSent = !isReliable || status != SendStatus.BACK_PRESSURED;
        return isSent;
    }
}
