package io.fizeau.transports.socket;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects a peer that stalls in the middle of a message. The receiving thread records progress without reading the
 * clock. A watchdog thread, which may be the receiving thread, checks the progress periodically.
 */
public final class MessageProgress {
    /**
     * The minimum number of bytes per timeout period that counts as progress. With the default timeout, this is 17
     * kbit/s.
     */
    private static final int MIN_PROGRESS_BYTES = 64 << 10;

    private static final int CHECKS_PER_TIMEOUT = 8;

    private static final int SEQUENCE_SHIFT = 32;

    private final long timeoutNs;
    private final AtomicLong partialMessageState =
            new AtomicLong(); // 0, or sequence and byte count; written by the receiving thread
    private int sequence; // receiving thread only

    private long lastObservedState; // watchdog thread only, like the next two
    private long stalledNs;
    private long lastCheckNs;

    /**
     * Creates a tracker.
     *
     * @param timeoutNs how long a partial message may make no progress.
     */
    public MessageProgress(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    /** Returns the interval at which to call {@link #isTimedOut}. */
    public static long checkIntervalNs(final long timeoutNs) {
        return timeoutNs / CHECKS_PER_TIMEOUT;
    }

    /**
     * Records the state of the stream after a delivery. Called by the receiving thread.
     *
     * @param hasDelivered whether messages were delivered, so that any remainder belongs to a new message.
     * @param partialBytes the bytes received of a partial message; 0 if there is none or the local side is applying back
     *     pressure.
     */
    public void update(final boolean hasDelivered, final int partialBytes) {
        if (hasDelivered) {
            sequence++;
        }
        if (partialBytes > 0) {
            partialMessageState.lazySet((long) sequence << SEQUENCE_SHIFT | partialBytes);
        } else if (partialMessageState.getPlain() != 0) {
            partialMessageState.lazySet(0);
        }
    }

    /** Returns whether a message is partially received. Thread-safe. */
    public boolean hasPartialMessage() {
        return partialMessageState.get() != 0;
    }

    /**
     * Returns whether a partial message has made no progress for the timeout. Called by the watchdog thread. Long gaps
     * between checks are capped, so that a pause of this process does not time out its peers.
     */
    public boolean isTimedOut(final long nowNs) {
        final long currentState = partialMessageState.get();
        final boolean hasNoProgress = currentState != 0
                && currentState >>> SEQUENCE_SHIFT == lastObservedState >>> SEQUENCE_SHIFT
                && currentState - lastObservedState < MIN_PROGRESS_BYTES;
        if (hasNoProgress && lastObservedState != 0) {
            stalledNs += Math.min(nowNs - lastCheckNs, 2 * checkIntervalNs(timeoutNs));
        } else {
            lastObservedState = currentState;
            stalledNs = 0;
        }
        lastCheckNs = nowNs;
        return stalledNs >= timeoutNs;
    }
}
