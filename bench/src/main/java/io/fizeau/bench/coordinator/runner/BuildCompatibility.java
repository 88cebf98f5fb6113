package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.source.ExternalBuild;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import tools.jackson.core.type.TypeReference;

/** Checks that another build can measure the rows that this build planned. All checks throw {@link TransportException}. */
final class BuildCompatibility {
    private static final long QUERY_TIMEOUT_S = 30;

    private BuildCompatibility() {}

    /**
     * Checks that the other build or JVM can run the transports, and returns the metadata that it reports for each spec.
     * Starts a JVM.
     */
    static Map<String, Map<String, Object>> checkTransports(final BuildQuery query, final List<String> specs) {
        final List<String> arguments = new ArrayList<>(List.of(BuildQueryMain.TRANSPORTS_QUERY));
        arguments.addAll(specs);
        final Map<String, Object> response = query.execute(QUERY_TIMEOUT_S, test -> {}, arguments);
        if (!BuildQueryMain.serialForm().equals(response.get("form"))) {
            throw query.failure("serialises its latencies in a format that this build cannot read", null);
        }
        final Map<String, Map<String, Object>> transports = Json.MAPPER.convertValue(
                response.get(BuildQueryMain.TRANSPORTS_QUERY),
                new TypeReference<Map<String, Map<String, Object>>>() {});
        for (final String spec : specs) {
            checkTransport(query, spec, transports.getOrDefault(spec, Map.of("error", "no response")));
        }
        return transports;
    }

    /** Checks that the other build declares the benchmarks of the rows as this build does. */
    static void checkBenchmarks(
            final String buildName,
            final Map<String, BenchmarkListEntry> otherBenchmarks,
            final List<PlannedRow> rows) {
        final Map<String, BenchmarkListEntry> localBenchmarks = BenchmarkEntries.installed();
        for (final PlannedRow row : rows) {
            final BenchmarkListEntry other = otherBenchmarks.get(row.benchmark());
            final String name = shortName(row.benchmark());
            if (other == null) {
                throw ExternalBuild.unusableBuildError(
                        buildName, "has no benchmark " + name + ": choose others with --suites");
            }
            if (!signature(other).equals(signature(Objects.requireNonNull(localBenchmarks.get(row.benchmark()))))) {
                throw ExternalBuild.unusableBuildError(
                        buildName,
                        "declares " + name + " with another mode, unit or parameter: choose others with --suites");
            }
        }
    }

    /** Returns what a fork takes from this build's benchmark list, although its code was generated for the other build. */
    private static List<Object> signature(final BenchmarkListEntry entry) {
        return List.of(
                entry.getMode(),
                entry.generatedTarget(),
                entry.getTimeUnit().orElse(TimeUnit.SECONDS),
                entry.getOperationsPerInvocation().orElse(1),
                entry.getParams().orElse(Map.of()).keySet());
    }

    private static void checkTransport(final BuildQuery query, final String spec, final Map<String, Object> metadata) {
        final Object error = metadata.get("error");
        if (error != null) {
            throw query.failure("does not have the transport " + spec + ": " + error, null);
        }
        if (!Boolean.TRUE.equals(metadata.get("available"))) {
            throw query.failure("cannot run " + spec + " here: " + metadata.get("reason"), null);
        }
    }

    private static String shortName(final String benchmark) {
        final int methodSeparatorIndex = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', methodSeparatorIndex - 1) + 1);
    }
}
