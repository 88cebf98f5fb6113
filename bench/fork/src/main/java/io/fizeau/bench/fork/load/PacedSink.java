package io.fizeau.bench.fork.load;

import io.fizeau.core.transport.SendStatus;

/**
 * The destination of a {@link PacedSender}: a transport's connections, or a simulation in virtual time. Called on
 * the sender's thread.
 */
public interface PacedSink {
    /**
     * Makes one attempt to send a message.
     *
     * @param sequence the sequence number, from 0 in each phase.
     * @param intendedNs the intended send time on the sender's clock.
     * @return the status; the message was sent only if it is {@link SendStatus#ACCEPTED}.
     */
    SendStatus offer(long sequence, long intendedNs);

    /** Prepares the next message. Called after an accepted send has been timed. */
    default void prepareNext() {}

    /** Handles a rejected offer before it is retried. */
    void onRejected(SendStatus status);

    /** Polls for responses without blocking. Called between messages even if the sender is behind schedule. */
    void poll();

    /**
     * Polls for responses, and idles if there are none.
     *
     * @param deadlineNs the time on the sender's clock before which this must return.
     */
    void idle(long deadlineNs);
}
