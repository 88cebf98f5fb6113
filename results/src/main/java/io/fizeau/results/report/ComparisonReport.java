package io.fizeau.results.report;

import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.ManifestDifference;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
     * @param generator the name and version of the generating program.
     */
    public static HtmlReport of(final RunComparison comparison, final String generator) {
        final PageBuilder page = new PageBuilder();
        final Document document = comparison.document(false);
        page.section("verdicts", "Verdicts");
        document.header().stream()
                .filter(line -> line.label().equals(Document.SUMMARY_LABEL))
                .forEach(line -> page.paragraph(line.text()));
        page.document(document);
        final CurveCharts curves = new CurveCharts();
        final List<Chart> charts = overlayCharts(comparison, curves).stream()
                .filter(Chart::isDrawable)
                .toList();
        if (!charts.isEmpty()) {
            page.section("percentiles", "Percentiles");
            charts.forEach(page::chart);
        }
        page.section("manifests", "Manifests");
        writeDifferences(page, comparison);
        sessions(comparison).forEach(run -> ManifestSection.write(page, run));
        page.section("order", "Round order");
        sessions(comparison).forEach(run -> {
            page.subtitle(run.name());
            OrderSection.write(page, run);
        });
        final List<String> problems = new ArrayList<>(comparison.errors());
        problems.addAll(curves.problems());
        if (!problems.isEmpty()) {
            page.section("problems", "Problems");
            page.list(problems);
        }
        return new HtmlReport(PageTemplate.page(document.title(), generator, page), problems);
    }

    private static List<Run> sessions(final RunComparison comparison) {
        final List<Run> runs = new ArrayList<>(comparison.base().sessions());
        runs.addAll(comparison.candidate().sessions());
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

    /** Returns one chart per row group. Base and candidate share the row's colour and differ in dash pattern. */
    private static List<Chart> overlayCharts(final RunComparison comparison, final CurveCharts curves) {
        final Map<RowKey, Row> rows = new LinkedHashMap<>();
        comparison.candidate().sessions().forEach(run -> run.rows().forEach(row -> rows.putIfAbsent(row.key(), row)));
        comparison.base().sessions().forEach(run -> run.rows().forEach(row -> rows.putIfAbsent(row.key(), row)));
        final List<Chart> charts = new ArrayList<>();
        final Run firstCandidateRun = comparison.candidate().sessions().get(0);
        for (final RowGroup group : RowGroup.of(firstCandidateRun, List.copyOf(rows.values()))) {
            final List<ChartSeries> series = new ArrayList<>();
            for (final Row row : group.rows()) {
                rowSeries(comparison.candidate(), group.legendLabel(row) + ", candidate", group, row, curves)
                        .forEach(series::add);
                rowSeries(comparison.base(), group.legendLabel(row) + ", base", group, row, curves)
                        .forEach(series::add);
            }
            charts.add(CurveCharts.chart(group.title(), series));
        }
        return charts;
    }

    private static Stream<ChartSeries> rowSeries(
            final ComparisonSide side,
            final String name,
            final RowGroup group,
            final Row row,
            final CurveCharts curves) {
        return side.sessions().stream()
                .flatMap(run -> run.row(row.key()).stream()
                        .flatMap(sideRow -> curves.series(
                                run,
                                sideRow,
                                name + (side.sessions().size() > 1 ? " " + run.name() : ""),
                                group.colour(row))));
    }
}
