package io.fizeau.bench.engine;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The rule for the length of a time slice, for suites and for JMH jars: as short as the workload allows. Stateless. */
public final class SliceTime {
    /** A stopped fork loses its caches, and takes a fraction of a millisecond to refill them. */
    private static final Duration MIN = Duration.ofMillis(10);

    /** More slices per iteration add little precision, so long iterations use longer slices. */
    private static final int PREFERRED_MAX_COUNT = 100;

    /** A shared host may change its speed within longer slices. */
    private static final Duration PREFERRED_MAX = Duration.ofMillis(200);

    private SliceTime() {}

    /**
     * Returns the number of equal slices into which an iteration is divided; at least 1.
     *
     * @param shortest the shortest slice that does not distort the workload.
     */
    public static int count(final Duration iteration, final Duration shortest) {
        final long preferredCount = Math.max(PREFERRED_MAX_COUNT, iteration.dividedBy(PREFERRED_MAX));
        return (int) Math.max(
                1, Math.min(preferredCount, iteration.dividedBy(Collections.max(List.of(MIN, shortest)))));
    }
}
