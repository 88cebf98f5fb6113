package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Checks the report of every reference run, so that a suite is covered as soon as it has one. */
@Tag("release")
class ReferenceReportsTest {
    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldOpenWithTheQuestionAndChartEachSuite(final Path file) {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(file));
        final String html = RunReport.of(evaluation, "test").html();

        final Manifest manifest = evaluation.run().manifest();
        assertThat(html)
                .containsPattern("<h1>[^<]*\\?</h1>")
                .contains(manifest.startedAt().substring(0, 10) + ' ');
        if (manifest.sweep().isPresent()) {
            assertThat(html).containsSubsequence("max rate", "<figure");
            return;
        }
        final int start = html.indexOf("<section id=\"ratios\"");
        final String charts = html.substring(start, html.indexOf("</section>", start));
        assertThat(RunCharts.of(evaluation))
                .filteredOn(chart -> chart.name().equals("values"))
                .extracting(Chart::title)
                .containsExactlyElementsOf(
                        evaluation.scenarios().stream().map(Scenario::fullTitle).toList());
        // Long outcomes are wrapped.
        final String text = charts.replaceAll("</text>\n<text[^>]*>", " ");
        evaluation
                .scenarios()
                .forEach(scenario -> scenario.members().stream()
                        .flatMap(member -> evaluation.comparison(member, evaluation.leadMetric(scenario)).stream())
                        .filter(comparison -> comparison.verdict().isTested())
                        .forEach(comparison -> assertThat(text)
                                .containsSubsequence(
                                        HtmlText.escape(comparison.value().text()),
                                        HtmlText.escape(comparison.outcomeText()))));
    }

    @Test
    void shouldStartWithTheCommandAndExplainTheGate() {
        assertThat(html("nginx"))
                .containsSubsequence(
                        ">fizeau run docs/examples/nginx.yaml --fail-on-regression",
                        "REGRESSED",
                        "threshold of 10",
                        "worst case, a one-sided confidence bound",
                        "<table")
                .doesNotContain("% bound");
    }

    @Test
    void shouldNameTheBestRowAndShadeEachRecoveryUpToTheDelayedResponse() {
        assertThat(html("recovery")).containsSubsequence("arq-fec gains most over tcp-nio", "<table");
        final Chart chart = RunCharts.of(RunEvaluation.of(RunReader.read(Path.of("reference/recovery.zip")))).stream()
                .filter(each -> each.name().equals("sequence"))
                .filter(each -> each.title().contains("tcp-nio") && each.title().contains("last packet"))
                .findFirst()
                .orElseThrow();
        final Map<String, List<ChartPoint>> lines = chart.series().stream()
                .collect(Collectors.toMap(line -> line.name().replaceFirst(",.*", ""), ChartSeries::points));

        assertThat(lines.get("recovery time").get(0).x()).isCloseTo(20, within(1.0));
        assertThat(lines.get("recovery time").get(1).x())
                .isCloseTo(lines.get("response delivered").get(0).x(), within(3.0));
    }

    @Test
    void shouldShowTheFarTailOfALossyLinkInTheMainTable() {
        assertThat(html("tail")).containsSubsequence("<table", ">p99.9<", "</table>", "All columns");
    }

    private static String html(final String name) {
        return RunReport.of(RunEvaluation.of(RunReader.read(Path.of("reference", name + ".zip"))), "test")
                .html();
    }

    @Test
    void shouldDrawSlicedForksWithoutGapsAndAsUncertainBeyondP99() {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(Path.of("reference/overview.zip")));
        final PageBuilder page = new PageBuilder();
        final Palette palette = new Palette(List.of(evaluation));
        final List<Row> rows = evaluation.run().rows().stream()
                .filter(row -> row.successfulForks().stream().allMatch(Slices::isSliced))
                .toList();

        page.section(TimelineSection.of(evaluation, rows, palette, new ArrayList<>()));
        final List<Chart> curves = new CurveCharts().charts(evaluation, rows, palette);

        assertThat(points(page.charts())).isNotEmpty().allMatch(point -> Double.isFinite(point.y()));
        assertThat(points(curves).stream()
                        .filter(point -> point.kind() == PointKind.VALID)
                        .mapToDouble(ChartPoint::x)
                        .max())
                .hasValue(99);
    }

    @Test
    void shouldShowTheTimelinesOfBothVariantsOnOneScale() {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(Path.of("reference/variants.zip")));
        final PageBuilder page = new PageBuilder();

        page.section(TimelineSection.of(
                evaluation, evaluation.run().rows(), new Palette(List.of(evaluation)), new ArrayList<>()));

        final List<Double> values = points(page.charts()).stream()
                .map(ChartPoint::y)
                .filter(Double::isFinite)
                .toList();
        assertThat(page.charts())
                .hasSize(2)
                .allSatisfy(chart -> assertThat(chart.y().covered())
                        .containsExactly(Collections.min(values), Collections.max(values)));
        assertThat(page.body()).doesNotContain("more row");
    }

    @Test
    void shouldPlotTheLinkWithoutLossItsRateAndOnlyTheModelThatApplies() {
        final Chart goodput = chart("reference/links.zip", "goodput");

        assertThat(goodput.categories()).containsExactly("0 %", "1 %", "5 %");
        assertThat(goodput.series())
                .extracting(ChartSeries::kind, line -> line.points().size())
                .containsExactly(
                        tuple(SeriesKind.MEASURED, 3),
                        tuple(SeriesKind.MEASURED, 3),
                        tuple(SeriesKind.MODEL, 2),
                        tuple(SeriesKind.REFERENCE, 1));
        assertThat(goodput.series().get(2).name()).startsWith("cubic model of tcp-nio");
        assertThat(goodput.series().get(3).points().get(0).y()).isEqualTo(100);
    }

    @Test
    void shouldPlotTheBracketsOfASweep() {
        final List<SweepCurve> curves =
                SweepTable.of(RunReader.read(Path.of("reference/sweep.zip"))).curves();

        assertThat(points(List.of(chart("reference/sweep.zip", "max-rate"))))
                .extracting(ChartPoint::y, ChartPoint::max)
                .containsExactlyElementsOf(curves.stream()
                        .map(curve -> tuple(
                                curve.maxSustainedPerSecond(), curve.bracket().failedPerSecond()))
                        .toList());
    }

    @Test
    void shouldPlotTheTailAndTheBandwidthByMessageSize() {
        assertThat(RunCharts.of(RunEvaluation.of(RunReader.read(Path.of("reference/sizes.zip")))))
                .filteredOn(chart -> chart.name().equals("trend"))
                .extracting(chart -> chart.series().get(0).metric())
                .containsExactly("p50", "p99", "throughput", "bandwidth");
    }

    private static Chart chart(final String run, final String name) {
        return RunCharts.of(RunEvaluation.of(RunReader.read(Path.of(run)))).stream()
                .filter(chart -> chart.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<ChartPoint> points(final List<Chart> charts) {
        return charts.stream()
                .flatMap(chart -> chart.series().stream())
                .flatMap(series -> series.points().stream())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldGiveEachRowOneColourAndDifferentRowsDifferentOnes(final Path file) throws IOException {
        checkRowColours(file);
    }

    /** Some runs have no line per row, so the test above would pass even if no report had any. */
    @Test
    void shouldColourTheRowsOfTheOverview() throws IOException {
        assertThat(checkRowColours(Path.of("reference/overview.zip"))).containsKeys("tcp-nio", "aeron-udp");
    }

    /** Returns the colour of each row that has a line in a chart. */
    private static Map<String, String> checkRowColours(final Path file) throws IOException {
        final RunEvaluation evaluation = RunEvaluation.of(RunReader.read(file));
        final Set<String> names = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .map(ScenarioMember::name)
                .collect(Collectors.toSet());
        final Map<String, String> colours = new HashMap<>();

        for (final JsonNode chart :
                RunReportTest.charts(RunReport.of(evaluation, "test").html())) {
            final Map<String, String> chartColours = new HashMap<>();
            for (final JsonNode line : chart.path("lines")) {
                final String name = line.path("name").asString().replace(" (INVALID)", "");
                final String colour = line.path("colour").asString();
                if (names.contains(name)) {
                    assertThat(colours.computeIfAbsent(name, key -> colour))
                            .as(name)
                            .isEqualTo(colour);
                    chartColours.put(name, colour);
                }
            }
            assertThat(chartColours.values()).doesNotHaveDuplicates();
        }
        return colours;
    }
}
