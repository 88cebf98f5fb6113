package io.fizeau.plugins.http;

import io.netty.channel.ChannelFuture;

/**
 * The size of the HTTP messages that a connection has not yet written to its socket. A channel's writability would miss those
 * that wait for HTTP/2's flow control. Confined to the event loop.
 */
final class UnwrittenBytes {
    private static final int MIN_LIMIT_BYTES = 64 << 10;

    /** An estimate of the head, so that a message without content counts too. */
    private static final int HEAD_BYTES = 32;

    private final int limitBytes;
    private long bytes;

    UnwrittenBytes(final int batchBytes) {
        this.limitBytes = Math.max(MIN_LIMIT_BYTES, batchBytes);
    }

    /** Counts a message until its write has succeeded or failed. */
    void add(final ChannelFuture write, final int contentBytes) {
        bytes += HEAD_BYTES + contentBytes;
        write.addListener(done -> bytes -= HEAD_BYTES + contentBytes);
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    boolean isFull() {
        return bytes >= limitBytes;
    }
}
