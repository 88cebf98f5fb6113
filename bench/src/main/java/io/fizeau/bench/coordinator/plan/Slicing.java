package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SliceTime;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The JMH iterations of a time-sliced fork. Immutable.
 *
 * @param slicesPerInterval the number of slices whose latencies are reported together; it divides {@code slices}.
 */
public record Slicing(int warmUpSlices, Duration warmUpTime, int slices, Duration sliceTime, int slicesPerInterval) {
    /** The maximum time for which a fork stays suspended, unless another fork hangs. */
    public static final Duration MAX_SUSPEND_TIME = Duration.ofSeconds(2);

    /** With 20 ms slices on two CPUs, the messages delayed by slice boundaries raised the p99 round-trip time by 30 to 50%. */
    private static final Duration MIN_SLICE = Duration.ofMillis(50);

    /** Enough for C2 to compile JMH's measurement loop. */
    private static final int WARM_UP_SLICES = 8;

    /** Shorter user-specified iterations are reported together, because each report takes tens of milliseconds. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** A server's token buckets and timers act within this time, and the host's speed still changes little. */
    private static final Duration MIN_BLOCK = Duration.ofSeconds(1);

    /** A warm client has nothing to compile. The adaptive warm-up of its server precedes the second of them. */
    private static final int SERVER_WARM_UP_SLICES = 2;

    /** Returns the slicing of a row's fork. The slices add up to the fork's measurement time. */
    public static Slicing of(final PlannedRow row, final JmhArguments jmh) {
        return of(row, jmh, MIN_SLICE);
    }

    /** Returns the slicing of a server that short slices would distort. */
    public static Slicing inBlocks(final PlannedRow row, final JmhArguments jmh) {
        return of(row, jmh, MIN_BLOCK);
    }

    private static Slicing of(final PlannedRow row, final JmhArguments jmh, final Duration minSlice) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final long iterationNs = jmh.measurementTime().convertTo(TimeUnit.NANOSECONDS);
        final int slicesPerIteration = SliceTime.count(Duration.ofNanos(iterationNs), minSlice);
        final int slices = slicesPerIteration * jmh.measurementIterations();
        final Duration warmUp = Duration.ofNanos(jmh.warmupTime(suite).convertTo(TimeUnit.NANOSECONDS));
        final boolean isAdaptive = !jmh.warmUpLimit().isZero();
        final int warmUpSlices = jmh.isBlock() ? SERVER_WARM_UP_SLICES : WARM_UP_SLICES;
        // The slice boundaries and the adaptive warm-up take most of a fork's warm-up time, so its slices are
        // shortened.
        final long divisor = jmh.isBlock() ? warmUpSlices : 5L * warmUpSlices;
        return new Slicing(
                isAdaptive ? warmUpSlices : jmh.warmupIterations(suite),
                isAdaptive ? warmUp.multipliedBy(jmh.warmupIterations(suite)).dividedBy(divisor) : warmUp,
                slices,
                Duration.ofNanos(iterationNs / slicesPerIteration),
                iterationNs >= MIN_INTERVAL.toNanos() ? slicesPerIteration : slices);
    }

    /** Returns why a row of an experiment cannot be sliced; empty if it can. */
    static Optional<String> exclusionReason(final SuiteRequest request, final PlannedRow row, final JmhArguments jmh) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final String reason;
        if (suite.linkUse().isRequired() || row.params().containsKey(Params.IMPAIR)) {
            reason = "emulated link";
        } else if (Suites.of(row.benchmark()).isEmpty()) {
            reason = "a plain JMH benchmark";
        } else if (!suite.isSliceable()) {
            reason = "slices distort timers and queues";
        } else if (request.usesHosts() || request.server().isExternal()) {
            reason = "remote server";
        } else if (!jmh.options().getProfilers().isEmpty()
                || jmh.options().shouldDoGC().orElse(false)) {
            reason = "-prof and -gc act on every iteration";
        } else {
            return Optional.empty();
        }
        return Optional.of(reason);
    }

    /** Returns the warm-up and the measurement as text. */
    public String describe() {
        return "warm-up, then " + slices + " slices of " + sliceTime.toMillis() + " ms";
    }
}
