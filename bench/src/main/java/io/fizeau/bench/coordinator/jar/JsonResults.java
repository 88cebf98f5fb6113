package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.WarmUpMonitor;
import io.fizeau.bench.common.settings.ClassLoadLog;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.JmhPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Aggregator;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.MultisetStatistics;
import org.openjdk.jmh.util.SingletonStatistics;
import org.openjdk.jmh.util.Statistics;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Converts the JSON result of another JMH to this JMH's objects, so that a run folder stores all forks alike. JSON is the only
 * format that JMH's versions share. Stateless.
 */
final class JsonResults {
    /** JMH derives these secondary results from samples again. */
    private static final Pattern PERCENTILE_LABEL = Pattern.compile("(.*\\W)?p[01]\\.\\d+");

    private static final Map<String, String> WARM_UP_LABELS = Map.of(
            WarmUpMonitor.TIMED_OUT,
            WarmUpMetrics.TIMED_OUT,
            WarmUpMonitor.JIT,
            WarmUpMetrics.JIT,
            WarmUpMonitor.DRIFT,
            WarmUpMetrics.DRIFT,
            WarmUpMonitor.THROTTLED,
            StallMetrics.THROTTLED);

    private JsonResults() {}

    /**
     * Reads a result with one fork.
     *
     * @param measurement the planned iterations. The file of a sliced fork has their values, but describes its slices.
     * @param warmUp the output of the {@link WarmUpMonitor}; empty if it did not run.
     * @throws IOException if the file is unreadable, or lacks an iteration.
     */
    static RunResult read(final Path file, final Iterations measurement, final Properties warmUp) throws IOException {
        final JsonNode json;
        try {
            json = Json.MAPPER.readTree(Files.readAllBytes(file)).path(0);
        } catch (final JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
        final JsonNode primary = json.path("primaryMetric");
        final boolean isSampled = primary.has("rawDataHistogram");
        final JsonNode values =
                primary.path(isSampled ? "rawDataHistogram" : "rawData").path(0);
        if (values.size() != measurement.count()) {
            throw new IOException("it has only " + NumberFormats.pluralize(values.size(), "iteration"));
        }
        final BenchmarkParams params = params(json, measurement, warmUp);
        final List<IterationResult> iterations = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            final IterationResult iteration = new IterationResult(params, params.getMeasurement(), null);
            final Statistics statistics =
                    isSampled ? samples(values.get(i)) : new SingletonStatistics(number(values.get(i)));
            iteration.addResult(new ParsedResult(
                    ResultRole.PRIMARY,
                    "",
                    statistics,
                    primary.path("scoreUnit").asString(""),
                    AggregationPolicy.AVG));
            addSecondaryResults(iteration, json.path("secondaryMetrics"), i, values.size());
            WARM_UP_LABELS.forEach((key, label) -> {
                final double value = Double.parseDouble(warmUp.getProperty(key, "NaN"));
                if (Double.isFinite(value)) {
                    iteration.addResult(new ScalarResult(label, value, "ratio", AggregationPolicy.AVG));
                }
            });
            iterations.add(iteration);
        }
        return new RunResult(params, List.of(new BenchmarkResult(params, iterations)));
    }

    /**
     * Each iteration gets the score itself if no policy gives that from the raw data. An external profiler has no raw data, and JMH
     * pools the samples of a group's method, but writes only the means of its iterations.
     */
    private static void addSecondaryResults(
            final IterationResult iteration, final JsonNode metrics, final int index, final int iterationCount) {
        for (final Map.Entry<String, JsonNode> metric : metrics.properties()) {
            if (PERCENTILE_LABEL.matcher(metric.getKey()).matches()) {
                continue;
            }
            final JsonNode values = metric.getValue().path("rawData").path(0);
            final String unit = metric.getValue().path("scoreUnit").asString("");
            final double score = number(metric.getValue().path("score"));
            final Optional<JmhPolicy> policy = unit.equals("#") && !values.isEmpty()
                    ? Optional.of(JmhPolicy.SUM)
                    : JmhPolicy.of(
                            score,
                            values.valueStream()
                                    .mapToDouble(JsonResults::number)
                                    .summaryStatistics(),
                            iterationCount);
            final double value = index < values.size() ? number(values.get(index)) : 0;
            iteration.addResult(new ParsedResult(
                    ResultRole.SECONDARY,
                    metric.getKey(),
                    new SingletonStatistics(policy.isPresent() ? value : score),
                    unit,
                    AggregationPolicy.valueOf(policy.orElse(JmhPolicy.AVG).name())));
        }
    }

    private static Statistics samples(final JsonNode histogram) {
        final MultisetStatistics samples = new MultisetStatistics();
        histogram.forEach(bucket ->
                samples.addValue(number(bucket.path(0)), bucket.path(1).asLong(0)));
        return samples;
    }

    /** JMH writes a value that is not finite as a string. */
    private static double number(final JsonNode value) {
        return value.isNumber() ? value.asDouble(Double.NaN) : Double.NaN;
    }

    private static BenchmarkParams params(final JsonNode json, final Iterations measurement, final Properties warmUp) {
        final WorkloadParams workload = new WorkloadParams();
        json.path("params")
                .properties()
                .forEach(param -> workload.put(param.getKey(), param.getValue().asString(""), 0));
        final List<String> jvmArgs = new ArrayList<>();
        json.path("jvmArgs").forEach(option -> jvmArgs.add(option.asString("")));
        jvmArgs.removeIf(ClassLoadLog::isOwnOption);
        final int threads = json.path("threads").asInt(0);
        return new BenchmarkParams(
                json.path("benchmark").asString(""),
                "",
                true,
                threads,
                new int[] {threads},
                List.of(),
                1,
                0,
                new IterationParams(
                        IterationType.WARMUP,
                        Integer.parseInt(warmUp.getProperty(
                                WarmUpMonitor.ITERATIONS,
                                json.path("warmupIterations").asString(""))),
                        TimeValue.fromString(json.path("warmupTime").asString("")),
                        json.path("warmupBatchSize").asInt(0)),
                new IterationParams(
                        IterationType.MEASUREMENT,
                        measurement.count(),
                        TimeValue.fromString(measurement.timeText()),
                        measurement.batchSize()),
                Mode.deepValueOf(json.path("mode").asString("")),
                workload,
                TimeUnit.NANOSECONDS,
                1,
                json.path("jvm").asString(""),
                jvmArgs,
                json.path("jdkVersion").asString(""),
                json.path("vmName").asString(""),
                json.path("vmVersion").asString(""),
                json.path("jmhVersion").asString(""),
                TimeValue.NONE);
    }

    /** A score, or the samples of JMH's sample mode. */
    private static final class ParsedResult extends Result<ParsedResult> {
        private static final long serialVersionUID = 1L;

        ParsedResult(
                final ResultRole role,
                final String label,
                final Statistics values,
                final String unit,
                final AggregationPolicy policy) {
            super(role, label, values, unit, policy);
        }

        @Override
        protected Aggregator<ParsedResult> getThreadAggregator() {
            return this::merge;
        }

        @Override
        protected Aggregator<ParsedResult> getIterationAggregator() {
            return this::merge;
        }

        private ParsedResult merge(final Collection<ParsedResult> results) {
            final MultisetStatistics merged = new MultisetStatistics();
            for (final ParsedResult result : results) {
                result.statistics
                        .getRawData()
                        .forEachRemaining(value -> merged.addValue(value.getKey(), value.getValue()));
            }
            return new ParsedResult(role, label, merged, unit, policy);
        }
    }
}
