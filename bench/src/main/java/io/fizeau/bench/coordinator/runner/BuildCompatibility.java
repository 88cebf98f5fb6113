package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.plan.BenchmarkEntries;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Checks that another build can measure the rows that this build planned. All checks throw {@link TransportException}. */
final class BuildCompatibility {
    private static final long QUERY_TIMEOUT_S = 30;
    private static final ObjectMapper JSON = new ObjectMapper();

    private BuildCompatibility() {}

    /**
     * Checks that the other build can run the transports, and returns the metadata that it reports for each spec.
     * Starts a JVM.
     */
    static Map<String, Map<String, Object>> checkTransports(final BuildQuery query, final List<String> specs) {
        final List<String> arguments = new ArrayList<>(List.of(BuildQueryMain.TRANSPORTS_QUERY));
        arguments.addAll(specs);
        final Map<String, Object> response = query.execute(QUERY_TIMEOUT_S, test -> {}, arguments);
        if (!BuildQueryMain.serialForm().equals(response.get("form"))) {
            throw ExternalBuild.unusableBuildError(
                    query.name(), "serialises its latencies in a format that this build cannot read");
        }
        final Map<String, Map<String, Object>> transports = JSON.convertValue(
                response.get(BuildQueryMain.TRANSPORTS_QUERY),
                new TypeReference<Map<String, Map<String, Object>>>() {});
        for (final String spec : specs) {
            checkTransport(query.name(), spec, transports.getOrDefault(spec, Map.of("error", "no response")));
        }
        return transports;
    }

    /**
     * Checks that the other build has the benchmarks of the rows. Returns a warning for each parameter that the other
     * build lacks and that this run leaves at its default.
     */
    static List<String> checkBenchmarks(
            final String buildName,
            final Map<String, BenchmarkListEntry> otherBenchmarks,
            final List<PlannedRow> rows) {
        final Map<String, BenchmarkListEntry> localBenchmarks = BenchmarkEntries.installed();
        final Set<String> warnings = new LinkedHashSet<>();
        for (final PlannedRow row : rows) {
            final BenchmarkListEntry localEntry =
                    Objects.requireNonNull(localBenchmarks.get(row.benchmark()), row.benchmark());
            final BenchmarkListEntry otherEntry = otherBenchmarks.get(row.benchmark());
            final String name = shortName(row.benchmark());
            if (otherEntry == null) {
                throw ExternalBuild.unusableBuildError(
                        buildName,
                        "has no benchmark " + name + ": choose others with --suites; it has "
                                + otherBenchmarks.keySet().stream()
                                        .map(BuildCompatibility::shortName)
                                        .collect(Collectors.joining(", ")));
            }
            final String difference = difference(localEntry, otherEntry);
            if (!difference.isEmpty()) {
                throw ExternalBuild.unusableBuildError(
                        buildName, "defines a different benchmark as " + name + ": " + difference);
            }
            warnings.addAll(checkParams(buildName, row, localEntry, otherEntry));
        }
        return List.copyOf(warnings);
    }

    /**
     * Describes the first difference between the benchmark settings of two builds, or returns an empty string. The
     * settings must match, because a fork takes them from this build's benchmark list but runs code that was generated
     * for the other build.
     */
    private static String difference(final BenchmarkListEntry localEntry, final BenchmarkListEntry otherEntry) {
        if (localEntry.getMode() != otherEntry.getMode()) {
            return "mode " + otherEntry.getMode() + " in that build, " + localEntry.getMode() + " in this one";
        }
        if (!localEntry.generatedTarget().equals(otherEntry.generatedTarget())) {
            return "a different generated class";
        }
        if (!valueOrUnset(localEntry.getTimeUnit()).equals(valueOrUnset(otherEntry.getTimeUnit()))) {
            return "time unit " + valueOrUnset(otherEntry.getTimeUnit()) + " in that build, "
                    + valueOrUnset(localEntry.getTimeUnit()) + " in this one";
        }
        if (!valueOrUnset(localEntry.getOperationsPerInvocation())
                .equals(valueOrUnset(otherEntry.getOperationsPerInvocation()))) {
            return valueOrUnset(otherEntry.getOperationsPerInvocation()) + " operations per invocation in that build, "
                    + valueOrUnset(localEntry.getOperationsPerInvocation()) + " in this one";
        }
        return "";
    }

    private static List<String> checkParams(
            final String buildName,
            final PlannedRow row,
            final BenchmarkListEntry localEntry,
            final BenchmarkListEntry otherEntry) {
        final Map<String, String[]> localParams = localEntry.getParams().orElse(Map.of());
        final Map<String, String[]> otherParams = otherEntry.getParams().orElse(Map.of());
        final String name = shortName(row.benchmark());
        for (final String param : otherParams.keySet()) {
            if (!localParams.containsKey(param)) {
                throw ExternalBuild.unusableBuildError(
                        buildName, "has a parameter " + param + " of " + name + " that this build does not have");
            }
        }
        final List<String> warnings = new ArrayList<>();
        for (final Map.Entry<String, String[]> param : localParams.entrySet()) {
            final String value = row.params().get(param.getKey());
            if (value != null && !otherParams.containsKey(param.getKey())) {
                if (!List.of(value).equals(Arrays.asList(param.getValue()))) {
                    throw ExternalBuild.unusableBuildError(
                            buildName,
                            "has no parameter " + param.getKey() + " of " + name + ", and this run sets it to "
                                    + value);
                }
                warnings.add("build " + buildName + " has no parameter " + param.getKey() + " in " + name
                        + "; this build uses its default, " + value);
            }
        }
        return warnings;
    }

    private static void checkTransport(final String buildName, final String spec, final Map<String, Object> metadata) {
        final Object error = metadata.get("error");
        if (error != null) {
            throw ExternalBuild.unusableBuildError(buildName, "does not have the transport " + spec + ": " + error);
        }
        if (!Boolean.TRUE.equals(metadata.get("available"))) {
            throw ExternalBuild.unusableBuildError(
                    buildName, "cannot run " + spec + " here: " + metadata.get("reason"));
        }
    }

    private static String valueOrUnset(final org.openjdk.jmh.util.Optional<?> value) {
        return value.hasValue() ? String.valueOf(value.get()) : "unset";
    }

    private static String shortName(final String benchmark) {
        final int methodSeparatorIndex = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', methodSeparatorIndex - 1) + 1);
    }
}
