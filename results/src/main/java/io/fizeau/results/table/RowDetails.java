package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The per-fork details of selected rows: latencies, host stalls, transport settings, warnings and reasons for
 * invalidity.
 *
 * @param rows the selected rows, at least one.
 */
public record RowDetails(RunEvaluation evaluation, List<Row> rows) implements CommandOutput {
    private static final double NS_PER_MS = 1e6;
    private static final String CSV_HEADER = "row,round,ok,per_second,p50_ns,p99_ns,stall_fraction,max_stall_ns,reason";

    /**
     * Selects rows by text.
     *
     * @param text a transport spec or variant name, or a substring of a row's benchmark and parameters.
     * @throws ResultsException if no row matches; the message lists the transports of the run.
     */
    public static RowDetails of(final RunEvaluation evaluation, final String text) {
        final Run run = evaluation.run();
        final List<Row> exactMatches = run.rows().stream()
                .filter(row -> row.key().transport().equals(text)
                        || run.transportName(row.key().transport()).equals(text)
                        || row.key().variant().equals(text))
                .toList();
        final List<Row> matches = exactMatches.isEmpty()
                ? run.rows().stream()
                        .filter(row -> name(run, row).contains(text))
                        .toList()
                : exactMatches;
        if (matches.isEmpty()) {
            throw new ResultsException("no row of this run matches '" + text + "'. Its transports: "
                    + String.join(
                            ", ",
                            run.rows().stream()
                                    .map(row -> run.transportName(row.key().transport()))
                                    .distinct()
                                    .toList()));
        }
        return new RowDetails(evaluation, matches);
    }

    private static String name(final Run run, final Row row) {
        final Map<String, String> params = new HashMap<>(row.key().params());
        params.computeIfPresent(
                SuiteDescriptor.TRANSPORT, (name, spec) -> run.index().labels().expanded(spec));
        if (WorkloadLabel.isRequest(params)) {
            params.remove(WorkloadLabel.MESSAGE_BYTES);
        }
        return row.key().simpleName() + ' ' + new RowKey("", params).paramText();
    }

    /** Returns the transport, and what else distinguishes a row from the others that are shown. */
    private String shortName(final Row row) {
        final StringJoiner name = new StringJoiner(" ")
                .add(
                        evaluation
                                                .run()
                                                .manifest()
                                                .serverOptions()
                                                .of(row.key().transport())
                                                .isEmpty()
                                        || row.key().variant().isEmpty()
                                ? evaluation.run().transportName(row.key().transport())
                                : row.key().variant());
        if (rows.stream()
                .anyMatch(other -> !other.key().benchmark().equals(row.key().benchmark()))) {
            name.add(row.key().simpleName());
        }
        row.key().params().forEach((param, value) -> {
            if (!param.equals(SuiteDescriptor.TRANSPORT)
                    && rows.stream()
                            .anyMatch(other -> !other.key()
                                    .params()
                                    .getOrDefault(param, value)
                                    .equals(value))) {
                name.add(param + '=' + value);
            }
        });
        return name.toString();
    }

    @Override
    public Document document(final boolean isAbridged) {
        final List<DocumentTable> tables = new ArrayList<>();
        for (final Row row : rows) {
            final Grid grid = row.suite()
                    .filter(RowDetails::hasOwnMetrics)
                    .map(suite -> suiteGrid(row, suite))
                    .orElseGet(() -> hasLatencies(row) ? latencyGrid(row) : throughputGrid(row));
            final Validity validity = Validity.of(evaluation.run(), row);
            final List<LabeledText> footer = Stream.of(
                            TransportSettings.details(row),
                            LabeledText.of("invalid", validity.reasons()),
                            LabeledText.of("warning", validity.warnings()),
                            Stream.of(new LabeledText("valid", validity.isValid() ? "yes" : "no")))
                    .flatMap(lines -> lines)
                    .toList();
            tables.add(new DocumentTable(name(evaluation.run(), row), grid, footer));
        }
        return new Document(
                Document.NARROW_WIDTH,
                "per-fork details of " + NumberFormats.pluralize(rows.size(), "row"),
                rows.stream()
                        .flatMap(row -> DiagnosisText.lines(evaluation, row, shortName(row), true).stream())
                        .toList(),
                tables,
                List.of(),
                List.of(new LabeledText(
                        "legend",
                        "stalled: fraction of run time without a CPU; max stall: the longest stall; JIT: CPU use of the"
                                + " compilers during measurement; warm-up: duration of the adaptive warm-up.")));
    }

    /** Returns whether no primary metric is a message latency, a time per operation or a throughput. */
    private static boolean hasOwnMetrics(final SuiteDescriptor suite) {
        return Collections.disjoint(
                suite.primaryMetrics(), List.of(Metrics.P50, Metrics.P99, Metrics.TIME, Metrics.THROUGHPUT));
    }

    /** Returns each fork's values of the suite's primary metrics. */
    private static Grid suiteGrid(final Row row, final SuiteDescriptor suite) {
        final List<SuiteColumn> columns =
                suite.primaryMetrics().stream().map(SuiteColumn::of).toList();
        final List<GridColumn> headings = new ArrayList<>(List.of(GridColumn.right("round")));
        columns.forEach(column -> headings.add(GridColumn.right(column.heading())));
        headings.add(GridColumn.left(""));
        final Grid grid = new Grid(headings.toArray(GridColumn[]::new));
        for (final ForkResult fork : row.forks()) {
            final Row forkRow = row.withForks(List.of(fork));
            final List<String> cells = new ArrayList<>(List.of(round(fork)));
            columns.forEach(column ->
                    cells.add(RowMetrics.value(forkRow, column.metrics().get(0)).text()));
            cells.add(fork.entry().reason());
            grid.add(cells);
        }
        return grid;
    }

    private static boolean hasLatencies(final Row row) {
        return row.forks().stream().anyMatch(fork -> !Double.isNaN(latencyNs(row, fork, "p50")));
    }

    private static Grid latencyGrid(final Row row) {
        final Grid grid = new Grid(
                GridColumn.right("round"),
                GridColumn.right("p50"),
                GridColumn.right("p99"),
                GridColumn.right("stalled"),
                GridColumn.right("max stall"),
                GridColumn.right("JIT"),
                GridColumn.right("warm-up"),
                GridColumn.left(""));
        row.forks()
                .forEach(fork -> grid.add(List.of(
                        round(fork),
                        NumberFormats.duration(latencyNs(row, fork, "p50")),
                        MetricValue.of(RowMetrics.read(row, Metrics.P99), List.of(fork))
                                .text(),
                        NumberFormats.percent(RecordedStalls.fraction(fork)),
                        NumberFormats.duration(RecordedStalls.maxStallNs(fork)),
                        NumberFormats.percent(ForkMetrics.secondary(fork, WarmUpMetrics.JIT)),
                        warmUp(fork),
                        fork.entry().reason())));
        return grid;
    }

    private static Grid throughputGrid(final Row row) {
        final boolean isTime = !Double.isNaN(RowMetrics.value(row, Metrics.TIME).value());
        final Grid grid = new Grid(
                GridColumn.right("round"),
                GridColumn.right(isTime ? "time/op" : "ops/s"),
                GridColumn.right("JIT"),
                GridColumn.right("warm-up"),
                GridColumn.left(""));
        row.forks()
                .forEach(fork -> grid.add(List.of(
                        round(fork),
                        isTime
                                ? NumberFormats.duration(ForkMetrics.timeNs(fork))
                                : NumberFormats.count(ForkMetrics.throughputPerSecond(fork)),
                        NumberFormats.percent(ForkMetrics.secondary(fork, WarmUpMetrics.JIT)),
                        warmUp(fork),
                        fork.entry().reason())));
        return grid;
    }

    private static String warmUp(final ForkResult fork) {
        return NumberFormats.duration(ForkMetrics.secondary(fork, WarmUpMetrics.TIME) * NS_PER_MS)
                + (ForkMetrics.secondary(fork, WarmUpMetrics.TIMED_OUT) > 0 ? " (limit)" : "");
    }

    private static String round(final ForkResult fork) {
        return Integer.toString(fork.entry().round() + 1);
    }

    private static double latencyNs(final Row row, final ForkResult fork, final String percentileName) {
        return Percentile.of(row, percentileName).applyAsDouble(fork);
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.why/1")
                .with("rows", rows.stream().map(this::data).toList());
    }

    private Fields data(final Row row) {
        final Validity validity = Validity.of(evaluation.run(), row);
        return new Fields()
                .with("benchmark", row.key().benchmark())
                .with("params", row.key().params())
                .with(validity.fields())
                .with(DiagnosisText.fields(evaluation, row))
                .with(
                        "forks",
                        row.forks().stream().map(fork -> record(row, fork)).toList());
    }

    @Override
    public CsvRecords records() {
        return new CsvRecords(
                CSV_HEADER,
                rows.stream()
                        .flatMap(row -> row.forks().stream().map(fork -> record(row, fork)))
                        .toList());
    }

    private Fields record(final Row row, final ForkResult fork) {
        return new Fields()
                .with("row", name(evaluation.run(), row))
                .with("round", fork.entry().round() + 1)
                .with("ok", fork.entry().ok())
                .with("per_second", ForkMetrics.throughputPerSecond(fork))
                .with("p50_ns", latencyNs(row, fork, "p50"))
                .with("p99_ns", latencyNs(row, fork, "p99"))
                .with("stall_fraction", RecordedStalls.fraction(fork))
                .with("max_stall_ns", RecordedStalls.maxStallNs(fork))
                .with("reason", fork.entry().reason());
    }
}
