package io.fizeau.results.store;

import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.PercentileCurves.ForkCurve;
import io.fizeau.results.metric.PercentileCurves.Point;
import io.fizeau.results.metric.PercentileCurves.RowCurves;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.run.Variant;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.Validity;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a run into the lines of the tables. Computes nothing of its own: measures and verdicts come from where all commands have them. */
final class RunRecords {
    private final Run run;
    private final String name;
    private final RecordSink sink;
    private final List<String> problems = new ArrayList<>();

    private RunRecords(final Run run, final String name, final RecordSink sink) {
        this.run = run;
        this.name = name;
        this.sink = sink;
    }

    /**
     * Writes all lines of a run; that of the table of runs is the last.
     *
     * @param run any run that could be read.
     * @param name by which the tables know it.
     * @param sink takes the lines.
     * @return what could not be read, one line each: the curves of the logs concerned are missing.
     */
    static List<String> write(final Run run, final String name, final RecordSink sink) {
        final RunRecords records = new RunRecords(run, name, sink);
        for (int i = 0; i < run.rows().size(); i++) {
            records.row(i, run.rows().get(i));
        }
        run.manifest().sweep().ifPresent(sweep -> sweep.edges().forEach(records::edge));
        run.manifest().comparison().variants().forEach(records::variant);
        records.run();
        return records.problems;
    }

    private void run() {
        final Manifest manifest = run.manifest();
        final Map<String, String> build = manifest.build();
        final Network network = Network.of(manifest);
        sink.add(
                StoreTable.RUNS,
                name,
                text(manifest.label()),
                time(manifest.startedAt()),
                time(manifest.endedAt()),
                manifest.complete(),
                text(manifest.incompleteReason()),
                text(manifest.profile()),
                text(manifest.topology()),
                text(build.getOrDefault("version", "")),
                text(Manifest.commit(build)),
                text(manifest.host().getOrDefault("cpuModel", "")),
                whole(new RowKey("", manifest.host()).number("availableProcessors")),
                text(manifest.host().getOrDefault("kernel", "")),
                text(manifest.jvm().getOrDefault("javaVersion", "")),
                text(String.join(" ", manifest.commandLine())),
                text(manifest.interleaved().map(Manifest.Interleaved::id).orElse("")),
                text(manifest.interleaved().map(Manifest.Interleaved::side).orElse("")),
                network.hosts().isEmpty() ? null : network.toString());
    }

    private void variant(final Variant variant) {
        final ComparisonPlan plan = run.manifest().comparison();
        sink.add(
                StoreTable.VARIANTS,
                name,
                text(variant.name()),
                variant.equals(plan.baseline()
                        .flatMap(plan::variant)
                        .orElse(plan.variants().get(0))),
                text(variant.transport()),
                text(variant.against()),
                text(String.join(" ", variant.plugins())),
                text(variant.java()),
                text(String.join(" ", variant.jvmArgs())),
                text(variant.build().getOrDefault("version", "")),
                text(Manifest.commit(variant.build())),
                text(variant.jvm().getOrDefault("javaVersion", "")),
                text(variant.jvm().getOrDefault("collector", "")),
                variant.jvm(),
                variant.server());
    }

    private void row(final long index, final Row row) {
        final RowKey key = row.key();
        final Validity validity = Validity.of(run, row);
        final long ok = row.okForks().size();
        sink.add(
                StoreTable.ROWS,
                name,
                index,
                key.simpleName(),
                key.benchmark(),
                text(row.mode()),
                text(key.variant()),
                text(key.transport()),
                run.transport(key).map(TransportEntry::regime).orElse(null),
                whole(key.number("messageBytes")),
                number(key.number("rate")),
                text(key.param("impair")),
                key.params(),
                ok,
                row.forks().size() - ok,
                validity.isValid(),
                text(String.join("; ", validity.reasons())),
                text(String.join("; ", validity.warnings())));
        validity.findings().forEach(finding -> finding(index, row, finding));
        for (final Measure measure : Measures.of(row)) {
            for (final ForkResult fork : row.okForks()) {
                fork(index, row, fork, measure, validity.isValid());
            }
        }
        final RowCurves curves = PercentileCurves.read(run, row, latency -> true);
        problems.addAll(curves.problems());
        for (final ForkCurve curve : curves.curves()) {
            for (final Point point : curve.points()) {
                point(index, row, curve, point, validity.isValid());
            }
        }
    }

    private void fork(
            final long index, final Row row, final ForkResult fork, final Measure measure, final boolean isValid) {
        final Double value = number(measure.of(fork));
        if (value == null) {
            return;
        }
        addOfRow(
                StoreTable.FORKS,
                index,
                row.key(),
                (long) fork.entry().index(),
                (long) fork.entry().round(),
                measure.name(),
                text(measure.unit()),
                measure.better().label(),
                value,
                isValid,
                measure.ofFork().isUncertain(fork),
                measure.basis().label());
    }

    private void point(
            final long index, final Row row, final ForkCurve curve, final Point point, final boolean isValid) {
        addOfRow(
                StoreTable.PERCENTILES,
                index,
                row.key(),
                (long) curve.fork().entry().index(),
                curve.latency(),
                point.percentile(),
                number(point.valueNs()),
                point.beyond(),
                isValid,
                Basis.of(curve.latency()).label());
    }

    private void finding(final long index, final Row row, final Finding finding) {
        final Map<String, String> details = new LinkedHashMap<>();
        finding.values().forEach((key, value) -> details.put(key, value.toString()));
        addOfRow(
                StoreTable.FINDINGS,
                index,
                row.key(),
                finding.kind().name(),
                finding.severity().name(),
                details,
                finding.text());
    }

    /** Adds a line that starts with the columns that identify a row. */
    private void addOfRow(
            final StoreTable table, final long index, final RowKey key, final @Nullable Object... values) {
        final List<@Nullable Object> line = new ArrayList<>();
        line.add(name);
        line.add(index);
        line.add(key.simpleName());
        line.add(text(key.variant()));
        line.add(text(key.transport()));
        line.add(whole(key.number("messageBytes")));
        line.add(number(key.number("rate")));
        line.add(text(key.param("impair")));
        line.addAll(Arrays.asList(values));
        sink.add(table, line.toArray());
    }

    private void edge(final Manifest.Edge edge) {
        final RowKey key = new RowKey("", edge.params());
        sink.add(
                StoreTable.EDGES,
                name,
                text(key.variant()),
                text(key.transport()),
                whole(key.number("messageBytes")),
                text(key.param("impair")),
                (long) edge.part(),
                number(edge.heldPerSecond()),
                number(edge.failedPerSecond()),
                text(edge.state()),
                text(edge.why()));
    }

    private static @Nullable String text(final String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable Double number(final double value) {
        return Double.isFinite(value) ? value : null;
    }

    private static @Nullable Long whole(final double value) {
        return Double.isFinite(value) ? Math.round(value) : null;
    }

    private static @Nullable Instant time(final String text) {
        try {
            // A signed year can be outside the range of an SQL timestamp.
            return text.isEmpty() || !Character.isDigit(text.charAt(0)) ? null : Instant.parse(text);
        } catch (final DateTimeParseException ignored) {
            return null;
        }
    }

    /** Where the lines of the tables go. */
    @FunctionalInterface
    interface RecordSink {
        /**
         * Takes one line.
         *
         * @param table it belongs to.
         * @param values one for each column, of the type that {@link StoreTable#definition} names; null for what is absent.
         */
        void add(StoreTable table, @Nullable Object... values);
    }
}
