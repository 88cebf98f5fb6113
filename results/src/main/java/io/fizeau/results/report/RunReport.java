package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepTable;
import java.nio.file.Path;
import java.util.List;

/**
 * The HTML report of one run: tables, percentile curves, latency versus load, impairment charts, execution order and
 * manifest. Sections without data are omitted. Stateless.
 */
public final class RunReport {
    private RunReport() {}

    /**
     * Builds the report. The run may be incomplete.
     *
     * @param earlierRuns the runs for the history section; unreadable ones are skipped.
     * @param generator the name and version of the generating program.
     */
    public static HtmlReport of(final RunEvaluation evaluation, final List<Path> earlierRuns, final String generator) {
        final Run run = evaluation.run();
        final PageBuilder page = new PageBuilder();
        final CommandOutput result = run.manifest().sweep().isPresent() ? SweepTable.of(run) : new RunTable(evaluation);
        final Document document = result.document(false);
        final String plot = result instanceof RunTable table ? ForkDotPlot.svg(table, "") : "";
        final List<String> summary = document.header().stream()
                .filter(line -> line.label().equals(Document.SUMMARY_LABEL))
                .map(LabeledText::text)
                .toList();
        page.section(summary.isEmpty() ? "results" : "summary", summary.isEmpty() ? "Results" : "Summary");
        if (!run.manifest().complete()) {
            page.warning("INCOMPLETE: "
                    + (run.manifest().incompleteReason().isEmpty()
                            ? "the run was stopped"
                            : run.manifest().incompleteReason()));
        }
        if (!summary.isEmpty()) {
            summary.forEach(page::paragraph);
            if (!plot.isEmpty()) {
                page.rawHtml("<div class=\"wide\" tabindex=\"0\">" + plot + "</div>\n");
            }
            page.section("results", "Results");
        }
        page.document(document);
        final CurveCharts curves = new CurveCharts();
        section(page, "percentiles", "Percentiles", curves.charts(run, plottedRows(run)));
        section(page, "load", "Load", LoadCharts.of(evaluation));
        section(page, "goodput", "Goodput and loss", LinkCharts.goodputCharts(run));
        section(page, "recovery", "Loss recovery", LinkCharts.recoveryCharts(run, curves));
        FlameGraphSection.write(page, evaluation);
        HistorySection.write(page, run, earlierRuns);
        page.section("order", "Round order");
        OrderSection.write(page, run);
        page.section("manifest", "Manifest");
        ManifestSection.write(page, run);
        if (!curves.problems().isEmpty()) {
            page.section("unread", "Unreadable files");
            page.list(curves.problems());
        }
        return new HtmlReport(PageTemplate.page(document.title(), generator, page), curves.problems());
    }

    /** Returns the summary plot as a standalone SVG document, or an empty string if the run compares nothing. */
    public static String summarySvg(final RunEvaluation evaluation) {
        return evaluation.run().manifest().sweep().isPresent()
                ? ""
                : ForkDotPlot.svg(new RunTable(evaluation), "color=\"#1b1f24\" style=\"background:#ffffff\"");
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
