package io.fizeau.results.report;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.ManifestDifference;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The HTML report of a comparison: verdicts, overlaid percentile curves, and both manifests with their differences.
 * Stateless.
 */
public final class ComparisonReport {
    private ComparisonReport() {}

    /**
     * Builds the report.
     *
     * @param checks the options with which the runs were compared.
     * @param generator the name and version of the generating program.
     */
    public static HtmlReport of(final RunComparison comparison, final RunChecks checks, final String generator) {
        final PageBuilder page = new PageBuilder();
        final Document document = comparison.document(false);
        page.section("verdicts", "Verdicts");
        if (checks.failOnRegression()) {
            page.gate(comparison.gate());
        }
        page.paragraph(document.title());
        page.summary(document);
        page.document(document);
        final List<RunEvaluation> evaluations =
                runs(comparison).stream().map(RunEvaluation::of).toList();
        final Palette palette = new Palette(evaluations);
        final CurveCharts curves = new CurveCharts();
        final List<Chart> charts = overlayCharts(comparison, evaluations, curves, palette).stream()
                .filter(Chart::isDrawable)
                .toList();
        if (!charts.isEmpty()) {
            page.section("percentiles", "Percentiles");
            charts.forEach(page::chart);
        }
        page.section("manifests", "Manifests");
        writeDifferences(page, comparison);
        runs(comparison).forEach(run -> ManifestSection.write(page, run));
        page.section("order", "Round order");
        evaluations.forEach(evaluation -> {
            page.subtitle(evaluation.run().name());
            OrderSection.write(page, evaluation, palette);
        });
        final List<String> problems = new ArrayList<>(comparison.errors());
        problems.addAll(curves.problems());
        if (!problems.isEmpty()) {
            page.section("problems", "Problems");
            page.list(problems);
        }
        return new HtmlReport(PageTemplate.page(ReportTitle.of(comparison, checks), generator, page), problems);
    }

    private static List<Run> runs(final RunComparison comparison) {
        final List<Run> runs = new ArrayList<>(comparison.base().runs());
        runs.addAll(comparison.candidate().runs());
        return runs;
    }

    private static void writeDifferences(final PageBuilder page, final RunComparison comparison) {
        final List<ManifestDifference> differences = comparison.differences();
        page.paragraph(
                differences.isEmpty()
                        ? "The manifests have no relevant differences, or one side has no manifest."
                        : "Differences between the manifests, excluding volatile fields.");
        if (!differences.isEmpty()) {
            page.table(
                    List.of("field", "base", "candidate"),
                    differences.stream()
                            .map(difference -> List.of(difference.field(), difference.base(), difference.candidate()))
                            .toList());
        }
    }

    /** Returns one chart per scenario. Among several rows, base and candidate share the row's colour, and the base is dashed. */
    private static List<Chart> overlayCharts(
            final RunComparison comparison,
            final List<RunEvaluation> evaluations,
            final CurveCharts curves,
            final Palette palette) {
        final Map<String, Map<RowKey, String>> namesByTitle = new LinkedHashMap<>();
        final Set<RowKey> seenRows = new HashSet<>();
        evaluations.stream()
                .flatMap(evaluation -> evaluation.scenarios().stream())
                .forEach(scenario -> scenario.members().stream()
                        .filter(member -> seenRows.add(member.key()))
                        .forEach(member -> namesByTitle
                                .computeIfAbsent(scenario.fullTitle(), title -> new LinkedHashMap<>())
                                .put(member.key(), member.name())));
        final List<Chart> charts = new ArrayList<>();
        namesByTitle.forEach((title, names) -> {
            final List<ChartSeries> series = new ArrayList<>();
            names.forEach((row, name) -> {
                rowSeries(comparison.candidate(), row, name + ", candidate", palette.colour(name), curves)
                        .forEach(series::add);
                final String baseName = name + ", base";
                rowSeries(comparison.base(), row, baseName, palette.colour(names.size() == 1 ? baseName : name), curves)
                        .forEach(series::add);
            });
            charts.add(CurveCharts.chart(title, series));
        });
        return charts;
    }

    private static Stream<ChartSeries> rowSeries(
            final ComparisonSide side,
            final RowKey row,
            final String name,
            final String colour,
            final CurveCharts curves) {
        return side.runs().stream()
                .flatMap(run -> run.row(row).stream()
                        .flatMap(sideRow -> curves.series(
                                run, sideRow, name + (side.runs().size() > 1 ? " " + run.name() : ""), colour)));
    }
}
