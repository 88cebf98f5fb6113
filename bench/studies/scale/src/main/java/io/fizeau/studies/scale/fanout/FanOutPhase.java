package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.protocol.MessageCheck;
import java.util.concurrent.TimeUnit;

/**
 * The current phase of a fan-out. While it is open, copies are recorded and a slow subscriber may be throttled. It closes at a
 * time instead of on a call, because the slow subscriber may block the publisher in a send. Written by the publishing
 * thread, and read by the delivering threads.
 */
final class FanOutPhase {
    private static final long UNLIMITED_NS = TimeUnit.DAYS.toNanos(365);

    private volatile int id;
    private volatile boolean isContentChecked;
    private volatile boolean isThrottled;
    private volatile long closeNs = System.nanoTime();

    /** Opens the next phase, without a time limit. */
    void openNext(final MessageCheck check, final boolean shouldThrottle) {
        isThrottled = shouldThrottle;
        isContentChecked = check == MessageCheck.CONTENT;
        id = id() + 1;
        closeNs = System.nanoTime() + UNLIMITED_NS;
    }

    /** Closes the phase at the given time, unless it closes earlier. */
    void closeBy(final long timeNs) {
        if (isOpenAt(timeNs)) {
            closeNs = timeNs;
        }
    }

    boolean isOpenAt(final long timeNs) {
        return timeNs - closeNs < 0;
    }

    long closeNs() {
        return closeNs;
    }

    int id() {
        return id;
    }

    boolean isContentChecked() {
        return isContentChecked;
    }

    /** Returns whether a slow subscriber keeps to its rate. */
    boolean isThrottled() {
        return isThrottled;
    }
}
