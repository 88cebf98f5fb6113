package io.fizeau.results.run;

/**
 * Accessors for the data of a time-sliced fork. The forks of a slice group run interleaved, and each JMH iteration is
 * one slice. A cycle runs one slice of each fork, so slices with the same index belong to the same cycle. The secondary
 * results are in nanoseconds, and 0 if unknown. The fork of a JMH jar has none, because it merges its slices. Stateless.
 */
public final class Slices {
    /** The secondary result with the time that JMH measured in a slice, which is its weight. */
    public static final String DURATION = "slice:duration";

    /** The secondary result with the time from the end of the group's previous slice to the start of a slice's lead-in. */
    public static final String BOUNDARY = "slice:boundary";

    /** The secondary result with the round trip of a cache line between the CPUs of client and server, just after a slice. */
    public static final String CORE_TO_CORE = "slice:coreToCore";

    /** The secondary result with the median of a slice's round trips. */
    public static final String MEDIAN = "slice:median";

    private Slices() {}

    /** Returns whether a fork was time-sliced. */
    public static boolean isSliced(final ForkResult fork) {
        return fork.secondary(DURATION).isPresent()
                || !fork.note(Notes.SLICE_GROUP).isEmpty();
    }

    /** Returns a secondary result for each slice; empty if the fork was not sliced. */
    public static double[] values(final ForkResult fork, final String label) {
        return fork.secondary(label).stream()
                .flatMap(data -> data.iterations().stream())
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /**
     * Returns the number of intervals in a fork's histogram logs. An unsliced fork logs one interval per iteration. A
     * time-sliced fork logs one interval for many iterations and reports the client's CPU time once per interval.
     */
    static int loggedIntervalCount(final JmhResult result) {
        final JmhMetric intervals = result.secondary(DURATION)
                .flatMap(sliced -> result.secondary("client:cpu.norm"))
                .orElse(result.primary());
        return intervals.forks().isEmpty()
                ? 0
                : intervals.forks().get(0).iterations().size();
    }
}
