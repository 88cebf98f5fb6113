package io.fizeau.results.report;

import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.table.AlignedTable;
import io.fizeau.results.table.AlignedTable.Section;
import io.fizeau.results.table.MultiRunTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The HTML report of a comparison of runs: the terminal's tables, charts of each scenario, and the manifests. Stateless. */
public final class ComparisonReport {
    /** Further commands are only in the manifests. */
    private static final int MAX_COMMANDS = 4;

    private ComparisonReport() {}

    /**
     * Builds the report.
     *
     * @param generator the name and version of the generating program.
     */
    public static HtmlReport of(final MultiRunEvaluation evaluation, final String generator) {
        final MultiRunTable table = new MultiRunTable(evaluation);
        final PageBuilder page = new PageBuilder();
        final Document document = table.document(true);
        evaluation.runs().stream()
                .map(run -> run.run().manifest())
                .collect(Collectors.toMap(
                        Manifest::commandLine, each -> each, (first, any) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .limit(MAX_COMMANDS)
                .forEach(page::command);
        page.section("verdicts", "Verdicts");
        if (evaluation.checks().failOnRegression()) {
            page.gate(evaluation.gate());
        }
        page.summary(document);
        page.document(document);
        final List<Section> scenarios = table.tables().stream()
                .filter(each -> each.kind() != AlignedTable.Kind.SWEEP_STEPS)
                .flatMap(each -> each.sections().stream())
                .toList();
        final ComparisonCharts charts = new ComparisonCharts(
                evaluation,
                new Palette(evaluation.runs().stream().map(NamedRun::evaluation).toList()));
        page.section(new ChartSection(
                "runs",
                "Runs side by side",
                "Each dot is one run. The bar of a value spans the run's forks, and that of a ratio is the confidence interval within the run.",
                scenarios.stream().map(charts::valuesAndRatios).toList()));
        final CurveCharts curves = new CurveCharts();
        page.section(ChartSection.of(
                "percentiles",
                "Percentiles",
                scenarios.stream()
                        .map(scenario -> charts.percentiles(scenario, curves))
                        .toList()));
        page.section("details", "Details");
        final Document full = table.document(false);
        page.details(
                "every run, metric and interval",
                () -> page.document(
                        new Document(full.width(), "", List.of(), full.tables(), full.footnotes(), List.of())));
        page.section("manifests", "Manifests");
        evaluation.sideComparisons().forEach(sides -> writeDifferences(page, sides));
        evaluation.runs().forEach(run -> ManifestSection.write(page, run.run(), run.name()));
        final List<String> problems = new ArrayList<>(evaluation.errors());
        problems.addAll(curves.problems());
        if (!problems.isEmpty()) {
            page.section("problems", "Problems");
            page.list(problems);
        }
        return new HtmlReport(PageTemplate.page(ReportTitle.of(evaluation), generator, page), problems);
    }

    private static void writeDifferences(final PageBuilder page, final RunComparison sides) {
        final String base = sides.base().label();
        final String candidate = sides.candidate().label();
        if (!sides.differences().isEmpty()) {
            page.details(
                    "differences between " + base + " and " + candidate,
                    () -> page.table(
                            List.of("field", base, candidate),
                            sides.differences().stream()
                                    .map(each -> List.of(each.field(), each.base(), each.candidate()))
                                    .toList()));
        }
    }
}
