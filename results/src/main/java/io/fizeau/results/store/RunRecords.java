package io.fizeau.results.store;

import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CurvePoint;
import io.fizeau.results.metric.ForkCurve;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.RowCurves;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.InterleavedPair;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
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

/** Converts a run to table records, using the same metrics and validity rules as all other commands. */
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
     * Writes all records of a run, ending with its record in {@link StoreTable#RUNS}.
     *
     * @param name the key of the run in the tables.
     * @return one line per unreadable log, whose curves are then missing.
     */
    static List<String> write(final Run run, final String name, final RecordSink sink) {
        final RunRecords records = new RunRecords(run, name, sink);
        for (int i = 0; i < run.rows().size(); i++) {
            records.addRow(i, run.rows().get(i));
        }
        run.manifest().sweep().ifPresent(sweep -> sweep.brackets().forEach(records::addBracket));
        run.manifest().comparison().variants().forEach(records::addVariant);
        records.addRun();
        return records.problems;
    }

    private void addRun() {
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
                roundedOrNull(new RowKey("", manifest.host()).number("availableProcessors")),
                text(manifest.host().getOrDefault("kernel", "")),
                text(manifest.jvm().getOrDefault("javaVersion", "")),
                text(String.join(" ", manifest.commandLine())),
                text(manifest.interleaved().map(InterleavedPair::id).orElse("")),
                text(manifest.interleaved().map(InterleavedPair::side).orElse("")),
                network.hosts().isEmpty() ? null : network.toString());
    }

    private void addVariant(final Variant variant) {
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

    private void addRow(final long index, final Row row) {
        final RowKey key = row.key();
        final Validity validity = Validity.of(run, row);
        final long successfulForkCount = row.successfulForks().size();
        sink.add(
                StoreTable.ROWS,
                name,
                index,
                key.simpleName(),
                key.benchmark(),
                text(row.mode()),
                text(key.variant()),
                text(key.transport()),
                run.transport(key).map(ManifestTransport::waitStrategy).orElse(null),
                roundedOrNull(key.number("messageBytes")),
                number(key.number("rate")),
                text(key.param("impair")),
                key.params(),
                successfulForkCount,
                row.forks().size() - successfulForkCount,
                validity.isValid(),
                text(String.join("; ", validity.reasons())),
                text(String.join("; ", validity.warnings())));
        validity.findings().forEach(finding -> addFinding(index, row, finding));
        for (final RowMetric rowMetric : RowMetrics.of(row)) {
            for (final ForkResult fork : row.successfulForks()) {
                addFork(index, row, fork, rowMetric, validity.isValid());
            }
        }
        final RowCurves curves = PercentileCurves.read(run, row, latency -> true);
        problems.addAll(curves.problems());
        for (final ForkCurve curve : curves.curves()) {
            for (final CurvePoint point : curve.points()) {
                addPercentile(index, row, curve, point, validity.isValid());
            }
        }
    }

    private void addFork(
            final long index, final Row row, final ForkResult fork, final RowMetric rowMetric, final boolean isValid) {
        final Double value = number(rowMetric.of(fork));
        if (value == null) {
            return;
        }
        addRowRecord(
                StoreTable.FORKS,
                index,
                row.key(),
                (long) fork.entry().index(),
                (long) fork.entry().round(),
                rowMetric.name(),
                text(rowMetric.unit()),
                rowMetric.direction().label(),
                value,
                isValid,
                rowMetric.forkMetric().isUncertain(fork),
                rowMetric.basis().label());
    }

    private void addPercentile(
            final long index, final Row row, final ForkCurve curve, final CurvePoint point, final boolean isValid) {
        addRowRecord(
                StoreTable.PERCENTILES,
                index,
                row.key(),
                (long) curve.fork().entry().index(),
                curve.latency(),
                point.percentile(),
                number(point.valueNs()),
                point.tailCount(),
                isValid,
                Basis.of(curve.latency()).label());
    }

    private void addFinding(final long index, final Row row, final Finding finding) {
        final Map<String, String> details = new LinkedHashMap<>();
        finding.values().forEach((key, value) -> details.put(key, value.toString()));
        addRowRecord(
                StoreTable.FINDINGS,
                index,
                row.key(),
                finding.kind().name(),
                finding.severity().name(),
                details,
                finding.text());
    }

    /** Adds a record that starts with the columns that identify a row. */
    private void addRowRecord(
            final StoreTable table, final long index, final RowKey key, final @Nullable Object... values) {
        final List<@Nullable Object> fields = new ArrayList<>();
        fields.add(name);
        fields.add(index);
        fields.add(key.simpleName());
        fields.add(text(key.variant()));
        fields.add(text(key.transport()));
        fields.add(roundedOrNull(key.number("messageBytes")));
        fields.add(number(key.number("rate")));
        fields.add(text(key.param("impair")));
        fields.addAll(Arrays.asList(values));
        sink.add(table, fields.toArray());
    }

    private void addBracket(final SweepBracket bracket) {
        final RowKey key = new RowKey("", bracket.params());
        sink.add(
                StoreTable.BRACKETS,
                name,
                text(key.variant()),
                text(key.transport()),
                roundedOrNull(key.number("messageBytes")),
                text(key.param("impair")),
                (long) bracket.part(),
                number(bracket.sustainedPerSecond()),
                number(bracket.failedPerSecond()),
                text(bracket.state()),
                text(bracket.failureReason()));
    }

    private static @Nullable String text(final String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable Double number(final double value) {
        return Double.isFinite(value) ? value : null;
    }

    private static @Nullable Long roundedOrNull(final double value) {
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
}
