package io.fizeau.bench.fork.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Times parts of a work by themselves. Stateless.
 *
 * @implNote The parts take turns, call by call. A part that runs alone for a while finds its data in the cache and its branches
 *     predicted, and seems up to a third faster than it is between the others.
 */
public final class PartTimes {
    private static final long DURATION_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** Shorter than the time after which the host stops a thread, so most windows are without a stall. */
    private static final long WINDOW_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int MOST_TURNS = 64;

    @SuppressWarnings("unused") // read by nobody, but the compiler cannot know
    private static volatile long consumed;

    private PartTimes() {}

    /**
     * Calls the parts in turn, for about half a second, and reads the clock after each call. The time of a call that does nothing
     * is subtracted. The host stops the thread in some windows of a few turns, so the median of the windows counts.
     *
     * @param parts what to time. Their results are used, so the compiler leaves nothing out.
     * @return for each part the time of a call, in ns.
     */
    public static double[] medianNs(final LongSupplier... parts) {
        final LongSupplier[] calls = Arrays.copyOf(parts, parts.length + 1);
        calls[parts.length] = () -> 0;
        final List<double[]> windows = new ArrayList<>();
        final long startNs = System.nanoTime();
        do {
            windows.add(meanNs(calls));
        } while (System.nanoTime() - startNs < DURATION_NS);
        final double nothingNs = medianNs(windows, parts.length);
        final double[] medians = new double[parts.length];
        Arrays.setAll(medians, part -> medianNs(windows, part) - nothingNs);
        return medians;
    }

    private static double[] meanNs(final LongSupplier... calls) {
        final double[] meansNs = new double[calls.length];
        final long startNs = System.nanoTime();
        long beforeNs = startNs;
        long digest = 0;
        int turns = 0;
        while (turns < MOST_TURNS && beforeNs - startNs < WINDOW_NS) {
            for (int call = 0; call < calls.length; call++) {
                digest ^= calls[call].getAsLong();
                final long afterNs = System.nanoTime();
                meansNs[call] += afterNs - beforeNs;
                beforeNs = afterNs;
            }
            turns++;
        }
        consumed = digest;
        for (int call = 0; call < calls.length; call++) {
            meansNs[call] /= turns;
        }
        return meansNs;
    }

    private static double medianNs(final List<double[]> windows, final int call) {
        final double[] sorted =
                windows.stream().mapToDouble(each -> each[call]).sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
