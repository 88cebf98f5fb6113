package io.fizeau.transports.arq.stream;

import io.fizeau.core.error.TransportException;

/**
 * Token-bucket pacer (RFC 9002 section 7.7). At a constant rate, at most {@code rate * t + burst} bytes are sent in any
 * interval t. Tokens are counted in billionths of a byte (byte rate times ns), so there is no rounding drift.
 *
 * <p>Times are monotonic nanoseconds, such as those of {@link System#nanoTime()}, and are compared by difference. The
 * bucket starts full. Not thread-safe; allocation-free.
 */
public final class Pacer {
    /** The rate that disables pacing. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** The maximum burst size, 1 GiB. */
    public static final int MAX_BURST_BYTES = 1 << 30;

    private static final long TOKENS_PER_BYTE = 1_000_000_000L;
    /** The maximum token debt from sends ahead of schedule. A larger debt would overflow. */
    private static final long MAX_DEBT = Integer.MAX_VALUE * TOKENS_PER_BYTE;

    private final long capacity;
    private long bytesPerSecond;
    private long tokens;
    private long lastRefillNs;

    /**
     * Creates a pacer with a full bucket.
     *
     * @param bytesPerSecond the rate, or {@link #UNLIMITED}. Values below 1 count as 1.
     * @param burstBytes the bucket size, 1 to {@link #MAX_BURST_BYTES}. It should hold at least one datagram.
     * @throws TransportException if the burst size is out of range.
     */
    public Pacer(final long nowNs, final long bytesPerSecond, final int burstBytes) {
        TransportException.requireInRange("burstBytes", burstBytes, 1, MAX_BURST_BYTES);
        this.capacity = burstBytes * TOKENS_PER_BYTE;
        this.bytesPerSecond = Math.max(1, bytesPerSecond);
        this.tokens = capacity;
        this.lastRefillNs = nowNs;
    }

    /**
     * Sets the rate. Tokens accumulated at the old rate are kept.
     *
     * @param newBytesPerSecond the rate, or {@link #UNLIMITED}. Values below 1 count as 1.
     */
    public void setRate(final long nowNs, final long newBytesPerSecond) {
        refill(nowNs);
        bytesPerSecond = Math.max(1, newBytesPerSecond);
    }

    /**
     * Returns the earliest time, now or later, at which the next datagram may be sent.
     *
     * @param bytes the size of the datagram, at least 0. A datagram larger than the burst size waits for a full bucket
     *     and leaves a token debt.
     */
    public long nextSendNs(final long nowNs, final int bytes) {
        final long deficit = Math.min(bytes * TOKENS_PER_BYTE, capacity) - tokensAt(nowNs);
        if (deficit <= 0 || bytesPerSecond == UNLIMITED) {
            return nowNs;
        }
        final long startNs = nowNs - lastRefillNs > 0 ? nowNs : lastRefillNs;
        return startNs + (deficit - 1) / bytesPerSecond + 1;
    }

    /**
     * Records a send. A datagram such as a probe may be sent early, which delays later datagrams.
     *
     * @param bytes the size of the datagram, at least 0.
     */
    public void onSent(final long nowNs, final int bytes) {
        refill(nowNs);
        if (bytesPerSecond != UNLIMITED) {
            tokens = Math.max(-MAX_DEBT, tokens - bytes * TOKENS_PER_BYTE);
        }
    }

    private void refill(final long nowNs) {
        tokens = tokensAt(nowNs);
        if (nowNs - lastRefillNs > 0) {
            lastRefillNs = nowNs;
        }
    }

    /** Returns the tokens at the given time. A product that overflows 63 bits fills any bucket. */
    private long tokensAt(final long nowNs) {
        final long elapsedNs = nowNs - lastRefillNs;
        if (elapsedNs <= 0) {
            return tokens;
        }
        final long newTokens = elapsedNs * bytesPerSecond;
        final boolean isOverflow = newTokens < 0 || Math.multiplyHigh(elapsedNs, bytesPerSecond) != 0;
        return isOverflow || newTokens >= capacity - tokens ? capacity : tokens + newTokens;
    }
}
