package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SliceTime;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import java.time.Duration;
import java.util.Optional;
import org.openjdk.jmh.runner.options.Options;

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
    public static Slicing of(final ForkTiming timing) {
        return of(timing, MIN_SLICE);
    }

    /** Returns the slicing of a server that short slices would distort. */
    public static Slicing inBlocks(final ForkTiming timing) {
        return of(timing, MIN_BLOCK);
    }

    private static Slicing of(final ForkTiming timing, final Duration minSlice) {
        final long iterationNs = timing.measurementTime().toNanos();
        final int slicesPerIteration = SliceTime.count(timing.measurementTime(), minSlice);
        final int slices = slicesPerIteration * timing.measurementCount();
        final boolean isAdaptive = !timing.warmUpLimit().isZero();
        final int warmUpSlices = timing.isBlock() ? SERVER_WARM_UP_SLICES : WARM_UP_SLICES;
        // The slice boundaries and the adaptive warm-up take most of a fork's warm-up time, so its slices are
        // shortened.
        final long divisor = timing.isBlock() ? warmUpSlices : 5L * warmUpSlices;
        return new Slicing(
                isAdaptive ? warmUpSlices : timing.warmUpCount(),
                isAdaptive ? timing.fixedWarmUp().dividedBy(divisor) : timing.warmUpTime(),
                slices,
                Duration.ofNanos(iterationNs / slicesPerIteration),
                iterationNs >= MIN_INTERVAL.toNanos() ? slicesPerIteration : slices);
    }

    /** Returns why a row of an experiment cannot be sliced; empty if it can. */
    static Optional<String> exclusionReason(final SuiteRequest request, final PlannedRow row, final Options options) {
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
        } else if (!options.getProfilers().isEmpty() || options.shouldDoGC().orElse(false)) {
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
