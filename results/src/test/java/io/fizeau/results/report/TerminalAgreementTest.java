package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.Comparisons;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.table.SweepTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The report answers the question of a run first, and in the words of the terminal. */
class TerminalAgreementTest {
    private static final RunChecks GATE = new RunChecks(List.of(), 0, true, false);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"1, 6, passed", "2, 6, regressed", "2, 2, undecided"})
    void shouldOpenWithTheGate(double ratio, int rounds, String outcome) {
        SuiteRunBuilder builder = variants(rounds, metric -> ratio);
        builder.folder().manifest().set("checks", new ObjectMapper().valueToTree(GATE));
        Path run = builder.write();
        List<String> lines = new ArrayList<>();
        RunResults.read(run).exitStatus(line -> lines.add(HtmlText.escape(line)));

        String html = html(run);

        assertThat(html.substring(0, html.indexOf("<table")))
                .contains("Did new regress against old?</h1>", "class=\"gate " + outcome)
                .containsSubsequence(lines);
    }

    @Test
    void shouldOpenAComparisonWithItsGateAndGiveItsTwoLinesTwoColours() throws IOException {
        MultiRunEvaluation comparison = Comparisons.of(GATE, side("before", 1), side("after", 2));

        String html = ComparisonReport.of(comparison, "test").html();

        assertThat(html)
                .containsSubsequence(
                        "Did after regress against before?</h1>",
                        comparison.gate().lines().get(0),
                        "<table");
        assertThat(RunReportTest.charts(html).findValuesAsString("colour"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldMentionNeitherAGateNorAPathThatTheReaderLacks() {
        assertThat(html(variants(6, metric -> 2).write()))
                .containsSubsequence(
                        "<h1>Round trip, 32 B, tcp-nio: How does new compare with old?</h1>",
                        "<tr class=\"bad\">",
                        "<svg")
                .doesNotContain("Regression gate", "./fizeau show");
    }

    @Test
    void shouldNameAWorseTailBesideABetterMedian() {
        Path run = variants(6, metric -> metric.equals(Metrics.P50) ? 0.5 : 3).write();

        assertThat(svg(run).replaceAll("</text>\n<text[^>]*>", " ")).containsPattern("faster[^<]*; p99 [^<]*slower");
        assertThat(html(run)).containsPattern("<tr class=\"bad\"><td[^>]*> *new<");
    }

    @ParameterizedTest
    @CsvSource({"3.5, 0", "5, 2"})
    void shouldNameAWorseTailInEveryRowOfASuiteOrInNone(double tailRatio, int count) {
        SuiteRunBuilder builder = new SuiteRunBuilder(folder).rounds(6);
        Map.of("32", 3.0, "64", tailRatio)
                .forEach((bytes, ratio) -> builder.row(StoredSuites.ROUND_TRIP, Map.of("messageBytes", bytes), 1)
                        .row(
                                StoredSuites.ROUND_TRIP,
                                Map.of("messageBytes", bytes, "transport", "udp"),
                                metric -> metric.equals(Metrics.P99) ? ratio : 2));
        Path run = builder.write();

        assertThat(List.of(RunResults.read(run).summaryText(), svg(run)))
                .allSatisfy(text -> assertThat(Pattern.compile("p99 [\\d.]+x slower")
                                .matcher(text)
                                .results())
                        .hasSize(count));
    }

    @Test
    void shouldRankInvalidRowsLastAndGiveTheReasonOfEach() {
        SuiteRunBuilder builder = new SuiteRunBuilder(folder)
                .row(StoredSuites.ROUND_TRIP, Map.of("transport", "sound"), 1)
                .row(StoredSuites.ROUND_TRIP, Map.of("transport", "lossy"), 0.1)
                .row(StoredSuites.ROUND_TRIP, Map.of("transport", "corrupt"), 0.2);
        builder.folder().tck(1, "FAILED", "loses messages").tck(2, "FAILED", "flips bits");
        Path run = builder.write();

        assertThat(svg(run)).containsSubsequence(">sound<", ">lossy<", ">corrupt<");
        assertBothContain(run, "lossy: conformance tests failed: loses messages");
        assertBothContain(run, "corrupt: conformance tests failed: flips bits");
    }

    @Test
    void shouldNameTheParametersThatTheUserSetInTheHeading() {
        SuiteRunBuilder builder =
                new SuiteRunBuilder(folder).row(StoredSuites.ROUND_TRIP, Map.of("service", "1ms", "seed", "42"), 1);
        builder.folder()
                .manifest()
                .putArray("selectedParams")
                .add("connections")
                .add("service");

        assertBothContain(builder.write(), "Round trip, 32 B, service=1ms");
    }

    @Test
    void shouldNameTheSelectedParametersAndTheThreadsOfAJar() {
        RunFolderBuilder builder = new RunFolderBuilder(folder);
        builder.manifest()
                .put("topology", JarRows.TOPOLOGY)
                .putArray("selectedParams")
                .add(JarRows.paramName("size"));
        for (String variant : List.of("base", "candidate")) {
            builder.useVariant(variant)
                    .fork(
                            0,
                            "x.B.b",
                            JarRows.key("x.B.b", "avgt", "4", Map.of("size", "10"))
                                    .params(),
                            "avgt",
                            "{\"score\": 5, \"scoreUnit\": \"ns/op\", \"rawData\": [[5]]}",
                            "{}");
        }
        Path run = builder.write();

        assertBothContain(run, "B.b size=10 (4 threads)");
        assertThat(svg(run)).contains("B.b, size=10, threads=4");
    }

    @Test
    void shouldShowTheSettingsAndTheProcessCpuOfASweepAndKeepTheColoursOfItsVariants() {
        RunFolderBuilder builder = new RunFolderBuilder(folder).transport("redis", "spinning");
        builder.manifest().putArray("selectedParams").add("arrivals");
        builder.useVariant("old")
                .fork(
                        0,
                        RunFolderBuilder.OPEN_LOOP,
                        Map.of("transport", "redis", "messageBytes", "32", "rate", "1000", "arrivals", "poisson"),
                        "thrpt",
                        "{\"score\": 1000, \"scoreUnit\": \"ops/s\", \"rawData\": [[1000]]}",
                        "{\"process:cpu.norm\": {\"score\": 700, \"scoreUnit\": \"ns/op\", \"rawData\": [[700]]},"
                                + " \"response\": {\"score\": 9000, \"scoreUnit\": \"ns\", \"rawData\": [[9000]]}}");
        ObjectNode params = builder.manifest().at("/forks/0/params").deepCopy().asObject();
        builder.manifest()
                .putObject("sweep")
                .putArray("brackets")
                .addObject()
                .put("sustainedPerSecond", 1000)
                .set("params", params.without("rate"));
        Path run = builder.write();

        assertThat(html(run)).contains("<h1>What rate can old sustain?</h1>");
        assertBothContain(run, "32 B, arrivals=poisson");
        assertBothContain(run, "process CPU 700 ns");
        RunEvaluation evaluation = RunEvaluation.of(RunReader.read(run));
        Palette palette = new Palette(List.of(evaluation));
        assertThat(palette.colour(
                        SweepTable.of(evaluation.run()).curves().get(0).name()))
                .isEqualTo(palette.colour("old"));
    }

    @Test
    void shouldNameARowInTheTitleByTheOptionThatTheManifestDeclares() {
        String spec = "mine?target=db1";
        RunFolderBuilder builder =
                new RunFolderBuilder(folder).transport(spec, "spinning").closed(0, spec, 1000);
        ObjectNode transport = (ObjectNode) builder.manifest().at("/transports/0");
        transport.putArray("serverOptions").add("target");
        assertThat(html(builder.write())).containsPattern("<h1>[^<]*mine").doesNotContainPattern("<h1>[^<]*db1");

        transport.put("titleOption", "target");
        assertThat(html(builder.write())).containsPattern("<h1>[^<]*db1").doesNotContainPattern("<h1>[^<]*mine");
    }

    private Run side(String name, int minute) {
        RunFolderBuilder builder = new RunFolderBuilder(folder.resolve(name)).transport("tcp-nio", "spinning");
        builder.manifest().put("startedAt", "2026-01-02T03:0" + minute + ":00Z");
        return RunReader.read(builder.closed(0, "tcp-nio", 1000.0 * minute).write());
    }

    private SuiteRunBuilder variants(int rounds, ToDoubleFunction<Metric> ratio) {
        SuiteRunBuilder builder = new SuiteRunBuilder(folder).rounds(rounds);
        builder.variant("old").put("against", "old.jar");
        builder.variant("new");
        return builder.row(StoredSuites.ROUND_TRIP, Map.of("variant", "old"), 1)
                .row(StoredSuites.ROUND_TRIP, Map.of("variant", "new"), ratio);
    }

    private static void assertBothContain(Path run, String text) {
        assertThat(RunResults.read(run).summaryText()).contains(text);
        assertThat(html(run)).contains(text);
    }

    private static String html(Path run) {
        return RunReport.of(RunEvaluation.of(RunReader.read(run)), "test").html();
    }

    private static String svg(Path run) {
        return RunReport.summarySvg(RunEvaluation.of(RunReader.read(run)));
    }
}
