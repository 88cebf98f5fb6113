package io.fizeau.results.table;

import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Table;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What stands behind the figures of some rows: each fork with its latencies, how long the host held it up, and everything that is to be said
 * about the row.
 *
 * @param rows one or more.
 */
public record RowDetails(Run run, List<Row> rows) implements Answer {
    private static final double NS_PER_MS = 1e6;
    private static final String CSV_HEADER =
            "row,round,ok,per_second,p50_ns,p99_ns,basis,corrected_p99_low_ns,corrected_p99_high_ns,"
                    + "stalled_share,longest_stall_ns,excluded_fraction,own_cpu_fraction,reason";

    /**
     * Finds rows.
     *
     * @param text a transport's spec, or a part of a row's benchmark and parameters.
     * @return the details of all rows that have it.
     * @throws ResultsException if there are none; the message names the transports of the run.
     */
    public static RowDetails of(final Run run, final String text) {
        final List<Row> exact = run.rows().stream()
                .filter(row -> row.key().transport().equals(text)
                        || row.key().variant().equals(text))
                .toList();
        final List<Row> found = exact.isEmpty()
                ? run.rows().stream().filter(row -> name(row).contains(text)).toList()
                : exact;
        if (found.isEmpty()) {
            throw new ResultsException("no row of this run has '" + text + "'. Its transports: "
                    + String.join(
                            ", ",
                            run.rows().stream()
                                    .map(row -> row.key().transport())
                                    .distinct()
                                    .toList()));
        }
        return new RowDetails(run, found);
    }

    private static String name(final Row row) {
        return row.key().simpleName() + ' ' + row.key().paramText();
    }

    @Override
    public Document document(final boolean isShort) {
        final List<Table> tables = new ArrayList<>();
        for (final Row row : rows) {
            final Grid grid = hasLatencies(row) ? latencies(row) : rates(row);
            final Validity validity = Validity.of(run, row);
            final List<Fact> said = Stream.of(
                            TransportSettings.details(row),
                            Fact.of("invalid", validity.reasons()),
                            Fact.of("warning", validity.warnings()),
                            Stream.of(new Fact("valid", validity.isValid() ? "yes" : "no")))
                    .flatMap(facts -> facts)
                    .toList();
            tables.add(new Table(name(row), grid, said));
        }
        return new Document(
                Document.NARROW,
                "each fork of " + Figures.counted(rows.size(), "row"),
                List.of(),
                tables,
                List.of(),
                List.of(new Fact(
                        "legend",
                        "stalled: fraction of run time in host stalls; longest: the longest stall; excluded: messages that the"
                                + " correction excludes; own CPU: used by other threads of the client or server; JIT: CPU use of the"
                                + " compilers during measurement; warm-up: duration of the adaptive warm-up.")));
    }

    private static boolean hasLatencies(final Row row) {
        return row.forks().stream().anyMatch(fork -> !Double.isNaN(latencyNs(row, fork, "p50")));
    }

    private static Grid latencies(final Row row) {
        final Grid grid = new Grid(
                Grid.Column.right("round"),
                Grid.Column.right("raw p50"),
                Grid.Column.right(RunDocument.RAW_P99),
                Grid.Column.right(RunDocument.CORRECTED_P99),
                Grid.Column.right("stalled"),
                Grid.Column.right("longest"),
                Grid.Column.right("excluded"),
                Grid.Column.right("own CPU"),
                Grid.Column.right("JIT"),
                Grid.Column.right("warm-up"),
                Grid.Column.left(""));
        row.forks()
                .forEach(fork -> grid.add(List.of(
                        round(fork),
                        Figures.duration(latencyNs(row, fork, "p50")),
                        Figures.duration(ForkMetrics.over(List.of(fork), Percentile.of(row, "p99"))),
                        correctedP99(row, fork).map(CorrectedLatency::text).orElse(Figures.NONE),
                        Figures.percent(StallMetrics.fraction(fork)),
                        Figures.duration(StallMetrics.maxNs(fork)),
                        Figures.percent(ForkMetrics.merged(fork, StallMetrics.EXCLUDED)),
                        Figures.percent(ForkMetrics.merged(fork, StallMetrics.OWN)),
                        Figures.percent(ForkMetrics.secondary(fork, WarmUpMetrics.JIT)),
                        warmUp(fork),
                        fork.entry().reason())));
        return grid;
    }

    private static Grid rates(final Row row) {
        final Grid grid = new Grid(
                Grid.Column.right("round"),
                Grid.Column.right("per second"),
                Grid.Column.right("JIT"),
                Grid.Column.right("warm-up"),
                Grid.Column.left(""));
        row.forks()
                .forEach(fork -> grid.add(List.of(
                        round(fork),
                        Figures.count(ForkMetrics.perSecond(fork)),
                        Figures.percent(ForkMetrics.secondary(fork, WarmUpMetrics.JIT)),
                        warmUp(fork),
                        fork.entry().reason())));
        return grid;
    }

    private static String warmUp(final ForkResult fork) {
        return Figures.duration(ForkMetrics.secondary(fork, WarmUpMetrics.TIME) * NS_PER_MS)
                + (ForkMetrics.secondary(fork, WarmUpMetrics.TIMED_OUT) > 0 ? " (limit)" : "");
    }

    private static String round(final ForkResult fork) {
        return Integer.toString(fork.entry().round() + 1);
    }

    private static double latencyNs(final Row row, final ForkResult fork, final String point) {
        return Percentile.of(row, point).applyAsDouble(fork);
    }

    private static Optional<CorrectedLatency> correctedP99(final Row row, final ForkResult fork) {
        return CorrectedLatency.of(new Row(row.key(), List.of(fork), row.suite()), "p99");
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.why/1")
                .with("rows", rows.stream().map(this::data).toList());
    }

    private Fields data(final Row row) {
        final Validity validity = Validity.of(run, row);
        return new Fields()
                .with("benchmark", row.key().benchmark())
                .with("params", row.key().params())
                .with(validity.fields())
                .with(
                        "forks",
                        row.forks().stream().map(fork -> record(row, fork)).toList());
    }

    @Override
    public Records records() {
        return new Records(
                CSV_HEADER,
                rows.stream()
                        .flatMap(row -> row.forks().stream().map(fork -> record(row, fork)))
                        .toList());
    }

    private static Fields record(final Row row, final ForkResult fork) {
        final Optional<CorrectedLatency> corrected = correctedP99(row, fork);
        return new Fields()
                .with("row", name(row))
                .with("round", fork.entry().round() + 1)
                .with("ok", fork.entry().ok())
                .with("per_second", ForkMetrics.perSecond(fork))
                .with("p50_ns", latencyNs(row, fork, "p50"))
                .with("p99_ns", latencyNs(row, fork, "p99"))
                .with("basis", Basis.RAW.label())
                .with(
                        "corrected_p99_low_ns",
                        corrected.map(CorrectedLatency::lowNs).orElse(Double.NaN))
                .with(
                        "corrected_p99_high_ns",
                        corrected.map(CorrectedLatency::highNs).orElse(Double.NaN))
                .with("stalled_share", StallMetrics.fraction(fork))
                .with("longest_stall_ns", StallMetrics.maxNs(fork))
                .with("excluded_fraction", ForkMetrics.merged(fork, StallMetrics.EXCLUDED))
                .with("own_cpu_fraction", ForkMetrics.merged(fork, StallMetrics.OWN))
                .with("reason", fork.entry().reason());
    }
}
