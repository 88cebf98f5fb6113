package io.fizeau.transports.aeron;

import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.transport.SendStatus;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/**
 * The send side of an open connection, which is separate from the receive side because another thread may use it. One
 * thread sends and flushes; the closing thread reads {@link #isSending()}.
 *
 * @implNote The in-progress flag is stored without a fence. {@link PollCloseGuard} explains why, and the grace period that
 *     compensates for it.
 */
final class AeronSender {
    private static final VarHandle SENDING;

    static {
        try {
            SENDING = MethodHandles.lookup().findVarHandle(AeronSender.class, "isSending", boolean.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    final ExclusivePublication publication;
    private final int maxMessageBytes;
    private final int datagramBytes;
    private final int batchBytes;
    private final @Nullable AgentInvoker driver;
    private final CountersReader counters;
    private final int senderPositionCounterId; // NULL_COUNTER_ID for IPC

    @SuppressWarnings("unused") // accessed through SENDING; written by the sending thread
    private boolean isSending;

    private long invokedPosition; // sending thread only
    private volatile boolean isShutdown; // written by the sending thread

    /**
     * Creates the send side.
     *
     * @param publication a connected publication, which the caller remains responsible for closing.
     * @param driver the invoker to run after a send, or null if another thread runs the driver.
     * @param counters the driver's counters.
     */
    AeronSender(
            final ExclusivePublication publication,
            final AeronNodeConfig config,
            final @Nullable AgentInvoker driver,
            final CountersReader counters) {
        this.publication = publication;
        this.maxMessageBytes = config.driver().maxMessageBytes();
        this.datagramBytes = config.driver().mtuBytes();
        // A duty cycle sends one datagram per stream, so a batch larger than the MTU would only add delay.
        this.batchBytes = config.sendMode() == SendMode.BATCHED ? datagramBytes : 1;
        this.driver = driver;
        this.counters = counters;
        this.senderPositionCounterId = counters.findByTypeIdAndRegistrationId(
                AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID, publication.registrationId());
        this.invokedPosition = publication.position();
    }

    boolean isSending() {
        return (boolean) SENDING.getAcquire(this);
    }

    SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (length > maxMessageBytes) {
            return SendStatus.TOO_LONG;
        }
        if (isShutdown) {
            return SendStatus.CLOSED;
        }
        SENDING.setOpaque(this, true);
        try {
            final long position = publication.offer(buffer, offset, length, null);
            if (position < 0) {
                return onOfferFailed(position, buffer, offset, length);
            }
            if (driver != null && position - invokedPosition >= batchBytes) {
                invokeDriver(driver, position);
            }
            return SendStatus.ACCEPTED;
        } finally {
            SENDING.setRelease(this, false);
        }
    }

    SendStatus flush() {
        SENDING.setOpaque(this, true);
        try {
            final long position = publication.position();
            if (position < 0) {
                return SendStatus.CLOSED;
            }
            if (driver != null && position > invokedPosition) {
                invokeDriver(driver, position);
            }
            return hasUnsentData(position) ? SendStatus.BACK_PRESSURED : SendStatus.ACCEPTED;
        } finally {
            SENDING.setRelease(this, false);
        }
    }

    /** Returns whether a driver in invoker mode has unsent data, because the receiver window is full. */
    private boolean hasUnsentData(final long position) {
        return driver != null
                && senderPositionCounterId != CountersReader.NULL_COUNTER_ID
                && counters.getCounterValue(senderPositionCounterId) < position;
    }

    /** Sends the END marker, and returns false if it must be retried. Called by the sending thread. */
    boolean shutdown() {
        SENDING.setOpaque(this, true);
        try {
            if (!isShutdown && AeronHandshakeCodec.sendMarker(publication, AeronHandshakeCodec.END_MARKER)) {
                isShutdown = true;
            }
            return isShutdown;
        } finally {
            SENDING.setRelease(this, false);
        }
    }

    /** Returns whether the END marker was sent, after which the sending thread no longer offers to the publication. */
    boolean isShutdown() {
        return isShutdown;
    }

    private void invokeDriver(final AgentInvoker invoker, final long position) {
        for (long remainingBytes = position - invokedPosition; remainingBytes > 0; remainingBytes -= datagramBytes) {
            invoker.invoke();
        }
        invokedPosition = position;
    }

    private SendStatus onOfferFailed(
            final long firstResult, final DirectBuffer buffer, final int offset, final int length) {
        long result = firstResult;
        if (result == Publication.ADMIN_ACTION || result == Publication.BACK_PRESSURED) {
            if (driver != null) {
                driver.invoke();
            }
            // An admin action is a term rotation, which has already completed.
            result = publication.offer(buffer, offset, length, null);
        }
        if (result > 0) {
            return SendStatus.ACCEPTED;
        }
        // NOT_CONNECTED means that the peer is gone, which the next liveness check reports.
        return result == Publication.CLOSED || result == Publication.MAX_POSITION_EXCEEDED
                ? SendStatus.CLOSED
                : SendStatus.BACK_PRESSURED;
    }
}
