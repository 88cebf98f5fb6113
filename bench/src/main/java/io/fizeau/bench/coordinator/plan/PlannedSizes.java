package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.workload.SizeBounds;
import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.common.workload.TraceFile;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.fork.load.Arrivals;
import java.time.Duration;

/**
 * The message sizes of one scenario, if they are not all equal: a size distribution or a trace. Immutable.
 *
 * @param param the value of the benchmark parameter {@code workload}.
 * @param key the key of the experiment file that selects the sizes.
 * @param option the option as the user wrote it, for error messages.
 * @param largestMessage the location of the largest message: the option, or the trace's file and line.
 * @param lineText the line of a trace's largest message, as in {@code " in line 7"}; otherwise empty.
 * @param messageCount the number of messages of a trace; otherwise 0.
 */
public record PlannedSizes(
        String param,
        SizeBounds bounds,
        String key,
        String option,
        String largestMessage,
        String lineText,
        long messageCount) {
    private static final String REPLAY = "replay";

    /** Returns the sizes of a value of {@code --sizes}. */
    public static PlannedSizes of(final SizeDistribution distribution) {
        final String option = "--sizes " + distribution.text();
        return new PlannedSizes(distribution.text(), distribution.bounds(), "sizes", option, option, "", 0);
    }

    /** Returns the sizes of a trace. */
    public static PlannedSizes of(final TraceFile trace) {
        return new PlannedSizes(
                trace.workloadParam(),
                trace.statistics().bounds(),
                REPLAY,
                "--replay",
                trace.path() + ":" + trace.largestMessageLine(),
                " in line " + trace.largestMessageLine(),
                trace.statistics().rowCount());
    }

    /** Returns the duration of one pass over a trace at a mean rate, rounded up to milliseconds; otherwise zero. */
    public Duration replayTime(final String rate) {
        return Duration.ofMillis((long) Math.ceil(1_000 * messageCount / Arrivals.parseRate(rate)));
    }

    boolean isTrace() {
        return key.equals(REPLAY);
    }

    /** Returns whether a benchmark can send these sizes. A trace also needs an open loop for its send times. */
    boolean isSupportedBy(final SelectedBenchmark benchmark) {
        return benchmark.has(Params.WORKLOAD) && (!isTrace() || benchmark.has(Params.RATE));
    }
}
