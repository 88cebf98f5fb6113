package io.fizeau.validation.handwritten;

import java.util.concurrent.atomic.AtomicLong;

/** The state shared between the serving thread and its owner. Thread-safe. */
final class HandWrittenServerContext {
    private final AtomicLong receivedCount = new AtomicLong(); // last published by the serving thread
    private volatile boolean isRunning = true; // cleared by the owner

    boolean isRunning() {
        return isRunning;
    }

    /** Publishes the count from the serving thread. Needs no full fence because no reader waits on it. */
    void setReceivedCount(final long count) {
        receivedCount.lazySet(count);
    }

    long receivedCount() {
        return receivedCount.get();
    }

    void stop() {
        isRunning = false;
    }
}
