package io.fizeau.bench.common.host;

import java.util.Arrays;
import java.util.function.LongSupplier;

/** Measures the cost and the step of a clock. The shortest difference of two readings would only show what a reading costs. Stateless. */
public final class ClockProbe {
    private static final int BATCHES = 21;
    private static final int READINGS = 20_000;
    private static final int MAX_PAUSES = 32;

    private ClockProbe() {}

    /** Returns the time that {@link System#nanoTime()} takes. Spins for about ten milliseconds. */
    public static double costNs() {
        long minNs = Long.MAX_VALUE; // the first batches run interpreted, and preemption only adds time
        for (int batch = 0; batch < BATCHES; batch++) {
            final long startNs = System.nanoTime();
            long endNs = startNs;
            for (int i = 0; i < READINGS; i++) {
                endNs = System.nanoTime();
            }
            minNs = Math.min(minNs, endNs - startNs);
        }
        return (double) minNs / READINGS;
    }

    /** Times intervals of many lengths, and returns the typical gap between the values that occur, in the clock's unit. */
    static long resolution(final LongSupplier clock) {
        final long[] times = new long[READINGS];
        for (int i = 0; i < READINGS; i++) {
            for (int pause = 0; pause < i % MAX_PAUSES; pause++) {
                Thread.onSpinWait();
            }
            times[i] = clock.getAsLong();
        }
        final long[] intervals = new long[READINGS - MAX_PAUSES];
        Arrays.setAll(intervals, i -> times[i + 1 + i % 3] - times[i]);
        Arrays.sort(intervals);
        // Only the central half of the intervals is dense. A clock that ticks less often than it is read shows its step
        // above it.
        final long low = intervals[intervals.length / 4];
        final long high = intervals[3 * intervals.length / 4];
        final long[] values = Arrays.stream(intervals)
                .filter(value -> value >= low)
                .distinct()
                .toArray();
        // Rounding puts up to three adjacent values around each multiple of the step, so the gaps of 1 do not count as
        // steps.
        int steps = 0;
        int last = 0;
        for (; last + 1 < values.length && values[last] <= high; last++) {
            steps += values[last + 1] - values[last] > 1 ? 1 : 0;
        }
        return steps == 0 || last > 3 * steps + 2 ? 1 : (long) Math.ceil((double) (values[last] - low) / steps);
    }
}
