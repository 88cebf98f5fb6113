package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The geometric means over the forks so far, one line for each transport and variant. Used by one thread at a time. */
final class InterimTable {
    private static final String TITLE = "so far (forks)";
    private static final int MAX_LINE_WIDTH = 120;

    private final Set<String> scenarios = new LinkedHashSet<>();
    private final Map<PlannedRow, List<Double>> values = new LinkedHashMap<>();
    private final Map<PlannedRow, String> units = new LinkedHashMap<>();
    private final Map<PlannedRow, Integer> failures = new LinkedHashMap<>();
    private final Map<String, Map<String, PlannedRow>> forks = new LinkedHashMap<>();

    InterimTable(final Collection<PlannedRow> rows) {
        for (final PlannedRow fork : rows) {
            scenarios.add(fork.scenarioLabel());
            forks.computeIfAbsent(fork.subject(), name -> new LinkedHashMap<>()).put(fork.scenarioLabel(), fork);
        }
    }

    void add(final PlannedRow fork, final double value, final String unit) {
        values.computeIfAbsent(fork, any -> new ArrayList<>()).add(value);
        units.put(fork, unit);
    }

    void addFailure(final PlannedRow fork) {
        failures.merge(fork, 1, Integer::sum);
    }

    /**
     * Returns a header and one line per transport and variant. Each cell shows the mean and the number of forks.
     */
    List<String> lines() {
        final int labelWidth = forks.keySet().stream().mapToInt(String::length).reduce(TITLE.length(), Math::max);
        final List<String> lines = new ArrayList<>();
        final StringBuilder header = new StringBuilder(pad(TITLE, labelWidth));
        scenarios.forEach(scenario -> header.append("  ").append(padLeft(scenario, width(scenario))));
        if (header.length() > MAX_LINE_WIDTH) {
            return oneLinePerRow();
        }
        lines.add(header.toString());
        for (final Map.Entry<String, Map<String, PlannedRow>> transport : forks.entrySet()) {
            final StringBuilder line = new StringBuilder(pad(transport.getKey(), labelWidth));
            for (final String scenario : scenarios) {
                final PlannedRow fork = transport.getValue().get(scenario);
                line.append("  ").append(padLeft(fork == null ? "" : cell(fork), width(scenario)));
            }
            lines.add(line.toString());
        }
        return lines;
    }

    /** Returns the layout for scenarios that do not fit side by side. */
    private List<String> oneLinePerRow() {
        final List<PlannedRow> rows = forks.values().stream()
                .flatMap(rowsByScenario -> rowsByScenario.values().stream())
                .filter(row -> values.containsKey(row) || failures.containsKey(row))
                .toList();
        final int width =
                rows.stream().mapToInt(fork -> fork.toString().length()).max().orElse(0);
        return Stream.concat(
                        Stream.of(TITLE), rows.stream().map(fork -> pad(fork.toString(), width) + "  " + cell(fork)))
                .toList();
    }

    static String format(final double value, final String unit) {
        return switch (unit) {
            case "ns/op", "ns" -> NumberFormats.duration(value);
            case "ops/s" -> NumberFormats.count(value) + "/s";
            default -> round(value) + ' ' + unit;
        };
    }

    private String cell(final PlannedRow fork) {
        final List<Double> forkValues = values.getOrDefault(fork, List.of());
        final int failed = failures.getOrDefault(fork, 0);
        final String failedText = failed == 0 ? "" : " !" + failed;
        if (forkValues.isEmpty()) {
            return failed == 0 ? "..." : "FAILED" + failedText;
        }
        final double[] samples =
                forkValues.stream().mapToDouble(Double::doubleValue).toArray();
        // As in the final table, which has no geometric mean of values that include zero.
        final double mean = Summary.of(samples).min() > 0
                ? RatioEstimate.geometricMean(samples)
                : Summary.of(samples).median();
        return format(mean, units.getOrDefault(fork, "")) + " (" + samples.length + failedText + ')';
    }

    private static String round(final double value) {
        return String.format(Locale.ROOT, Math.abs(value) < 100 ? "%.2f" : "%.0f", value);
    }

    private static int width(final String scenario) {
        return Math.max(scenario.length(), "1234.56 us (10 !1)".length());
    }

    private static String pad(final String text, final int width) {
        return text + " ".repeat(width - text.length());
    }

    private static String padLeft(final String text, final int width) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}
