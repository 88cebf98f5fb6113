package io.fizeau.bench.fork.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Times the stages of an operation individually.
 *
 * @implNote The stages are interleaved call by call. A stage that runs alone benefits from warm caches and branch
 *     predictors, and appears up to a third faster.
 */
public final class StageTimer {
    private static final long DURATION_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** Shorter than the typical interval between preemptions, so most windows contain no stall. */
    private static final long WINDOW_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private static final int MAX_ROUNDS_PER_WINDOW = 64;

    @SuppressWarnings("unused") // a sink that prevents dead-code elimination
    private static volatile long blackhole;

    private StageTimer() {}

    /**
     * Calls the stages interleaved for about half a second, reading the clock after each call. Subtracts the cost of an
     * empty call, and takes the median over short windows to reject host stalls.
     *
     * @param stages the stages; their results are consumed to prevent dead-code elimination.
     * @return the time per call of each stage, in nanoseconds.
     */
    public static double[] medianNs(final LongSupplier... stages) {
        final LongSupplier[] calls = Arrays.copyOf(stages, stages.length + 1);
        calls[stages.length] = () -> 0;
        final List<double[]> windows = new ArrayList<>();
        final long startNs = System.nanoTime();
        do {
            windows.add(meanNs(calls));
        } while (System.nanoTime() - startNs < DURATION_NS);
        final double overheadNs = medianNs(windows, stages.length);
        final double[] medians = new double[stages.length];
        Arrays.setAll(medians, stage -> medianNs(windows, stage) - overheadNs);
        return medians;
    }

    private static double[] meanNs(final LongSupplier... calls) {
        final double[] meansNs = new double[calls.length];
        final long startNs = System.nanoTime();
        long callStartNs = startNs;
        long digest = 0;
        int rounds = 0;
        while (rounds < MAX_ROUNDS_PER_WINDOW && callStartNs - startNs < WINDOW_NS) {
            for (int callIndex = 0; callIndex < calls.length; callIndex++) {
                digest ^= calls[callIndex].getAsLong();
                final long callEndNs = System.nanoTime();
                meansNs[callIndex] += callEndNs - callStartNs;
                callStartNs = callEndNs;
            }
            rounds++;
        }
        blackhole = digest;
        for (int callIndex = 0; callIndex < calls.length; callIndex++) {
            meansNs[callIndex] /= rounds;
        }
        return meansNs;
    }

    private static double medianNs(final List<double[]> windows, final int callIndex) {
        final double[] sorted = windows.stream()
                .mapToDouble(windowMeansNs -> windowMeansNs[callIndex])
                .sorted()
                .toArray();
        return sorted[sorted.length / 2];
    }
}
