package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.SliceTime;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.ServiceTime;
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

    /**
     * On two CPUs, JMH's main thread and the JVM's timers preempt the measuring threads for about 0.5 ms in each slice. That time
     * must stay well below 1% of the slice, or it affects p99.
     */
    private static final Duration MIN_OPEN_LOOP_SLICE = Duration.ofMillis(200);

    /** Below this rate, the cold first message of each slice would affect p99. */
    private static final int MIN_RATE_PER_SECOND = 2_000;

    /** Each slice starts with an empty queue, which is harmless only if the server is often idle. */
    private static final double MAX_UTILIZATION = 0.8;

    /** Enough for C2 to compile JMH's measurement loop. */
    private static final int WARM_UP_SLICES = 8;

    /** Shorter user-specified iterations are reported together, because each report takes tens of milliseconds. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** Returns the slicing of a row's fork. The slices add up to the fork's measurement time. */
    public static Slicing of(final PlannedRow row, final JmhArguments jmh) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final long iterationNs = jmh.measurementTime().convertTo(TimeUnit.NANOSECONDS);
        final int slicesPerIteration = SliceTime.count(
                Duration.ofNanos(iterationNs), row.params().containsKey(Params.RATE) ? MIN_OPEN_LOOP_SLICE : MIN_SLICE);
        final int slices = slicesPerIteration * jmh.measurementIterations();
        final Duration warmUp = Duration.ofNanos(jmh.warmupTime(suite).convertTo(TimeUnit.NANOSECONDS));
        final boolean isAdaptive = !jmh.warmUpLimit().isZero();
        return new Slicing(
                isAdaptive ? WARM_UP_SLICES : jmh.warmupIterations(suite),
                // The slice boundaries and the adaptive warm-up take most of the warm-up time, so the slices are
                // shortened.
                isAdaptive ? warmUp.multipliedBy(jmh.warmupIterations(suite)).dividedBy(5L * WARM_UP_SLICES) : warmUp,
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
            reason = "the suite needs continuous operation";
        } else if (request.usesHosts() || request.server().isExternal()) {
            reason = "remote server";
        } else if (!jmh.options().getProfilers().isEmpty()
                || jmh.options().shouldDoGC().orElse(false)) {
            reason = "-prof and -gc act on every iteration";
        } else if (request.workload().hasTrace()) {
            reason = "slices would cut the bursts of the trace";
        } else if (TransportRows.connections(row) > 1) {
            reason = "several connections";
        } else if (rate(row) < MIN_RATE_PER_SECOND) {
            reason = "the rate is below " + MIN_RATE_PER_SECOND + " msg/s";
        } else if (rate(row) * serviceSeconds(row) > MAX_UTILIZATION
                && row.params().containsKey(Params.RATE)) {
            reason = "the service time builds a queue";
        } else {
            return Optional.empty();
        }
        return Optional.of(reason);
    }

    private static double serviceSeconds(final PlannedRow row) {
        return ServiceTime.parse(row.params().getOrDefault("service", TrialSettings.NO_SERVICE_TIME))
                        .meanNs()
                / TimeUnit.SECONDS.toNanos(1);
    }

    private static double rate(final PlannedRow row) {
        final String rate = row.params().get(Params.RATE);
        return rate == null ? Double.POSITIVE_INFINITY : Arrivals.parseRate(rate);
    }

    /** Returns the warm-up and the measurement as text. */
    public String describe() {
        return "warm-up, then " + slices + " slices of " + sliceTime.toMillis() + " ms";
    }
}
