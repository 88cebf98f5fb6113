package io.fizeau.core.transport;

import org.agrona.DirectBuffer;

/** The callback of a {@link GroupReceiver}. It runs within that receiver's poll, and must not block, poll or throw. */
@FunctionalInterface
public interface GroupHandler {
    /**
     * Handles a message. The buffer is read-only, and valid only until this method returns.
     *
     * @return {@link Delivery#RETRY} to get the same message again from the next poll.
     */
    Delivery onMessage(DirectBuffer buffer, int offset, int length);
}
