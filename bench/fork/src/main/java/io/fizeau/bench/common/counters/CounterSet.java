package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A snapshot of counters, or the reason why they are unavailable. Immutable.
 *
 * @param values the counts by name; empty if unavailable.
 * @param reason {@code unavailable: ...}, or empty if available.
 */
public record CounterSet(Map<String, Long> values, String reason) {
    /** Makes the map unmodifiable. */
    public CounterSet {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Returns available counters. */
    public static CounterSet of(final Map<String, Long> values) {
        return new CounterSet(values, "");
    }

    /** Returns counters that could not be read. */
    public static CounterSet unavailable(final String reason) {
        return new CounterSet(Map.of(), HostFiles.isAvailable(reason) ? HostFiles.UNAVAILABLE + reason : reason);
    }

    /** Returns whether the counters could be read. */
    public boolean isAvailable() {
        return reason.isEmpty();
    }

    /**
     * Returns the deltas since an earlier snapshot, or the unavailable snapshot if either is unavailable. Omits
     * counters that are new or have decreased, because their device or driver was replaced.
     */
    public CounterSet since(final CounterSet earlierSnapshot) {
        if (!isAvailable() || !earlierSnapshot.isAvailable()) {
            return isAvailable() ? earlierSnapshot : this;
        }
        final Map<String, Long> deltas = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            final Long earlierValue = earlierSnapshot.values.get(name);
            if (earlierValue != null && value >= earlierValue) {
                deltas.put(name, value - earlierValue);
            }
        });
        return of(deltas);
    }

    /** Returns the sums of the counters that both sets have, or the unavailable set if either is unavailable. */
    public CounterSet plus(final CounterSet other) {
        if (!isAvailable() || !other.isAvailable()) {
            return isAvailable() ? other : this;
        }
        final Map<String, Long> sums = new LinkedHashMap<>(values);
        sums.keySet().retainAll(other.values.keySet());
        sums.replaceAll((name, value) -> value + other.values.getOrDefault(name, 0L));
        return of(sums);
    }

    /** Returns a count, or NaN if there is none. */
    public double get(final String name) {
        final Long value = values.get(name);
        return value == null ? Double.NaN : value;
    }
}
