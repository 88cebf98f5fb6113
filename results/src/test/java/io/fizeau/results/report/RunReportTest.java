package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.Comparisons;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class RunReportTest {
    private static final int MAX_BYTES = 500_000;

    @TempDir
    private Path temp = Path.of("");

    @Test
    void shouldKeepBandsMonotonicAndMarkWhatTheTableCallsUncertain() {
        final Run run = RunReader.read(new RunFolderBuilder(temp.resolve("run"))
                .transport("tcp-nio", "spinning", "reliable")
                .closed(0, "tcp-nio", "32", "[[8000, 19000], [20000, 900], [50000, 100]]")
                .closed(1, "tcp-nio", "32", "[[9000, 120], [90000000, 30]]")
                .write());

        final List<ChartPoint> marks = new CurveCharts().points(run.rows().get(0), "service", true);

        assertThat(marks)
                .filteredOn(mark -> mark.kind() == PointKind.VALID)
                .last()
                .returns(99.95, ChartPoint::x)
                .returns("10 beyond", ChartPoint::note);

        assertThat(marks).extracting(ChartPoint::min).isSorted();
        assertThat(marks).extracting(ChartPoint::max).isSorted().endsWith(9e7);
    }

    @Test
    void shouldMarkAnUncertainPercentileInsteadOfOmittingIt() {
        final Summary forks = Summary.of(5);

        assertThat(ChartPoint.of(1, new MetricValue(Metrics.P99, 5, forks, Uncertainty.FEW_EPISODES, false), true, ""))
                .returns(5.0, ChartPoint::y)
                .returns(PointKind.UNCERTAIN, ChartPoint::kind);
        assertThat(ChartPoint.of(1, new MetricValue(Metrics.P99, 5, forks, Uncertainty.FEW_EPISODES, true), true, "")
                        .kind())
                .isEqualTo(PointKind.VALID);
    }

    @Test
    void shouldIncludeAllSectionsWithData() throws IOException {
        final String html = html(ReportFixture.fullRun(temp.resolve("run"), 1));

        assertThat(titles(html))
                .containsExactly(
                        "Results",
                        "Forks and ratios",
                        "Load",
                        "Percentiles",
                        "Goodput and loss",
                        "Round order",
                        "Manifest");
        assertThat(html)
                .contains("Round trip, 32 B: percentiles.")
                .contains("pftk model of tcp-nio congestion=reno")
                .doesNotContain("mathis model")
                .contains("failure reason")
                .contains("no answer within 5000 ms")
                .contains("host.cpuModel");
        assertThat(html.length()).isLessThan(MAX_BYTES);
    }

    @Test
    void shouldOmitSectionsWithoutData() {
        final Path folder = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning")
                .oneWay(0, "tcp-nio", "batched", 1e6)
                .write();

        assertThat(titles(html(RunReader.read(folder))))
                .containsExactly("Results", "Forks and ratios", "Round order", "Manifest");
    }

    @Test
    void shouldPlotMedianRangeAndTailCount() throws IOException {
        final JsonNode lines = percentileChart(html(ReportFixture.fullRun(temp.resolve("run"), 1)))
                .path("lines");

        assertThat(lines.size()).isEqualTo(2);
        assertThat(lines.get(0).path("name").asString()).isEqualTo("tcp-nio");
        assertThat(lines.get(0).path("colour").asString()).isEqualTo("#0072B2");
        JsonNode last = lines.get(0).path("marks").get(0);
        for (final JsonNode mark : lines.get(0).path("marks")) {
            last = mark;
            assertThat(mark.get(2).doubleValue())
                    .isLessThanOrEqualTo(mark.get(1).doubleValue());
            assertThat(mark.get(1).doubleValue())
                    .isLessThanOrEqualTo(mark.get(3).doubleValue());
        }
        assertThat(last.get(0).doubleValue()).isEqualTo(100 - 100.0 / 120_001);
        assertThat(last.get(5).asString()).isEqualTo("max");
        assertThat(lines.get(0).path("marks").toString()).containsPattern("\\[99.99,[^\\]]*,1,\"12 beyond\"]");
    }

    @Test
    void shouldMarkAnInvalidRowInTheTableAndOnTheChart() throws IOException {
        ReportFixture.fullRun(temp.resolve("run"), 1);
        final Path manifest = temp.resolve("run/manifest.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("PASSED", "FAILED"));
        final String html = html(RunReader.read(temp.resolve("run")));

        assertThat(html).contains("<tr class=\"bad\"><td class=\"l\">tcp-nio</td>");
        final JsonNode line = percentileChart(html).path("lines").get(0);
        assertThat(line.path("name").asString()).isEqualTo("tcp-nio (INVALID)");
        assertThat(line.path("marks").get(0).get(4).asInt()).isZero();
    }

    @Test
    void shouldEscapeAllTextFromTheRun() throws IOException {
        final Path folder = temp.resolve(ReportFixture.XSS_PAYLOAD.replace("/", ""));
        ReportFixture.fullRun(folder, 1);
        final Path manifest = folder.resolve("manifest.json");
        final String hostile = new ObjectMapper().writeValueAsString(ReportFixture.XSS_PAYLOAD + "@script@");
        Files.writeString(manifest, Files.readString(manifest).replace("\"aeron-udp\"", hostile));
        final Path jmh = folder.resolve("jmh/001.json");
        Files.writeString(jmh, Files.readString(jmh).replace("\"aeron-udp\"", hostile));

        final String html = html(RunReader.read(folder));

        assertThat(html).doesNotContain("<img").contains("x&lt;/script&gt;&lt;img");
        assertThat(count(html, "<script")).isEqualTo(3);
        assertThat(count(html, "</script")).isEqualTo(3);
        assertThat(percentileChart(html).path("lines").get(1).path("name").asString())
                .startsWith(ReportFixture.XSS_PAYLOAD + "@script@");
    }

    @Test
    void shouldBlockRequestsWithContentSecurityPolicy() throws IOException {
        final String html = html(ReportFixture.fullRun(temp.resolve("run"), 1));

        assertThat(html)
                .contains(
                        "content=\"default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src 'sha256-");
        assertThat(html).doesNotContainPattern("(src|href)=\"?(https?:)?//");
        assertThat(html).contains("Permission is hereby granted, free of charge");
    }

    @Test
    void shouldReportTruncatedLogAndShowTheRest() throws IOException {
        ReportFixture.fullRun(temp.resolve("run"), 1);
        final Path log = temp.resolve("run/histograms/000-service.hlog");
        Files.writeString(log, Files.readString(log).substring(0, 900));

        final HtmlReport report = RunReport.of(RunEvaluation.of(RunReader.read(temp.resolve("run"))), "test");

        assertThat(report.problems())
                .singleElement()
                .asString()
                .startsWith("histograms/000-service.hlog: is truncated");
        assertThat(titles(report.html())).contains("Percentiles", "Unreadable files");
    }

    @Test
    void shouldOverlayCurvesOfTwoRuns() throws IOException {
        final Run base = ReportFixture.fullRun(temp.resolve("base"), 1);
        final Run candidate = ReportFixture.fullRun(temp.resolve("candidate"), 2);

        final String html = ComparisonReport.of(Comparisons.of(RunChecks.DEFAULT, base, candidate), "test")
                .html();

        assertThat(titles(html))
                .containsExactly("Verdicts", "Runs side by side", "Percentiles", "Details", "Manifests");
        final JsonNode lines = percentileChart(html).path("lines");
        assertThat(lines.get(0).path("name").asString()).endsWith(", base");
        assertThat(lines.get(1).path("name").asString()).endsWith(", candidate");
        assertThat(lines.get(1).path("colour")).isEqualTo(lines.get(0).path("colour"));
        assertThat(lines.get(1).path("style")).isNotEqualTo(lines.get(0).path("style"));
        assertThat(html)
                .contains("allows no verdict")
                .contains("manifest of base")
                .contains("manifest of candidate");
    }

    private static String html(final Run run) {
        return RunReport.of(RunEvaluation.of(run), "test").html();
    }

    private static List<String> titles(final String html) {
        final Matcher title = Pattern.compile("<h2>(.*?)</h2>").matcher(html);
        final List<String> titles = new ArrayList<>();
        while (title.find()) {
            titles.add(title.group(1));
        }
        return titles;
    }

    static JsonNode charts(final String html) throws IOException {
        final Matcher data =
                Pattern.compile("id=\"data\">(.*?)</script>", Pattern.DOTALL).matcher(html);
        assertThat(data.find()).isTrue();
        return new ObjectMapper().readTree(data.group(1));
    }

    private static JsonNode percentileChart(final String html) throws IOException {
        return charts(html)
                .valueStream()
                .filter(chart -> chart.path("x").path("scale").asString().equals("percentile"))
                .findFirst()
                .orElseThrow();
    }

    private static int count(final String text, final String part) {
        return text.split(Pattern.quote(part), -1).length - 1;
    }
}
