package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.bench.suite.Suites;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The list of the suites for users: those that have a {@linkplain SuiteProvider#summaries() summary}. */
final class SuiteListing {
    private SuiteListing() {}

    /** Returns the output without arguments. */
    static List<String> introduction() {
        final List<String> lines = new ArrayList<>(suites());
        lines.addAll(List.of(
                "",
                "Try:",
                "  java -jar benchmarks.jar roundtrip",
                "  java -jar benchmarks.jar throughput -p transport=tcp-nio,aeron-ipc -p messageBytes=1024",
                "  java -jar benchmarks.jar openloop -lp",
                "",
                "-lp lists a benchmark's parameters, and -h JMH's options. See docs/plain-jmh.md."));
        return lines;
    }

    /** Returns the output of {@code -l}. */
    static List<String> suites() {
        final Map<String, String> summaries = summaries();
        final List<String> lines = new ArrayList<>(List.of("Benchmarks:"));
        labels(false).forEach(label -> lines.add(line(label, summaries)));
        lines.addAll(List.of("", "These need an emulated link. Run them with 'fizeau run --suites NAME':"));
        labels(true).forEach(label -> lines.add(line(label, summaries)));
        return lines;
    }

    private static String line(final String label, final Map<String, String> summaries) {
        return String.format(Locale.ROOT, "  %-12s %s", label, summaries.get(label));
    }

    private static List<String> labels(final boolean needsLink) {
        final Map<String, String> summaries = summaries();
        return Suites.labels(
                suite -> summaries.containsKey(suite.label()) && suite.linkUse().isRequired() == needsLink);
    }

    private static Map<String, String> summaries() {
        final Map<String, String> summaries = new HashMap<>();
        Suites.providers().forEach(provider -> summaries.putAll(provider.summaries()));
        return summaries;
    }
}
