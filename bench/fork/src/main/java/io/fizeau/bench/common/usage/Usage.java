package io.fizeau.bench.common.usage;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The values of the {@link UsageCounter}s of a client or a server. An absent one is 0. Immutable. */
public record Usage(Map<UsageCounter, Long> values) {
    /** The usage of a process without a meter. */
    public static final Usage NONE = of(counter -> 0);

    /** Copies the map. */
    public Usage {
        values = Map.copyOf(values);
    }

    /** Reads every counter from a function. */
    public static Usage of(final ToLongFunction<UsageCounter> reader) {
        final Map<UsageCounter, Long> values = new EnumMap<>(UsageCounter.class);
        for (final UsageCounter counter : UsageCounter.values()) {
            values.put(counter, reader.applyAsLong(counter));
        }
        return new Usage(values);
    }

    /** Returns one value. */
    public long get(final UsageCounter counter) {
        return values.getOrDefault(counter, 0L);
    }

    /** Returns a time as a fraction of the elapsed time, at most 1. */
    public double fraction(final UsageCounter time) {
        return Math.min(1, (double) get(time) / get(UsageCounter.ELAPSED_NS));
    }

    /** Returns the CPU time in which the message thread only waited for other threads to deliver. */
    public double generatorWaitNs() {
        final long spinNs = get(UsageCounter.SPIN_WAIT_NS);
        // A spinning thread has no CPU during a stall.
        return get(UsageCounter.WAIT_CPU_NS) + (spinNs == 0 ? 0 : spinNs * fraction(UsageCounter.THREAD_CPU_NS));
    }

    /** Returns the fraction of the time in which the message thread was runnable without a CPU; NaN if it is unknown. */
    public double runQueueFraction() {
        return Math.min(1, (double) get(UsageCounter.RUN_QUEUE_NS) / get(UsageCounter.RUN_QUEUE_OBSERVED_NS));
    }

    /** Returns the difference from an earlier snapshot. */
    public Usage since(final Usage earlier) {
        return of(counter -> get(counter) - earlier.get(counter));
    }
}
