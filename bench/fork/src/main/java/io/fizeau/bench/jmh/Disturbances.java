package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.Disturbance;
import io.fizeau.bench.common.stall.SafepointLog;
import io.fizeau.bench.common.stall.Safepoints;
import io.fizeau.results.run.DisturbanceKind;
import java.util.ArrayList;
import java.util.List;

/** Collects the disturbances of a fork for its timeline. They are ignored unless the fork writes one. Thread-safe. */
public final class Disturbances {
    private static final List<Disturbance> PENDING = new ArrayList<>();
    private static volatile boolean isEnabled;

    private Disturbances() {}

    /**
     * Adds disturbances to the current iteration. Call it before the iteration's metrics are published.
     *
     * @param intervalsNs pairs of start and end on the {@link System#nanoTime()} clock.
     */
    public static synchronized void add(final DisturbanceKind kind, final long... intervalsNs) {
        for (int i = 0; isEnabled && i < intervalsNs.length; i += 2) {
            PENDING.add(new Disturbance(kind, intervalsNs[i], intervalsNs[i + 1]));
        }
    }

    /** Returns and clears the disturbances, including this JVM's unread pauses. The first call enables the collection. */
    static synchronized List<Disturbance> drain() {
        isEnabled = true;
        final Safepoints pauses = SafepointLog.drain();
        add(DisturbanceKind.CLIENT_GC, pauses.gc().intervalsNs());
        add(DisturbanceKind.CLIENT_SAFEPOINT, pauses.other().intervalsNs());
        final List<Disturbance> disturbances = List.copyOf(PENDING);
        PENDING.clear();
        return disturbances;
    }
}
