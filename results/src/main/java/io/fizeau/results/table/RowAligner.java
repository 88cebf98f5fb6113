package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.AlignedTable.Kind;
import io.fizeau.results.table.AlignedTable.Line;
import io.fizeau.results.table.AlignedTable.Section;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the tables of several runs. Scenarios and rows keep the titles, names and order that they have in the first run with
 * them, and a parameter is added to a title or a name only if the runs differ in it. Not thread-safe.
 */
final class RowAligner {
    private static final Metric MAX_RATE =
            Metric.higherIsBetter("max-rate", "max rate", "1/s").withZeroText("not found");

    private final MultiRunEvaluation evaluation;
    private final boolean hasOneRunPerSide;
    private final RowNames rowNames;
    private final Map<List<Object>, Double> ratiosToFirst = new HashMap<>();

    /** A scenario of one run, and the table that shows it. */
    private record Source(NamedRun run, Scenario scenario, OutcomeTable table) {
        Metric leadMetric() {
            return run.evaluation().leadMetric(scenario);
        }
    }

    private record TableId(Kind kind, String suite) {}

    private RowAligner(final MultiRunEvaluation evaluation) {
        this.evaluation = evaluation;
        hasOneRunPerSide = evaluation.sides().size() == evaluation.runs().size();
        rowNames = new RowNames(
                evaluation.runs().stream()
                        .flatMap(run -> run.run().rows().stream().map(row -> evaluation.key(run, row)))
                        .distinct()
                        .toList(),
                SpecLabels.of(evaluation.runs().get(0).run().manifest()));
        for (final RunComparison sides : hasOneRunPerSide ? evaluation.sideComparisons() : List.<RunComparison>of()) {
            for (final MetricComparison each : sides.comparisons()) {
                ratiosToFirst.put(
                        List.of(
                                sides.candidate().label(),
                                each.baseline(),
                                each.metric().id()),
                        each.reportedRatio());
            }
        }
    }

    /** Returns the tables. Every row of every run is in exactly one cell. */
    static List<AlignedTable> align(final MultiRunEvaluation evaluation) {
        final Map<TableId, List<Source>> sources = new LinkedHashMap<>();
        for (final NamedRun run : evaluation.runs()) {
            final Kind kind = run.run().manifest().sweep().isPresent() ? Kind.SWEEP_STEPS : Kind.ROWS;
            for (final List<Scenario> scenarios : RunDocument.scenariosBySuite(run.evaluation())) {
                final OutcomeTable table = new OutcomeTable(run.evaluation(), scenarios);
                final String suite = scenarios
                        .get(0)
                        .members()
                        .get(0)
                        .row()
                        .suite()
                        .map(SuiteDescriptor::label)
                        .orElse("");
                scenarios.forEach(scenario -> sources.computeIfAbsent(new TableId(kind, suite), id -> new ArrayList<>())
                        .add(new Source(run, scenario, table)));
            }
        }
        final RowAligner aligner = new RowAligner(evaluation);
        final List<AlignedTable> tables = new ArrayList<>();
        aligner.maxRates().ifPresent(tables::add);
        sources.forEach((id, ofTable) -> tables.add(aligner.table(id, ofTable)));
        return tables;
    }

    private AlignedTable table(final TableId id, final List<Source> sources) {
        final List<List<Source>> scenarios = matchingScenarios(id, sources);
        final boolean hasSuite = !id.suite().isEmpty();
        final List<Map<String, String>> labels = hasSuite
                ? labels(scenarios)
                : scenarios.stream().map(RowAligner::ownLabels).toList();
        final Map<String, String> shared = new LinkedHashMap<>(hasSuite ? labels.get(0) : Map.of());
        labels.forEach(each -> shared.entrySet().retainAll(each.entrySet()));
        final List<List<String>> settings = sources.stream()
                .map(Source::table)
                .distinct()
                .map(OutcomeTable::sharedSettings)
                .distinct()
                .toList();
        final boolean sharesSettings = hasSuite && settings.size() == 1;
        final List<Section> sections = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            final List<Source> scenario = scenarios.get(i);
            final String title = title(scenario.get(0), labels.get(i).values());
            final String heading = labels.get(i).entrySet().stream()
                    .filter(label -> !shared.containsKey(label.getKey()))
                    .map(Map.Entry::getValue)
                    .collect(Collectors.joining(", "));
            final Metric metric = leadMetric(scenario);
            sections.add(new Section(
                    id.suite(),
                    title,
                    hasSuite ? heading : title,
                    metric,
                    lines(id.kind(), scenario, metric, sharesSettings)));
        }
        final List<String> titleParts = new ArrayList<>(shared.values());
        titleParts.addAll(sharesSettings ? settings.get(0) : List.of());
        return new AlignedTable(id.kind(), hasSuite ? title(sources.get(0), titleParts) : "", sections);
    }

    private static String title(final Source source, final Collection<String> parts) {
        return Phrases.joinNonEmpty(", ", source.scenario().suite().title(), String.join(", ", parts));
    }

    /** Groups the scenarios that have the same key or a matching row. Without a suite, the metric tells JMH's modes apart. */
    private List<List<Source>> matchingScenarios(final TableId id, final List<Source> sources) {
        final List<List<Source>> groups = new ArrayList<>();
        final Map<List<Object>, List<Source>> groupsByKey = new HashMap<>();
        for (final Source source : sources) {
            final String metric = id.suite().isEmpty()
                    ? source.leadMetric().id() + ' ' + source.leadMetric().unit()
                    : "";
            final List<List<Object>> keys = Stream.concat(
                            source.scenario().members().stream().map(member -> key(source, member)),
                            Stream.of(source.scenario().key()))
                    .map(key -> List.<Object>of(key, metric))
                    .toList();
            final List<Source> group = keys.stream()
                    .flatMap(key -> Stream.ofNullable(groupsByKey.get(key)))
                    .findFirst()
                    .orElseGet(ArrayList::new);
            if (group.isEmpty()) {
                groups.add(group);
            }
            group.add(source);
            keys.forEach(key -> groupsByKey.putIfAbsent(key, group));
        }
        return groups;
    }

    private static Map<String, String> ownLabels(final List<Source> scenario) {
        final Map<String, String> labels = new LinkedHashMap<>();
        scenario.forEach(source -> source.scenario().labels().forEach(labels::putIfAbsent));
        return labels;
    }

    /** Returns the labels of each scenario, including the parameters that differ only between runs. */
    private static List<Map<String, String>> labels(final List<List<Source>> scenarios) {
        final Set<String> differing = RowNames.differingParams(scenarios.stream()
                .map(scenario -> scenario.get(0).scenario().key().params())
                .toList());
        final List<Map<String, String>> labels = new ArrayList<>();
        for (final List<Source> scenario : scenarios) {
            final RowKey key = scenario.get(0).scenario().key();
            final Map<String, String> own = ownLabels(scenario);
            differing.stream()
                    .filter(name -> !key.param(name).isEmpty() && !WorkloadLabel.isCoveredBySize(key.params(), name))
                    .forEach(name -> own.putIfAbsent(name, paramText(key, name)));
            labels.add(own);
        }
        return labels;
    }

    private static String paramText(final RowKey key, final String name) {
        return key.param(name).isEmpty() ? "" : JarRows.declaredName(name) + '=' + key.param(name);
    }

    /** Returns the metric that leads the scenario in most runs. */
    private static Metric leadMetric(final List<Source> scenario) {
        final List<Metric> metrics = scenario.stream().map(Source::leadMetric).toList();
        final List<String> ids = metrics.stream().map(Metric::id).toList();
        return Collections.max(metrics, Comparator.comparingInt(metric -> Collections.frequency(ids, metric.id())));
    }

    private RowKey key(final Source source, final ScenarioMember member) {
        return evaluation.key(source.run(), member.row());
    }

    private List<Line> lines(
            final Kind kind, final List<Source> scenario, final Metric metric, final boolean sharesSettings) {
        final Map<RowKey, String> ownNames = new LinkedHashMap<>();
        for (final Source source : scenario) {
            for (final ScenarioMember member : source.table().bestFirst(source.scenario())) {
                ownNames.computeIfAbsent(
                        key(source, member),
                        key -> source.scenario().comparedParameter().isEmpty()
                                ? rowNames.fullName(key)
                                : sharesSettings ? source.table().name(member) : member.name());
            }
        }
        final Map<RowKey, String> names = uniqueNames(ownNames);
        final Map<RowKey, List<Cell>> cells = new HashMap<>();
        for (final Source source : scenario) {
            for (final ScenarioMember member : source.scenario().members()) {
                cells.computeIfAbsent(key(source, member), key -> new ArrayList<>())
                        .add(cell(source, member, metric, kind == Kind.ROWS, names));
            }
        }
        return lines(names, cells);
    }

    private static List<Line> lines(final Map<RowKey, String> names, final Map<RowKey, List<Cell>> cells) {
        return names.entrySet().stream()
                .map(name -> new Line(name.getValue(), name.getKey(), cells.getOrDefault(name.getKey(), List.of())))
                .toList();
    }

    /** Adds the parameters in which rows of equal names differ. */
    private static Map<RowKey, String> uniqueNames(final Map<RowKey, String> names) {
        final Map<String, List<Map<String, String>>> paramsByName = new HashMap<>();
        names.forEach((key, name) ->
                paramsByName.computeIfAbsent(name, any -> new ArrayList<>()).add(key.params()));
        final Map<RowKey, String> unique = new LinkedHashMap<>(names);
        unique.replaceAll((key, name) -> Phrases.joinNonEmpty(
                " ",
                Stream.concat(
                                Stream.of(name),
                                RowNames.differingParams(paramsByName.getOrDefault(name, List.of())).stream()
                                        .map(param -> paramText(key, param)))
                        .toArray(String[]::new)));
        return unique;
    }

    private Cell cell(
            final Source source,
            final ScenarioMember member,
            final Metric metric,
            final boolean isPaired,
            final Map<RowKey, String> names) {
        final RunEvaluation run = source.run().evaluation();
        final Scenario scenario = source.scenario();
        return new Cell(
                source.run(),
                Optional.of(member),
                isPaired
                        ? run.value(member, metric)
                        : RowMetrics.value(member.row().pooled(), metric),
                run.validity(member),
                run.comparison(member, metric).filter(comparison -> isPaired),
                member.baseline()
                        .filter(key -> isPaired)
                        .map(key -> names.get(key(source, scenario.member(key))))
                        .orElse(""),
                isPaired && scenario.baselines().contains(member),
                ratiosToFirst.getOrDefault(List.of(source.run().side(), key(source, member), metric.id()), Double.NaN));
    }

    private Optional<AlignedTable> maxRates() {
        final Map<RowKey, String> names = new LinkedHashMap<>();
        final Map<RowKey, List<Cell>> cells = new HashMap<>();
        for (final NamedRun run : evaluation.runs()) {
            if (run.run().manifest().sweep().isPresent()) {
                final String limits =
                        String.join(", ", run.run().manifest().sweep().get().slo());
                for (final SweepCurve curve : SweepTable.of(run.run()).curves()) {
                    // Rates within different latency limits answer different questions.
                    final Map<String, String> params = new HashMap<>(curve.key().params());
                    params.put("slo", limits);
                    params.values().removeIf(String::isEmpty);
                    final RowKey key = new RowKey("", params);
                    names.putIfAbsent(
                            key,
                            Phrases.joinNonEmpty(
                                    ", ", curve.name(), curve.scenario(), limits.isEmpty() ? "" : "limit " + limits));
                    final List<Cell> ofCurve = cells.computeIfAbsent(key, any -> new ArrayList<>());
                    ofCurve.add(maxRate(run, curve, ofCurve));
                }
            }
        }
        final Section section = new Section("", "Sweep", "", MAX_RATE, lines(uniqueNames(names), cells));
        return Optional.of(new AlignedTable(Kind.MAX_RATES, section.title(), List.of(section)))
                .filter(table -> !names.isEmpty());
    }

    private Cell maxRate(final NamedRun run, final SweepCurve curve, final List<Cell> earlierCells) {
        final double rate = curve.maxSustainedPerSecond();
        final boolean isComparable = hasOneRunPerSide
                && rate > 0
                && curve.isLimitFound()
                && curve.setupValidity().isValid()
                && evaluation.sideComparisons().stream()
                        .anyMatch(sides -> sides.candidate().label().equals(run.side())
                                && !sides.comparisons().isEmpty());
        final double firstRate = earlierCells.stream()
                .filter(cell -> isComparable
                        && cell.run().name().equals(evaluation.runs().get(0).name()))
                .filter(cell -> cell.validity().isValid()
                        && cell.value().value() > 0
                        && !cell.value().isLowerBound())
                .mapToDouble(cell -> cell.value().value())
                .findFirst()
                .orElse(Double.NaN);
        return new Cell(
                run,
                Optional.empty(),
                new MetricValue(MAX_RATE, rate, Summary.of(rate), Uncertainty.NONE, !curve.isLimitFound()),
                curve.setupValidity(),
                Optional.empty(),
                "",
                false,
                rate / firstRate);
    }
}
