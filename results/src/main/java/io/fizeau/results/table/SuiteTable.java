package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.MetricReaders;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The full table of one suite: a heading for each scenario and a line for each row. Not thread-safe. */
final class SuiteTable {
    static final String OVERHEAD = "overhead";

    private static final double NS_PER_SECOND = 1e9;

    private final RunEvaluation evaluation;
    private final List<Scenario> scenarios;
    private final SuiteDescriptor suite;

    private final List<ScenarioMember> members;
    private final List<GridColumn> gridColumns = new ArrayList<>();
    private final List<Function<ScenarioMember, String>> cellFormatters = new ArrayList<>();

    SuiteTable(final RunEvaluation evaluation, final List<Scenario> scenarios) {
        this.evaluation = evaluation;
        this.scenarios = scenarios;

        suite = scenarios.get(0).suite();
        members = scenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .toList();
    }

    Grid grid(final Footnotes footnotes) {
        gridColumns.add(GridColumn.left(suite.title().isEmpty() ? "benchmark" : suite.title()));
        cellFormatters.add(ScenarioMember::name);
        if (WaitColumn.isNeeded(members)) {
            addColumn(WaitColumn.HEADING, WaitColumn::text);
        }
        columns(evaluation, scenarios, true).forEach(this::addMetrics);
        if (suite.defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS) {
            addColumn(
                    GridColumn.right(OVERHEAD),
                    member -> leadComparison(member).map(SuiteTable::addedTime).orElse(""));
        }
        addColumn(
                GridColumn.right("ratio"),
                member ->
                        leadComparison(member).map(MetricComparison::ratioText).orElse(""));
        addColumn(
                GridColumn.leftJoined(evaluation.intervalHeading(members)),
                member -> leadComparison(member)
                        .map(MetricComparison::intervalText)
                        .orElse(""));
        if (scenarios.stream().anyMatch(scenario -> scenario.baselines().size() > 1)) {
            addColumn(
                    GridColumn.left("baseline"),
                    member -> member.baseline()
                            .map(key -> scenario(member).member(key).name())
                            .orElse(""));
        }
        addColumn(GridColumn.left("verdict"), member -> verdict(evaluation, member));
        if (!evaluation.run().hasManifest()) {
            addColumn(
                    GridColumn.right("forks"),
                    member -> Integer.toString(member.row().successfulForks().size()));
        }
        // Few checks apply to a plain JMH file.
        final boolean isValidityShown = evaluation.run().hasManifest()
                || members.stream()
                        .map(evaluation::validity)
                        .anyMatch(validity ->
                                !validity.isValid() || !validity.warnings().isEmpty());
        addColumn(
                GridColumn.left("valid"),
                member -> isValidityShown
                        ? footnotes.validity(
                                evaluation.validity(member).reasons(),
                                evaluation.validity(member).warnings())
                        : "");
        if (gridColumns.size() == 1) {
            // Grid would treat a single-cell row as a heading.
            gridColumns.add(GridColumn.left(""));
            cellFormatters.add(member -> NumberFormats.NONE);
        }
        final Grid grid = new Grid(gridColumns.toArray(GridColumn[]::new));
        for (final Scenario scenario : scenarios) {
            final String heading = Phrases.joinNonEmpty("; ", scenario.title(), ratioHeading(scenario));
            if (!heading.isEmpty()) {
                grid.addHeading(heading);
            }
            scenario.members()
                    .forEach(member -> grid.add(
                            cellFormatters.stream()
                                    .map(cell -> cell.apply(member))
                                    .toList(),
                            evaluation.validity(member).isValid() ? Highlight.NONE : Highlight.BAD));
        }
        return grid;
    }

    private String ratioHeading(final Scenario scenario) {
        final List<ScenarioMember> baselines = scenario.baselines();
        return baselines.isEmpty()
                ? ""
                : "ratio of " + evaluation.leadMetric(scenario).label()
                        + (baselines.size() == 1 ? " to " + baselines.get(0).name() : "");
    }

    /** Adds a column unless all its cells are empty. */
    private void addColumn(final GridColumn heading, final Function<ScenarioMember, String> cell) {
        if (members.stream().map(cell).anyMatch(text -> !text.isEmpty() && !text.equals(NumberFormats.NONE))) {
            gridColumns.add(heading);
            cellFormatters.add(cell);
        }
    }

    /**
     * Returns the suite's columns, preceded by one for each primary or lead metric that they lack.
     *
     * @param isFull false for only the primary metrics, what qualifies their tail, and the CPU time or the columns that replace it.
     */
    static List<SuiteColumn> columns(
            final RunEvaluation evaluation, final List<Scenario> scenarios, final boolean isFull) {
        final SuiteDescriptor suite = scenarios.get(0).suite();
        // Over a lossy link, the messages that wait for a retransmission can all lie beyond p99.
        final boolean showsLosses = showsTail(suite)
                && suite.primaryMetrics().contains(Metrics.P99)
                && scenarios.stream().anyMatch(scenario -> scenario.key().link().hasRandomLoss());
        final List<Metric> keyMetrics = Stream.of(
                        Stream.of(Metrics.P999).filter(any -> showsLosses),
                        scenarios.stream().flatMap(scenario -> scenario.primaryMetrics().stream()),
                        scenarios.stream().map(evaluation::leadMetric),
                        evaluation.checks().selectedMetrics().stream()
                                .filter(Metrics.PERCENTILES::contains)
                                .filter(id -> suite.messageLatency())
                                .map(Metrics::percentile))
                .flatMap(stream -> stream)
                .toList();
        // The goodput is the throughput in the unit of a link.
        final Set<String> keyMetricIds = keyMetrics.stream()
                .flatMap(metric ->
                        metric.equals(Metrics.THROUGHPUT) ? Stream.of(metric, Metrics.GOODPUT) : Stream.of(metric))
                .map(Metric::id)
                .collect(Collectors.toSet());
        final List<SuiteColumn> declaredColumns = new ArrayList<>();
        for (final SuiteColumn column : suite.columns()) {
            final boolean isKeyColumn = column.metrics().size() == 1
                    && (keyMetricIds.contains(column.metrics().get(0).id()) || qualifiesTail(suite, column));
            if (isKeyColumn || (column.table().isEmpty() && (isFull || column.abridged()))) {
                declaredColumns.add(column);
            }
        }
        final List<SuiteColumn> linkColumns = linkColumns(scenarios, isFull);
        declaredColumns.addAll(linkColumns);
        if (!isFull
                && (showsTail(suite) || linkColumns.isEmpty())
                && suite.columns().stream().noneMatch(SuiteColumn::abridged)) {
            declaredColumns.add(SuiteColumn.CPU);
        }
        final Set<String> presentMetricIds = declaredColumns.stream()
                .flatMap(column -> !isFull && column.equals(SuiteColumn.CPU)
                        ? Stream.concat(column.metrics().stream(), Stream.of(Metrics.CPU))
                        : column.metrics().stream())
                .map(Metric::id)
                .collect(Collectors.toSet());
        final List<SuiteColumn> columns = new ArrayList<>();
        for (final Metric metric : keyMetrics) {
            if (presentMetricIds.add(metric.id())) {
                columns.add(SuiteColumn.of(metric));
            }
        }
        columns.addAll(declaredColumns);
        columns.add(SuiteColumn.of("process CPU", Metrics.PROCESS_CPU));
        return columns;
    }

    /** Returns the columns of a bottleneck. The abridged table has them only if its rate or its queue is not simply the transport's to fill. */
    static List<SuiteColumn> linkColumns(final List<Scenario> scenarios, final boolean isFull) {
        final boolean isShown = scenarios.get(0).suite().diagnosed()
                && scenarios.stream().anyMatch(scenario -> {
                    final LinkParameter link = scenario.key().link();
                    return isFull
                            ? link.hasRateLimit()
                            : link.hasDynamicBottleneck()
                                    || scenario.members().stream()
                                            .anyMatch(member -> RowMetrics.value(
                                                            member.row(), LinkLoad.BACKGROUND_GOODPUT)
                                                    .isPresent());
                });
        final boolean isStream = scenarios.get(0).primaryMetrics().contains(Metrics.THROUGHPUT);
        return Stream.of(
                        SuiteColumn.of("utilisation", LinkLoad.UTILIZATION),
                        SuiteColumn.of("queueing", LinkLoad.QUEUE_DELAY),
                        SuiteColumn.of("background", LinkLoad.BACKGROUND_GOODPUT))
                .skip(isFull || isStream ? 0 : 1)
                .filter(any -> isShown)
                .toList();
    }

    private static boolean showsTail(final SuiteDescriptor suite) {
        return suite.loop() == LoadModel.OPEN && suite.columns().stream().noneMatch(SuiteColumn::abridged);
    }

    /** A percentile under load says nothing about pauses that are too rare for it, or for the measured time. */
    private static boolean qualifiesTail(final SuiteDescriptor suite, final SuiteColumn column) {
        return showsTail(suite)
                && List.of(Metrics.MAX.id(), Metrics.MEASURED_TIME.id())
                        .contains(column.metrics().get(0).id());
    }

    private void addMetrics(final SuiteColumn column) {
        if (column.equals(SuiteColumn.CPU)) {
            final CpuColumn cpu = new CpuColumn(evaluation, members);
            addColumn(GridColumn.right(cpu.heading()), cpu::bySide);
            return;
        }
        addColumn(GridColumn.right(column.heading()), member -> text(evaluation, member, column));
        addColumn(
                GridColumn.leftJoined("range"),
                member -> leadValue(evaluation, member, column)
                        .map(MetricValue::rangeText)
                        .orElse(""));
    }

    /** Returns a row's value in a column if that has the lead metric of the row's scenario. */
    static Optional<MetricValue> leadValue(
            final RunEvaluation evaluation, final ScenarioMember member, final SuiteColumn column) {
        final String leadId =
                evaluation.leadMetric(evaluation.scenario(member.key())).id();
        return column.metrics().stream()
                .filter(metric -> metric.id().equals(leadId))
                .findFirst()
                .map(metric -> evaluation.value(member, metric));
    }

    static String text(final RunEvaluation evaluation, final ScenarioMember member, final SuiteColumn column) {
        final List<MetricValue> values = column.metrics().stream()
                .filter(metric -> !Percentile.isRaisedBySlices(
                        Metrics.percentOf(metric.id()), member.row().successfulForks()))
                .map(metric -> evaluation.value(member, metric))
                .toList();
        if (values.stream().noneMatch(MetricValue::isPresent)) {
            return NumberFormats.NONE;
        }
        final boolean isModel = column.metrics().contains(Metrics.MODEL_GOODPUT);
        return values.stream().map(MetricValue::text).collect(Collectors.joining("/"))
                + (isModel ? ' ' + MetricReaders.modelName(member.row()) : "");
    }

    /** Returns the difference from the baseline as time per message, if the lead metric is a time or a rate. */
    static String addedTime(final MetricComparison comparison) {
        if (!(comparison.reportedRatio() > 0)) {
            return "";
        }
        final double value = comparison.value().value();
        final double baseline = comparison.baselineValue().value();
        return switch (comparison.metric().unit()) {
            case "ns" -> NumberFormats.duration(value - baseline);
            case "1/s" -> NumberFormats.duration(NS_PER_SECOND / value - NS_PER_SECOND / baseline);
            default -> "";
        };
    }

    private Scenario scenario(final ScenarioMember member) {
        return evaluation.scenario(member.key());
    }

    private Optional<MetricComparison> leadComparison(final ScenarioMember member) {
        return evaluation.comparison(member, evaluation.leadMetric(scenario(member)));
    }

    /** Returns the first reason why a row is invalid; empty for a valid one. */
    static String invalidity(final Validity validity) {
        return validity.firstReason()
                .map(reason -> "invalid: " + reason.label())
                .orElse("");
    }

    /**
     * Returns the verdict of the lead metric, followed by the other metrics that differ significantly and have a
     * different verdict.
     */
    static String verdict(final RunEvaluation evaluation, final ScenarioMember member) {
        final Scenario scenario = evaluation.scenario(member.key());
        if (!evaluation.validity(member).isValid()) {
            return invalidity(evaluation.validity(member));
        }
        if (member.baseline().isEmpty()) {
            return scenario.baselines().contains(member) ? "baseline" : "";
        }
        final Optional<MetricComparison> leadComparison =
                evaluation.comparison(member, evaluation.leadMetric(scenario));
        return Stream.concat(
                        leadComparison.stream().map(MetricComparison::verdictText),
                        evaluation.comparisons(member).stream()
                                .filter(other -> other.verdict().isDifference()
                                        && leadComparison.stream()
                                                .noneMatch(comparison -> comparison.verdict() == other.verdict()))
                                .map(other -> other.metric().label() + ' ' + other.verdictText()))
                .collect(Collectors.joining("; "));
    }
}
