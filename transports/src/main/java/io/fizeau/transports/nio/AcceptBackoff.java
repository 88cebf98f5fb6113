package io.fizeau.transports.nio;

import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/** Suspends OP_ACCEPT for a short time on listeners whose accept failed. Confined to the polling thread. */
final class AcceptBackoff {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ArrayDeque<NioListener> pausedListeners = new ArrayDeque<>(); // ordered by resume time

    void pause(final NioListener listener, final long nowNs) {
        listener.pausedUntilNs = nowNs + PAUSE_NS;
        Selectable.setInterest(listener.key, SelectionKey.OP_ACCEPT, false);
        pausedListeners.add(listener);
    }

    /** Resumes the listeners whose pause has expired. */
    void resumeExpired(final long nowNs) {
        while (!pausedListeners.isEmpty() && nowNs - pausedListeners.element().pausedUntilNs >= 0) {
            Selectable.setInterest(pausedListeners.remove().key, SelectionKey.OP_ACCEPT, true);
        }
    }
}
