package io.fizeau.core.transport;

/** One receiving end of a {@link GroupSender}. Confined to the thread that polls its node, which must go on polling that node. */
public interface GroupReceiver extends AutoCloseable {
    /**
     * Returns whether it is attached to the stream. It is not before the handshake, after its close, and while the transport has
     * given it up, for example because it fell too far behind. It may join again by itself, after a gap.
     */
    boolean isJoined();

    /**
     * Delivers received messages. Does not block, and does not allocate in steady state.
     *
     * @param limit the maximum number of messages, at least 1.
     * @return the number of consumed messages.
     */
    int poll(int limit);

    /** Leaves the group. Idempotent. Closing the node has the same effect. */
    @Override
    void close();
}
