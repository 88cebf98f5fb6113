package io.fizeau.results.report;

import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.JmhScore;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code score} charts of a jar or a JMH file: each metric by parameter. A chart has the benchmarks of one class, in one mode and
 * one unit. A numeric parameter is its x axis; without one, the chart is horizontal. Immutable.
 */
final class ScoreCharts {
    /** More lines than this, not counting variants, are split into several charts. */
    private static final int MAX_LINES = 8;

    /** The page omits the last metrics of a file whose charts would have more points. */
    private static final int MAX_POINTS = 4000;

    /** Stands for the benchmark's name among the parameters, whose names are not empty. */
    private static final String BENCHMARK = "";

    private final RunEvaluation evaluation;
    private final Palette palette;
    private final List<ScenarioMember> members;
    private final Map<String, String> benchmarkNames;
    private final Map<RowKey, List<Metric>> metrics = new HashMap<>();

    /**
     * The rows that share a chart of each metric.
     *
     * @param parameter the numeric parameter; empty for a horizontal chart.
     * @param named what else differs between the rows.
     */
    private record RowSet(String title, List<ScenarioMember> members, Optional<String> parameter, List<String> named) {}

    private ScoreCharts(final RunEvaluation evaluation, final Palette palette) {
        this.evaluation = evaluation;
        this.palette = palette;
        this.members = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> isCharted(evaluation, member.row()))
                .toList();
        this.benchmarkNames = ShortNames.ofBenchmarks(
                members.stream().map(ScenarioMember::key).toList());
        members.forEach(member -> metrics.put(member.key(), metrics(member.row())));
    }

    /** Returns whether a row has score charts, because no suite or no manifest says how to compare it. */
    static boolean isCharted(final RunEvaluation evaluation, final Row row) {
        return row.suite().isEmpty() || !evaluation.run().hasManifest();
    }

    static ChartSection of(final RunEvaluation evaluation, final Palette palette) {
        return new ScoreCharts(evaluation, palette).section();
    }

    private ChartSection section() {
        final int maxMetrics = maxMetrics();
        final List<ChartGroup> groups = new ArrayList<>();
        boolean omitsMetrics = false;
        for (final RowSet rows : rowSets()) {
            final List<Chart> charts = charts(rows);
            final int shown = Math.min(charts.size(), maxMetrics);
            groups.add(ChartGroup.of(ChartGroup.Display.CHOICE, charts.subList(0, shown)));
            groups.add(ChartGroup.of(ChartGroup.Display.OMITTED, charts.subList(shown, charts.size())));
            omitsMetrics |= shown < charts.size();
        }
        return new ChartSection(
                "scores",
                "Scores",
                omitsMetrics
                        ? "The page offers " + NumberFormats.pluralize(maxMetrics, "metric")
                                + " per chart. The export has all."
                        : "",
                groups);
    }

    /** Returns how many metrics of each row fit the page: at least two. */
    private int maxMetrics() {
        int count = 0;
        long pointCount = 0;
        while (pointCount <= MAX_POINTS && count < MAX_POINTS) {
            final int index = count++;
            pointCount += metrics.values().stream()
                    .filter(ofRow -> ofRow.size() > index)
                    .count();
        }
        return Math.max(2, count - 1);
    }

    /** Returns the primary metrics, the allocation, and then the other secondary results. */
    private static List<Metric> metrics(final Row row) {
        final Stream<RowMetric> secondary = row.suite().isPresent()
                ? Stream.empty()
                : RowMetrics.of(row).stream().filter(metric -> !Metrics.PERCENTILES.contains(metric.id()));
        return Stream.of(
                        RowMetrics.primary(row).stream(),
                        RowMetrics.find(row, Metrics.JVM_ALLOCATION.id()).stream(),
                        secondary)
                .flatMap(Function.identity())
                .map(RowMetric::metric)
                .distinct()
                .toList();
    }

    private List<RowSet> rowSets() {
        final List<RowSet> sets = new ArrayList<>();
        final List<ScenarioMember> singles = new ArrayList<>();
        for (final List<ScenarioMember> ofClass : group(
                members,
                member -> List.of(
                        RowKey.className(member.key().benchmark()), member.row().mode()))) {
            final List<ScenarioMember> categorical = new ArrayList<>();
            for (final List<ScenarioMember> rows : group(ofClass, ScoreCharts::declaredParameters)) {
                numericParameter(rows)
                        .ifPresentOrElse(
                                parameter -> split(rows, parameter, List.of(), sets), () -> categorical.addAll(rows));
            }
            if (withoutVariant(differing(categorical)).isEmpty()) {
                singles.addAll(categorical);
            } else {
                sets.add(new RowSet(
                        title(categorical, List.of()), categorical, Optional.empty(), differing(categorical)));
            }
        }
        // The classes with one benchmark each share a chart.
        for (final List<ScenarioMember> rows :
                group(singles, member -> member.row().mode())) {
            final List<String> named = Stream.of(BENCHMARK, Variant.PARAMETER)
                    .filter(differing(rows)::contains)
                    .toList();
            sets.add(new RowSet(title(rows, List.of()), rows, Optional.empty(), named));
        }
        return sets;
    }

    private static List<String> declaredParameters(final ScenarioMember member) {
        return member.key().params().keySet().stream()
                .filter(name -> !name.equals(JmhResult.THREADS))
                .toList();
    }

    /** Returns the numeric parameter with the most values, if any has several. */
    private Optional<String> numericParameter(final List<ScenarioMember> rows) {
        return withoutVariant(differing(rows)).stream()
                .filter(name -> !name.equals(BENCHMARK) && !JmhResult.isCondition(name))
                .filter(name -> positions(rows, name).size()
                        == group(rows, row -> value(row, name)).size())
                .max(Comparator.comparingInt(name -> positions(rows, name).size()));
    }

    private List<Double> positions(final List<ScenarioMember> rows, final String parameter) {
        return rows.stream()
                .map(row -> NumberParser.count(value(row, parameter)))
                .filter(Double::isFinite)
                .distinct()
                .sorted()
                .toList();
    }

    /** Moves parameters from the legend to the title, those with the fewest values first, until the lines are few enough. */
    private void split(
            final List<ScenarioMember> rows,
            final String parameter,
            final List<String> fixed,
            final List<RowSet> sets) {
        final List<String> named =
                differing(rows).stream().filter(name -> !name.equals(parameter)).toList();
        if (group(rows, row -> name(row, withoutVariant(named))).size() <= MAX_LINES) {
            sets.add(new RowSet(title(rows, fixed), rows, Optional.of(parameter), named));
            return;
        }
        final String moved = withoutVariant(named).stream()
                .min(Comparator.comparingInt(
                        name -> group(rows, row -> value(row, name)).size()))
                .orElseThrow();
        final Collection<List<ScenarioMember>> parts = group(rows, row -> value(row, moved));
        if (withoutVariant(named).size() > 1) {
            final List<String> moreFixed =
                    Stream.concat(fixed.stream(), Stream.of(moved)).toList();
            parts.forEach(part -> split(part, parameter, moreFixed, sets));
            return;
        }
        final List<List<ScenarioMember>> lines = List.copyOf(parts);
        final int chartCount = (lines.size() - 1) / MAX_LINES + 1;
        for (int i = 0; i < chartCount; i++) {
            final List<ScenarioMember> part =
                    lines.subList(i * lines.size() / chartCount, (i + 1) * lines.size() / chartCount).stream()
                            .flatMap(List::stream)
                            .toList();
            sets.add(new RowSet(title(rows, fixed) + ", part " + (i + 1), part, Optional.of(parameter), named));
        }
    }

    private String title(final List<ScenarioMember> rows, final List<String> fixed) {
        final ScenarioMember first = rows.get(0);
        final String benchmark = benchmarkName(first);
        return Phrases.joinNonEmpty(
                ", ",
                !differing(rows).contains(BENCHMARK) ? benchmark : isOneClass(rows) ? RowKey.className(benchmark) : "",
                name(
                        first,
                        fixed.stream().filter(name -> !name.equals(BENCHMARK)).toList()),
                first.row().mode().isEmpty() ? "" : "mode " + first.row().mode());
    }

    private List<Chart> charts(final RowSet rows) {
        final Map<List<String>, Map<ScenarioMember, Metric>> byMetric = new LinkedHashMap<>();
        for (final ScenarioMember member : rows.members()) {
            for (final Metric metric : metrics.getOrDefault(member.key(), List.of())) {
                byMetric.computeIfAbsent(List.of(metric.id(), metric.unit()), key -> new LinkedHashMap<>())
                        .put(member, metric);
            }
        }
        return byMetric.values().stream()
                .map(measured -> chart(
                        rows,
                        List.copyOf(measured.keySet()),
                        measured.values().iterator().next()))
                .toList();
    }

    private Chart chart(final RowSet rows, final List<ScenarioMember> measured, final Metric metric) {
        final boolean hasJmhErrors = !evaluation.run().hasManifest()
                && measured.stream()
                        .anyMatch(member -> Double.isFinite(
                                JmhScore.of(member.row(), metric).error()));
        final List<Double> positions =
                rows.parameter().map(name -> positions(rows.members(), name)).orElse(List.of());
        final ChartAxis x = new ChartAxis(
                rows.parameter().map(JarRows::declaredName).orElse(""),
                AxisUnit.NUMBER,
                AxisScale.ofParameter(positions));
        final List<String> categories = new ArrayList<>();
        final Map<List<String>, List<ChartPoint>> lines = new LinkedHashMap<>();
        final boolean omitsClass = rows.named().contains(BENCHMARK) && isOneClass(rows.members());
        final List<String> colourKeys = rows.members().stream()
                .map(member -> colourKey(rows, member))
                .distinct()
                .toList();
        for (final ScenarioMember member : measured) {
            final String fullName = rows.named().isEmpty() ? benchmarkName(member) : name(member, rows.named());
            final String name =
                    fullName.substring(omitsClass ? benchmarkName(member).lastIndexOf('.') + 1 : 0);
            final String colour = rows.named().contains(Variant.PARAMETER)
                            && (rows.parameter().isEmpty() || colourKeys.size() == 1)
                    ? palette.colour(member.name())
                    : Palette.nth(colourKeys.indexOf(colourKey(rows, member)));
            final ChartPoint point;
            if (rows.parameter().isPresent()) {
                final double position =
                        NumberParser.count(value(member, rows.parameter().get()));
                point = point(
                        x.scale() == AxisScale.NAMES ? positions.indexOf(position) : position,
                        member,
                        metric,
                        hasJmhErrors);
            } else {
                point = point(categories.size(), member, metric, hasJmhErrors)
                        .withNote(evaluation.value(member, metric).text());
                categories.add(name);
            }
            lines.computeIfAbsent(List.of(rows.parameter().isPresent() ? name : "", colour), key -> new ArrayList<>())
                    .add(point);
        }
        final SeriesKind kind = rows.parameter().isPresent() ? SeriesKind.ERRORBARS : SeriesKind.POINTS;
        final List<ChartSeries> series = new ArrayList<>();
        lines.forEach((key, points) -> {
            points.sort(Comparator.comparingDouble(ChartPoint::x));
            series.add(new ChartSeries(key.get(0), key.get(1), kind, points).withMetric(metric));
        });
        if (x.scale() == AxisScale.NAMES) {
            positions.forEach(position -> categories.add(Csv.number(position)));
        }
        final ChartAxis y = yAxis(metric, series);
        return new Chart(
                "score",
                rows.title() + ": " + metric.label() + (x.label().isEmpty() ? "" : " vs. " + x.label()) + '.',
                hasJmhErrors
                        ? "Error bars: JMH's error (99.9% confidence) around the value."
                        : "Error bars: min to max over forks.",
                x,
                rows.parameter().isPresent() ? y : y.withDirection(metric),
                categories,
                series,
                rows.parameter().isEmpty(),
                Optional.empty());
    }

    /** Lines that differ only in their variant have one colour. In a horizontal chart, colours group the rows by benchmark. */
    private String colourKey(final RowSet rows, final ScenarioMember member) {
        if (rows.parameter().isPresent()) {
            return name(member, withoutVariant(rows.named()));
        }
        return rows.named().size() > 1 ? member.key().benchmark() : "";
    }

    private ChartPoint point(
            final double x, final ScenarioMember member, final Metric metric, final boolean hasJmhErrors) {
        final ChartPoint point = ChartPoint.of(x, evaluation, member, metric);
        if (!hasJmhErrors) {
            return point;
        }
        final double error = JmhScore.of(member.row(), metric).error() * ChartAxis.factor(metric);
        final double low = point.y() < 0 ? point.y() - error : Math.max(0, point.y() - error);
        return new ChartPoint(x, point.y(), low, point.y() + error, point.kind(), point.note(), point.row());
    }

    /** A linear axis starts at 0, so that noise does not look like a trend. */
    private static ChartAxis yAxis(final Metric metric, final List<ChartSeries> series) {
        final DoubleSummaryStatistics range = series.stream()
                .flatMap(line -> line.points().stream())
                .mapToDouble(ChartPoint::y)
                .filter(Double::isFinite)
                .summaryStatistics();
        return range.getMin() > 0 && range.getMax() >= AxisScale.MIN_LOG_RANGE * range.getMin()
                ? ChartAxis.of(metric, AxisScale.LOG)
                : ChartAxis.of(metric, AxisScale.LINEAR).covering(List.of(0.0));
    }

    /** Returns the benchmark, the parameters and the variant, as far as they differ between the rows. */
    private List<String> differing(final List<ScenarioMember> rows) {
        final List<String> names = new ArrayList<>(RowNames.differingParams(
                rows.stream().map(row -> row.key().params()).toList()));
        if (names.remove(Variant.PARAMETER)) {
            names.add(Variant.PARAMETER);
        }
        if (group(rows, row -> row.key().benchmark()).size() > 1) {
            names.add(0, BENCHMARK);
        }
        return names;
    }

    private static List<String> withoutVariant(final List<String> names) {
        return names.stream().filter(name -> !name.equals(Variant.PARAMETER)).toList();
    }

    private String value(final ScenarioMember member, final String name) {
        if (name.equals(BENCHMARK)) {
            return benchmarkName(member);
        }
        return member.key().params().getOrDefault(name, name.equals(JmhResult.THREADS) ? "1" : "");
    }

    private String name(final ScenarioMember member, final List<String> names) {
        return names.stream()
                .filter(name -> !value(member, name).isEmpty())
                .map(name -> name.equals(BENCHMARK) || name.equals(Variant.PARAMETER)
                        ? value(member, name)
                        : JarRows.declaredName(name) + '=' + value(member, name))
                .collect(Collectors.joining(" "));
    }

    private String benchmarkName(final ScenarioMember member) {
        return benchmarkNames.getOrDefault(
                member.key().benchmark(), member.key().simpleName());
    }

    private static boolean isOneClass(final List<ScenarioMember> rows) {
        return group(rows, row -> RowKey.className(row.key().benchmark())).size() == 1;
    }

    private static Collection<List<ScenarioMember>> group(
            final List<ScenarioMember> rows, final Function<ScenarioMember, Object> key) {
        return rows.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
