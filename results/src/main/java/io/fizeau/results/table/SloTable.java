package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.validity.RowNote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The transports that meet the user's requirements, for each scenario that measures message latency. Immutable. */
public final class SloTable implements CommandOutput {
    private static final String CSV_HEADER = "label,suite,loop,scenario,variant,transport,message_bytes,rate,impair,"
            + "params,metric,limit_ns,value_ns,min_ns,max_ns,forks,uncertain,lower_bound,verdict,reason,valid,findings,"
            + "reasons,warnings";

    /** The most rows and headings that fit on one screen below the summary. */
    private static final int MAX_ABRIDGED_LINES = 20;

    private final RunEvaluation evaluation;
    private final List<SloLimit> limits;
    private final List<String> needs;
    private final Map<Scenario, List<CheckedRow>> rowsByScenario = new LinkedHashMap<>();

    private record CheckedRow(ScenarioMember member, SloCheck check) {}

    /**
     * Checks the rows of a run.
     *
     * @param needs the labels of the required guarantees.
     * @throws ResultsException if no row measures one of the limits, or no transport declares one of the guarantees.
     */
    public SloTable(final RunEvaluation evaluation, final List<SloLimit> limits, final List<String> needs) {
        this.evaluation = evaluation;
        this.limits = List.copyOf(limits);
        this.needs = needs.stream().distinct().toList();
        for (final Scenario scenario : evaluation.scenarios()) {
            if (scenario.suite().messageLatency() || evaluation.run().sendsRequests()) {
                final List<CheckedRow> rows = new ArrayList<>();
                for (final ScenarioMember member : scenario.members()) {
                    rows.add(new CheckedRow(member, SloCheck.of(evaluation, member, this.limits, this.needs)));
                }
                rowsByScenario.put(scenario, rows);
            }
        }
        requireMeasuredLimits();
        requireDeclaredGuarantees();
    }

    private void requireMeasuredLimits() {
        for (final SloLimit limit : limits) {
            if (allRows()
                    .allMatch(row -> !row.member.row().successfulForks().isEmpty()
                            && RowMetrics.find(row.member.row(), limit.name()).isEmpty())) {
                throw new ResultsException(
                        "--slo " + limit.text() + " cannot be checked: it applies to the latency of messages"
                                + " in suites such as openloop, roundtrip and losses, and no such row of this run has a "
                                + limit.name());
            }
        }
    }

    private void requireDeclaredGuarantees() {
        final Set<String> declared = new TreeSet<>();
        allRows()
                .flatMap(row -> evaluation.run().transport(row.member.key()).stream())
                .forEach(transport -> declared.addAll(transport.guarantees()));
        for (final String guarantee : needs) {
            if (!declared.contains(guarantee)) {
                throw new ResultsException("--needs " + guarantee + " is not a guarantee of any transport in this run;"
                        + " they have: " + (declared.isEmpty() ? "none" : String.join(", ", declared)));
            }
        }
    }

    /** Returns MEETS if every scenario has a row that meets the requirements, and FAILS if all rows of one fail. */
    public SloVerdict verdict() {
        SloVerdict verdict = SloVerdict.MEETS;
        for (final List<CheckedRow> rows : rowsByScenario.values()) {
            if (filter(rows, SloVerdict.FAILS).count() == rows.size()) {
                return SloVerdict.FAILS;
            }
            if (filter(rows, SloVerdict.MEETS).findAny().isEmpty()) {
                verdict = SloVerdict.UNDECIDED;
            }
        }
        return verdict;
    }

    @Override
    public Document document(final boolean isAbridged) {
        final boolean hasTable =
                !isAbridged || rowsByScenario.size() + allRows().count() <= MAX_ABRIDGED_LINES;
        final List<LabeledText> header = new ArrayList<>();
        header.add(new LabeledText("required", requirements(limits, needs)));
        LabeledText.of(Document.SUMMARY_LABEL, summary(!hasTable)).forEach(header::add);
        return new Document(
                Document.NARROW_WIDTH,
                new RunHeader(evaluation.run()).title(),
                header,
                hasTable ? List.of(new DocumentTable(grid())) : List.of(),
                List.of(),
                footer(hasTable));
    }

    static String requirements(final List<SloLimit> limits, final List<String> needs) {
        final List<String> parts = new ArrayList<>();
        limits.forEach(limit -> parts.add(limit.name() + " <= " + NumberFormats.duration((double) limit.limitNs())));
        parts.addAll(needs);
        return String.join(", ", parts);
    }

    /** Returns one line per scenario. It names the rows by verdict, with reasons if no table gives them. */
    private List<String> summary(final boolean hasReasons) {
        final List<String> lines = new ArrayList<>();
        rowsByScenario.forEach((scenario, rows) -> {
            final List<String> parts = new ArrayList<>();
            for (final SloVerdict verdict : List.of(SloVerdict.MEETS, SloVerdict.FAILS, SloVerdict.UNDECIDED)) {
                final List<CheckedRow> group = filter(rows, verdict).toList();
                final String phrase = switch (verdict) {
                    case MEETS -> "met by ";
                    case FAILS -> "missed by ";
                    case UNDECIDED -> "undecided for ";
                };
                if (!group.isEmpty()) {
                    parts.add(
                            phrase + (hasReasons && verdict != SloVerdict.MEETS ? namesByReason(group) : names(group)));
                }
            }
            lines.add(title(scenario) + ": " + String.join("; ", parts) + '.');
        });
        return lines;
    }

    private static String names(final List<CheckedRow> rows) {
        return rows.stream().map(row -> row.member.name()).collect(Collectors.joining(", "));
    }

    private static String namesByReason(final List<CheckedRow> rows) {
        final Map<String, String> names = new LinkedHashMap<>();
        rows.forEach(row -> names.merge(row.check.reason(), row.member.name(), (first, next) -> first + ", " + next));
        return names.entrySet().stream()
                .map(entry -> entry.getValue() + " (" + entry.getKey() + ')')
                .collect(Collectors.joining(", "));
    }

    private static String title(final Scenario scenario) {
        return scenario.fullTitle() + (isClosedLoop(scenario) ? ", no offered rate" : "");
    }

    private static boolean isClosedLoop(final Scenario scenario) {
        return scenario.suite().loop() == LoadModel.CLOSED;
    }

    private Grid grid() {
        final List<GridColumn> columns =
                new ArrayList<>(List.of(GridColumn.left(evaluation.run().sendsRequests() ? "server" : "transport")));
        for (final SloLimit limit : limits) {
            columns.addAll(List.of(GridColumn.right(limit.name()), GridColumn.leftJoined("range")));
        }
        columns.addAll(List.of(GridColumn.left("verdict"), GridColumn.left("reason")));
        final Grid grid = new Grid(columns.toArray(GridColumn[]::new));
        rowsByScenario.forEach((scenario, rows) -> {
            grid.addHeading(title(scenario));
            for (final CheckedRow row : rows) {
                final List<String> cells = new ArrayList<>(List.of(row.member.name()));
                for (final SloLimit limit : limits) {
                    final MetricValue value = value(row.member, limit);
                    cells.addAll(List.of(value.text(), value.rangeText()));
                }
                cells.addAll(List.of(row.check.verdict().label(), row.check.reason()));
                grid.add(cells);
            }
        });
        return grid;
    }

    private List<LabeledText> footer(final boolean hasTable) {
        final List<LabeledText> lines = new ArrayList<>();
        if (rowsByScenario.keySet().stream().anyMatch(SloTable::isClosedLoop)) {
            lines.add(new LabeledText(
                    "note",
                    "No offered rate: a closed loop waits for each response, so it does not measure latency under"
                            + " load (coordinated omission). Measure yours with --suites openloop --rates RATE."));
        }
        final Set<String> otherSuites = new LinkedHashSet<>();
        evaluation.scenarios().stream()
                .filter(scenario -> !rowsByScenario.containsKey(scenario))
                .forEach(scenario -> otherSuites.add(scenario.suite().title()));
        if (!otherSuites.isEmpty()) {
            lines.add(new LabeledText("skipped", String.join("; ", otherSuites) + ": no per-message latency"));
        }
        lines.addAll(LabeledText.byReason(
                "skipped",
                new RunTable(evaluation)
                        .skipped().stream().map(transport -> Map.entry(transport.spec(), transport.reason()))));
        for (final RowNote<CheckedRow> note : RowNote.rank(
                allRows().toList(), row -> evaluation.validity(row.member).ofVerdict(row.check.hasFailure()))) {
            lines.add(note.line(rows ->
                    rows.stream().map(row -> row.member.name()).distinct().collect(Collectors.joining(", "))));
        }
        lines.add(
                hasTable
                        ? new LabeledText(
                                "legend",
                                "range: over the forks. A tail is judged by its 95% confidence interval. ~: uncertain.")
                        : new LabeledText("more", "--full prints the latencies."));
        return lines;
    }

    @Override
    public Fields data() {
        final Run run = evaluation.run();
        return new Fields()
                .with("schema", "fizeau.slo/1")
                .with("run", run.location())
                .with("label", run.manifest().label())
                .with("slo", limits.stream().map(SloLimit::text).toList())
                .with("needs", needs)
                .with("verdict", verdict())
                .with("summary", summary(true))
                .with("records", records().records());
    }

    /** Returns one record per row and limit. The verdict is that of the row. */
    @Override
    public CsvRecords records() {
        final List<Fields> records = new ArrayList<>();
        rowsByScenario.forEach((scenario, rows) -> {
            for (final CheckedRow row : rows) {
                limits.forEach(limit -> records.add(record(scenario, row, limit)));
            }
        });
        return new CsvRecords(CSV_HEADER, records);
    }

    /** A limit applies in every state of the host. */
    private MetricValue value(final ScenarioMember member, final SloLimit limit) {
        return member.row().state().isPresent()
                ? RowMetrics.value(member.row().pooled(), limit.metric())
                : evaluation.value(member, limit.metric());
    }

    private Fields record(final Scenario scenario, final CheckedRow row, final SloLimit limit) {
        final MetricValue value = value(row.member, limit);
        return new Fields()
                .with("label", evaluation.run().manifest().label())
                .with("suite", scenario.suite().label())
                .with("loop", scenario.suite().loop().name().toLowerCase(Locale.ROOT))
                .with("scenario", scenario.title())
                .with("variant", row.member.name())
                .with(row.member.key().columns())
                .with("metric", limit.name())
                .with("limit_ns", limit.limitNs())
                .with("value_ns", value.value())
                .with("min_ns", value.forks().min())
                .with("max_ns", value.forks().max())
                .with("forks", value.forks().count())
                .with("uncertain", value.isUncertain())
                .with("lower_bound", value.isLowerBound())
                .with("verdict", row.check.verdict())
                .with("reason", row.check.reason())
                .with(evaluation.validity(row.member).columns());
    }

    private Stream<CheckedRow> allRows() {
        return rowsByScenario.values().stream().flatMap(List::stream);
    }

    private static Stream<CheckedRow> filter(final List<CheckedRow> rows, final SloVerdict verdict) {
        return rows.stream().filter(row -> row.check.verdict() == verdict);
    }
}
