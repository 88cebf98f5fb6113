package io.fizeau.core.transport;

import org.agrona.DirectBuffer;

/**
 * The sending end of a one-to-many stream. Confined to the thread that polls its node, including that node's callbacks.
 *
 * <p>The transport's {@link Guarantees} apply to each {@link GroupReceiver}, from the first message that it gets. With
 * {@link Guarantee#FLOW_CONTROLLED}, the slowest receiver back-pressures the sender. Without it, a slow receiver loses messages.
 */
public interface GroupSender extends AutoCloseable {
    /** Returns the value that a receiver passes to {@link Node#joinGroup}. */
    long id();

    /**
     * Offers one message to all receivers. Neither blocks, batches nor allocates. The caller may reuse the buffer on return.
     *
     * @param length from 1 to {@link Guarantees#maxMessageBytes()}.
     * @return as {@link Connection#send}. A group without receivers may discard the message, or report back pressure.
     */
    SendStatus send(DirectBuffer buffer, int offset, int length);

    /** Ends the stream; undelivered messages may be lost. Idempotent. Closing the node has the same effect. */
    @Override
    void close();
}
