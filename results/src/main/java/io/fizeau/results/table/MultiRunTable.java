package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.AlignedTable.Line;
import io.fizeau.results.table.AlignedTable.Section;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The comparison of several runs as text, CSV and JSON. CSV and JSON have one record per comparison, whose {@code kind} is {@code
 * within} for a row and its baseline in one run, and {@code between} for one row in two sides. Immutable.
 */
public final class MultiRunTable implements CommandOutput {
    private static final List<String> COLUMNS = List.of(("kind,side,run,suite,scenario,row,baseline,baseline_run,"
                    + "benchmark,variant,transport,message_bytes,rate,impair,params,metric,metric_label,lead,"
                    + "unit,better,value,min,max,baseline_value,baseline_min,baseline_max,ratio,ratio_low,"
                    + "ratio_high,confidence,interval,pairs,p,threshold,detectable,verdict,rank_p,cliffs_delta,n_base,n_candidate,design,"
                    + "value_text,baseline_text,outcome,notes,benchmark_full")
            .split(",", -1));

    private final MultiRunEvaluation evaluation;
    private final List<AlignedTable> tables;
    private final Map<RowKey, List<Position>> positions = new HashMap<>();

    /** Where the tables have a row. */
    record Position(Section section, Line line) {
        /** Returns the name of the row together with its scenario. */
        String fullName() {
            return line.name() + (section.title().isEmpty() ? "" : " (" + section.title() + ')');
        }
    }

    /** Aligns the rows of the runs. */
    public MultiRunTable(final MultiRunEvaluation evaluation) {
        this.evaluation = evaluation;
        tables = RowAligner.align(evaluation);
        positions(tables)
                .forEach(position -> positions
                        .computeIfAbsent(position.line().key(), key -> new ArrayList<>())
                        .add(position));
    }

    /** Returns the comparisons that the tables show. */
    public MultiRunEvaluation evaluation() {
        return evaluation;
    }

    /** Returns the tables. Every row of every run is in exactly one cell. */
    public List<AlignedTable> tables() {
        return tables;
    }

    static List<Position> positions(final List<AlignedTable> tables) {
        return tables.stream()
                .flatMap(table -> table.sections().stream())
                .flatMap(section -> section.lines().stream().map(line -> new Position(section, line)))
                .toList();
    }

    /** Returns the row of a comparison between sides. A key has several rows if it was measured in several JMH modes. */
    Position position(final MetricComparison comparison) {
        final List<Position> candidates = Objects.requireNonNull(positions.get(comparison.baseline()));
        return candidates.stream()
                .filter(position -> isLead(position, comparison.metric()))
                .findFirst()
                .orElse(candidates.get(0));
    }

    static boolean isLead(final Position position, final Metric metric) {
        return position.section().metric().id().equals(metric.id());
    }

    @Override
    public Document document(final boolean isAbridged) {
        return new MultiRunDocument(this, isAbridged).document();
    }

    @Override
    public Fields data() {
        final List<Fields> differences = new ArrayList<>();
        for (final RunComparison sides : evaluation.sideComparisons()) {
            sides.differences()
                    .forEach(difference -> differences.add(new Fields()
                            .with("side", sides.candidate().label())
                            .with("field", difference.field())
                            .with("base", difference.base())
                            .with("candidate", difference.candidate())));
        }
        return new Fields()
                .with("schema", "fizeau.comparison/3")
                .with(
                        "runs",
                        evaluation.runs().stream()
                                .map(run -> new Fields()
                                        .with("name", run.name())
                                        .with("side", run.side())
                                        .with("location", run.run().location()))
                                .toList())
                .with("gate", evaluation.gate().outcome())
                .with("records", records().records())
                .with("differences", differences)
                .with("notCompared", evaluation.refusals())
                .with("problems", evaluation.errors());
    }

    @Override
    public CsvRecords records() {
        final List<Fields> records = new ArrayList<>();
        for (final Position position : positions(tables)) {
            position.line().cells().forEach(cell -> records.addAll(withinRecords(position, cell)));
        }
        final List<Position> maxRates = positions(tables.stream()
                .filter(table -> table.kind() == AlignedTable.Kind.MAX_RATES)
                .toList());
        for (final RunComparison sides : evaluation.sideComparisons()) {
            for (final Position position : sides.comparisons().isEmpty() ? List.<Position>of() : maxRates) {
                records.add(maxRateRecord(position, sides).with(betweenFields(sides)));
            }
            for (final MetricComparison comparison : sides.comparisons()) {
                records.add(record(position(comparison), comparison).with(betweenFields(sides)));
            }
        }
        return new CsvRecords(COLUMNS, records);
    }

    /** Returns a record for the lead metric, and one for each other metric that the run compared. */
    private static List<Fields> withinRecords(final Position position, final Cell cell) {
        final List<Fields> records = new ArrayList<>();
        records.add(cell.paired()
                .map(comparison -> record(position, comparison))
                .orElseGet(() -> unpairedRecord(position, cell, cell.value())));
        cell.member().filter(member -> !cell.baseline().isEmpty()).stream()
                .flatMap(member -> cell.run().evaluation().comparisons(member).stream())
                .filter(comparison -> !isLead(position, comparison.metric()))
                .forEach(comparison -> records.add(record(position, comparison)));
        cell.member()
                .filter(member -> cell.isBaseline())
                .ifPresent(member -> records.addAll(baselineRecords(position, cell, member)));
        records.forEach(record -> record.with("kind", "within")
                .with("side", cell.run().side())
                .with("run", cell.run().name())
                .with("baseline", cell.baseline())
                .with(
                        "baseline_run",
                        cell.baseline().isEmpty() ? "" : cell.run().name()));
        return records;
    }

    /** Returns the baseline's own records for the selected metrics that do not lead. */
    private static List<Fields> baselineRecords(final Position position, final Cell cell, final ScenarioMember member) {
        final RunEvaluation evaluation = cell.run().evaluation();
        return evaluation.checks().selectedMetrics().stream()
                .flatMap(id -> RowMetrics.find(member.row(), id).stream())
                .map(RowMetric::metric)
                .filter(metric -> !isLead(position, metric)
                        && evaluation.comparison(member, metric).isEmpty())
                .map(metric -> unpairedRecord(position, cell, evaluation.value(member, metric)))
                .toList();
    }

    private static Fields unpairedRecord(final Position position, final Cell cell, final MetricValue value) {
        final boolean isValid = cell.validity().isValid();
        return record(position, position.line().key(), value)
                .with("verdict", !isValid ? Verdict.INVALID.name() : cell.isBaseline() ? "BASELINE" : "")
                .with("outcome", !isValid ? Verdict.INVALID.label() : cell.isBaseline() ? "baseline" : "")
                .with("notes", cell.validity().reasons());
    }

    private Fields betweenFields(final RunComparison sides) {
        return new Fields()
                .with("kind", "between")
                .with("side", sides.candidate().label())
                .with("run", runNames(sides.candidate()))
                .with("baseline", sides.base().label())
                .with("baseline_run", runNames(sides.base()));
    }

    private String runNames(final ComparisonSide side) {
        return String.join(
                "; ", evaluation.runs(side).stream().map(NamedRun::name).toList());
    }

    private static Fields maxRateRecord(final Position position, final RunComparison sides) {
        final MetricValue base = maxRate(position, sides.base());
        final MetricValue value = maxRate(position, sides.candidate());
        final double ratio = value.isLowerBound() || base.isLowerBound() ? Double.NaN : value.value() / base.value();
        return record(position, position.line().key(), value)
                .with(baselineFields(base))
                .with("ratio", ratio)
                .with("verdict", (Double.isNaN(ratio) ? Verdict.NO_RATIO : Verdict.NOT_TESTED).name())
                .with(
                        "outcome",
                        Double.isNaN(ratio)
                                ? Verdict.NO_RATIO.label()
                                : OutcomeText.untestedChange(value.metric(), ratio));
    }

    /** Returns the geometric mean of the valid rates of a side. */
    private static MetricValue maxRate(final Position position, final ComparisonSide side) {
        final List<MetricValue> values = position.line().cells().stream()
                .filter(cell -> cell.run().side().equals(side.label())
                        && cell.validity().isValid())
                .map(Cell::value)
                .filter(value -> value.value() > 0)
                .toList();
        final MetricValue mean = MetricValue.of(
                position.section().metric(),
                values.stream().mapToDouble(MetricValue::value).toArray());
        final boolean isLowerBound = values.stream().anyMatch(MetricValue::isLowerBound);
        return new MetricValue(mean.metric(), mean.value(), mean.forks(), mean.uncertainty(), isLowerBound);
    }

    private static Fields record(final Position position, final MetricComparison comparison) {
        final RatioEstimate ratio = comparison.ratio();
        return record(position, comparison.row(), comparison.value())
                .with("better", comparison.metric().better().label())
                .with(baselineFields(comparison.baselineValue()))
                .with(comparison.columns())
                .with("rank_p", comparison.ranks().pValue())
                .with("cliffs_delta", comparison.ranks().cliffsDelta())
                .with("n_base", ratio.baseCount())
                .with("n_candidate", ratio.candidateCount())
                .with("design", comparison.design().name())
                .with("interval", comparison.intervalText().isEmpty() ? "" : comparison.intervalHeading())
                .with("outcome", comparison.outcomeText())
                .with("notes", comparison.notes());
    }

    /** Returns a record with all columns, of which only those of the row and its value are filled in. */
    private static Fields record(final Position position, final RowKey key, final MetricValue value) {
        final Metric metric = value.metric();
        final Fields fields = new Fields();
        COLUMNS.forEach(column -> fields.with(column, Double.NaN));
        return fields.with("suite", position.section().suite())
                .with("scenario", position.section().title())
                .with("row", position.line().name())
                .with(key.columns())
                .with("variant", key.variant())
                .with("metric", metric.id())
                .with("metric_label", metric.label())
                .with("lead", isLead(position, metric))
                .with("unit", metric.unit())
                .with("better", metric.better().label())
                .with("value", value.measuredValue())
                .with("min", value.forks().min())
                .with("max", value.forks().max())
                .with("value_text", value.text());
    }

    private static Fields baselineFields(final MetricValue value) {
        return new Fields()
                .with("baseline_value", value.measuredValue())
                .with("baseline_min", value.forks().min())
                .with("baseline_max", value.forks().max())
                .with("baseline_text", value.text());
    }
}
