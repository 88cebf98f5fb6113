package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepTable;
import java.util.List;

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
        final RunCharts charts = new RunCharts(evaluation, palette);

        page.command(run.manifest());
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
            final Document document = SweepTable.of(run).document(false);
            page.summary(document);
            charts.summary().forEach(page::section);
            page.section("rates", "Rates");
            page.document(document);
        } else {
            writeResults(page, new RunTable(evaluation));
            charts.summary().forEach(page::section);
        }

        charts.details().forEach(page::section);
        FlameGraphSection.write(page, evaluation);

        page.section("order", "Round order");
        OrderSection.write(page, evaluation, palette);
        page.section("manifest", "Manifest");
        ManifestSection.write(page, run, run.name());
        final List<String> problems = charts.problems();
        if (!problems.isEmpty()) {
            page.section("unread", "Unreadable files");
            page.list(problems);
        }
        return new HtmlReport(PageTemplate.page(ReportTitle.of(evaluation), generator, page), problems);
    }

    private static void writeResults(final PageBuilder page, final RunTable table) {
        final Run run = table.evaluation().run();
        final Document document = table.document(true);
        page.document(document);
        page.paragraph(Phrases.joinNonEmpty(" ", document.title(), startTime(run)));
        page.details("All columns, and the warnings of each row", () -> page.document(table.document(false)));
    }

    private static String startTime(final Run run) {
        return run.manifest().startedAt().replaceFirst("(.*)T(\\d\\d:\\d\\d).*Z", "Started $1 $2 UTC.");
    }

    /** Returns the summary plot as a standalone SVG document, or an empty string if the run compares nothing. */
    public static String summarySvg(final RunEvaluation evaluation) {
        final HorizontalSvg svg = new HorizontalSvg(false);
        final Palette palette = new Palette(List.of(evaluation));
        for (final Scenario scenario : evaluation.scenarios()) {
            if (evaluation.run().manifest().sweep().isEmpty()
                    && !scenario.comparedParameter().isEmpty()) {
                final List<Chart> charts =
                        RatioCharts.of(evaluation, scenario, palette).charts();
                if (!charts.isEmpty()) {
                    svg.add(scenario.fullTitle(), charts);
                }
            }
        }
        return svg.element("color=\"#1b1f24\" style=\"background:#ffffff\"");
    }
}
