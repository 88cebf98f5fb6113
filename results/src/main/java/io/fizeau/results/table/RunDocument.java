package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.diagnosis.HostStalls;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.document.ShellCommand;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.suite.SuiteTotal;
import io.fizeau.results.validity.RowNote;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text form of a run. By default it has a table per suite, and only the notes that change what a reader concludes. The
 * full form adds a summary, all columns, the statistics and the method. Not thread-safe.
 */
final class RunDocument {
    /** The meaning of {@code ~}, for the legend of every table. */
    static final String UNCERTAINTY_LEGEND =
            "host stalls can explain it, fewer than ten samples or episodes lie beyond the percentile (raise --duration), schedule lag is high, or it is beyond p99 and time-sliced.";

    /** The fraction of time from which host stalls get a note. They are a few percent on most virtual machines. */
    private static final double NOTABLE_STALLED_FRACTION = 0.10;

    private static final int MAX_COMBINATIONS = 4;

    private final RunEvaluation evaluation;
    private final Run run;

    private final List<SkippedTransport> skippedTransports;

    private final Footnotes footnotes = new Footnotes();

    RunDocument(final RunEvaluation evaluation, final List<SkippedTransport> skippedTransports) {

        this.evaluation = evaluation;

        this.skippedTransports = skippedTransports;

        run = evaluation.run();
    }

    Document abridged() {
        final RunHeader header = new RunHeader(run);
        final List<LabeledText> headerLines = new ArrayList<>(TuningAnswers.of(evaluation));
        headerLines.addAll(variants());
        LabeledText.of("path", List.of(header.path())).forEach(headerLines::add);
        final List<DocumentTable> tables = new ArrayList<>(EffectTables.tables(evaluation, true));
        for (final List<Scenario> scenarios : scenariosByTable(evaluation)) {
            final OutcomeTable table = new OutcomeTable(evaluation, scenarios);
            LabeledText.of("", table.headlines()).forEach(headerLines::add);
            tables.add(table.table(Document.NARROW_WIDTH));
            tables.addAll(table.furtherTables());
        }
        StepTable.of(evaluation).ifPresent(tables::add);
        sizeClasses().ifPresent(tables::add);
        final ProfileTables profileTables = new ProfileTables(evaluation, false);
        final List<LabeledText> notes = new ArrayList<>(totals());
        notes.addAll(DiagnosisText.abridgedLines(evaluation));
        rowNotes().forEach(notes::add);
        LabeledText.of("note", new CoreToCoreText(evaluation).briefChanges()).forEach(notes::add);
        LabeledText.of("note", missingVerdicts()).forEach(notes::add);
        if (header.stalledFraction() >= NOTABLE_STALLED_FRACTION
                && leadComparisons().noneMatch(comparison -> comparison.verdict() == Verdict.HOST_STALLS)
                && run.rows().stream().anyMatch(HostStalls::canExplain)) {
            notes.add(new LabeledText(
                    "note",
                    "The host stalled this run for " + NumberFormats.percent(header.stalledFraction())
                            + " of the time, which inflates tail latency and lowers throughput."));
        }
        if (hasUncertainValue(tables)) {
            notes.add(new LabeledText(
                    "note", Phrases.joinNonEmpty(": ", "~ marks an uncertain value", uncertainties()) + '.'));
        }

        if (JvmSummary.variantsDiffer(run)) {
            notes.addAll(JvmSummary.of(run));
        }
        LabeledText.of("network", List.of(header.network())).forEach(notes::add);
        notes.addAll(sharedNotes(profileTables));
        notes.add(details(run));
        tables.addAll(profileTables.tables());
        return new Document(Document.NARROW_WIDTH, header.headline(), headerLines, tables, List.of(), notes);
    }

    /**
     * Returns the form with all columns, which is also the default of a JMH file.
     *
     * @param isFull whether it has all effects and secondary results.
     */
    Document detailed(final boolean isFull) {
        final RunHeader header = new RunHeader(run);
        final List<LabeledText> headerLines = new ArrayList<>(TuningAnswers.of(evaluation));
        headerLines.addAll(variants());
        headerLines.addAll(JvmSummary.of(run));
        final List<LabeledText> footerLines = new ArrayList<>(totals());
        // These can have a line for each row, which would push the effects off the first screen.
        JvmSummary.ownSettings(run).forEach((isFull ? headerLines : footerLines)::add);
        headerLines.addAll(header.lines());
        LabeledText.of("caches", List.of(new CoreToCoreText(evaluation).latency()))
                .forEach(headerLines::add);
        final List<DocumentTable> tables = new ArrayList<>(EffectTables.tables(evaluation, !isFull));
        for (final List<Scenario> scenarios : scenariosBySuite(evaluation)) {
            if (!run.listsScores()
                    || scenarios.getFirst().members().getFirst().row().suite().isPresent()) {
                tables.add(new DocumentTable(new SuiteTable(evaluation, scenarios).grid(footnotes)));
                tables.addAll(new OutcomeTable(evaluation, scenarios).furtherTables());
            }
        }
        if (run.listsScores()
                || (run.manifest().isJarRun()
                        && run.rows().stream()
                                .flatMap(row -> Stream.concat(RowMetrics.ofBenchmark(row), RowMetrics.ofProfilers(row)))
                                .anyMatch(metric -> !metric.equals(Metrics.JVM_ALLOCATION)))) {
            tables.addAll(new ScoreTables(evaluation, isFull, this::validity).tables());
        }
        StepTable.of(evaluation).ifPresent(tables::add);
        sizeClasses().ifPresent(tables::add);
        tables.addAll(DiagnosisText.costTables(evaluation));
        testedComparisons().ifPresent(tables::add);
        final ProfileTables profileTables = new ProfileTables(evaluation, true);
        LabeledText.of("method", List.of(MethodSummary.describeMethod(run))).forEach(footerLines::add);
        LabeledText.of("guarantee", run.sendsRequests() ? List.of() : guarantees())
                .forEach(footerLines::add);
        footerLines.addAll(TransportSettings.drivers(evaluation));
        LabeledText.of("note", new CoreToCoreText(evaluation).changes()).forEach(footerLines::add);
        DerivedSettings.lines(run).forEach(footerLines::add);
        footerLines.addAll(sharedNotes(profileTables));
        LabeledText.of("legend", legend(tables)).forEach(footerLines::add);
        footerLines.add(new LabeledText("run", run.location().toString()));
        tables.addAll(profileTables.tables());
        return new Document(Document.NARROW_WIDTH, header.title(), headerLines, tables, footnotes.lines(), footerLines);
    }

    private String validity(final Validity validity) {
        return (SuiteTable.invalidity(validity)
                        + footnotes.references(
                                Stream.concat(validity.reasons().stream(), validity.warnings().stream())))
                .strip();
    }

    /** Returns the last line of the default output. */
    static LabeledText details(final Run run) {
        return new LabeledText(
                "details",
                ShellCommand.fizeau(
                        "show", ShortNames.fromWorkingDirectory(run.location()).toString(), "--full"));
    }

    static Collection<List<Scenario>> scenariosBySuite(final RunEvaluation evaluation) {
        return evaluation.scenarios().stream()
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns the scenarios of each default table. A tuning has only its best rows, and its screening only until the confirmation begins. */
    static List<List<Scenario>> scenariosByTable(final RunEvaluation evaluation) {
        return scenariosBySuite(evaluation).stream()
                .map(suite -> {
                    final boolean isConfirmed = !suite.stream().allMatch(RunDocument::isScreening);
                    return suite.stream()
                            .filter(scenario -> !isConfirmed || !isScreening(scenario))
                            .map(scenario -> bestOf(evaluation, scenario))
                            .toList();
                })
                .toList();
    }

    static boolean isScreening(final Scenario scenario) {
        return TuningStage.SCREENING.includes(scenario.key().params());
    }

    /** Returns a scenario with only the best combinations of each tuned spec, and all its other rows. */
    static Scenario bestOf(final RunEvaluation evaluation, final Scenario scenario) {
        if (!evaluation.run().isTuning()) {
            return scenario;
        }
        final Metric metric = evaluation.leadMetric(scenario);
        final double sign = metric.better() == MetricDirection.HIGHER ? -1 : 1;
        final Map<String, Integer> counts = new HashMap<>();
        final Set<RowKey> omitted = new HashSet<>();
        for (final ScenarioMember member : scenario.members().stream()
                .sorted(Comparator.comparing((ScenarioMember each) ->
                                !evaluation.validity(each).isValid())
                        .thenComparingDouble(
                                each -> sign * evaluation.value(each, metric).value()))
                .toList()) {
            final String baseline = evaluation.run().tunedFrom(member.key());
            if (!baseline.isEmpty() && counts.merge(baseline, 1, Integer::sum) > MAX_COMBINATIONS) {
                omitted.add(member.key());
            }
        }
        if (!isScreening(scenario)) {
            ParameterGrid.allOf(evaluation).forEach(grid -> grid.center().ifPresent(omitted::remove));
        }
        final List<ScenarioMember> rows = scenario.members().stream()
                .filter(member -> !omitted.contains(member.key()))
                .toList();
        final Map<String, String> labels = new LinkedHashMap<>(scenario.labels());
        if (!omitted.isEmpty()) {
            labels.merge(
                    TuningStage.PARAMETER,
                    ": " + rows.size() + " of " + scenario.members().size(),
                    String::concat);
        }
        return new Scenario(scenario.suite(), scenario.key(), labels, scenario.comparedParameter(), rows);
    }

    private List<LabeledText> variants() {
        return Stream.concat(
                        Stream.concat(
                                VariantSummary.labels(run.manifest()),
                                LabeledText.of("variants", VariantSummary.differences(run.manifest()))),
                        LabeledText.of(
                                "loaded",
                                VariantSummary.libraries(
                                        run,
                                        key -> Phrases.joinNonEmpty(
                                                " ", run.transportName(key.transport()), key.simpleName()))))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private List<LabeledText> sharedNotes(final ProfileTables profileTables) {
        final List<LabeledText> lines = new ArrayList<>();
        LabeledText.of("note", List.of(new RunHeader(run).sharedKernel())).forEach(lines::add);
        LabeledText.of("note", VariantSummary.warnings(run.manifest())).forEach(lines::add);
        LabeledText.of("note", DerivedSettings.identicalRows(evaluation)).forEach(lines::add);

        LabeledText.of("replay", replayCoverage()).forEach(lines::add);
        lines.addAll(LabeledText.byReason(
                "skipped", skippedTransports.stream().map(skipped -> Map.entry(skipped.spec(), skipped.reason()))));
        lines.addAll(TransportSettings.notes(evaluation));
        lines.addAll(profileTables.footer());
        LabeledText.of("errors", run.problems()).forEach(lines::add);
        return lines;
    }

    private Stream<MetricComparison> leadComparisons() {
        return members()
                .flatMap(member ->
                        evaluation
                                .comparison(member, evaluation.leadMetric(evaluation.scenario(member.key())))
                                .stream());
    }

    /** Returns a sentence for each reason why the tables have no verdict. */
    private List<String> missingVerdicts() {
        return leadComparisons()
                .filter(comparison -> comparison.verdict().hasRemedy())
                .map(comparison ->
                        "No verdict on " + comparison.metric().label() + ", because " + comparison.explanation() + '.')
                .distinct()
                .toList();
    }

    /** Returns the reasons for the marks in the default tables. */
    private String uncertainties() {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> SuiteTable.columns(evaluation, List.of(scenario), false).stream()
                        .flatMap(column -> column.metrics().stream())
                        .flatMap(metric -> scenario.members().stream().map(member -> evaluation.value(member, metric))))
                .filter(MetricValue::isUncertain)
                .map(MetricValue::uncertainty)
                .sorted()
                .distinct()
                .map(Uncertainty::explanation)
                .collect(Collectors.joining(", or "));
    }

    private static boolean hasUncertainValue(final List<DocumentTable> tables) {
        return tables.stream()
                .flatMap(table -> table.grid().rows().stream())
                .flatMap(List::stream)
                .anyMatch(cell -> cell.contains("~"));
    }

    private Optional<DocumentTable> sizeClasses() {
        final SizeClassTable table = new SizeClassTable();
        for (final Scenario scenario : evaluation.scenarios()) {
            table.add(
                    scenario.fullTitle(),
                    scenario.members().stream()
                            .map(member -> new SizeClassTable.NamedRow(
                                    member.name(),
                                    member.row(),
                                    evaluation.validity(member).isValid()))
                            .toList());
        }
        return table.table();
    }

    /** Returns a sentence for each scenario that replays a trace: its speed, and how much of it a fork measured. */
    private List<String> replayCoverage() {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream()
                        .filter(member -> evaluation
                                .value(member, Metrics.REPLAY_FRACTION)
                                .isPresent())
                        .limit(1))
                .map(member -> {
                    final double fraction =
                            evaluation.value(member, Metrics.REPLAY_FRACTION).value();
                    return "At speed "
                            + evaluation.value(member, Metrics.REPLAY_SPEED).text() + ", an iteration replayed "
                            + (fraction > 1
                                    ? "the trace " + NumberFormats.significant(fraction) + " times."
                                    : NumberFormats.percent(fraction) + " of the trace.");
                })
                .distinct()
                .toList();
    }

    /** Returns the totals of the suites, unless a violation contradicts them. */
    private List<LabeledText> totals() {
        if (run.manifest().forks().stream().anyMatch(ForkEntry::hasViolation)) {
            return List.of();
        }
        final Map<SuiteTotal, Double> sums = new LinkedHashMap<>();
        for (final Row row : run.rows()) {
            for (final SuiteTotal total :
                    row.suite().map(SuiteDescriptor::totals).orElse(List.of())) {
                for (final ForkResult fork : row.successfulForks()) {
                    sums.merge(total, ForkMetrics.count(fork, total.metric().id()), Double::sum);
                }
            }
        }
        final List<LabeledText> lines = new ArrayList<>();
        sums.forEach((total, sum) -> {
            if (sum > 0) {
                lines.add(new LabeledText(total.label(), total.sentence().replace("{}", NumberFormats.count(sum))));
            }
        });
        return lines;
    }

    private Optional<DocumentTable> testedComparisons() {
        final List<MetricComparison> comparisons = evaluation.comparisons();
        return comparisons.stream().noneMatch(comparison -> comparison.verdict().isTested())
                ? Optional.empty()
                : Optional.of(new DocumentTable(
                        "",
                        ComparisonTable.of(comparisons, comparison -> evaluation.fullName(comparison.row()), footnotes),
                        List.of(new LabeledText("legend", ComparisonTable.LEGEND))));
    }

    private Stream<ScenarioMember> members() {
        return evaluation.scenarios().stream().flatMap(scenario -> scenario.members().stream());
    }

    private String rowNames(final List<ScenarioMember> rows) {
        if (rows.size() > 2 && rows.size() == members().count()) {
            return "all rows";
        }
        return rows.stream()
                .collect(Collectors.groupingBy(
                        member -> member.row()
                                .suite()
                                .map(suite -> " (" + suite.label() + ')')
                                .orElse(""),
                        LinkedHashMap::new,
                        Collectors.mapping(ScenarioMember::name, Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(suite -> (run.isTuning() && suite.getValue().size() > 2
                                ? suite.getValue().size() + " rows"
                                : String.join(", ", suite.getValue()))
                        + suite.getKey())
                .collect(Collectors.joining("; "));
    }

    private Stream<LabeledText> rowNotes() {
        return RowNote.rank(members().toList(), evaluation::validity).stream()
                .map(note -> note.line(note.finding().invalidates() ? this::fullNames : this::rowNames));
    }

    private String fullNames(final List<ScenarioMember> rows) {
        return rows.stream()
                .map(member -> evaluation.scenarios().size() == 1 ? member.name() : evaluation.fullName(member.key()))
                .collect(Collectors.joining(", "));
    }

    /** Returns the guarantees that all transports share, then those that only some give. */
    private List<String> guarantees() {
        final Map<String, List<String>> byTransport = new LinkedHashMap<>();
        members()
                .forEach(member -> run.transport(member.key())
                        .ifPresent((ManifestTransport transport) ->
                                byTransport.putIfAbsent(transport.spec(), transport.guarantees())));
        final Set<String> allGuarantees = new LinkedHashSet<>();
        byTransport.values().forEach(allGuarantees::addAll);
        final Map<String, String> partialGuarantees = new TreeMap<>();
        final List<String> commonGuarantees = new ArrayList<>();
        for (final String guarantee : allGuarantees) {
            final List<String> transports = byTransport.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(guarantee))
                    .map(Map.Entry::getKey)
                    .toList();
            if (transports.size() == byTransport.size()) {
                commonGuarantees.add(guarantee);
            } else {
                partialGuarantees.merge(String.join(", ", transports), guarantee, (a, b) -> a + ", " + b);
            }
        }
        return List.of(
                commonGuarantees.isEmpty()
                        ? ""
                        : (byTransport.size() == 1 ? "" : "all: ") + String.join(", ", commonGuarantees),
                partialGuarantees.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue())
                        .collect(Collectors.joining("; ")));
    }

    /** Returns the explanations that the given tables need. */
    private List<String> legend(final List<DocumentTable> tables) {
        final Set<String> headings = tables.stream()
                .flatMap(documentTable -> documentTable.grid().columns().stream())
                .map(GridColumn::heading)
                .collect(Collectors.toSet());
        final String perMessageHeadings = Stream.of(SuiteColumn.CPU, SuiteColumn.ALLOCATION)
                .map(SuiteColumn::heading)
                .filter(headings::contains)
                .collect(Collectors.joining(", "));
        final Set<String> legend = new LinkedHashSet<>();
        legend.add(Phrases.joinNonEmpty(
                " ",
                "Times and rates are geometric means over forks, and from p90 on, percentiles of all samples; range: lowest to highest fork.",
                perMessageHeadings.isEmpty() ? "" : perMessageHeadings + ": client/server.",
                headings.contains(CpuColumn.SHARE_HEADING)
                        ? "CPU: client/server, as a share of one CPU, because a thread mostly spins idle."
                        : "",
                hasUncertainValue(tables) ? "~: uncertain, because " + UNCERTAINTY_LEGEND : ""));
        evaluation.scenarios().forEach(scenario -> legend.add(scenario.suite().legend()));
        if (!run.sendsRequests()
                && evaluation.scenarios().stream()
                        .anyMatch(scenario -> scenario.suite().diagnosed())) {
            legend.add(DiagnosisText.LEGEND);
        }
        legend.add(ComparisonTable.verdictLegend(evaluation.comparisons()));
        return List.copyOf(legend);
    }
}
