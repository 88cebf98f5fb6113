package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuitePlan;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The JMH iterations of a time-sliced fork. Immutable.
 *
 * @param slicesPerInterval the number of slices whose latencies are reported together; it divides {@code slices}.
 */
public record Slicing(int warmUpSlices, Duration warmUpTime, int slices, Duration time, int slicesPerInterval) {
    /** The longest time for which a fork stays stopped, except while another one hangs. */
    public static final Duration MAX_STOP = Duration.ofSeconds(2);

    /** With 20 ms, the messages that a boundary delays raised the p99 of round trips by 30 to 50% on two CPUs. */
    private static final Duration SLICE = Duration.ofMillis(50);

    /** More slices per iteration add little precision, so long iterations have longer ones. */
    private static final int MAX_SLICES_PER_ITERATION = 100;

    /**
     * The max slice, and the slice of an open loop. On two CPUs, JMH's main thread and the JVM's timers preempt the measuring
     * threads for about 0.5 ms in each slice, which must stay well below the 1% that determines p99.
     */
    private static final Duration LONG_SLICE = Duration.ofMillis(200);

    /** Below this rate, the cold first message of each slice would affect p99. */
    private static final int MIN_RATE_PER_SECOND = 2_000;

    /** Enough for C2 to compile JMH's measurement loop. */
    private static final int WARM_UP_SLICES = 20;

    /** Shorter user-specified iterations are reported together, because each report takes tens of milliseconds. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** Returns the slices that add up to the measurement time of a row's fork. */
    public static Slicing of(final PlannedRow row, final Profile profile, final JmhArguments jmh) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final long iterationNs = jmh.measuredTime(profile, suite).convertTo(TimeUnit.NANOSECONDS);
        final long sliceNs = row.params().containsKey(Params.RATE)
                ? LONG_SLICE.toNanos()
                : Math.max(SLICE.toNanos(), Math.min(LONG_SLICE.toNanos(), iterationNs / MAX_SLICES_PER_ITERATION));
        final int perIteration = (int) Math.max(1, iterationNs / sliceNs);
        final int slices = perIteration * jmh.measuredIterations();
        final Duration warmUp = Duration.ofNanos(jmh.warmupTime(profile, suite).convertTo(TimeUnit.NANOSECONDS));
        final boolean isAdaptive = !jmh.warmUpLimit(profile, suite).isZero();
        return new Slicing(
                isAdaptive ? WARM_UP_SLICES : jmh.warmupIterations(suite),
                // Most of the time goes to the boundaries and the adaptive warm-up.
                isAdaptive ? warmUp.multipliedBy(jmh.warmupIterations(suite)).dividedBy(5L * WARM_UP_SLICES) : warmUp,
                slices,
                Duration.ofNanos(iterationNs / perIteration),
                iterationNs >= MIN_INTERVAL.toNanos() ? perIteration : slices);
    }

    /** Returns why a row of an experiment cannot be sliced; empty if it can. */
    static Optional<String> exclusionReason(final Experiment experiment, final PlannedRow row) {
        final SuitePlan plan = Suites.forPlanning(row.benchmark()).plan();
        final String reason;
        if (plan.isOverLink() || row.params().containsKey(Params.IMPAIR)) {
            reason = "emulated link";
        } else if (Suites.of(row.benchmark()).isEmpty()) {
            reason = "a plain JMH benchmark";
        } else if (!plan.has(SuiteTrait.SLICEABLE)) {
            reason = "the suite needs continuous operation";
        } else if (experiment.usesHosts() || experiment.server().isAddress()) {
            reason = "remote server";
        } else if (!experiment.jmh().options().getProfilers().isEmpty()
                || experiment.jmh().options().shouldDoGC().orElse(false)) {
            reason = "-prof and -gc act on every iteration";
        } else if (row.connections() > 1) {
            reason = "several connections";
        } else if (rate(row) < MIN_RATE_PER_SECOND) {
            reason = "the rate is below " + MIN_RATE_PER_SECOND + " msg/s";
        } else {
            return Optional.empty();
        }
        return Optional.of(reason);
    }

    private static double rate(final PlannedRow row) {
        final String rate = row.params().get(Params.RATE);
        return rate == null ? Double.POSITIVE_INFINITY : Arrivals.parseRate(rate);
    }

    /** Returns the warm-up and the measurement as text. */
    public String describe() {
        return "warm-up, then " + slices + " slices of " + time.toMillis() + " ms";
    }
}
