package io.fizeau.transports.nio;

import java.util.ArrayDeque;

/** A round-robin queue of ready channels. Confined to the polling thread. */
final class ReadyQueue {
    private final ArrayDeque<Selectable> readyQueue = new ArrayDeque<>();
    private final ArrayDeque<Selectable> retryQueue = new ArrayDeque<>();

    /** Queues a channel for the next poll, or for a poll after a short sleep if it is a retry. */
    void add(final Selectable selectable, final boolean isRetry) {
        if (selectable.markQueued()) {
            (isRetry ? retryQueue : readyQueue).add(selectable);
        }
    }

    void remove(final Selectable selectable) {
        if (!readyQueue.removeFirstOccurrence(selectable)) {
            retryQueue.removeFirstOccurrence(selectable);
        }
        selectable.clearQueued();
    }

    /** Returns whether a channel is ready now. */
    boolean hasReady() {
        return !readyQueue.isEmpty();
    }

    /** Returns whether a channel is waiting for a retry. */
    boolean hasRetries() {
        return !retryQueue.isEmpty();
    }

    int serve(final int limit) {
        final int retryCount = retryQueue.size();
        final int workCount = serve(readyQueue, readyQueue.size(), limit);
        return workCount < limit ? workCount + serve(retryQueue, retryCount, limit - workCount) : workCount;
    }

    private static int serve(final ArrayDeque<Selectable> queue, final int count, final int limit) {
        int workCount = 0;
        for (int i = 0; i < count && workCount < limit; i++) {
            final Selectable selectable = queue.poll();
            if (selectable == null) {
                break;
            }
            selectable.clearQueued();
            workCount += selectable.serve(limit - workCount);
        }
        return workCount;
    }
}
