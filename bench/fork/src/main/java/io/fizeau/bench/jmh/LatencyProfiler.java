package io.fizeau.bench.jmh;

import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.fork.load.OpenLoopCounts;
import io.fizeau.results.metric.WarmUpMetrics;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ThroughputResult;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that reports the latencies and message counters of each measurement iteration as secondary results:
 * {@code response}, {@code service}, {@code scheduleLag}, {@code send} and {@code flight} with their percentiles
 * ({@link LatencyResult}), and {@code messages:*}. It adds nothing for a benchmark that publishes no
 * {@link IterationMetrics}.
 *
 * <p>{@code -prof io.fizeau.bench.jmh.LatencyProfiler:prefix=TEXT;hlog=DIR} also writes each fork's histogram logs. The
 * default prefix is the benchmark name and the fork's PID. Several prefixes, separated by commas, each get an equal part of the
 * measurement iterations. The timeline has GC pauses only with {@link io.fizeau.bench.common.stall.SafepointLog#jvmOption}.
 */
public final class LatencyProfiler implements InternalProfiler {
    private static final Pattern OPTIONS = Pattern.compile("((prefix=(?<prefix>[^;]*);)?hlog=(?<hlog>.+))?");

    private final @Nullable Path directory;
    private final List<String> prefixes;
    // The following fields are confined to JMH's thread.
    private final Map<String, HistogramLogs> logsByPrefix = new HashMap<>();
    private final List<Result<?>> primaryResults = new ArrayList<>(); // the primary results of the current interval
    private double previousCost = Double.NaN; // of the last iteration before the interval
    private int iteration;
    private int loggedCount;
    private long startCompilationTimeMs;
    private long startEpochMs;

    /**
     * Creates a profiler that writes no histogram logs.
     *
     * @throws ProfilerException never.
     */
    public LatencyProfiler() throws ProfilerException {
        this("");
    }

    /**
     * Creates a profiler with options. The directory comes last, and so may contain semicolons.
     *
     * @throws ProfilerException if an option is unknown.
     */
    public LatencyProfiler(final String options) throws ProfilerException {
        final Matcher matcher = OPTIONS.matcher(options);
        if (!matcher.matches()) {
            throw new ProfilerException("unknown options '" + options + "': use hlog=DIR or prefix=TEXT;hlog=DIR");
        }
        this.directory = matcher.group("hlog") == null ? null : Path.of(matcher.group("hlog"));
        this.prefixes = List.of(Objects.toString(matcher.group("prefix"), "").split(",", -1));
    }

    @Override
    public String getDescription() {
        return "Latencies from the intended send time, and message counters";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmarkParams, final IterationParams iterationParams) {
        final int index = iteration++;
        if (SliceSettings.ofThisProcess()
                .filter(slices -> !slices.startsInterval(index))
                .isPresent()) {
            return;
        }
        primaryResults.forEach(result -> previousCost = cost(result));
        primaryResults.clear();
        IterationMetrics.take();
        if (directory != null) {
            Disturbances.drain();
        }
        Allocation.takeForClient();
        startCompilationTimeMs = compilationTimeMs();
        startEpochMs = System.currentTimeMillis();
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmarkParams,
            final IterationParams iterationParams,
            final IterationResult result) {
        for (final Result<?> primaryResult : result.getRawPrimaryResults()) {
            primaryResults.add(primaryResult);
        }
        final IterationMetrics metrics = IterationMetrics.take();
        if (metrics == null || iterationParams.getType() != IterationType.MEASUREMENT) {
            return List.of();
        }
        final double jitFraction = (double) (compilationTimeMs() - startCompilationTimeMs)
                / Math.max(1, System.currentTimeMillis() - startEpochMs);
        if (directory != null) {
            nextLogs(benchmarkParams, directory)
                    .add(metrics, Disturbances.drain(), startEpochMs, System.currentTimeMillis());
        }
        final List<Result<?>> results = new ArrayList<>();
        metrics.distributions().forEach((label, distribution) -> results.add(new LatencyResult(label, distribution)));
        addMessageCounters(results, metrics.counts());
        if (metrics.hasWarmUpCheck()
                && metrics.scalars().stream().noneMatch(metric -> metric.label().equals(WarmUpMetrics.JIT))) {
            // Report JIT activity for benchmarks without a fixture too, so that an incomplete warm-up is flagged.
            results.add(new IntervalResult(WarmUpMetrics.JIT, jitFraction, "fraction", AggregationPolicy.AVG));
        }
        for (final SecondaryMetric scalar : metrics.hasWarmUpCheck() ? withSpeedUp(metrics) : metrics.scalars()) {
            if (!Double.isNaN(scalar.value())) {
                results.add(new IntervalResult(scalar.label(), scalar.value(), scalar.unit(), scalar.aggregation()));
            }
        }
        // JMH also calls profilers after a failed iteration, which has no primary result.
        Allocation.takeForClient()
                .filter(allocation -> !result.getRawPrimaryResults().isEmpty())
                .map(allocation -> allocation.withoutSampleBuffers(primaryResults, benchmarkParams.getTimeUnit()))
                .flatMap(allocation -> allocation.perMessage(IterationMetrics.CLIENT_ALLOCATION))
                .ifPresent(results::add);
        return results;
    }

    private List<SecondaryMetric> withSpeedUp(final IterationMetrics metrics) {
        final List<SecondaryMetric> scalars = new ArrayList<>();
        double ofWarmUp = Double.NaN;
        for (final SecondaryMetric scalar : metrics.scalars()) {
            if (scalar.label().equals(WarmUpMetrics.SPEED_UP)) {
                ofWarmUp = scalar.value();
            } else {
                scalars.add(scalar);
            }
        }
        final double[] costs =
                primaryResults.stream().mapToDouble(LatencyProfiler::cost).toArray();
        final double speedUp = SpeedUp.of(metrics.timeline(), costs, previousCost, ofWarmUp);
        if (Double.isFinite(speedUp)) {
            scalars.add(SecondaryMetric.mean(WarmUpMetrics.SPEED_UP, speedUp, "factor"));
        }
        return scalars;
    }

    /** Returns the time per operation. */
    private static double cost(final Result<?> primaryResult) {
        return primaryResult instanceof ThroughputResult ? 1 / primaryResult.getScore() : primaryResult.getScore();
    }

    private static long compilationTimeMs() {
        final CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
        return jit != null && jit.isCompilationTimeMonitoringSupported() ? jit.getTotalCompilationTime() : 0;
    }

    private static void addMessageCounters(final List<Result<?>> results, final OpenLoopCounts counts) {
        if (counts.scheduled() == 0) {
            return;
        }
        addMessageCounter(results, "scheduled", counts.scheduled());
        addMessageCounter(results, "accepted", counts.accepted());
        addMessageCounter(results, "unsent", counts.unsent());
        addMessageCounter(results, "onTime", counts.onTime());
        addMessageCounter(results, "late", counts.late());
        addMessageCounter(results, "lost", counts.lost());
        addMessageCounter(results, "duplicated", counts.duplicated());
        addMessageCounter(results, "reordered", counts.reordered());
        addMessageCounter(results, "corrupt", counts.corrupt());
        addMessageCounter(results, "backPressured", counts.backPressured());
        addMessageCounter(results, "stale", counts.stale());
        addMessageCounter(results, "backlog", counts.backlog());
    }

    private static void addMessageCounter(final List<Result<?>> results, final String name, final long count) {
        results.add(new IntervalResult("messages:" + name, count, "#", AggregationPolicy.SUM));
    }

    private HistogramLogs nextLogs(final BenchmarkParams params, final Path logDirectory) {
        final int part =
                loggedCount++ * prefixes.size() / params.getMeasurement().getCount();
        logsByPrefix.keySet().retainAll(List.of(prefixes.get(part))); // the earlier parts are finished
        return logsByPrefix.computeIfAbsent(
                prefixes.get(part),
                prefix -> new HistogramLogs(logDirectory, filePrefix(prefix, params), describe(params)));
    }

    private static String filePrefix(final String prefix, final BenchmarkParams params) {
        if (!prefix.isEmpty()) {
            return prefix;
        }
        final String benchmark = params.getBenchmark();
        final int methodSeparatorIndex = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', methodSeparatorIndex - 1) + 1)
                + '-'
                + ProcessHandle.current().pid();
    }

    private static String describe(final BenchmarkParams params) {
        final StringJoiner text = new StringJoiner(" ");
        text.add("benchmark=" + params.getBenchmark());
        for (final String name : params.getParamsKeys()) {
            text.add(name + '=' + params.getParam(name));
        }
        return text.toString();
    }
}
