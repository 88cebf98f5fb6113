package io.fizeau.bench.common.host;

/**
 * The latency and granularity of {@link System#nanoTime()}, which limit the precision of a single round-trip
 * measurement.
 *
 * @param costNs the time per call.
 * @param tickNs the granularity.
 */
public record ClockPrecision(double costNs, double tickNs) {
    private static final int BATCHES = 21;
    private static final int READS_PER_BATCH = 20_000;
    /** Longer steps are caused by preemption and are ignored. */
    private static final int MAX_STEP_NS = 100_000;

    /** Measures the clock. The calling thread spins for about ten milliseconds. */
    public static ClockPrecision run() {
        double costNs = Double.MAX_VALUE;
        final int[] stepCounts = new int[MAX_STEP_NS];
        for (int batch = 0; batch < BATCHES; batch++) {
            final long startNs = System.nanoTime();
            long previousNs = startNs;
            for (int i = 0; i < READS_PER_BATCH; i++) {
                final long nowNs = System.nanoTime();
                final long stepNs = nowNs - previousNs;
                if (stepNs > 0 && stepNs < MAX_STEP_NS) {
                    stepCounts[(int) stepNs]++;
                }
                previousNs = nowNs;
            }
            // Take the minimum: the first batches run interpreted, and preemption only adds time.
            costNs = Math.min(costNs, (double) (previousNs - startNs) / READS_PER_BATCH);
        }
        return new ClockPrecision(costNs, estimateTickNs(stepCounts));
    }

    /**
     * Estimates the granularity as the difference between the two most frequent steps. The GCD would not work, because
     * a slewed clock with 10 ns ticks occasionally steps by 21 ns.
     *
     * @param stepCounts the number of occurrences of each step, indexed by nanoseconds.
     * @return the granularity; the step itself if only one is frequent; 0 if the clock never advanced.
     */
    public static double estimateTickNs(final int[] stepCounts) {
        int mostFrequentStep = 0;
        int secondMostFrequentStep = 0;
        for (int stepNs = 1; stepNs < stepCounts.length; stepNs++) {
            if (stepCounts[stepNs] > stepCounts[mostFrequentStep]) {
                secondMostFrequentStep = mostFrequentStep;
                mostFrequentStep = stepNs;
            } else if (stepCounts[stepNs] > stepCounts[secondMostFrequentStep]) {
                secondMostFrequentStep = stepNs;
            }
        }
        // If the second most frequent step is rare, it was caused by preemption on a coarse clock.
        return secondMostFrequentStep == 0 || stepCounts[secondMostFrequentStep] < stepCounts[mostFrequentStep] / 1_000
                ? mostFrequentStep
                : Math.abs(mostFrequentStep - secondMostFrequentStep);
    }
}
