package io.fizeau.bench.common.noise;

/**
 * The latency and granularity of {@link System#nanoTime()}, which limit the precision of a single round-trip
 * measurement.
 *
 * @param costNs the time per call.
 * @param tickNs the granularity.
 */
public record ClockProbe(double costNs, double tickNs) {
    private static final int BATCHES = 21;
    private static final int READS_PER_BATCH = 20_000;
    /** Longer steps are caused by preemption and are ignored. */
    private static final int MAX_STEP_NS = 100_000;

    /** Runs the probe, which spins for about ten milliseconds. */
    public static ClockProbe run() {
        double costNs = Double.MAX_VALUE;
        final int[] stepCounts = new int[MAX_STEP_NS];
        for (int batch = 0; batch < BATCHES; batch++) {
            final long start = System.nanoTime();
            long last = start;
            for (int i = 0; i < READS_PER_BATCH; i++) {
                final long now = System.nanoTime();
                final long step = now - last;
                if (step > 0 && step < MAX_STEP_NS) {
                    stepCounts[(int) step]++;
                }
                last = now;
            }
            // Take the minimum: the first batches run interpreted, and preemption only adds time.
            costNs = Math.min(costNs, (double) (last - start) / READS_PER_BATCH);
        }
        return new ClockProbe(costNs, estimateTickNs(stepCounts));
    }

    /**
     * Estimates the granularity as the difference between the two most frequent steps. The GCD would not work, because
     * a slewed clock with 10 ns ticks occasionally steps by 21 ns.
     *
     * @param stepCounts the number of occurrences of each step, indexed by nanoseconds.
     * @return the granularity; the step itself if only one is frequent; 0 if the clock never advanced.
     */
    public static double estimateTickNs(final int[] stepCounts) {
        int first = 0;
        int second = 0;
        for (int step = 1; step < stepCounts.length; step++) {
            if (stepCounts[step] > stepCounts[first]) {
                second = first;
                first = step;
            } else if (stepCounts[step] > stepCounts[second]) {
                second = step;
            }
        }
        // A rare second step is caused by preemption on a coarse clock.
        return second == 0 || stepCounts[second] < stepCounts[first] / 1_000 ? first : Math.abs(first - second);
    }
}
