package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The one definition of a run's charts, which the report draws and the export writes. Immutable. */
public final class RunCharts {
    private final List<ChartSection> summary = new ArrayList<>();
    private final List<ChartSection> details = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** Describes the charts of a page, which omits most rates of a sweep. */
    RunCharts(final RunEvaluation evaluation, final Palette palette) {
        this(evaluation, palette, plottedRows(evaluation.run()));
    }

    private RunCharts(final RunEvaluation evaluation, final Palette palette, final List<Row> rows) {
        final Run run = evaluation.run();
        summary.add(ScoreCharts.of(evaluation, palette));
        summary.add(0, ChartSection.of("effects", "Effects", EffectCharts.of(evaluation, palette)));
        if (run.hasManifest() && run.manifest().sweep().isEmpty()) {
            summary.add(new ChartSection(
                    "ratios", "Forks and ratios", RatioCharts.INTRODUCTION, ofSuites(evaluation, palette)));
        }
        summary.add(ChartSection.of("steps", "Surges", StepCharts.of(evaluation, palette)));
        summary.add(ChartSection.of("load", "Load", LoadCharts.of(evaluation, palette)));

        final CurveCharts curves = new CurveCharts();
        details.add(ChartSection.of("percentiles", "Percentiles", curves.charts(evaluation, rows, palette)));
        details.add(TimelineSection.of(evaluation, rows, palette, problems));
        details.add(ChartSection.of("goodput", "Goodput and loss", LinkCharts.goodputCharts(evaluation, palette)));
        details.add(CapacitySection.of(evaluation, palette, problems));
        details.add(SequenceSection.of(evaluation, palette, problems));
        problems.addAll(curves.problems());
    }

    /**
     * Returns every chart of a run's report in the order of the page, including those of the rows that the page omits. The run may be
     * incomplete. A file that cannot be read has no chart.
     */
    public static List<Chart> of(final RunEvaluation evaluation) {
        final RunCharts charts = new RunCharts(
                evaluation, new Palette(List.of(evaluation)), evaluation.run().rows());
        return Stream.concat(charts.summary.stream(), charts.details.stream())
                .flatMap(section -> section.groups().stream())
                .flatMap(group -> group.charts().stream())
                .toList();
    }

    /** Returns the sections that show the values of the tables. */
    List<ChartSection> summary() {
        return List.copyOf(summary);
    }

    /** Returns the sections that explain those values. */
    List<ChartSection> details() {
        return List.copyOf(details);
    }

    /** Returns a line for each file that could not be read. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    private static List<ChartGroup> ofSuites(final RunEvaluation evaluation, final Palette palette) {
        final List<ChartGroup> groups = new ArrayList<>();
        evaluation.scenarios().stream()
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(scenarios -> groups.addAll(ofSuite(evaluation, scenarios, palette)));
        return groups;
    }

    /** Returns the charts that a suite declares, its trend, and its table as charts. */
    private static List<ChartGroup> ofSuite(
            final RunEvaluation evaluation, final List<Scenario> scenarios, final Palette palette) {
        final List<ChartGroup> groups = new ArrayList<>();
        final boolean hasScoreCharts = ScoreCharts.isCharted(
                evaluation, scenarios.get(0).members().get(0).row());
        if (!hasScoreCharts) {
            final SuiteCharts charts = new SuiteCharts(evaluation, palette);
            groups.add(ChartGroup.open(charts.of(scenarios)));
            groups.add(ChartGroup.collapsed("More metrics by message size", charts.furtherTrends(scenarios)));
        }
        scenarios.stream()
                .filter(scenario ->
                        !hasScoreCharts || !scenario.comparedParameter().isEmpty())
                .forEach(scenario -> groups.add(RatioCharts.of(evaluation, scenario, palette)));
        return groups;
    }

    /** Returns the rows to plot. For a sweep, these are only the rows at each transport's max sustained rate. */
    private static List<Row> plottedRows(final Run run) {
        if (run.manifest().sweep().isEmpty()) {
            return run.rows();
        }
        final List<SweepCurve> curves = SweepTable.of(run).curves();
        return run.rows().stream()
                .filter(row -> curves.stream()
                        .anyMatch(curve -> maxSustainedRate(curve) == row.key().number("rate") && curve.contains(row)))
                .toList();
    }

    /** Returns the highest valid sustained rate, or the highest sustained rate if none is valid. */
    private static double maxSustainedRate(final SweepCurve curve) {
        return curve.maxSustainedPerSecond() > 0
                ? curve.maxSustainedPerSecond()
                : curve.bracket().sustainedPerSecond();
    }
}
