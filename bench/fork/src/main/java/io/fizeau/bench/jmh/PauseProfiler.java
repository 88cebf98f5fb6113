package io.fizeau.bench.jmh;

import io.fizeau.bench.agent.CpuThrottling;
import io.fizeau.bench.common.host.JvmPauses;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.server.BenchmarkServer;
import io.fizeau.core.host.Cgroups;
import io.fizeau.results.metric.StallMetrics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that reports the {@link JvmPauses} of the measurement as the secondary results {@code client:gc.count},
 * {@code client:gc.time} and {@code client:safepoint.time}. A server process has the same results with the prefix
 * {@code server:}. Unlike JMH's GC profiler, it also works in a time-sliced fork. Under a CPU quota, it also reports
 * {@link StallMetrics#THROTTLED}. Thread-safe.
 *
 * <p>Specify {@code -prof io.fizeau.bench.jmh.PauseProfiler} before {@code -prof gc}; otherwise this profiler's
 * allocation at the iteration boundaries is attributed to the benchmark.
 */
public final class PauseProfiler implements InternalProfiler {
    private static final String QUOTA_STAT_FILE = Cgroups.ofThisProcess().quotaStatFile();

    // Guarded by this class.
    private static CpuThrottling throttling = new CpuThrottling(QUOTA_STAT_FILE);
    private static boolean isActive;
    private static @Nullable JvmPauses clientStart;
    private static Optional<JvmPauses> serverStart = Optional.empty();
    private static Optional<JvmPauses> serverPauses = Optional.empty();

    private int iteration; // confined to JMH's thread

    /** Marks the start of a benchmark's timed section. Does nothing without the profiler. May block. */
    public static synchronized void startTiming(final BenchmarkServer server) {
        if (isActive) {
            serverStart = server.pauses();
            startClient();
        }
    }

    private static void startClient() {
        throttling = new CpuThrottling(QUOTA_STAT_FILE);
        throttling.resume();
        clientStart = JvmPauses.read();
    }

    /** Marks the end of a benchmark's timed section. Does nothing without the profiler. May block. */
    public static synchronized void stopTiming(final BenchmarkServer server) {
        if (isActive) {
            serverPauses = serverStart.flatMap(start -> server.pauses().map(end -> end.since(start)));
        }
    }

    @Override
    public String getDescription() {
        return "Garbage collections and safepoint time of client and server";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmarkParams, final IterationParams iterationParams) {
        if (startsInterval()) {
            beginInterval();
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmarkParams,
            final IterationParams iterationParams,
            final IterationResult result) {
        iteration++;
        if (!startsInterval()) {
            return List.of();
        }
        final List<Result<?>> results = endInterval();
        return iterationParams.getType() == IterationType.MEASUREMENT ? results : List.of();
    }

    private boolean startsInterval() {
        return SliceSettings.ofThisProcess()
                .map(slices -> slices.startsInterval(iteration))
                .orElse(true);
    }

    private static synchronized void beginInterval() {
        isActive = true;
        serverStart = Optional.empty();
        serverPauses = Optional.empty();
        // A sliced fork has yet to wait for its turn, and calls startTiming afterwards.
        clientStart = null;
        if (SliceSettings.ofThisProcess().isEmpty()) {
            startClient();
        }
    }

    private static synchronized List<Result<?>> endInterval() {
        isActive = false;
        final List<Result<?>> results = new ArrayList<>();
        if (clientStart != null) {
            addResults(results, "client:", JvmPauses.read().since(clientStart));
            throttling.pause();
            if (!Double.isNaN(throttling.fraction())) {
                results.add(new IntervalResult(
                        StallMetrics.THROTTLED, throttling.fraction(), "fraction", AggregationPolicy.AVG));
            }
        }
        serverPauses.ifPresent(pauses -> addResults(results, "server:", pauses));
        return results;
    }

    private static void addResults(final List<Result<?>> results, final String prefix, final JvmPauses pauses) {
        results.add(new IntervalResult(prefix + "gc.count", (double) pauses.gcCount(), "#", AggregationPolicy.SUM));
        results.add(new IntervalResult(prefix + "gc.time", (double) pauses.gcMs(), "ms", AggregationPolicy.SUM));
        if (!Double.isNaN(pauses.safepointMs())) {
            results.add(
                    new IntervalResult(prefix + "safepoint.time", pauses.safepointMs(), "ms", AggregationPolicy.SUM));
        }
    }
}
