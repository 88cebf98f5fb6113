package io.fizeau.results.store;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.document.ParsedNumber;
import io.fizeau.results.grid.EffectRecord;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.grid.TuningChoice;
import io.fizeau.results.metric.CurvePoint;
import io.fizeau.results.metric.JmhScore;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.RowCurves;
import io.fizeau.results.metric.RowIntervals;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StateMetric;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.report.Chart;
import io.fizeau.results.report.Palette;
import io.fizeau.results.report.RunCharts;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.TransportParameter;
import io.fizeau.results.run.Variant;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.stats.Interval;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.EventTimeline;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.Validity;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts a run to table records, using the same metrics and validity rules as all other commands. */
final class RunRecords {
    private final Run run;
    private final RunEvaluation evaluation;
    private final String runName;
    private final Palette palette;
    private final List<TuningChoice> choices;
    private final RecordSink sink;
    private final List<String> problems = new ArrayList<>();

    private RunRecords(final Run run, final String runName, final RecordSink sink) {
        this.run = run;
        this.evaluation = RunEvaluation.of(run);
        this.runName = runName;
        this.sink = sink;
        this.choices = TuningChoice.allOf(evaluation);
        this.palette = new Palette(List.of(evaluation));
    }

    /**
     * Writes all records of a run, ending with its record in {@link StoreTable#RUNS}.
     *
     * @return one line per unreadable log, whose curves are then missing.
     */
    static List<String> write(final Run run, final IngestSource source, final RecordSink sink) {
        final RunRecords records = new RunRecords(run, source.name(), sink);
        for (final Scenario scenario : records.evaluation.scenarios()) {
            scenario.members().forEach(member -> records.addRow(scenario, member));
        }
        records.addCharts();
        ParameterGrid.allOf(records.evaluation).forEach(records::addEffects);
        run.manifest().sweep().ifPresent(sweep -> sweep.brackets().forEach(records::addBracket));
        run.manifest().comparison().variants().forEach(records::addVariant);
        records.addRun(source);
        return records.problems;
    }

    private void addRun(final IngestSource source) {
        final Manifest manifest = run.manifest();
        final Map<String, String> build = manifest.build();
        final String hosts = manifest.hosts().stream()
                .limit(2)
                .map(host -> host.name() + '=' + host.address())
                .collect(Collectors.joining(","));
        sink.add(
                StoreTable.RUNS,
                runName,
                source.side(),
                PackedRun.stripExtension(source.location()).toString(),
                textOrNull(manifest.label()),
                instantOrNull(manifest.startedAt()),
                instantOrNull(manifest.endedAt()),
                manifest.complete(),
                textOrNull(manifest.incompleteReason()),
                textOrNull(manifest.preset()),
                textOrNull(manifest.topology()),
                textOrNull(build.getOrDefault("version", "")),
                textOrNull(Manifest.commit(build)),
                textOrNull(manifest.host().getOrDefault("hostName", "")),
                textOrNull(manifest.host().getOrDefault("cpuModel", "")),
                roundedOrNull(new RowKey("", manifest.host()).number("availableProcessors")),
                textOrNull(manifest.host().getOrDefault("kernel", "")),
                textOrNull(run.rows().stream()
                        .flatMap(row -> row.jvm().stream())
                        .map(JvmDescription::version)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", "))),
                textOrNull(String.join(" ", manifest.commandLine())),
                textOrNull(hosts),
                textOrNull(manifest.project().map(ProjectCommit::commit).orElse("")),
                instantOrNull(manifest.project().map(ProjectCommit::date).orElse("")),
                manifest.project().map(ProjectCommit::dirty).orElse(null));
    }

    private void addVariant(final Variant variant) {
        final ComparisonPlan plan = run.manifest().comparison();
        sink.add(
                StoreTable.VARIANTS,
                runName,
                textOrNull(variant.name()),
                variant.equals(
                        plan.variant(plan.baseline()).orElse(plan.variants().get(0))),
                textOrNull(variant.transport()),
                textOrNull(variant.against()),
                textOrNull(String.join(" ", variant.plugins())),
                textOrNull(variant.java()),
                textOrNull(String.join(" ", variant.jvmArgs())),
                textOrNull(variant.build().getOrDefault("version", "")),
                textOrNull(Manifest.commit(variant.build())),
                textOrNull(variant.jvm().getOrDefault("javaVersion", "")),
                textOrNull(variant.jvm().getOrDefault("collector", "")),
                variant.jvm(),
                variant.server());
    }

    private void addEffects(final ParameterGrid grid) {
        for (final EffectRecord record : EffectRecord.allOf(grid)) {
            final RatioEstimate ratio = record.ratio();
            sink.add(
                    StoreTable.EFFECTS,
                    runName,
                    grid.benchmark(),
                    grid.title(),
                    grid.metric().id(),
                    textOrNull(record.effect().factor().name()),
                    textOrNull(record.effect().value()),
                    textOrNull(record.effect().reference()),
                    textOrNull(record.condition()),
                    finiteOrNull(ratio.ratio()),
                    finiteOrNull(ratio.low()),
                    finiteOrNull(ratio.high()),
                    finiteOrNull(record.confidence()),
                    record.verdict().name(),
                    record.outcome());
        }
    }

    private void addCharts() {
        long index = 0;
        for (final Chart chart : RunCharts.of(evaluation)) {
            sink.add(
                    StoreTable.CHARTS,
                    runName,
                    index++,
                    chart.name(),
                    textOrNull(chart.title()),
                    chart.toJson().toString());
        }
    }

    private void addRow(final Scenario scenario, final ScenarioMember member) {
        final Row row = member.row();
        final RowKey key = row.key();
        final long rowIndex = evaluation.rowIndex(key);
        final TransportParameter transport = TransportParameter.parse(key.transport());
        final LinkParameter link = key.link();
        final String congestion = key.param("congestion");
        final Validity validity = evaluation.validity(member);
        final Optional<Diagnosis> diagnosis = evaluation.diagnosis(row);
        final long successfulForkCount = row.successfulForks().size();
        sink.add(
                StoreTable.ROWS,
                runName,
                rowIndex,
                key.simpleName(),
                key.benchmark(),
                textOrNull(row.mode()),
                textOrNull(key.variant()),
                textOrNull(key.transport()),
                textOrNull(row.waitStrategy()),
                roundedOrNull(key.messageBytes()),
                finiteOrNull(key.ratePerSecond()),
                textOrNull(key.param("impair")),
                key.params(),
                successfulForkCount,
                row.forks().size() - successfulForkCount,
                validity.isValid(),
                textOrNull(String.join("; ", validity.reasons())),
                textOrNull(String.join("; ", validity.warnings())),
                row.suite().map(SuiteDescriptor::label).orElse(null),
                evaluation.leadMetric(scenario).id(),
                textOrNull(scenario.title()),
                textOrNull(member.name()),
                key.param(WorkloadLabel.MESSAGE_BYTES).isEmpty() ? null : key.workloadLabel(),
                textOrNull(transport.name()),
                transport.options(),
                textOrNull(transport.topLayer()),
                run.transport(key).map(ManifestTransport::plugin).orElse(false),
                congestion.equals("host") ? null : textOrNull(congestion),
                finiteOrNull(NumberParser.durationNs(key.param("rtoMin"))),
                finiteOrNull(link.delayNs()),
                finiteOrNull(link.lossPercent()),
                finiteOrNull(link.bitsPerSecond()),
                textOrNull(link.without(LinkParameter.LOSS)),
                diagnosis.map(found -> found.bottleneck().label()).orElse(null),
                diagnosis.map(Diagnosis::evidence).orElse(null),
                textOrNull(scenario.fullTitle()),
                palette.colour(member.name()),
                textOrNull(row.jvm().map(JvmDescription::version).orElse("")),
                options(row.jvm()),
                options(row.serverJvm()),
                textOrNull(choices.stream().map(choice -> choice.roleOf(key)).collect(Collectors.joining())));
        key.params().forEach((name, text) -> addParameter(rowIndex, columnName(key, name), text));
        if (!run.hasManifest() && row.suite().isEmpty() && !key.params().containsKey(JmhResult.THREADS)) {
            addParameter(rowIndex, JmhResult.THREADS, "1");
        }
        evaluation.comparisons(member).forEach(comparison -> addComparison(rowIndex, scenario, comparison));
        validity.findings().forEach(finding -> addFinding(rowIndex, row, finding));
        for (final RowMetric rowMetric : RowMetrics.of(row)) {
            // The bins of an event's timeline are a chart, and would outnumber all other metrics.
            if (!EventTimeline.isPoint(rowMetric.id())) {
                addMetric(rowIndex, row, evaluation.value(member, rowMetric.metric()), validity.isValid());
            }
            for (final ForkResult fork : row.successfulForks()) {
                addFork(rowIndex, row, fork, rowMetric, validity.isValid());
            }
        }
        final RowCurves curves = PercentileCurves.read(row, latency -> true);
        problems.addAll(curves.problems());
        curves.curves()
                .forEach((name, points) ->
                        points.forEach(point -> addPercentile(rowIndex, key, name, point, validity.isValid())));
        final SampleRecords samples = new SampleRecords(runName, rowIndex, row, sink);
        samples.addHistograms(curves.curves().keySet());
        problems.addAll(samples.addTimelines());
        samples.addIterations();
    }

    private static @Nullable String options(final Optional<JvmDescription> jvm) {
        return textOrNull(String.join(" ", jvm.map(JvmDescription::options).orElse(List.of())));
    }

    /** A jar's own parameter has its declared name, as in a JMH file, unless the harness uses that name. */
    private static String columnName(final RowKey key, final String parameter) {
        final String declared = JarRows.declaredName(parameter);
        return key.params().containsKey(declared) ? parameter : declared;
    }

    private void addParameter(final long rowIndex, final String name, final String text) {
        final Optional<ParsedNumber> number = NumberParser.any(text);
        sink.add(
                StoreTable.PARAMETERS,
                runName,
                rowIndex,
                textOrNull(name),
                textOrNull(text),
                number.map(ParsedNumber::value).orElse(null),
                name.equals(WorkloadLabel.MESSAGE_BYTES)
                        ? "B"
                        : textOrNull(number.map(ParsedNumber::unit).orElse("")));
    }

    private void addComparison(final long rowIndex, final Scenario scenario, final MetricComparison comparison) {
        final RatioEstimate estimate = comparison.reportedEstimate();
        addRowRecord(
                StoreTable.COMPARISONS,
                rowIndex,
                comparison.row(),
                comparison.metric().id(),
                (long) evaluation.rowIndex(comparison.baseline()),
                textOrNull(scenario.member(comparison.baseline()).name()),
                finiteOrNull(comparison.reportedRatio()),
                finiteOrNull(estimate.low()),
                finiteOrNull(estimate.high()),
                Double.isNaN(estimate.low()) ? null : 1 - comparison.alpha(),
                (long) comparison.ratio().pairs(),
                comparison.verdict().name(),
                textOrNull(comparison.outcomeText()));
    }

    private void addMetric(final long rowIndex, final Row row, final MetricValue value, final boolean isValid) {
        final Interval interval = RowIntervals.withinRun(row, value);
        final JmhScore score = JmhScore.of(row, value.metric());
        addRowRecord(
                StoreTable.METRICS,
                rowIndex,
                row.key(),
                value.metric().id(),
                textOrNull(value.metric().unit()),
                value.metric().better().label(),
                finiteOrNull(value.measuredValue()),
                finiteOrNull(value.forks().min()),
                finiteOrNull(value.forks().max()),
                (long) value.forks().count(),
                isValid,
                value.isUncertain(),
                value.isLowerBound(),
                finiteOrNull(interval.low()),
                finiteOrNull(interval.high()),
                finiteOrNull(score.score()),
                finiteOrNull(score.error()),
                textOrNull(value.metric().label()),
                value.text(),
                StateMetric.label(row, value.metric()));
    }

    private void addFork(
            final long rowIndex,
            final Row row,
            final ForkResult fork,
            final RowMetric rowMetric,
            final boolean isValid) {
        final Double value = finiteOrNull(rowMetric.valueIn(fork));
        if (value == null) {
            return;
        }
        addRowRecord(
                StoreTable.FORKS,
                rowIndex,
                row.key(),
                (long) fork.entry().index(),
                (long) fork.entry().round(),
                rowMetric.id(),
                textOrNull(rowMetric.unit()),
                rowMetric.direction().label(),
                value,
                isValid,
                rowMetric.forkMetric().uncertainty(List.of(fork)) != Uncertainty.NONE);
    }

    private void addPercentile(
            final long rowIndex,
            final RowKey key,
            final String latencyName,
            final CurvePoint point,
            final boolean isValid) {
        final MetricValue latency = point.latency();
        addRowRecord(
                StoreTable.PERCENTILES,
                rowIndex,
                key,
                latencyName,
                point.percentile(),
                finiteOrNull(latency.value()),
                finiteOrNull(latency.forks().min()),
                finiteOrNull(latency.forks().max()),
                point.tailCount().isPresent() ? point.tailCount().getAsLong() : null,
                isValid,
                latency.isUncertain());
    }

    private void addFinding(final long rowIndex, final Row row, final Finding finding) {
        final Map<String, String> details = new LinkedHashMap<>();
        finding.values().forEach((key, value) -> details.put(key, value.toString()));
        addRowRecord(
                StoreTable.FINDINGS,
                rowIndex,
                row.key(),
                finding.kind().name(),
                finding.severity().name(),
                details,
                finding.text());
    }

    /** Adds a record that starts with the columns that identify a row. */
    private void addRowRecord(
            final StoreTable table, final long rowIndex, final RowKey key, final @Nullable Object... values) {
        final List<@Nullable Object> fields = new ArrayList<>();
        fields.add(runName);
        fields.add(rowIndex);
        fields.add(key.simpleName());
        fields.add(textOrNull(key.variant()));
        fields.add(textOrNull(key.transport()));
        fields.add(roundedOrNull(key.messageBytes()));
        fields.add(finiteOrNull(key.ratePerSecond()));
        fields.add(textOrNull(key.param("impair")));
        fields.addAll(Arrays.asList(values));
        sink.add(table, fields.toArray());
    }

    private void addBracket(final SweepBracket bracket) {
        final RowKey key = new RowKey("", bracket.params());
        sink.add(
                StoreTable.BRACKETS,
                runName,
                textOrNull(key.variant()),
                textOrNull(key.transport()),
                roundedOrNull(key.messageBytes()),
                textOrNull(key.param("impair")),
                (long) bracket.part(),
                finiteOrNull(bracket.sustainedPerSecond()),
                finiteOrNull(bracket.failedPerSecond()),
                textOrNull(bracket.state()),
                textOrNull(bracket.reason()));
    }

    static @Nullable String textOrNull(final String textOrNull) {
        return textOrNull.isEmpty() ? null : textOrNull;
    }

    static @Nullable Double finiteOrNull(final double value) {
        return Double.isFinite(value) ? value : null;
    }

    private static @Nullable Long roundedOrNull(final double value) {
        return Double.isFinite(value) ? Math.round(value) : null;
    }

    static @Nullable Instant instantOrNull(final String text) {
        try {
            // A signed year can be outside the range of an SQL timestamp.
            return text.isEmpty() || !Character.isDigit(text.charAt(0)) ? null : Instant.parse(text);
        } catch (final DateTimeParseException ignored) {
            return null;
        }
    }
}
