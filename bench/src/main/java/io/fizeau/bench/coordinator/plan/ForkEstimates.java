package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.OpenLoopParams;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Derives the expected duration of a fork from its {@link ForkTiming}. Immutable.
 *
 * @param path the path of the rows without an emulated link.
 */
record ForkEstimates(
        NetworkPath path,
        Function<PlannedRow, ForkPlan> forks,
        SlicePlan slices,
        Function<PlannedRow, Transports> registry) {
    /** The time of a fork outside its iterations: two JVM starts and the verification passes. */
    private static final Duration FORK_OVERHEAD = Duration.ofMillis(2_200);

    /** The same for a time-sliced fork, whose start overlaps with that of another. */
    private static final Duration SLICED_OVERHEAD = Duration.ofMillis(1_500);

    /** The adaptive warm-up of a time-sliced fork, with the switches between slices. A fixed one waits about as long for the compilers. */
    private static final Duration SLICED_WARM_UP = Duration.ofSeconds(2);

    /** What a plug-in with libraries adds to the adaptive warm-up. {@code tcp-nio} settles within 2 s, Netty within 7 s, and gRPC after 8 s or never. */
    private static final Duration PLUGIN_WARM_UP = Duration.ofSeconds(7);

    /** What a slow path adds to it in an open loop, if a blocking handler has raised its limit. */
    private static final Duration SLOW_WARM_UP = Duration.ofSeconds(15);

    /** What each byte of a message adds to it: the compilers wait for thousands of messages, which loopback copies at some GB/s. */
    private static final long WARM_UP_NS_PER_BYTE = 8_000;

    /** The round trips of a fork outside its iterations: the handshake, the verification passes and the control messages. */
    private static final int SETUP_ROUND_TRIPS = 20;

    /** What an unsliced fork adds: half to set up its link and read the counters, and half to wait for the JIT compilers. */
    private static final Duration UNSLICED_OVERHEAD = Duration.ofSeconds(2);

    /** Returns the duration for each row. Rows that share a fork share its overhead. */
    Map<PlannedRow, Duration> of(final List<PlannedRow> rows) {
        final Map<PlannedRow, Duration> times = new HashMap<>();
        for (final List<PlannedRow> shared : ForkSharing.forks(rows, forks)) {
            shared.forEach(row -> times.put(row, of(row, forks.apply(row).timing(), shared.size())));
        }
        return times;
    }

    private Duration of(final PlannedRow row, final ForkTiming timing, final int rowsPerFork) {
        if (timing.isBlock()) {
            return FixedRequestRows.blockTime(
                    row, timing, SlicePlan.transport(row, registry).orElseThrow());
        }
        final Slicing slicing = slices.slicedRows().get(row);
        final Duration time = slicing == null
                ? iterations(row, timing)
                        .plus(FORK_OVERHEAD.plus(unslicedOverhead(row, timing)).dividedBy(rowsPerFork))
                : timing.measuredTime()
                        .plus(slicing.warmUpTime().multipliedBy(slicing.warmUpSlices()))
                        .plus(SLICED_WARM_UP)
                        .plus(SLICED_OVERHEAD);
        return time.plus(slowWarmUp(row, timing));
    }

    private Duration slowWarmUp(final PlannedRow row, final ForkTiming timing) {
        final boolean isPlugin = SlicePlan.transport(row, registry)
                .map(ConfiguredTransport::transport)
                .filter(PluginLoader::hasLibraries)
                .isPresent();
        final Duration time = (isPlugin ? PLUGIN_WARM_UP : Duration.ZERO)
                .plus(
                        row.params().containsKey(Params.RATE)
                                        && timing.warmUpLimit().compareTo(SLOW_WARM_UP.multipliedBy(2)) > 0
                                        && !path.ofRow(row.params()).isFast()
                                ? SLOW_WARM_UP
                                : Duration.ZERO)
                .plusNanos(WARM_UP_NS_PER_BYTE * OpenLoopParams.parseLong(row.params(), Params.MESSAGE_BYTES, 0));
        final Duration timeToLimit = timing.warmUpLimit().minus(SLICED_WARM_UP);
        return timeToLimit.isNegative() ? Duration.ZERO : Collections.min(List.of(time, timeToLimit));
    }

    private Duration unslicedOverhead(final PlannedRow row, final ForkTiming timing) {
        final NetworkPath rowPath = path.ofRow(row.params());
        if (!timing.warmUpLimit().isZero()
                && rowPath.isFast()
                && Collections.disjoint(row.params().keySet(), List.of(Params.RATE, Params.IMPAIR))) {
            return Duration.ZERO; // the estimate of the adaptive warm-up covers a closed loop on loopback
        }
        return rowPath.roundTrip()
                .multipliedBy(SETUP_ROUND_TRIPS)
                .plus(UNSLICED_OVERHEAD.dividedBy(timing.warmUpLimit().isZero() ? 2 : 1));
    }

    /** An iteration cannot end before its first message is sent. */
    private static Duration iterations(final PlannedRow row, final ForkTiming timing) {
        final String rate = row.params().get(Params.RATE);
        final double intervalMs = rate == null
                ? 0
                : 1e3
                        / Math.max(
                                Arrivals.MIN_RATE_PER_SECOND,
                                Arrivals.parseOffered(rate).meanPerSecond());
        return Collections.max(List.of(
                timing.estimate().plus(WindowOffsets.of(row, timing).mean(row.rounds())),
                Duration.ofMillis((long) (timing.iterationCount() * intervalMs))));
    }
}
