package io.fizeau.bench.coordinator.jar;

import java.time.Duration;
import java.util.List;

/** A fork's warm-up or measurement iterations. Immutable. */
record Iterations(int count, Duration time, int batchSize) {

    Duration total() {
        return time.multipliedBy(count);
    }

    /** Returns iterations of another duration that take at least as long in total. */
    Iterations dividedInto(final Duration sliceTime) {
        final long sliceCount = -Math.floorDiv(-total().toNanos(), sliceTime.toNanos());
        return new Iterations((int) sliceCount, sliceTime, batchSize);
    }

    /** Returns the arguments for JMH. */
    List<String> arguments(final String countOption, final String timeOption, final String batchOption) {
        return List.of(
                batchOption, Integer.toString(batchSize), countOption, Integer.toString(count), timeOption, timeText());
    }

    /** Returns the time in JMH's syntax, whose numbers have 32 bits. */
    String timeText() {
        return time.equals(Duration.ofMillis(time.toMillis())) || time.toNanos() > Integer.MAX_VALUE
                ? time.toMillis() + "ms"
                : time.toNanos() + "ns";
    }

    @Override
    public String toString() {
        return count + " x " + time.toMillis() + " ms";
    }

    Iterations withCount(final int newCount) {
        return new Iterations(newCount, time, batchSize);
    }
}
