package io.fizeau.results.table;

import io.fizeau.results.aa.AaFindings;
import io.fizeau.results.compare.Comparison;
import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.Scenario.Member;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Document.Table;
import io.fizeau.results.document.Grid;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.suite.Column;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of a run: the summary first, then a table per suite, then warnings and the legend. Not thread-safe. */
final class RunDocument {
    /** The meaning of {@code ~}, for the legend of every table. */
    static final String WHY_UNCERTAIN =
            "some forks have fewer than ten messages or episodes beyond it (use longer forks), schedule lag is high, or it is beyond p99 and time-sliced.";

    static final String RAW_P99 = "raw p99";
    static final String CORRECTED_P99 = "corrected p99";

    /** The first screen reports these through its lines about the machine and the warm-up, or through {@code ~}. */
    private static final Set<FindingKind.Group> DETAIL_GROUPS =
            Set.of(FindingKind.Group.NOISE, FindingKind.Group.SAMPLES, FindingKind.Group.GENERATOR);

    private final RunTable table;
    private final RunEvaluation evaluation;
    private final Run run;
    private final boolean isFull;
    private final Footnotes footnotes = new Footnotes();

    RunDocument(final RunTable table, final boolean isFull) {
        this.table = table;
        this.isFull = isFull;
        evaluation = table.evaluation();
        run = evaluation.run();
    }

    /** Returns the members of a scenario without the harness's floor, unless there are no others. */
    static List<Member> withoutFloors(final Scenario scenario) {
        final List<Member> competing =
                scenario.members().stream().filter(member -> !member.isFloor()).toList();
        return competing.isEmpty() ? scenario.members() : competing;
    }

    Document document() {
        final RunHeader header = new RunHeader(run);
        final Optional<AaFindings> aa = AaFindings.of(evaluation);
        final List<Fact> facts = new ArrayList<>();
        aa.ifPresent(findings -> Fact.of(RunTable.SUMMARY, findings.sentences()).forEach(facts::add));
        Fact.of(RunTable.SUMMARY, table.summary()).forEach(facts::add);
        Fact.of(
                        "states",
                        evaluation.scenarios().stream()
                                .flatMap(scenario -> MethodSummary.hostStates(evaluation, scenario).stream())
                                .toList())
                .forEach(facts::add);
        Fact.of("variants", VariantFacts.differences(run.manifest())).forEach(facts::add);
        facts.addAll(JvmSummary.of(run));
        final List<Table> tables = new ArrayList<>();
        evaluation.scenarios().stream()
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(scenarios ->
                        tables.add(new Table(new SuiteTable(evaluation, scenarios, isFull).grid(footnotes))));
        aa.filter(findings -> !findings.comparisons().isEmpty())
                .ifPresent(findings -> tables.add(new Table(findings.table())));
        final List<Fact> remarks = new ArrayList<>();
        Fact.of("method", List.of(MethodSummary.method(run))).forEach(remarks::add);
        if (isFull) {
            facts.addAll(header.facts());
            testedComparisons().ifPresent(tables::add);
            Fact.of("guarantee", guarantees()).forEach(remarks::add);
        } else {
            final String noise = Document.joined("; ", header.stalls(), header.distance());
            Fact.of("machine", List.of(noise.isEmpty() ? header.machine() : noise))
                    .forEach(remarks::add);
            Fact.of("network", List.of(header.network())).forEach(remarks::add);
            Fact.of("warm-up", List.of(unsettled())).forEach(remarks::add);
            Fact.of("invalid", invalidRows()).forEach(remarks::add);
            Fact.of("warning", warnings()).forEach(remarks::add);
        }
        Fact.of("warning", VariantFacts.warnings(run.manifest())).forEach(remarks::add);
        remarks.addAll(Fact.byReason(
                "skipped", table.skipped().stream().map(left -> Map.entry(left.spec(), left.reason()))));
        remarks.addAll(TransportSettings.summary(evaluation));
        Fact.of("unread", run.problems()).forEach(remarks::add);
        Fact.of("legend", legend(tables)).forEach(remarks::add);
        remarks.add(
                isFull
                        ? new Fact("run", run.location().toString())
                        : new Fact("more", "./fizeau show " + run.location() + " --full, or --why ROW"));
        return new Document(Document.NARROW, header.title(), facts, tables, footnotes.lines(), remarks);
    }

    private Optional<Table> testedComparisons() {
        final List<Comparison> all = evaluation.comparisons();
        return all.stream().noneMatch(comparison -> comparison.verdict().isTested())
                ? Optional.empty()
                : Optional.of(new Table(
                        "",
                        ComparisonTable.of(all, comparison -> evaluation.fullName(comparison.row()), footnotes),
                        List.of(new Fact("legend", ComparisonTable.LEGEND))));
    }

    private Stream<Member> members() {
        return evaluation.scenarios().stream().flatMap(scenario -> withoutFloors(scenario).stream());
    }

    private String unsettled() {
        final Predicate<Member> isUnsettled = member -> 2 * WarmUpMetrics.unsettledForks(member.row())
                >= Math.max(1, member.row().okForks().size());
        final String rows =
                members().count() > 2 && members().allMatch(isUnsettled) ? "all rows" : rowNames(isUnsettled);
        return rows.isEmpty()
                ? ""
                : "Not settled: " + rows + ". Use --profile standard, or a longer warm-up such as -- -wi 10 -w 3s.";
    }

    /** Returns one line for each kind of warning that affects how a value is read, with the text of its first row. */
    private List<String> warnings() {
        final Map<FindingKind, Finding> examples = new EnumMap<>(FindingKind.class);
        members()
                .flatMap(member -> evaluation.validity(member).findings().stream())
                .filter(finding -> !finding.invalidates()
                        && !DETAIL_GROUPS.contains(finding.kind().group()))
                .forEach(finding -> examples.putIfAbsent(finding.kind(), finding));
        return examples.values().stream()
                .map(finding -> rowNames(member -> evaluation.validity(member).has(finding.kind())) + ": "
                        + finding.text() + '.')
                .toList();
    }

    private String rowNames(final Predicate<Member> isIncluded) {
        return members()
                .filter(isIncluded)
                .collect(Collectors.groupingBy(
                        member -> member.row()
                                .suite()
                                .map(suite -> " (" + suite.label() + ')')
                                .orElse(""),
                        LinkedHashMap::new,
                        Collectors.mapping(Member::name, Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(suite -> String.join(", ", suite.getValue()) + suite.getKey())
                .collect(Collectors.joining("; "));
    }

    /** Returns one example for each kind of finding that invalidates a row. */
    private List<String> invalidRows() {
        final Map<FindingKind, String> examples = new LinkedHashMap<>();
        members().forEach(member -> {
            final Optional<Finding> reason = evaluation.validity(member).firstReason();
            reason.ifPresent(finding -> examples.putIfAbsent(finding.kind(), member.name() + ": " + finding.text()));
        });
        return List.copyOf(examples.values());
    }

    /** Returns the guarantees that all transports share, then those that only some give. */
    private List<String> guarantees() {
        final Map<String, List<String>> byTransport = new LinkedHashMap<>();
        members()
                .forEach(member -> run.transport(member.key())
                        .ifPresent((TransportEntry transport) ->
                                byTransport.putIfAbsent(transport.spec(), transport.guarantees())));
        final Set<String> all = new LinkedHashSet<>();
        byTransport.values().forEach(all::addAll);
        final Map<String, String> some = new TreeMap<>();
        final List<String> common = new ArrayList<>();
        for (final String guarantee : all) {
            final List<String> transports = byTransport.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(guarantee))
                    .map(Map.Entry::getKey)
                    .toList();
            if (transports.size() == byTransport.size()) {
                common.add(guarantee);
            } else {
                some.merge(String.join(", ", transports), guarantee, (a, b) -> a + ", " + b);
            }
        }
        return List.of(
                common.isEmpty() ? "" : (byTransport.size() == 1 ? "" : "all: ") + String.join(", ", common),
                some.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining("; ")));
    }

    /** Returns the explanations that the given tables need. */
    private List<String> legend(final List<Table> tables) {
        final Set<String> headings = tables.stream()
                .flatMap(each -> each.grid().columns().stream())
                .map(Grid.Column::heading)
                .collect(Collectors.toSet());
        final String perMessage = Stream.of(Column.CPU, Column.ALLOCATION)
                .map(Column::heading)
                .filter(headings::contains)
                .collect(Collectors.joining(", "));
        final boolean isUncertain = tables.stream()
                .flatMap(each -> each.grid().lines().stream())
                .flatMap(List::stream)
                .anyMatch(cell -> cell.contains("~"));
        final boolean hasPercentiles =
                headings.contains("p50") || headings.contains("p99") || headings.contains(RAW_P99);
        final Set<String> legend = new LinkedHashSet<>();
        legend.add(Document.joined(
                " ",
                isFull
                        ? "Times and rates are geometric means over forks; range: lowest to highest fork."
                        : "Values are geometric means over forks.",
                perMessage.isEmpty() ? "" : perMessage + ": client/server.",
                run.hasManifest() && hasPercentiles ? Basis.LEGEND : "",
                headings.contains(CORRECTED_P99) ? "A corrected value is a range if its two bounds disagree." : "",
                isUncertain ? "~: uncertain, because " + WHY_UNCERTAIN : ""));
        if (isFull) {
            evaluation
                    .scenarios()
                    .forEach(scenario -> legend.add(scenario.suite().legend()));
            legend.add(ComparisonTable.verdictLegend(evaluation.comparisons()));
        }
        return List.copyOf(legend);
    }
}
