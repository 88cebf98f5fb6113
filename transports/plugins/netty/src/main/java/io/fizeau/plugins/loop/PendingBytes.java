package io.fizeau.plugins.loop;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when the messages that a library has accepted, but not yet finished, cause back pressure. Thread-safe.
 *
 * <p>In order, that is when their size reaches a limit. Among independent messages, one large message would then block all others.
 * So each counts with at most 1/{@value #MIN_INDEPENDENT_MESSAGES} of the limit, and {@value #MAX_INDEPENDENT_BYTES} bytes bound
 * their memory.
 */
public final class PendingBytes {
    /** The limit of the bytes that wait for a socket or for flow control: Netty's default high water mark. */
    public static final int UNWRITTEN_LIMIT_BYTES = 64 << 10;

    private static final int MIN_INDEPENDENT_MESSAGES = 16;

    /** Twice the largest {@code maxMessage}. */
    private static final int MAX_INDEPENDENT_BYTES = 32 << 20;

    private final int limitBytes;
    private final int maxCountedBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong uncountedBytes = new AtomicLong();

    /**
     * Creates an empty count.
     *
     * @param limitBytes at most {@value #MAX_INDEPENDENT_BYTES}.
     * @param isOrdered whether a message must wait for the earlier ones in any case.
     */
    public PendingBytes(final int limitBytes, final boolean isOrdered) {
        this.limitBytes = limitBytes;
        this.maxCountedBytes = isOrdered ? Integer.MAX_VALUE : limitBytes / MIN_INDEPENDENT_MESSAGES;
    }

    /** Counts a message until {@link #remove} is called with the same length. */
    public void add(final int messageBytes) {
        bytes.addAndGet(messageBytes);
        if (messageBytes > maxCountedBytes) {
            uncountedBytes.addAndGet(messageBytes - maxCountedBytes);
        }
    }

    /** Ends the count of a message. */
    public void remove(final int messageBytes) {
        bytes.addAndGet(-messageBytes);
        if (messageBytes > maxCountedBytes) {
            uncountedBytes.addAndGet(maxCountedBytes - messageBytes);
        }
    }

    /** Returns the total length of the messages. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns whether a further message must wait. */
    public boolean isFull() {
        final long totalBytes = bytes.get();
        return totalBytes - uncountedBytes.get() >= limitBytes || totalBytes >= MAX_INDEPENDENT_BYTES;
    }
}
