package io.fizeau.core.tck.rig;

import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Sends until a connection accepts no more. It sends on the test thread, or on a separate thread if sends can block.
 * Only the test thread calls its methods.
 */
public final class FloodSender {
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Longer than typical scheduling delays, even on a loaded host. */
    private static final long MAX_STALL_NS = TimeUnit.SECONDS.toNanos(3);

    private final TckClient client;
    private final TckEndpoint endpoint;
    private final int length;
    private final TckCommand command;
    private final long maxBufferedBytes;
    private final boolean isBlocking;
    private final Thread sender;
    private final AtomicLong sent = new AtomicLong();
    private volatile boolean isStopping; // written by the test thread
    private volatile SendStatus lastStatus = SendStatus.ACCEPTED; // written by the sending thread

    /**
     * Creates a sender.
     *
     * @param fixture creates the sending thread.
     * @param length the length of each message.
     * @param maxBufferedBytes the maximum number of bytes that may be accepted while the peer does not read.
     */
    public FloodSender(
            final TckFixture fixture,
            final TckClient client,
            final Guarantees guarantees,
            final TckEndpoint endpoint,
            final int length,
            final TckCommand command,
            final long maxBufferedBytes) {
        this.client = client;
        this.endpoint = endpoint;
        this.length = length;
        this.command = command;
        this.maxBufferedBytes = maxBufferedBytes;
        this.isBlocking = guarantees.ioModel().isThreadPerConnection();
        this.sender = fixture.newThread(this::sendUntilStopped);
    }

    /**
     * Sends until no message has been accepted for some time.
     *
     * @param isPeerPaused whether the peer is known to have stopped reading. Until then, a stall may be caused by
     *     preemption, so the longer threshold applies.
     */
    public void run(final BooleanSupplier isPeerPaused) {
        if (isBlocking) {
            sender.start();
        }
        long lastCount = -1;
        long lastProgressNs = 0;
        while (true) {
            if (!isBlocking) {
                offer();
            }
            if (isBlocking
                    ? expectsResponses()
                    : lastStatus == SendStatus.BACK_PRESSURED) { // otherwise a poll might block with nothing to receive
                client.poll(endpoint);
            }
            final long count = sent.get();
            if (count * length > maxBufferedBytes) {
                isStopping = true;
                throw new AssertionError("accepted " + count * length
                        + " bytes although the peer does not read; the limit for bounded memory is " + maxBufferedBytes
                        + " bytes");
            }
            if (lastStatus != SendStatus.ACCEPTED && lastStatus != SendStatus.BACK_PRESSURED) {
                throw new AssertionError("send returned " + lastStatus + " while the peer did not read; " + endpoint);
            }
            if (lastCount != count) {
                lastCount = count;
                lastProgressNs = System.nanoTime();
            } else if (isStalled(System.nanoTime() - lastProgressNs, isPeerPaused)) {
                return;
            } else {
                Thread.onSpinWait();
            }
        }
    }

    /** Stops sending after the peer has resumed reading, and returns the number of accepted messages. */
    public long finish() {
        isStopping = true;
        if (isBlocking) {
            client.awaitWithoutFlush("a blocked send to return", endpoint, expectsResponses(), () -> !sender.isAlive());
        }
        return sent.get();
    }

    /** Waits until the sending thread stops because the connection has closed. */
    public void awaitStopped() {
        client.awaitWithoutFlush("the sending thread to stop", endpoint, expectsResponses(), () -> !sender.isAlive());
    }

    /** Returns the status of the last send. */
    public SendStatus lastStatus() {
        return lastStatus;
    }

    private static boolean isStalled(final long quietNs, final BooleanSupplier isPeerPaused) {
        return quietNs > MAX_STALL_NS || (quietNs > STALL_NS && isPeerPaused.getAsBoolean());
    }

    private boolean expectsResponses() {
        return command != TckCommand.SINK;
    }

    private void offer() {
        lastStatus = endpoint.offer(length, command);
        if (lastStatus == SendStatus.ACCEPTED) {
            sent.incrementAndGet();
        }
    }

    private void sendUntilStopped() {
        while (!isStopping && (lastStatus == SendStatus.ACCEPTED || lastStatus == SendStatus.BACK_PRESSURED)) {
            offer();
        }
    }
}
