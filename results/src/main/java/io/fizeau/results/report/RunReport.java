package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepTable;
import java.nio.file.Path;
import java.util.List;

/**
 * The page about one run: its tables, its curves, latency against load, what a bad link did, the round order and the manifest; of these
 * what the run has. Stateless.
 */
public final class RunReport {
    private RunReport() {}

    /**
     * {@return the page and what it lacks}
     *
     * @param evaluation of any run that could be read, however little of it is there.
     * @param others run folders beside it, for the history of its rows; what cannot be read of them is passed over.
     * @param generator what writes the page, with its version.
     */
    public static Report of(final RunEvaluation evaluation, final List<Path> others, final String generator) {
        final Run run = evaluation.run();
        final PageBuilder page = new PageBuilder();
        final Answer answer = run.manifest().sweep().isPresent() ? SweepTable.of(run) : new RunTable(evaluation);
        final Document document = answer.document(false);
        final String picture = answer instanceof RunTable table ? ForkPicture.svg(table, "") : "";
        final List<String> summary = document.facts().stream()
                .filter(fact -> fact.name().equals(RunTable.SUMMARY))
                .map(Document.Fact::text)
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
            if (!picture.isEmpty()) {
                page.raw("<div class=\"wide\" tabindex=\"0\">" + picture + "</div>\n");
            }
            page.section("results", "Results");
        }
        page.document(document);
        final CurveCharts curves = new CurveCharts();
        section(page, "percentiles", "Percentiles", curves.of(run, rows(run)));
        section(page, "load", "Load", LoadCharts.of(evaluation));
        section(page, "goodput", "Goodput and loss", LinkCharts.goodput(run));
        section(page, "recovery", "Loss recovery", LinkCharts.recovery(run, curves));
        HistorySection.write(page, run, others);
        page.section("order", "Round order");
        OrderSection.write(page, run);
        page.section("manifest", "Manifest");
        ManifestSection.write(page, run);
        if (!curves.problems().isEmpty()) {
            page.section("unread", "Unread");
            page.list(curves.problems());
        }
        return new Report(PageTemplate.page(document.title(), generator, page), curves.problems());
    }

    /** {@return the picture at the start of the page as an SVG file of its own; empty if the run compares nothing} */
    public static String picture(final RunEvaluation evaluation) {
        return evaluation.run().manifest().sweep().isPresent()
                ? ""
                : ForkPicture.svg(new RunTable(evaluation), "color=\"#1b1f24\" style=\"background:#ffffff\"");
    }

    private static void section(final PageBuilder page, final String id, final String title, final List<Chart> charts) {
        final List<Chart> drawable = charts.stream().filter(Chart::isDrawable).toList();
        if (!drawable.isEmpty()) {
            page.section(id, title);
            drawable.forEach(page::chart);
        }
    }

    /** Of a sweep only the highest rate of each transport that holds: the others are on the way there. */
    private static List<Row> rows(final Run run) {
        if (run.manifest().sweep().isEmpty()) {
            return run.rows();
        }
        final List<SweepTable.Curve> curves = SweepTable.of(run).curves();
        return run.rows().stream()
                .filter(row -> curves.stream()
                        .anyMatch(curve -> highest(curve) == row.key().number("rate") && curve.contains(row)))
                .toList();
    }

    /** The highest that may be believed, or, if there is none, the highest that held all the same. */
    private static double highest(final SweepTable.Curve curve) {
        return curve.highestPerSecond() > 0
                ? curve.highestPerSecond()
                : curve.edge().heldPerSecond();
    }

    /**
     * A page, ready to be written.
     *
     * @param html the whole page.
     * @param problems what it lacks because it could not be read, one line each; the page says it too.
     */
    public record Report(String html, List<String> problems) {}
}
