package io.fizeau.bench.coordinator.jar;

import java.time.Duration;
import java.util.List;

/** A fork's warm-up or measurement iterations. Immutable. */
record Iterations(int count, Duration time, int batchSize) {
    /** Shorter slices spend too much of their time in JMH's work between iterations. */
    private static final Duration MIN_SLICE_TIME = Duration.ofMillis(50);

    /** More slices add little precision. */
    private static final int MAX_SLICES = 200;

    Duration total() {
        return time.multipliedBy(count);
    }

    /** Returns the duration of the slices into which this measurement is divided. */
    Duration sliceTime() {
        return Duration.ofMillis(Math.max(MIN_SLICE_TIME.toMillis(), total().toMillis() / MAX_SLICES));
    }

    /** Returns iterations of another duration that take at least as long in total. */
    Iterations dividedInto(final Duration sliceTime, final int minCount) {
        final long sliceCount = -Math.floorDiv(-total().toNanos(), sliceTime.toNanos());
        return new Iterations((int) Math.max(minCount, sliceCount), sliceTime, batchSize);
    }

    /** Returns the arguments for JMH. */
    List<String> arguments(final String countOption, final String timeOption, final String batchOption) {
        return List.of(
                batchOption,
                Integer.toString(batchSize),
                countOption,
                Integer.toString(count),
                timeOption,
                time.equals(Duration.ofMillis(time.toMillis())) ? time.toMillis() + "ms" : time.toNanos() + "ns");
    }

    @Override
    public String toString() {
        return count + " x " + time.toMillis() + " ms";
    }
}
