package io.fizeau.bench.common.latency;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * Records latency over time in a fixed number of bins, whose width doubles whenever they are full. Recording does not
 * allocate. Not thread-safe.
 */
final class TimelineRecorder {
    static final int BIN_COUNT = 256;

    /** Bins start 1 us wide, so that every phase widens them and the JIT compiles that branch during the warm-up. */
    private static final int INITIAL_SHIFT = 10;

    private final long[] counts = new long[BIN_COUNT];
    private final long[] sumsNs = new long[BIN_COUNT];
    private final long[] maximaNs = new long[BIN_COUNT];
    private final long[] scratch = new long[BIN_COUNT];
    private int shift = INITIAL_SHIFT;

    // The lowest and the highest bin so far, as time >> shift. A bin's slot is its number modulo BIN_COUNT.
    private long firstBin = Long.MAX_VALUE;
    private long lastBin = Long.MIN_VALUE;

    /** Records a message. Messages may arrive in any order. Hot path. */
    void record(final long intendedSendNs, final long latencyNs) {
        final long bin = intendedSendNs >> shift;
        if (bin > lastBin || bin < firstBin) {
            extendTo(intendedSendNs);
        }
        final int slot = slot(intendedSendNs >> shift);
        counts[slot]++;
        sumsNs[slot] += latencyNs;
        maximaNs[slot] = Math.max(maximaNs[slot], latencyNs);
    }

    /** Returns the bins that have messages, in chronological order. */
    LatencyBin[] bins() {
        return LongStream.rangeClosed(firstBin, lastBin)
                .filter(bin -> counts[slot(bin)] > 0)
                .mapToObj(bin -> new LatencyBin(
                        bin << shift, 1L << shift, counts[slot(bin)], sumsNs[slot(bin)], maximaNs[slot(bin)]))
                .toArray(LatencyBin[]::new);
    }

    void reset() {
        Arrays.fill(counts, 0);
        Arrays.fill(sumsNs, 0);
        Arrays.fill(maximaNs, 0);
        shift = INITIAL_SHIFT;
        firstBin = Long.MAX_VALUE;
        lastBin = Long.MIN_VALUE;
    }

    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // its rare branches must not deoptimise the measured loop
    private void extendTo(final long timeNs) {
        while (Math.max(lastBin, timeNs >> shift) - Math.min(firstBin, timeNs >> shift) >= BIN_COUNT) {
            doubleWidth();
        }
        firstBin = Math.min(firstBin, timeNs >> shift);
        lastBin = Math.max(lastBin, timeNs >> shift);
    }

    private void doubleWidth() {
        mergePairs(counts, false);
        mergePairs(sumsNs, false);
        mergePairs(maximaNs, true);
        shift++;
        firstBin >>= 1;
        lastBin >>= 1;
    }

    private void mergePairs(final long[] values, final boolean isMax) {
        System.arraycopy(values, 0, scratch, 0, BIN_COUNT);
        Arrays.fill(values, 0);
        for (long bin = firstBin; bin <= lastBin; bin++) {
            final long merged = values[slot(bin >> 1)];
            values[slot(bin >> 1)] = isMax ? Math.max(merged, scratch[slot(bin)]) : merged + scratch[slot(bin)];
        }
    }

    private static int slot(final long bin) {
        return (int) bin & (BIN_COUNT - 1);
    }
}
