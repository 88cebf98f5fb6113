package io.fizeau.transports.arq.virtual;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.AcceptedSessionHandler;
import io.fizeau.transports.datagram.session.DatagramSession;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The simulated application at one endpoint. It sends its messages on schedule and verifies those that it receives. */
final class VirtualUser implements AcceptedSessionHandler {
    private static final long NEVER = Long.MAX_VALUE;
    /** The retry delay after a random rejection. */
    private static final long RETRY_INTERVAL_NS = 1_000;

    private final SimulatedLink.VirtualClock clock;
    private final Traffic outbound;
    private final Traffic inbound;
    private final ExpectedDelivery expectedDelivery;
    private final SeededRandom random;
    private final UnsafeBuffer message;

    private @Nullable DatagramSession session;
    private @Nullable CloseReason closeReason;
    private int openCount;
    private long openedNs;
    private long closedNs;
    private int sent;
    private int received;
    private boolean isFlushPending;
    private boolean isPumping;
    private boolean isBlocked;
    private long retryNs = NEVER;

    VirtualUser(
            final SimulatedLink.VirtualClock clock,
            final Traffic outbound,
            final Traffic inbound,
            final ExpectedDelivery expectedDelivery,
            final long seed) {
        this.clock = clock;
        this.outbound = outbound;
        this.inbound = inbound;
        this.expectedDelivery = expectedDelivery;
        random = new SeededRandom(seed);
        message = new UnsafeBuffer(new byte[outbound.maxMessageBytes()]);
    }

    @Override
    public void onSession(final DatagramSession current) {
        session = current;
    }

    @Override
    public void onOpen() {
        openCount++;
        openedNs = clock.nowNs;
        if (closeReason != null || openCount > 1) {
            throw new AssertionError("opened " + openCount + " times, closed: " + closeReason);
        }
        pump();
    }

    @Override
    public boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (openCount == 0 || closeReason != null) {
            throw new AssertionError("a message while not open");
        }
        if (inbound.isStalled(clock.nowNs - openedNs)) {
            return false;
        }
        if (random.nextChancePpm(inbound.rejectPpm())) {
            retryNs = clock.nowNs + RETRY_INTERVAL_NS;
            return false;
        }
        check(buffer, offset, length);
        received++;
        if (outbound.isResponder()) {
            pump();
        }
        return true;
    }

    private void check(final DirectBuffer buffer, final int offset, final int length) {
        if (expectedDelivery == ExpectedDelivery.ARBITRARY) {
            if (length > inbound.maxMessageBytes()) {
                throw new AssertionError("a message of " + length + " bytes exceeds the limit of "
                        + inbound.maxMessageBytes() + " bytes");
            }
        } else if (expectedDelivery.isReliable()) {
            if (received >= inbound.messages()) {
                throw new AssertionError("more messages than the " + inbound.messages() + " that were sent");
            }
            if (!inbound.isMessage(received, buffer, offset, length)) {
                throw new AssertionError("message " + received + " of " + inbound.length(received) + " bytes came as "
                        + length + " other bytes");
            }
        } else if (!inbound.isAnyOf(inbound.messages(), buffer, offset, length)) {
            throw new AssertionError("a message of " + length + " bytes that was never sent");
        }
    }

    @Override
    public void onClosed(final CloseReason reason) {
        if (closeReason != null) {
            throw new AssertionError("closed again: " + reason);
        }
        closeReason = reason;
        closedNs = clock.nowNs;
    }

    /** Sends the messages that are due, until back pressure. */
    void pump() {
        final DatagramSession current = session;
        if (current == null || current.state() != ConnectionState.OPEN || openCount == 0 || isPumping) {
            return;
        }
        isPumping = true;
        isBlocked = false;
        while (isDue()) {
            outbound.write(sent, message, 0);
            final SendStatus status = current.send(message, 0, outbound.length(sent), clock.nowNs);
            if (status != SendStatus.ACCEPTED) {
                if (status != SendStatus.BACK_PRESSURED && status != SendStatus.CLOSED) {
                    throw new AssertionError("a message was " + status);
                }
                isBlocked = true;
                break;
            }
            message.setMemory(0, message.capacity(), (byte) 0x55);
            isFlushPending = true;
            if (++sent % outbound.flushEvery() == 0) {
                flush(current);
            }
        }
        if (isFlushPending) {
            flush(current);
        }
        isPumping = false;
    }

    private void flush(final DatagramSession current) {
        isFlushPending = current.flush(clock.nowNs) == SendStatus.BACK_PRESSURED;
    }

    private boolean isDue() {
        return sent < outbound.messages()
                && clock.nowNs - openedNs >= outbound.intendedSendNs(sent)
                && (!outbound.isResponder() || received > sent || received >= inbound.messages());
    }

    /** Retries the delivery of rejected messages if the retry time has come. */
    void retryDelivery() {
        final DatagramSession current = session;
        if (current != null && current.hasUndelivered() && nextDeliveryNs() - clock.nowNs <= 0) {
            retryNs = NEVER;
            current.deliver(clock.nowNs);
        }
    }

    private long nextDeliveryNs() {
        long at = retryNs == NEVER ? clock.nowNs : retryNs;
        boolean isMoved = true;
        while (isMoved) {
            isMoved = false;
            for (final var stall : inbound.stalls()) {
                if (at - openedNs >= stall.startNs() && at - openedNs < stall.endNs()) {
                    at = openedNs + stall.endNs();
                    isMoved = true;
                }
            }
        }
        return at;
    }

    /** Returns the delay until the next action, or NEVER if that depends on the peer. */
    long waitNs() {
        final DatagramSession current = session;
        if (current == null || current.state() != ConnectionState.OPEN || openCount == 0) {
            return NEVER;
        }
        long wait = NEVER;
        if (current.hasUndelivered()) {
            wait = Math.max(0, nextDeliveryNs() - clock.nowNs);
        }
        final boolean waitsForPeer = outbound.isResponder() && received <= sent && received < inbound.messages();
        if (isBlocked && expectedDelivery == ExpectedDelivery.INTACT) {
            wait = Math.min(wait, RETRY_INTERVAL_NS); // no other event would wake this endpoint
        }
        if (!isBlocked && sent < outbound.messages() && !waitsForPeer) {
            wait = Math.min(wait, Math.max(0, outbound.intendedSendNs(sent) - (clock.nowNs - openedNs)));
        }
        return wait;
    }

    boolean isDone() {
        final DatagramSession current = session;
        return current != null
                && current.protocol() != null
                && sent == outbound.messages()
                && !isFlushPending
                && (!expectedDelivery.isReliable() || received == inbound.messages())
                && current.protocol().isDrained()
                && !current.hasUndelivered();
    }

    DatagramSession session() {
        final DatagramSession current = session;
        if (current == null) {
            throw new AssertionError("no session");
        }
        return current;
    }

    @Nullable
    CloseReason closeReason() {
        return closeReason;
    }

    long closedNs() {
        return closedNs;
    }

    int openCount() {
        return openCount;
    }

    int sent() {
        return sent;
    }

    int received() {
        return received;
    }

    @Override
    public String toString() {
        return "sent " + sent + " of " + outbound.messages() + ", received " + received + " of " + inbound.messages()
                + ", closed " + closeReason
                + (session == null ? "" : ", drained " + isDrained() + ", " + session.state());
    }

    private boolean isDrained() {
        final DatagramSession current = session;
        return current != null
                && current.protocol() != null
                && current.protocol().isDrained();
    }
}
