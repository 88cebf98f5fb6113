package io.fizeau.transports.nio;

import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Suspends OP_ACCEPT for a short time on listeners whose accept failed. Confined to the polling thread. */
final class AcceptBackoff {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ArrayDeque<Pause> pauses = new ArrayDeque<>(); // ordered by resume time

    /** Pauses the listener that has the given selection key. */
    void pause(final @Nullable SelectionKey key, final long nowNs) {
        Selectable.setInterest(key, SelectionKey.OP_ACCEPT, false);
        pauses.add(new Pause(key, nowNs + PAUSE_NS));
    }

    /** Resumes the listeners whose pause has expired. */
    void resumeExpired(final long nowNs) {
        while (!pauses.isEmpty() && nowNs - pauses.element().resumeNs() >= 0) {
            Selectable.setInterest(pauses.remove().key(), SelectionKey.OP_ACCEPT, true);
        }
    }

    private record Pause(@Nullable SelectionKey key, long resumeNs) {}
}
