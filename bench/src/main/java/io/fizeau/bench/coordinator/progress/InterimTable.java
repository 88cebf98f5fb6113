package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.results.metric.MetricValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A table of the geometric means of the completed forks, with one line for each name of a row. Used by one
 * thread at a time.
 */
final class InterimTable {
    private static final String TITLE = "so far (forks)";
    private static final int MAX_LINE_WIDTH = 120;

    private final Set<String> scenarios = new LinkedHashSet<>();
    private final Map<PlannedRow, List<MetricValue>> valuesByRow = new LinkedHashMap<>();

    private final Map<PlannedRow, Integer> failureCounts = new LinkedHashMap<>();
    private final Map<String, Map<String, PlannedRow>> rowsByName = new LinkedHashMap<>();

    InterimTable(final Collection<PlannedRow> rows) {
        for (final PlannedRow row : rows) {
            scenarios.add(row.scenarioLabel());
            rowsByName
                    .computeIfAbsent(row.name(), name -> new LinkedHashMap<>())
                    .put(row.scenarioLabel(), row);
        }
    }

    void add(final PlannedRow row, final MetricValue value) {
        valuesByRow.computeIfAbsent(row, any -> new ArrayList<>()).add(value);
    }

    void addFailure(final PlannedRow row) {
        failureCounts.merge(row, 1, Integer::sum);
    }

    /**
     * Returns a header and one line per name of a row. Each cell shows the mean and the number of forks.
     */
    List<String> lines() {
        final int labelWidth =
                rowsByName.keySet().stream().mapToInt(String::length).reduce(TITLE.length(), Math::max);
        final List<String> lines = new ArrayList<>();
        final StringBuilder header = new StringBuilder(padRight(TITLE, labelWidth));
        scenarios.forEach(scenario -> header.append("  ").append(padLeft(scenario, width(scenario))));
        if (header.length() > MAX_LINE_WIDTH) {
            return oneLinePerRow();
        }
        lines.add(header.toString());
        for (final Map.Entry<String, Map<String, PlannedRow>> line : rowsByName.entrySet()) {
            final StringBuilder text = new StringBuilder(padRight(line.getKey(), labelWidth));
            for (final String scenario : scenarios) {
                final PlannedRow row = line.getValue().get(scenario);
                text.append("  ").append(padLeft(row == null ? "" : cell(row), width(scenario)));
            }
            lines.add(text.toString());
        }
        return lines;
    }

    /** Returns the table with one line per row. This layout is used if the scenarios do not fit side by side. */
    private List<String> oneLinePerRow() {
        final List<PlannedRow> rows = rowsByName.values().stream()
                .flatMap(rowsByScenario -> rowsByScenario.values().stream())
                .filter(row -> valuesByRow.containsKey(row) || failureCounts.containsKey(row))
                .toList();
        final int width =
                rows.stream().mapToInt(row -> row.toString().length()).max().orElse(0);
        return Stream.concat(
                        Stream.of(TITLE), rows.stream().map(row -> padRight(row.toString(), width) + "  " + cell(row)))
                .toList();
    }

    private String cell(final PlannedRow row) {
        final List<MetricValue> forkValues = valuesByRow.getOrDefault(row, List.of());
        final int failureCount = failureCounts.getOrDefault(row, 0);
        final String failureSuffix = failureCount == 0 ? "" : " !" + failureCount;
        if (forkValues.isEmpty()) {
            return failureCount == 0 ? "..." : "FAILED" + failureSuffix;
        }
        final double[] values =
                forkValues.stream().mapToDouble(MetricValue::value).toArray();
        final MetricValue example =
                forkValues.stream().filter(MetricValue::isPresent).findFirst().orElse(forkValues.get(0));
        return MetricValue.of(example.metric(), values).text() + " (" + values.length + failureSuffix + ')';
    }

    private static int width(final String scenario) {
        return Math.max(scenario.length(), "1234.56 us (10 !1)".length());
    }

    private static String padRight(final String text, final int width) {
        return text + " ".repeat(width - text.length());
    }

    private static String padLeft(final String text, final int width) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}
