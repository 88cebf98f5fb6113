package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.EffectTables;
import io.fizeau.results.validity.RowNote;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.format.ResultFormatType;

/** The table of one benchmark: a line per row, with the values that {@code fizeau show} reads from the same results. */
final class JmhResultTable {
    private static final int WIDTH = 100;
    private static final Pattern WRAPPED_LINE = Pattern.compile("(\\S.{0," + (WIDTH - 1) + "}|\\S+)(?: +|$)");

    private final Run run;
    private final List<Row> rows;
    private final List<String> varyingParams;
    private final JmhCommandLine commandLine;

    private JmhResultTable(final Run run, final List<Row> rows, final JmhCommandLine commandLine) {
        this.run = run;
        this.commandLine = commandLine;
        this.rows = rows;
        varyingParams = rows.stream()
                .flatMap(row -> row.key().params().keySet().stream())
                .distinct()
                .filter(name -> rows.stream()
                        .anyMatch(row ->
                                !row.key().param(name).equals(rows.get(0).key().param(name))))
                .toList();
    }

    /** Returns a table for each benchmark of JMH's results, which must not be empty. */
    static List<String> lines(
            final List<JmhRowResult> results, final JmhCommandLine commandLine, final Redaction redaction)
            throws IOException {
        final Path file = Files.createTempFile("fizeau-jmh", ".json");
        try {
            final List<String> lines = new ArrayList<>();
            for (final Mode mode : Mode.values()) {
                final List<JmhRowResult> ofMode = results.stream()
                        .filter(row -> row.result().getParams().getMode() == mode)
                        .toList();
                if (!ofMode.isEmpty()) {
                    JmhRowResult.write(ofMode, ResultFormatType.JSON, file, redaction);
                    lines.addAll(lines(RunReader.read(file), commandLine));
                }
            }
            lines.add("");
            if (results.stream()
                    .anyMatch(row -> row.result().getSecondaryResults().containsKey(Metrics.JVM_ALLOCATION.id()))) {
                lines.add(
                        "gc.alloc.rate.norm: the client's whole JVM, with JMH and histograms. alloc/msg: the message path.");
            }
            lines.add("JMH runs the rows one after another. For confidence intervals and verdicts, use 'fizeau run'.");
            return lines;
        } finally {
            Files.delete(file);
        }
    }

    /** Returns a table for each benchmark of a run. */
    private static List<String> lines(final Run run, final JmhCommandLine commandLine) {
        final Map<String, List<Row>> rowsByBenchmark = run.rows().stream()
                .collect(Collectors.groupingBy(row -> row.key().benchmark(), LinkedHashMap::new, Collectors.toList()));
        final List<String> lines = new ArrayList<>();
        for (final List<Row> rows : rowsByBenchmark.values()) {

            lines.add("");
            lines.addAll(new JmhResultTable(run, rows, commandLine).lines());
        }
        for (final DocumentTable effects : EffectTables.tables(RunEvaluation.of(run), true)) {
            lines.add("");
            lines.addAll(effects.grid().toText());
            effects.footer().forEach(line -> lines.addAll(wrap(line.label().strip() + ": " + line.text())));
        }
        return lines;
    }

    private List<String> lines() {
        final List<String> lines = new ArrayList<>(wrap(title()));
        final List<TextColumn> columns = metricColumns();
        List<String> table = render(columns);
        while (columns.size() > 1 && table.stream().anyMatch(line -> line.length() > WIDTH)) {
            columns.remove(columns.size() - 1);
            table = render(columns);
        }
        lines.addAll(table);
        if (hasUncertainValue()) {
            lines.add("~: uncertain, because of too few samples or host stalls. Use a longer -r, or an idle machine.");
        }
        for (final RowNote<Row> note : RowNote.rank(rows, row -> Validity.of(run, row))) {
            final String text = note.line(some -> some.stream().map(this::name).collect(Collectors.joining(", ")))
                    .text();
            lines.addAll(wrap((note.finding().invalidates() ? "Invalid: " : "Warning: ") + text));
        }
        return lines;
    }

    private boolean hasUncertainValue() {
        return rows.stream()
                .flatMap(
                        row -> row.suite().map(SuiteDescriptor::metrics).orElse(RowMetrics.primaryMetrics(row)).stream()
                                .map(metric -> RowMetrics.value(row, metric)))
                .anyMatch(MetricValue::isUncertain);
    }

    /** Returns the benchmark's title, and the shared values of the parameters that describe the load or that the user set. */
    private String title() {
        final Row first = rows.get(0);
        final Stream<String> suiteParams = first.suite().stream().flatMap(suite -> suite.scenarioParameters().stream());
        final Stream<String> shared = Stream.of(
                        Stream.of(SuiteDescriptor.TRANSPORT, "rate", "sends"),
                        suiteParams,
                        commandLine.params().keySet().stream().filter(name -> !name.equals(Params.MESSAGE_BYTES)))
                .flatMap(Function.identity())
                .distinct()
                .filter(name ->
                        !keyParams().contains(name) && !first.key().param(name).isEmpty())
                .map(name -> name + '=' + first.key().param(name));
        final String title =
                first.suite().map(SuiteDescriptor::title).orElse(first.key().simpleName());
        final String workload = first.key().workloadLabel();
        final boolean isWorkloadShared =
                rows.stream().allMatch(row -> row.key().workloadLabel().equals(workload));
        final String mode = commandLine.options().getBenchModes().isEmpty() ? "" : "mode " + first.mode();
        return Stream.concat(Stream.of(title, isWorkloadShared ? workload : "", mode), shared)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Returns the compared parameter and those that vary, which together identify a row. */
    private List<String> keyParams() {
        final Row first = rows.get(0);
        final String compared =
                first.suite().map(SuiteDescriptor::comparedParameter).orElse(SuiteDescriptor.TRANSPORT);
        return Stream.concat(Stream.of(compared), varyingParams.stream())
                .filter(name ->
                        varyingParams.contains(name) || first.key().params().containsKey(name))
                .distinct()
                .toList();
    }

    private String name(final Row row) {
        return keyParams().stream()
                .map(row.key()::param)
                .collect(Collectors.joining(" "))
                .strip();
    }

    /** Returns the columns that have values, the most important first. */
    private List<TextColumn> metricColumns() {
        final List<Metric> primary = RowMetrics.primaryMetrics(rows.get(0));
        final List<TextColumn> columns = new ArrayList<>();
        primary.forEach(metric -> columns.add(metricColumn(SuiteColumn.of(metric))));
        columns.add(
                1,
                new TextColumn(
                        GridColumn.left("range of forks"),
                        row -> RowMetrics.value(row, primary.get(0)).rangeText()));
        rows.get(0).suite().stream()
                .flatMap(suite -> suite.columns().stream())
                .filter(column -> !primary.containsAll(column.metrics()))
                .forEach(column -> columns.add(metricColumn(column)));
        columns.subList(1, columns.size())
                .removeIf(column -> rows.stream()
                        .map(column.cell())
                        .allMatch(text -> text.isEmpty() || text.equals(NumberFormats.NONE)));
        return columns;
    }

    private static TextColumn metricColumn(final SuiteColumn column) {
        return new TextColumn(GridColumn.right(column.heading()), row -> {
            final List<MetricValue> values = column.metrics().stream()
                    .map(metric -> RowMetrics.value(row, metric))
                    .toList();
            return values.stream().anyMatch(MetricValue::isPresent)
                    ? values.stream().map(MetricValue::text).collect(Collectors.joining("/"))
                    : NumberFormats.NONE;
        });
    }

    private List<String> render(final List<TextColumn> metricColumns) {
        final List<TextColumn> columns = new ArrayList<>();
        keyParams()
                .forEach(name -> columns.add(
                        new TextColumn(GridColumn.left(name), row -> row.key().param(name))));
        columns.addAll(metricColumns);
        final Grid grid = new Grid(columns.stream().map(TextColumn::heading).toArray(GridColumn[]::new));
        for (final Row row : rows) {
            grid.add(columns.stream().map(column -> column.cell().apply(row)).toList());
        }
        return grid.toText();
    }

    private static List<String> wrap(final String text) {
        return WRAPPED_LINE.matcher(text).results().map(line -> line.group(1)).toList();
    }

    private record TextColumn(GridColumn heading, Function<Row, String> cell) {}
}
