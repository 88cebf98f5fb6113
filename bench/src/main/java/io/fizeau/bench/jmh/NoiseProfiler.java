package io.fizeau.bench.jmh;

import io.fizeau.bench.common.noise.NoiseMetric;
import io.fizeau.bench.common.noise.NoiseReport;
import io.fizeau.bench.common.noise.NoiseScope;
import io.fizeau.bench.common.noise.NoiseValue;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.server.ServerNoise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that reports the system noise of each measurement iteration as secondary results: {@code noise:*} for
 * the fork and its host, and {@code noise:server.*} for the server process. Unavailable metrics are omitted; the full
 * report, which states why they are unavailable, is written to {@link ForkFiles#noiseFile}. Noise only flags results; it
 * never changes them.
 *
 * <p>Specify {@code -prof io.fizeau.bench.jmh.NoiseProfiler} before {@code -prof gc}; otherwise this profiler's
 * allocation at the iteration boundaries is attributed to the benchmark.
 */
public final class NoiseProfiler implements InternalProfiler {
    private static final double NS_PER_MS = 1e6;

    private final List<Map<String, Object>> iterationReports = new ArrayList<>();
    private int iteration; // confined to JMH's thread

    @Override
    public String getDescription() {
        return "Host and JVM noise during an iteration";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmarkParams, final IterationParams iterationParams) {
        if (startsInterval()) {
            ForkNoiseMonitor.beginIteration();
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
        final IterationNoiseReport noise = ForkNoiseMonitor.endIteration();
        if (iterationParams.getType() != IterationType.MEASUREMENT) {
            return List.of();
        }
        final Optional<NoiseReport> serverNoise = ServerNoise.parse(noise.serverNoise());
        final Map<String, Object> metrics = new LinkedHashMap<>();
        metrics.put("iteration", iterationReports.size() + 1);
        metrics.put("durationMs", noise.localNoise().durationNs() / NS_PER_MS);
        metrics.put("fork", toJsonMap(noise.localNoise(), NoiseScope.PROCESS));
        metrics.put(
                "server",
                serverNoise
                        .<Object>map(report -> toJsonMap(report, NoiseScope.PROCESS))
                        .orElse(noise.serverNoise()));
        metrics.put("host", toJsonMap(noise.localNoise(), NoiseScope.HOST));
        iterationReports.add(metrics);
        BenchProperties.read()
                .notesFile()
                .ifPresent(path -> ForkFiles.write(ForkFiles.noiseFile(path), iterationReports));
        final List<Result<?>> results = new ArrayList<>();
        noise.localNoise().values().forEach((metric, value) -> addResult(results, "noise:", metric, value));
        serverNoise.ifPresent(report -> report.valuesIn(NoiseScope.PROCESS)
                .forEach((metric, value) -> addResult(results, "noise:server.", metric, value)));
        return results;
    }

    private boolean startsInterval() {
        return SliceSettings.ofThisProcess()
                .map(slices -> slices.startsInterval(iteration))
                .orElse(true);
    }

    /** Maps each metric to its value, or to the reason why it is unavailable. */
    private static Map<String, Object> toJsonMap(final NoiseReport report, final NoiseScope scope) {
        final Map<String, Object> metrics = new LinkedHashMap<>();
        report.valuesIn(scope)
                .forEach((metric, value) ->
                        metrics.put(metric.label(), value.isKnown() ? (Object) value.value() : value.text()));
        return metrics;
    }

    private static void addResult(
            final List<Result<?>> results, final String prefix, final NoiseMetric metric, final NoiseValue value) {
        if (value.isKnown()) {
            final AggregationPolicy policy = switch (metric) {
                case HICCUP_MAX, HICCUP_P99 -> AggregationPolicy.MAX;
                case LOAD -> AggregationPolicy.AVG;
                default -> AggregationPolicy.SUM;
            };
            results.add(new IntervalResult(prefix + metric.label(), value.value(), metric.unit(), policy));
        }
    }
}
