package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.coordinator.plan.BenchmarkCatalog.BenchmarkEntries;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.runner.OtherBuild.BuildQuestion;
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
    private static final long ANSWER_S = 30;
    private static final ObjectMapper JSON = new ObjectMapper();

    private BuildCompatibility() {}

    /** Returns what the build reports about each transport, by spec. Starts a JVM. */
    static Map<String, Map<String, Object>> checkTransports(final BuildQuestion question, final List<String> specs) {
        final List<String> words = new ArrayList<>(List.of(BuildStatement.TRANSPORTS));
        words.addAll(specs);
        final Map<String, Object> answer = question.ask(ANSWER_S, test -> {}, words);
        if (!BuildStatement.form().equals(answer.get("form"))) {
            throw OtherBuild.refuse(
                    question.asked(), "serialises its latencies in a format that this build cannot read");
        }
        final Map<String, Map<String, Object>> transports = JSON.convertValue(
                answer.get(BuildStatement.TRANSPORTS), new TypeReference<Map<String, Map<String, Object>>>() {});
        for (final String spec : specs) {
            checkTransport(question.asked(), spec, transports.getOrDefault(spec, Map.of("error", "no response")));
        }
        return transports;
    }

    /** Returns a warning for each parameter that the build lacks and this run leaves at its default. */
    static List<String> checkBenchmarks(
            final String build, final Map<String, BenchmarkListEntry> theirs, final List<Row> rows) {
        final Map<String, BenchmarkListEntry> ours = BenchmarkEntries.installed();
        final Set<String> said = new LinkedHashSet<>();
        for (final Row row : rows) {
            final BenchmarkListEntry here = Objects.requireNonNull(ours.get(row.benchmark()), row.benchmark());
            final BenchmarkListEntry there = theirs.get(row.benchmark());
            final String name = shortName(row.benchmark());
            if (there == null) {
                throw OtherBuild.refuse(
                        build,
                        "has no benchmark " + name + ": choose others with --suites; it has "
                                + theirs.keySet().stream()
                                        .map(BuildCompatibility::shortName)
                                        .collect(Collectors.joining(", ")));
            }
            final String difference = difference(here, there);
            if (!difference.isEmpty()) {
                throw OtherBuild.refuse(build, "measures something else by " + name + ": " + difference);
            }
            said.addAll(checkParams(build, row, here, there));
        }
        return List.copyOf(said);
    }

    /** What a fork is told by this build's list though its own code was generated for the other's. */
    private static String difference(final BenchmarkListEntry here, final BenchmarkListEntry there) {
        if (here.getMode() != there.getMode()) {
            return "mode " + there.getMode() + " there, " + here.getMode() + " here";
        }
        if (!here.generatedTarget().equals(there.generatedTarget())) {
            return "another generated class";
        }
        if (!text(here.getTimeUnit()).equals(text(there.getTimeUnit()))) {
            return "time unit " + text(there.getTimeUnit()) + " there, " + text(here.getTimeUnit()) + " here";
        }
        if (!text(here.getOperationsPerInvocation()).equals(text(there.getOperationsPerInvocation()))) {
            return text(there.getOperationsPerInvocation()) + " operations a call there, "
                    + text(here.getOperationsPerInvocation()) + " here";
        }
        return "";
    }

    private static List<String> checkParams(
            final String build, final Row row, final BenchmarkListEntry here, final BenchmarkListEntry there) {
        final Map<String, String[]> ours = here.getParams().orElse(Map.of());
        final Map<String, String[]> theirs = there.getParams().orElse(Map.of());
        final String name = shortName(row.benchmark());
        for (final String param : theirs.keySet()) {
            if (!ours.containsKey(param)) {
                throw OtherBuild.refuse(
                        build, "has a parameter " + param + " of " + name + " that this build does not have");
            }
        }
        final List<String> notes = new ArrayList<>();
        for (final Map.Entry<String, String[]> param : ours.entrySet()) {
            final String value = row.params().get(param.getKey());
            if (!theirs.containsKey(param.getKey())) {
                if (!List.of(value).equals(Arrays.asList(param.getValue()))) {
                    throw OtherBuild.refuse(
                            build,
                            "has no parameter " + param.getKey() + " of " + name + ", and this run sets it to "
                                    + value);
                }
                notes.add("build " + build + " has no parameter " + param.getKey() + " in " + name
                        + "; this build uses its default, " + value);
            }
        }
        return notes;
    }

    private static void checkTransport(final String asked, final String spec, final Map<String, Object> statement) {
        final Object error = statement.get("error");
        if (error != null) {
            throw OtherBuild.refuse(asked, "does not have the transport " + spec + ": " + error);
        }
        if (!Boolean.TRUE.equals(statement.get("available"))) {
            throw OtherBuild.refuse(asked, "cannot run " + spec + " here: " + statement.get("reason"));
        }
    }

    private static String text(final org.openjdk.jmh.util.Optional<?> value) {
        return value.hasValue() ? String.valueOf(value.get()) : "not given";
    }

    private static String shortName(final String benchmark) {
        final int method = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', method - 1) + 1);
    }
}
