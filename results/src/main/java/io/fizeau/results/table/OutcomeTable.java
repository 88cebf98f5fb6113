package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.validity.FindingKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The default table of one suite: the best row first, with its main values and its outcome in words. Not thread-safe. */
final class OutcomeTable {
    private static final String INDENT = "  ";
    private static final String SEPARATOR = "; ";
    static final int MAX_SHORT_NAME = 20;

    private final RunEvaluation evaluation;
    private final List<Scenario> scenarios;
    private final SuiteDescriptor suite;
    private final List<ScenarioMember> members;
    private final Map<String, String> sharedQualifiers;
    private final Map<String, Boolean> isNamedByMetric = new HashMap<>();
    private final List<GridColumn> columns = new ArrayList<>();
    private final List<Function<ScenarioMember, String>> cellFormatters = new ArrayList<>();

    OutcomeTable(final RunEvaluation evaluation, final List<Scenario> scenarios) {
        this.evaluation = evaluation;
        this.scenarios = scenarios;
        this.suite = scenarios.get(0).suite();
        this.members = scenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .toList();
        this.sharedQualifiers = sharedQualifiers();
    }

    DocumentTable table(final int width) {
        final boolean hasWaits = WaitColumn.isNeeded(members);
        if (hasWaits) {
            addColumn(WaitColumn.HEADING, WaitColumn::text);
        }
        for (final SuiteColumn column : SuiteTable.columns(evaluation, scenarios, false)) {
            if (column.equals(SuiteColumn.CPU)) {
                final CpuColumn cpu = new CpuColumn(evaluation, members);
                addUnlessEmpty(GridColumn.right(cpu.heading()), cpu::total);
            } else {
                addUnlessEmpty(
                        GridColumn.right(column.heading()), member -> SuiteTable.text(evaluation, member, column));
            }
        }
        if (suite.defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS) {
            addUnlessEmpty(
                    GridColumn.right(SuiteTable.OVERHEAD),
                    member -> leadComparison(member).map(SuiteTable::addedTime).orElse(""));
        }
        if (suite.diagnosed()) {
            addColumn(GridColumn.left(DiagnosisText.HEADING), member -> DiagnosisText.label(evaluation, member.row()));
        }
        ComparisonTable.boundColumn(members.stream()
                        .flatMap(member -> leadComparison(member).stream())
                        .toList())
                .ifPresent(column -> addColumn(
                        column,
                        member -> leadComparison(member)
                                .map(MetricComparison::boundText)
                                .orElse("")));
        final boolean hasOutcomes =
                members.stream().anyMatch(member -> !outcome(member).isEmpty());
        if (hasOutcomes || columns.isEmpty()) {
            addColumn(GridColumn.left(outcomeHeading()), this::outcome);
        }
        if (grid(title(), false).width() <= width) {
            return new DocumentTable("", grid(title(), false), wideRanges());
        }
        final boolean isNarrow = grid("", false).width() > width;
        final DocumentTable table = new DocumentTable(title(), grid("", isNarrow), wideRanges());
        if (isNarrow && hasWaits && membersWithChangedWait().findAny().isEmpty()) {
            // The column of the wait strategies is not worth two more lines, unless the harness has changed one.
            columns.remove(0);
            cellFormatters.remove(0);
            if (grid(title(), false).width() <= width) {
                return new DocumentTable("", grid(title(), false), wideRanges());
            }
        }
        return table;
    }

    /** Names the rows whose forks differ so much that one value does not describe them, unless a note gives the cause. */
    private List<LabeledText> wideRanges() {
        final List<String> ranges = new ArrayList<>();
        for (final ScenarioMember member : members) {
            final Scenario scenario = evaluation.scenario(member.key());
            final MetricValue value = evaluation.value(member, evaluation.leadMetric(scenario));
            if (!value.wideRangeText().isEmpty() && !new CoreToCoreText(evaluation).explainsRange(member)) {
                ranges.add(name(member)
                        + (scenarios.size() > 1 ? " (" + distinctLabel(scenario) + ") " : " ")
                        + value.rangeWithUnit());
            }
        }
        return ranges.isEmpty()
                ? List.of()
                : List.of(new LabeledText("  forks", "differ more than twofold: " + String.join("; ", ranges)));
    }

    /** Returns the suite's further tables that have a value. Their rows have the order of the main table. */
    List<DocumentTable> furtherTables() {
        final Map<String, List<SuiteColumn>> columnsByTitle = suite.columns().stream()
                .filter(column ->
                        !column.table().isEmpty() && members.stream().anyMatch(member -> hasValue(member, column)))
                .collect(Collectors.groupingBy(SuiteColumn::table, LinkedHashMap::new, Collectors.toList()));
        return columnsByTitle.entrySet().stream()
                .map(table -> furtherTable(table.getKey(), table.getValue()))
                .toList();
    }

    private DocumentTable furtherTable(final String title, final List<SuiteColumn> tableColumns) {
        final Grid grid = new Grid(Stream.concat(
                        Stream.of(GridColumn.left(title)),
                        tableColumns.stream().map(column -> GridColumn.right(column.heading())))
                .toArray(GridColumn[]::new));
        for (final Scenario scenario : scenarios) {
            final List<ScenarioMember> rows = bestFirst(scenario).stream()
                    .filter(member -> tableColumns.stream().anyMatch(column -> hasValue(member, column)))
                    .toList();
            if (scenarios.size() > 1 && !rows.isEmpty()) {
                grid.addHeading(distinctLabel(scenario));
            }
            for (final ScenarioMember member : rows) {
                grid.add(Stream.concat(
                                Stream.of(INDENT + name(member)),
                                tableColumns.stream().map(column -> SuiteTable.text(evaluation, member, column)))
                        .toList());
            }
        }

        return new DocumentTable(grid);
    }

    private boolean hasValue(final ScenarioMember member, final SuiteColumn column) {
        return column.metrics().stream()
                .anyMatch(metric -> evaluation.value(member, metric).isPresent());
    }

    /** Returns the table; if {@code isNarrow}, the outcome of each further metric gets its own line. */
    private Grid grid(final String firstHeading, final boolean isNarrow) {
        final Grid grid = new Grid(Stream.concat(Stream.of(GridColumn.left(firstHeading)), columns.stream())
                .toArray(GridColumn[]::new));
        for (final Scenario scenario : scenarios) {
            if (scenarios.size() > 1) {
                grid.addHeading(distinctLabel(scenario));
            }
            Optional<RowKey> above = Optional.empty();
            for (final ScenarioMember member : bestFirst(scenario)) {
                final boolean isNested =
                        !effect(member).isEmpty() && member.baseline().equals(above);
                above = isNested ? above : Optional.of(member.key());
                final List<String> cells =
                        new ArrayList<>(List.of(INDENT + (isNested ? INDENT + effect(member) : name(member))));
                cellFormatters.forEach(cell -> cells.add(cell.apply(member)));
                final int last = cells.size() - 1;
                for (final String part :
                        isNarrow && !outcome(member).isEmpty() ? outcomeParts(member) : List.of(cells.get(last))) {
                    cells.set(last, part);
                    grid.add(List.copyOf(cells), highlight(member));
                    Collections.fill(cells, "");
                }
            }
        }
        return grid;
    }

    /** Returns what a reader could miss in a table of several scenarios: the best row, and those whose verdicts change. */
    List<String> headlines() {
        return Stream.concat(largestGain().stream(), reversals().stream()).toList();
    }

    private Optional<String> largestGain() {
        final List<String> baselines = baselineNames();
        if (scenarios.size() < 2
                || baselines.size() != 1
                || members.stream().map(this::name).distinct().count() < 3) {
            return Optional.empty();
        }
        return members.stream()
                .flatMap(member -> leadComparison(member).stream())
                .filter(comparison -> comparison.verdict() == Verdict.BETTER)
                .min(Comparator.comparingDouble(MetricComparison::logRegression))
                .map(best -> suite.title() + ": "
                        + name(evaluation.scenario(best.row()).member(best.row())) + " gains most over "
                        + baselines.get(0) + ", being " + describe(best) + '.');
    }

    /** Returns a sentence for each row that is better than its baseline in some scenarios, and worse in others. */
    private List<String> reversals() {
        final Map<String, List<MetricComparison>> differencesByName = new LinkedHashMap<>();
        for (final ScenarioMember member : members) {
            leadComparison(member)
                    .filter(comparison -> comparison.verdict().isDifference())
                    .ifPresent(comparison -> differencesByName
                            .computeIfAbsent(name(member), any -> new ArrayList<>())
                            .add(comparison));
        }
        final List<String> sentences = new ArrayList<>();
        differencesByName.forEach((name, differences) -> {
            differences.sort(Comparator.comparingDouble(MetricComparison::logRegression));
            final MetricComparison best = differences.get(0);
            final MetricComparison worst = differences.get(differences.size() - 1);
            if (best.verdict() != worst.verdict()) {
                sentences.add(suite.title() + ": " + name + " is " + describe(worst) + ", but " + describe(best) + '.');
            }
        });
        return sentences;
    }

    private String describe(final MetricComparison comparison) {
        return comparison.changeInWords()
                + (leadMetrics().size() > 1 ? " in " + comparison.metric().label() : "") + " with "
                + distinctLabel(evaluation.scenario(comparison.row()));
    }

    /** Returns the suite and all that its scenarios share. */
    private String title() {
        final List<String> parts = new ArrayList<>(List.of(suite.title()));
        scenarios.get(0).labels().forEach((name, label) -> parts.add(isShared(name) ? label : ""));
        parts.addAll(sharedSettings());
        if (!WaitColumn.isNeeded(members)) {
            membersWithChangedWait()
                    .map(WaitColumn::text)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .ifPresent(text -> parts.add("wait=" + text));
        }
        return Phrases.joinNonEmpty(", ", parts.toArray(String[]::new));
    }

    /** Returns the part of the title that describes the rows, and that their {@linkplain #name names} omit. */
    List<String> sharedSettings() {
        final List<String> parts = new ArrayList<>();
        sharedQualifiers.forEach((name, value) -> parts.add(name + '=' + value));
        parts.add(batching());
        parts.removeIf(String::isEmpty);
        return parts;
    }

    private boolean isShared(final String label) {
        return scenarios.stream()
                        .map(scenario -> scenario.labels().getOrDefault(label, ""))
                        .distinct()
                        .count()
                == 1;
    }

    private String distinctLabel(final Scenario scenario) {
        return scenario.labels().entrySet().stream()
                .filter(label -> !isShared(label.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(", "));
    }

    /** Says that messages are batched, unless that depends on the scenario, whose label then says it. */
    private String batching() {
        final boolean isAlwaysBatched = scenarios.stream()
                .allMatch(scenario -> scenario.members().stream()
                        .anyMatch(member ->
                                evaluation.value(member, Metrics.BATCH_SIZE).isPresent()));
        if (!isAlwaysBatched) {
            return "";
        }
        final double[] sizes = members.stream()
                .mapToDouble(
                        member -> evaluation.value(member, Metrics.BATCH_SIZE).value())
                .filter(Double::isFinite)
                .distinct()
                .toArray();
        if (sizes.length != 1) {
            return "batched";
        }
        return "batch " + NumberFormats.bytes(Math.round(sizes[0]));
    }

    /** Returns the qualifiers, such as TCP's congestion control, if no two rows of a scenario differ in them alone. */
    private Map<String, String> sharedQualifiers() {
        final Map<String, String> qualifiers = new LinkedHashMap<>();
        final List<String> names = Stream.concat(suite.qualifiers().stream(), LinkParameter.TCP_SETTINGS.stream())
                .filter(name -> !suite.effectParameters().contains(name))
                .filter(name -> members.stream()
                        .anyMatch(member -> member.key().params().containsKey(name)))
                .toList();
        final boolean showsEffect =
                members.stream().anyMatch(member -> suite.hasEffect(member.key().params()));
        for (final String name : showsEffect ? List.<String>of() : names) {
            final List<String> values = members.stream()
                    .filter(member -> names.stream()
                            .anyMatch(each -> !List.of("", LinkParameter.HOST_DEFAULT)
                                    .contains(member.key().param(each))))
                    .map(member -> member.key().param(name))
                    .distinct()
                    .toList();
            if (values.size() != 1) {
                return Map.of();
            }
            qualifiers.put(name, values.get(0));
        }
        return qualifiers;
    }

    private String comparedValue(final ScenarioMember member) {
        final String parameter = evaluation.scenario(member.key()).comparedParameter();
        return ScenarioMember.nameOfValue(
                evaluation.run(), parameter, member.key().param(parameter));
    }

    String name(final ScenarioMember member) {
        return sharedQualifiers.isEmpty() || comparedValue(member).isEmpty() ? member.name() : comparedValue(member);
    }

    /** Returns what a row adds to the name of its baseline, such as {@code with slowSubscriber=500}; empty unless it shows an effect. */
    private String effect(final ScenarioMember member) {
        return member.baseline()
                .map(baseline -> name(evaluation.scenario(baseline).member(baseline)) + ' ')
                .filter(prefix ->
                        suite.hasEffect(member.key().params()) && name(member).startsWith(prefix))
                .map(prefix -> "with " + name(member).substring(prefix.length()))
                .orElse("");
    }

    private void addColumn(final GridColumn heading, final Function<ScenarioMember, String> cell) {
        columns.add(heading);
        cellFormatters.add(cell);
    }

    private void addUnlessEmpty(final GridColumn heading, final Function<ScenarioMember, String> cell) {
        if (members.stream().map(cell).anyMatch(text -> !text.isEmpty() && !text.equals(NumberFormats.NONE))) {
            addColumn(heading, cell);
        }
    }

    List<ScenarioMember> bestFirst(final Scenario scenario) {
        if (scenario.baselines().size() != 1 && !RunDocument.isScreening(scenario)) {
            return scenario.members(); // each row stays next to its own baseline
        }
        final Metric metric = evaluation.leadMetric(scenario);
        final double sign = metric.better() == MetricDirection.HIGHER ? -1 : 1;
        return scenario.members().stream()
                .sorted(Comparator.comparing((ScenarioMember member) ->
                                !evaluation.validity(member).isValid())
                        .thenComparingDouble(member ->
                                sign * evaluation.value(member, metric).value()))
                .toList();
    }

    private String outcomeHeading() {
        final List<String> baselines = baselineNames();
        if (baselines.isEmpty()) {
            return "";
        }
        final boolean hasOneMetric = suite.primaryMetrics().size() == 1
                && leadMetrics()
                        .equals(suite.primaryMetrics().stream()
                                .map(Metric::label)
                                .toList());
        return (hasOneMetric || leadMetrics().size() > 1 ? "" : leadMetrics().get(0) + ' ') + "vs "
                + (baselines.size() == 1 && baselines.get(0).length() <= MAX_SHORT_NAME ? baselines.get(0) : "baseline")
                + " ("
                + evaluation.intervalHeading(members) + ')';
    }

    private List<String> baselineNames() {
        return scenarios.stream()
                .flatMap(scenario -> scenario.baselines().stream())
                .map(this::name)
                .distinct()
                .toList();
    }

    private List<String> leadMetrics() {
        return scenarios.stream()
                .map(scenario -> evaluation.leadMetric(scenario).label())
                .distinct()
                .toList();
    }

    String outcome(final ScenarioMember member) {
        return String.join(SEPARATOR, outcomeParts(member));
    }

    /** Returns one phrase for each metric. */
    private List<String> outcomeParts(final ScenarioMember member) {
        final Optional<MetricComparison> lead = leadComparison(member);
        if (!evaluation.validity(member).isValid() || lead.isEmpty()) {
            return List.of(SuiteTable.verdict(evaluation, member));
        }
        final Scenario scenario = evaluation.scenario(member.key());
        final String text = (leadMetrics().size() > 1 ? lead.get().metric().label() + ' ' : "")
                + lead.get().outcomeText();
        final List<String> parts = new ArrayList<>(List.of(text));
        if (scenario.baselines().size() > 1 && effect(member).isEmpty()) {
            parts.set(0, text + " vs " + name(scenario.member(lead.get().baseline())));
        }
        for (final MetricComparison other : evaluation.comparisons(member)) {
            final String id = other.metric().id();
            if (id.equals(lead.get().metric().id())) {
                continue;
            }
            final boolean isSelected = evaluation.checks().selectedMetrics().contains(id);
            if (other.verdict().isDifference()
                    && (isSelected || isNamedByMetric.computeIfAbsent(id, any -> isNamed(other.metric())))) {
                parts.add(other.metric().label() + ' ' + other.changeInWords());
            } else if (isSelected) {
                parts.add(other.metric().label() + ' ' + other.outcomeText());
            }
        }
        return parts;
    }

    private Highlight highlight(final ScenarioMember member) {
        final boolean isWorse =
                evaluation.comparisons(member).stream().anyMatch(other -> other.verdict() == Verdict.WORSE);
        return evaluation.validity(member).isValid() && !isWorse
                ? leadComparison(member).map(MetricComparison::highlight).orElse(Highlight.NONE)
                : Highlight.BAD;
    }

    Optional<MetricComparison> leadComparison(final ScenarioMember member) {
        return evaluation.comparison(member, evaluation.leadMetric(evaluation.scenario(member.key())));
    }

    /**
     * Returns whether the outcomes name the differences in a metric. All rows of a suite do if one has a difference that is not
     * redundant, because a reader takes an omission beside that row for "no difference". A chart has only one of the scenarios.
     */
    private boolean isNamed(final Metric metric) {
        return evaluation.scenarios().stream()
                .filter(scenario -> scenario.suite().equals(suite))
                .flatMap(scenario -> scenario.members().stream())
                .anyMatch(member -> evaluation
                        .comparison(member, metric)
                        .filter(comparison -> comparison.verdict().isDifference())
                        .flatMap(comparison -> leadComparison(member).filter(lead -> !isRedundant(comparison, lead)))
                        .isPresent());
    }

    /** Returns whether a difference only repeats that of the lead metric: it is not a regression that is twice as large. */
    private static boolean isRedundant(final MetricComparison comparison, final MetricComparison lead) {
        return comparison.verdict() == lead.verdict()
                && (lead.verdict() == Verdict.BETTER
                        || comparison.logRegression() - lead.logRegression() < Math.log(2));
    }

    private Stream<ScenarioMember> membersWithChangedWait() {
        return members.stream().filter(member -> evaluation.validity(member).has(FindingKind.WAIT_CHANGED));
    }
}
