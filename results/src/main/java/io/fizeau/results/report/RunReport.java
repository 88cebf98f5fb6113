package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.EventTimeline;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The HTML report of one run. It opens with what the terminal prints: the gate's outcome and the verdicts. Sections
 * without data are omitted. Stateless.
 */
public final class RunReport {
    private RunReport() {}

    /**
     * Builds the report. The run may be incomplete.
     *
     * @param generator the name and version of the generating program.
     */
    public static HtmlReport of(final RunEvaluation evaluation, final String generator) {
        final Run run = evaluation.run();
        final PageBuilder page = new PageBuilder();
        final Palette palette = new Palette(List.of(evaluation));
        final List<Chart> loadCharts = LoadCharts.of(evaluation, palette);

        page.section("results", "Results");
        if (!run.manifest().complete()) {
            page.warning("INCOMPLETE: "
                    + (run.manifest().incompleteReason().isEmpty()
                            ? "the run was stopped"
                            : run.manifest().incompleteReason()));
        }
        if (evaluation.checks().failOnRegression()) {
            page.gate(evaluation.gate());
        }
        if (run.manifest().sweep().isPresent()) {
            final Document document = SweepTable.of(run).document(true);
            page.summary(document);
            section(page, "load", "Load", loadCharts);
            page.section("rates", "Rates");
            page.document(document);
        } else {
            writeResults(page, new RunTable(evaluation), palette);
            section(page, "load", "Load", loadCharts);
        }

        final CurveCharts curves = new CurveCharts();
        final List<Row> plottedRows = plottedRows(run);
        section(page, "percentiles", "Percentiles", curves.charts(evaluation, plottedRows, palette));
        final List<String> problems = new ArrayList<>(TimelineSection.write(page, evaluation, plottedRows, palette));
        section(page, "goodput", "Goodput and loss", LinkCharts.goodputCharts(evaluation, palette));
        problems.addAll(SequenceSection.write(page, evaluation, palette));
        FlameGraphSection.write(page, evaluation);

        page.section("order", "Round order");
        OrderSection.write(page, evaluation, palette);
        page.section("manifest", "Manifest");
        ManifestSection.write(page, run);
        problems.addAll(curves.problems());
        if (!problems.isEmpty()) {
            page.section("unread", "Unreadable files");
            page.list(problems);
        }
        return new HtmlReport(PageTemplate.page(ReportTitle.of(evaluation), generator, page), problems);
    }

    private static void writeResults(final PageBuilder page, final RunTable table, final Palette palette) {
        final Run run = table.evaluation().run();
        final Document document = table.document(true);
        page.document(document);
        page.paragraph(Document.joinNonEmpty(" ", document.title(), startTime(run)));
        if (run.hasManifest()) {
            page.details("All columns, and the warnings of each row", () -> page.document(table.document(false)));
            page.section("ratios", "Forks and ratios");
            writeRatios(page, table, palette);
        }
    }

    private static String startTime(final Run run) {
        return run.manifest().startedAt().replaceFirst("(.*)T(\\d\\d:\\d\\d).*Z", "Started $1 $2 UTC.");
    }

    /** Writes each suite's trends over its scenarios, and its table as a chart. */
    private static void writeRatios(final PageBuilder page, final RunTable table, final Palette palette) {
        final RunEvaluation evaluation = table.evaluation();
        evaluation.scenarios().stream()
                .collect(Collectors.groupingBy(Scenario::suite, LinkedHashMap::new, Collectors.toList()))
                .forEach((suite, scenarios) -> {
                    TrendCharts.of(evaluation, scenarios, palette).forEach(page::chart);
                    final String plot = RatioPlot.svg(table, scenarios, palette, "");
                    if (!plot.isEmpty()) {
                        page.rawHtml("<div class=\"wide ratios\" tabindex=\"0\">" + plot + "</div>\n");
                    }
                    for (final EventTimeline timeline : suite.timelines()) {
                        EventCharts.of(timeline, evaluation, scenarios, palette).forEach(page::chart);
                    }
                });
    }

    /** Returns the summary plot as a standalone SVG document, or an empty string if the run compares nothing. */
    public static String summarySvg(final RunEvaluation evaluation) {
        return evaluation.run().manifest().sweep().isPresent()
                ? ""
                : RatioPlot.svg(
                        new RunTable(evaluation),
                        evaluation.scenarios(),
                        new Palette(List.of(evaluation)),
                        "color=\"#1b1f24\" style=\"background:#ffffff\"");
    }

    private static void section(final PageBuilder page, final String id, final String title, final List<Chart> charts) {
        final List<Chart> drawableCharts =
                charts.stream().filter(Chart::isDrawable).toList();
        if (!drawableCharts.isEmpty()) {
            page.section(id, title);
            drawableCharts.forEach(page::chart);
        }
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
