package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.SuiteDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class SuiteChartsTest {
    private static final SuiteDescriptor BALANCING =
            StoredSuites.of("BalancingBenchmark.any").orElseThrow();

    @TempDir
    Path folder;

    /** A declared chart replaces the default trend of its metric and parameter. */
    @ParameterizedTest
    @CsvSource({
        "recovery,         recovery",
        "competing,        competing competing trend",
        "compression,      compression",
        "balancing,        balancing",
        "subscribers,      subscribers subscribers subscribers",
        "slow-subscriber,  bad-subscriber",
        "lossy-subscriber, bad-subscriber bad-subscriber trend trend",
        "partitions,       availability availability availability availability"
    })
    void shouldDrawTheChartsThatHaveValues(String run, String names) {
        assertThat(reference(run)).extracting(Chart::name).containsExactly(names.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"0.5, true", "0.5 0.75, false"})
    void shouldDrawTheModelThatTheRowsReported(String loads, boolean hasCategories) {
        Chart chart =
                charts(RunReader.read(balancingAt4Ms(loads.split(" ")).write())).get(0);

        assertThat(chart.name()).isEqualTo("balancing");
        assertThat(chart.isHorizontal()).isEqualTo(hasCategories);
        ChartPoint model = points(chart, SeriesKind.MODEL).get(0);
        assertThat(model.x()).isEqualTo(hasCategories ? 0 : 0.5);
        assertThat(model.y()).isCloseTo(8e6, withinPercentage(0.001));
    }

    @Test
    void shouldPlaceEachModelAtItsMeasurement() {
        Chart chart = reference("recovery").get(0);

        // Eight transports have a model for a gap and for a tail.
        assertThat(points(chart, SeriesKind.MODEL))
                .hasSize(16)
                .allSatisfy(model -> assertThat(points(chart, SeriesKind.POINTS))
                        .filteredOn(point -> point.x() == model.x())
                        .singleElement()
                        .satisfies(point -> {
                            assertThat(point.row()).isEqualTo(model.row());
                            assertThat(point.y()).isCloseTo(model.y(), withinPercentage(20));
                        }));
    }

    @Test
    void shouldNoteAMissingValueInsteadOfDrawingZero() {
        Chart chart = reference("slow-subscriber").get(0);

        assertThat(chart.series())
                .extracting(ChartSeries::name, line -> line.points().size())
                .containsExactly(tuple("healthy subscribers", 7), tuple("bad subscriber", 4));
        assertThat(points(chart, SeriesKind.BARS))
                .filteredOn(bar -> bar.note().endsWith("healthy subscribers: no steady rate"))
                .extracting(bar -> chart.categories().get((int) Math.round(bar.x())))
                .containsExactly("tcp-nio slowSubscriber=500");
    }

    @Test
    void shouldStackTheSegmentsOfARowAndNoteTheLast() {
        List<ChartSeries> series = reference("competing").get(0).series();

        assertThat(series)
                .hasSize(2)
                .allSatisfy(line ->
                        assertThat(line.points()).extracting(ChartPoint::x).containsExactly(0.0, 1.0, 2.0, 3.0, 4.0));
        assertThat(series.get(0).points()).allMatch(bar -> bar.note().isEmpty());
        assertThat(series.get(1).points()).allMatch(bar -> bar.note().matches(".* \\+ .*; queueing [\\d.]+ ms"));
    }

    @Test
    void shouldShadeTheEvent() {
        assertThat(reference("partitions"))
                .allSatisfy(chart -> assertThat(points(chart, SeriesKind.INTERVALS))
                        .extracting(ChartPoint::x)
                        .containsExactly(0.0, 2000.0));
    }

    @Test
    void shouldMarkTheOutageThatTheTablePrints() {
        Chart chart = reference("failover").stream()
                .filter(each -> each.title().contains("electionTimeout=1s"))
                .findFirst()
                .orElseThrow();

        assertThat(chart.series())
                .filteredOn(line -> line.kind() == SeriesKind.MARKER)
                .extracting(
                        ChartSeries::name,
                        line -> Math.round(line.points().getLast().x() / 10),
                        line -> line.points().getLast().note())
                .containsExactlyInAnyOrder(
                        tuple("udp+microraft", 113L, "1.13 s"),
                        tuple("udp+raft", 117L, "1.17 s"),
                        tuple("udp+multi-paxos", 125L, "1.25 s"),
                        tuple("aeron-udp+aeron-cluster", 163L, "1.63 s"));
    }

    @Test
    void shouldTellApartTheLinesOfRowsThatAreAllAvailable() {
        assertThat(reference("partitions").get(0).toJson().path("lines"))
                .filteredOn(line -> line.path("kind").asString().equals("measured"))
                .extracting(line -> line.path("style").asInt())
                .containsExactly(0, 1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name      | "../x"
            form      | "PIE"
            form      | "BARS"
            quantity  | null
            parameter | ""
            metrics   | []
            metrics   | [null]
            metrics   | [{"label": "x"}]
            """)
    void shouldIgnoreASuiteWithAnInvalidChart(String field, String json) throws IOException {
        Path run = balancingAt4Ms("0.5").write();
        ObjectNode manifest =
                (ObjectNode) Json.MAPPER.readTree(run.resolve("manifest.json").toFile());
        ((ObjectNode) storedCharts(manifest).get(0)).set(field, Json.MAPPER.readTree(json));

        assertIgnored(run, manifest);
    }

    @Test
    void shouldIgnoreASuiteWithTooManyCharts() throws IOException {
        Path run = balancingAt4Ms("0.5").write();
        ObjectNode manifest =
                (ObjectNode) Json.MAPPER.readTree(run.resolve("manifest.json").toFile());
        ArrayNode charts = storedCharts(manifest);
        while (charts.size() <= SuiteDescriptor.MAX_CHARTS) {
            charts.add(charts.get(0));
        }

        assertIgnored(run, manifest);
    }

    private static ArrayNode storedCharts(ObjectNode manifest) {
        return (ArrayNode) manifest.path("suites")
                .valueStream()
                .filter(suite -> suite.path("label").asString().equals("balancing"))
                .findFirst()
                .orElseThrow()
                .path("charts");
    }

    private static void assertIgnored(Path run, ObjectNode manifest) throws IOException {
        Json.MAPPER.writeValue(run.resolve("manifest.json").toFile(), manifest);

        assertThat(RunReader.read(run).rows())
                .singleElement()
                .matches(row -> row.suite().isEmpty());
    }

    /** Returns a run whose forks report the mean of an M/M/1 queue with a service time of 4 ms as their model. */
    private SuiteRunBuilder balancingAt4Ms(String... loads) {
        SuiteRunBuilder builder = new SuiteRunBuilder(folder);
        for (String load : loads) {
            builder.counters(Map.of(
                            Objects.requireNonNull(BALANCING.charts().get(0).model()),
                            4e6 / (1 - Double.parseDouble(load))))
                    .row(BALANCING, Map.of("policy", "random", "load", load, "service", "exponential:4ms"), 9000);
        }
        return builder;
    }

    private static List<ChartPoint> points(Chart chart, SeriesKind kind) {
        return chart.series().stream()
                .filter(line -> line.kind() == kind)
                .flatMap(line -> line.points().stream())
                .toList();
    }

    private static List<Chart> reference(String name) {
        return charts(RunReader.read(Path.of("reference", name + ".zip")));
    }

    /** Returns the charts of a run of one suite. */
    private static List<Chart> charts(Run run) {
        RunEvaluation evaluation = RunEvaluation.of(run);
        List<Scenario> scenarios = evaluation.scenarios();
        return new SuiteCharts(evaluation, new Palette(List.of(evaluation))).of(scenarios);
    }
}
