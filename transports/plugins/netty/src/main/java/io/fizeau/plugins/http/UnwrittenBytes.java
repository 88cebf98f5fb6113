package io.fizeau.plugins.http;

import io.fizeau.plugins.loop.PendingBytes;
import io.netty.channel.ChannelFuture;

/**
 * The size of the HTTP messages that a connection has not yet written to its socket. A channel's writability would miss those
 * that wait for HTTP/2's flow control. Confined to the event loop.
 */
final class UnwrittenBytes {
    /** An estimate of the head, so that a message without content counts too. */
    private static final int HEAD_BYTES = 32;

    private final int limitBytes;
    private final PendingBytes pending;

    UnwrittenBytes(final HttpNode node) {
        this.limitBytes =
                Math.max(PendingBytes.UNWRITTEN_LIMIT_BYTES, node.settings().batchBytes());
        this.pending = new PendingBytes(limitBytes, node.isOrdered);
    }

    /** Counts a message until its write has succeeded or failed. */
    void add(final ChannelFuture write, final int contentBytes) {
        pending.add(HEAD_BYTES + contentBytes);
        write.addListener(done -> pending.remove(HEAD_BYTES + contentBytes));
    }

    boolean isEmpty() {
        return pending.bytes() == 0;
    }

    boolean isFull() {
        return pending.isFull();
    }

    /** Returns by how much large messages exceed the limit; 0 or less if they do not. */
    long excessBytes() {
        return pending.bytes() - limitBytes;
    }
}
