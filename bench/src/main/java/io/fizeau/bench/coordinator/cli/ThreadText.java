package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.ThreadSummary;
import io.fizeau.bench.suite.Suites;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The lines of a plan about the CPUs and the wait strategies of its rows. Stateless. */
final class ThreadText {
    private ThreadText() {}

    /** Returns a line for each distinct value. It names its rows, unless it applies to all. */
    static List<String> lines(final SuitePlan plan) {
        final List<String> lines = new ArrayList<>();
        addLines(lines, plan, "CPU affinity", ThreadSummary::affinity);
        addLines(lines, plan, "Wait strategy", ThreadSummary::waits);
        addLines(lines, plan, "Note", threads -> threads.waitChange().orElse(""));
        return lines;
    }

    private static void addLines(
            final List<String> lines,
            final SuitePlan plan,
            final String label,
            final Function<ThreadSummary, String> value) {
        final Map<String, List<PlannedRow>> rowsByValue = new LinkedHashMap<>();
        plan.threads()
                .forEach((row, threads) -> rowsByValue
                        .computeIfAbsent(value.apply(threads), any -> new ArrayList<>())
                        .add(row));
        rowsByValue.remove("");
        rowsByValue.forEach((text, rows) -> lines.add(
                label + (rows.size() == plan.rows().size() ? "" : " for " + names(plan, rows)) + ": " + text + '.'));
    }

    /** Names a suite whose rows are all included, and otherwise its included rows. */
    private static String names(final SuitePlan plan, final List<PlannedRow> rows) {
        final Map<String, List<PlannedRow>> allBySuite = bySuite(plan.rows());
        final List<String> names = new ArrayList<>();
        bySuite(rows).forEach((suite, members) -> {
            final boolean isWhole =
                    members.size() == allBySuite.getOrDefault(suite, List.of()).size();
            final String rowNames =
                    members.stream().map(PlannedRow::name).distinct().collect(Collectors.joining(", "));
            names.add(isWhole ? suite : suite + " (" + rowNames + ')');
        });
        return String.join(", ", names);
    }

    private static Map<String, List<PlannedRow>> bySuite(final List<PlannedRow> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        row -> Suites.forPlanning(row.benchmark()).label(), LinkedHashMap::new, Collectors.toList()));
    }
}
