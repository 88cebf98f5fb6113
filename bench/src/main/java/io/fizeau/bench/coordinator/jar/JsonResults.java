package io.fizeau.bench.coordinator.jar;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.results.document.NumberFormats;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.MultisetStatistics;
import org.openjdk.jmh.util.SingletonStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * Converts the JSON result of another JMH to this JMH's objects, so that a run folder stores all forks alike. JSON is the only
 * format that JMH's versions share. Stateless.
 */
final class JsonResults {
    /** JMH derives these secondary results from samples again. */
    private static final Pattern PERCENTILE_LABEL = Pattern.compile("(.*\\W)?p[01]\\.\\d+");

    private JsonResults() {}

    /**
     * Reads a result with one fork.
     *
     * @param discardedCount the number of final iterations to omit.
     * @throws IOException if the file is unreadable, or has no measured iteration.
     */
    static RunResult read(final Path file, final int discardedCount) throws IOException {
        final JsonNode json = new ObjectMapper().readTree(file.toFile()).path(0);
        final JsonNode primary = json.path("primaryMetric");
        final boolean isSampled = primary.has("rawDataHistogram");
        final JsonNode values =
                primary.path(isSampled ? "rawDataHistogram" : "rawData").path(0);
        if (values.size() != json.path("measurementIterations").asInt() || values.size() <= discardedCount) {
            throw new IOException("it has only " + NumberFormats.pluralize(values.size(), "iteration"));
        }
        final BenchmarkParams params = params(json, values.size() - discardedCount);
        final List<IterationResult> iterations = new ArrayList<>();
        for (int i = 0; i < values.size() - discardedCount; i++) {
            final IterationResult iteration = new IterationResult(params, params.getMeasurement(), null);
            final Statistics statistics =
                    isSampled ? samples(values.get(i)) : new SingletonStatistics(number(values.get(i)));
            iteration.addResult(new ParsedResult(
                    ResultRole.PRIMARY,
                    "",
                    statistics,
                    primary.path("scoreUnit").asText(),
                    AggregationPolicy.AVG));
            addSecondaryResults(iteration, json.path("secondaryMetrics"), i);
            iterations.add(iteration);
        }
        return new RunResult(params, List.of(new BenchmarkResult(params, iterations)));
    }

    private static void addSecondaryResults(final IterationResult iteration, final JsonNode metrics, final int index) {
        for (final Map.Entry<String, JsonNode> metric : metrics.properties()) {
            final JsonNode values = metric.getValue().path("rawData").path(0);
            if (index < values.size()
                    && !PERCENTILE_LABEL.matcher(metric.getKey()).matches()) {
                iteration.addResult(new ParsedResult(
                        ResultRole.SECONDARY,
                        metric.getKey(),
                        new SingletonStatistics(number(values.get(index))),
                        metric.getValue().path("scoreUnit").asText(),
                        policy(metric.getValue())));
            }
        }
    }

    /** JSON does not state how JMH aggregated the iterations, so this finds the policy that gives the score. */
    private static AggregationPolicy policy(final JsonNode metric) {
        final DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        metric.path("rawData").path(0).forEach(value -> values.accept(number(value)));
        final double score = number(metric.path("score"));
        final Map<AggregationPolicy, Double> scores = new EnumMap<>(Map.of(
                AggregationPolicy.AVG, values.getAverage(),
                AggregationPolicy.SUM, values.getSum(),
                AggregationPolicy.MAX, values.getMax(),
                AggregationPolicy.MIN, values.getMin()));
        return Collections.min(
                        scores.entrySet(), Comparator.comparingDouble(entry -> Math.abs(entry.getValue() - score)))
                .getKey();
    }

    private static Statistics samples(final JsonNode histogram) {
        final MultisetStatistics samples = new MultisetStatistics();
        histogram.forEach(bucket ->
                samples.addValue(number(bucket.path(0)), bucket.path(1).asLong()));
        return samples;
    }

    /** JMH writes a value that is not finite as a string. */
    private static double number(final JsonNode value) {
        return value.isNumber() ? value.asDouble() : Double.NaN;
    }

    private static BenchmarkParams params(final JsonNode json, final int iterationCount) {
        final WorkloadParams workload = new WorkloadParams();
        json.path("params")
                .properties()
                .forEach(param -> workload.put(param.getKey(), param.getValue().asText(), 0));
        final List<String> jvmArgs = new ArrayList<>();
        json.path("jvmArgs").forEach(option -> jvmArgs.add(option.asText()));
        jvmArgs.removeIf(LibrarySwap::isOwnOption);
        final int threads = json.path("threads").asInt();
        return new BenchmarkParams(
                json.path("benchmark").asText(),
                "",
                true,
                threads,
                new int[] {threads},
                List.of(),
                1,
                0,
                iterations(
                        json,
                        IterationType.WARMUP,
                        json.path("warmupIterations").asInt()),
                iterations(json, IterationType.MEASUREMENT, iterationCount),
                Mode.deepValueOf(json.path("mode").asText()),
                workload,
                TimeUnit.NANOSECONDS,
                1,
                json.path("jvm").asText(),
                jvmArgs,
                json.path("jdkVersion").asText(),
                json.path("vmName").asText(),
                json.path("vmVersion").asText(),
                json.path("jmhVersion").asText(),
                TimeValue.NONE);
    }

    private static IterationParams iterations(final JsonNode json, final IterationType type, final int count) {
        final String prefix = type.name().toLowerCase(Locale.ROOT);
        final String time = json.path(prefix + "Time").asText();
        return new IterationParams(
                type,
                count,
                time.equals(TimeValue.NONE.toString()) ? TimeValue.NONE : TimeValue.fromString(time),
                json.path(prefix + "BatchSize").asInt());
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
