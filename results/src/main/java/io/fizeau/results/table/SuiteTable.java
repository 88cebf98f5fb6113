package io.fizeau.results.table;

import io.fizeau.results.compare.Comparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.Scenario.Member;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.MetricReaders;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.suite.Column;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of one suite: a heading for each scenario and a line for each row. Not thread-safe. */
final class SuiteTable {
    private static final double NS_PER_SECOND = 1e9;

    private final RunEvaluation evaluation;
    private final List<Scenario> scenarios;
    private final Suite suite;
    private final boolean isFull;
    private final List<Member> members;
    private final List<Grid.Column> headings = new ArrayList<>();
    private final List<Function<Member, String>> cells = new ArrayList<>();

    /**
     * Creates the table.
     *
     * @param isFull false for the first screen, which shows only the primary metrics and the CPU time.
     */
    SuiteTable(final RunEvaluation evaluation, final List<Scenario> scenarios, final boolean isFull) {
        this.evaluation = evaluation;
        this.scenarios = scenarios;
        this.isFull = isFull;
        suite = scenarios.get(0).suite();
        members =
                scenarios.stream().flatMap(scenario -> shown(scenario).stream()).toList();
    }

    Grid grid(final Footnotes footnotes) {
        headings.add(Grid.Column.left(suite.title().isEmpty() ? "benchmark" : suite.title()));
        cells.add(Member::name);
        if (members.stream().map(this::waitStrategy).distinct().count() > 1) {
            add(Grid.Column.left("wait"), this::waitStrategy);
        }
        columns().forEach(this::addMetrics);
        if (isFull && suite.defaultBaseline() == Suite.DefaultBaseline.WITHOUT_LAYERS) {
            add(Grid.Column.right("adds"), this::addedTime);
        }
        add(
                Grid.Column.right("ratio"),
                member -> lead(member).map(Comparison::ratioText).orElse(""));
        add(
                Grid.Column.leftJoined(evaluation.design().intervalHeading()),
                member -> lead(member)
                        .filter(found -> isFull || found.verdict().isTested())
                        .map(Comparison::intervalText)
                        .orElse(""));
        if (scenarios.stream().anyMatch(scenario -> scenario.baselines().size() > 1)) {
            add(
                    Grid.Column.left("to"),
                    member -> member.baseline()
                            .map(key -> scenario(member).member(key).name())
                            .orElse(""));
        }
        add(Grid.Column.left("verdict"), member -> verdict(evaluation, member));
        if (isFull && !evaluation.run().hasManifest()) {
            add(
                    Grid.Column.right("forks"),
                    member -> Integer.toString(member.row().okForks().size()));
        }
        if (isFull) {
            add(
                    Grid.Column.left("valid"),
                    member -> footnotes.validity(
                            evaluation.validity(member).reasons(),
                            evaluation.validity(member).warnings()));
        }
        if (headings.size() == 1) {
            // A grid takes a line with a single cell for a heading.
            headings.add(Grid.Column.left(""));
            cells.add(member -> Figures.NONE);
        }
        final Grid grid = new Grid(headings.toArray(Grid.Column[]::new));
        for (final Scenario scenario : scenarios) {
            final String heading = Document.joined("; ", scenario.title(), ratioHeading(scenario));
            if (!heading.isEmpty()) {
                grid.addHeading(heading);
            }
            shown(scenario)
                    .forEach(member -> grid.add(
                            cells.stream().map(cell -> cell.apply(member)).toList()));
        }
        return grid;
    }

    private List<Member> shown(final Scenario scenario) {
        return isFull ? scenario.members() : RunDocument.withoutFloors(scenario);
    }

    private String ratioHeading(final Scenario scenario) {
        final List<Member> baselines = scenario.baselines();
        return baselines.isEmpty()
                ? ""
                : "ratio of " + evaluation.leadMetric(scenario).label()
                        + (baselines.size() == 1 ? " to " + baselines.get(0).name() : "");
    }

    /** Adds a column unless all its cells are empty. */
    private void add(final Grid.Column heading, final Function<Member, String> cell) {
        if (members.stream().map(cell).anyMatch(text -> !text.isEmpty() && !text.equals(Figures.NONE))) {
            headings.add(heading);
            cells.add(cell);
        }
    }

    /** Returns the suite's columns, preceded by one for each primary or lead metric that they lack. */
    private List<Column> columns() {
        final List<Metric> important = Stream.concat(
                        suite.primaryMetrics().stream(), scenarios.stream().map(evaluation::leadMetric))
                .map(metric -> metric.id().equals(Metrics.CORRECTED_P99.id()) ? Metrics.P99 : metric)
                .toList();
        final Set<String> importantIds = important.stream().map(Metric::id).collect(Collectors.toSet());
        final List<Column> declared = isFull
                ? suite.columns()
                : Stream.concat(
                                suite.columns().stream()
                                        .filter(column -> column.metrics().size() == 1
                                                && importantIds.contains(
                                                        column.metrics().get(0).id())),
                                Stream.of(Column.CPU))
                        .toList();
        final Set<String> present = declared.stream()
                .flatMap(column -> column.metrics().stream())
                .map(Metric::id)
                .collect(Collectors.toSet());
        final List<Column> columns = new ArrayList<>();
        for (final Metric metric : important) {
            if (present.add(metric.id())) {
                columns.add(Column.of(metric));
            }
        }
        columns.addAll(declared);
        return columns;
    }

    private void addMetrics(final Column column) {
        final Metric first = column.metrics().get(0);
        final boolean hasCorrected =
                members.stream().anyMatch(member -> !correctedP99(member).equals(Figures.NONE));
        final boolean isTail = Stream.of(Metrics.P99, Metrics.P999, Metrics.MAX)
                .anyMatch(tail -> tail.id().equals(first.id()));
        add(
                Grid.Column.right((hasCorrected && isTail ? "raw " : "") + column.heading()),
                member -> text(member, column));
        if (isFull && first.id().equals(firstMeasuredPrimary().id())) {
            add(
                    Grid.Column.leftJoined("range"),
                    member -> evaluation.value(member, first).rangeText());
        }
        if (first.id().equals(Metrics.P99.id())) {
            add(Grid.Column.right(RunDocument.CORRECTED_P99), this::correctedP99);
        }
    }

    private Metric firstMeasuredPrimary() {
        return suite.primaryMetrics().stream()
                .filter(metric -> members.stream()
                        .anyMatch(member -> evaluation.value(member, metric).isPresent()))
                .findFirst()
                .orElse(suite.primaryMetrics().get(0));
    }

    private String text(final Member member, final Column column) {
        final List<MetricValue> values = column.metrics().stream()
                .map(metric -> evaluation.value(member, metric))
                .toList();
        if (values.stream().noneMatch(MetricValue::isPresent)) {
            return Figures.NONE;
        }
        final boolean isModel = column.metrics().contains(Metrics.MODEL_DELAY)
                || column.metrics().contains(Metrics.MODEL_GOODPUT);
        return values.stream().map(MetricValue::text).collect(Collectors.joining("/"))
                + (isModel ? ' ' + MetricReaders.modelName(member.row()) : "");
    }

    /** The first screen omits it for closed loops, where it is not compared and rarely differs from the raw p99. */
    private String correctedP99(final Member member) {
        final boolean isShown = isFull
                || OpenLoopMetrics.isOpenLoop(member.row())
                || evaluation.leadMetric(scenario(member)).id().equals(Metrics.CORRECTED_P99.id());
        return CorrectedLatency.ofGeometricMeans(member.row(), Metrics.P99.id())
                .filter(value -> isShown)
                .map(value -> (evaluation.value(member, Metrics.P99).isLowerBound() ? ">=" : "") + value.text())
                .orElse(Figures.NONE);
    }

    /** Returns the difference from the baseline as time per message, if the lead metric is a time or a rate. */
    private String addedTime(final Member member) {
        return lead(member)
                .filter(comparison -> comparison.quotient() > 0)
                .map(comparison -> {
                    final double value = comparison.value().value();
                    final double baseline = comparison.baselineValue().value();
                    return switch (comparison.metric().unit()) {
                        case "ns" -> Figures.duration(value - baseline);
                        case "1/s" -> Figures.duration(NS_PER_SECOND / value - NS_PER_SECOND / baseline);
                        default -> "";
                    };
                })
                .orElse("");
    }

    private String waitStrategy(final Member member) {
        return evaluation
                .run()
                .transport(member.key())
                .map(TransportEntry::regime)
                .orElse("");
    }

    private Scenario scenario(final Member member) {
        return evaluation.scenario(member.key());
    }

    private Optional<Comparison> lead(final Member member) {
        return evaluation.comparison(member, evaluation.leadMetric(scenario(member)));
    }

    /** Returns the verdict of the lead metric, followed by the other metrics that differ significantly in another way. */
    static String verdict(final RunEvaluation evaluation, final Member member) {
        final Scenario scenario = evaluation.scenario(member.key());
        if (!evaluation.validity(member).isValid()) {
            return "invalid: "
                    + evaluation.validity(member).firstReason().orElseThrow().label();
        }
        if (member.baseline().isEmpty()) {
            return scenario.baselines().contains(member) ? "baseline" : member.isFloor() ? "floor" : "";
        }
        final Optional<Comparison> lead = evaluation.comparison(member, evaluation.leadMetric(scenario));
        return Stream.concat(
                        lead.stream().map(comparison -> comparison.verdict().label()),
                        evaluation.comparisons(member).stream()
                                .filter(other -> other.verdict().isDifference()
                                        && lead.stream()
                                                .noneMatch(comparison -> comparison.verdict() == other.verdict()))
                                .map(other -> other.metric().label()
                                        + ' '
                                        + other.verdict().label()))
                .collect(Collectors.joining("; "));
    }
}
