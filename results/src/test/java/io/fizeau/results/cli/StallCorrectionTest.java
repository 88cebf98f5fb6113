package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.compare.ComparisonSide;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunComparisons;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StallCorrectionTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp.resolve("run"));
    }

    @ParameterizedTest
    @CsvSource({"100, 125, 125 ns", "125, 100, 100 ns", "100, 126, 100 ns-126 ns", "126, 100, 126 ns-900 ns"})
    void shouldGiveAPointOnlyIfBothEstimatesAgree(final double lowNs, final double highNs, final String expected) {
        assertThat(CorrectedLatency.of(lowNs, highNs, 900, Double.NaN).text()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"2500000, 1950000", "22000, 9000"})
    void shouldExtendARangeBelowTheLowerBoundButNotBelowItsMedian(final double lowNs, final double startNs) {
        assertThat(CorrectedLatency.of(lowNs, 8e6, 8e6, 9_000)).isEqualTo(new CorrectedLatency(startNs, 8e6));
    }

    static Stream<Suite> suitesWithP99() {
        return Suites.builtIn().stream().filter(suite -> suite.metrics().contains(Metrics.P99));
    }

    @ParameterizedTest
    @MethodSource("suitesWithP99")
    void shouldShowRawNextToCorrected(final Suite suite) {
        final String benchmark = suite.benchmark() + (suite.benchmark().contains(".") ? "" : ".any");
        final Path run = builder.transport("udp", "spinning")
                .customMetrics(0, benchmark, Map.of("transport", "udp"), 1, p99(100, 300, 900))
                .write();
        assertThat(List.of(execute("show", run, "--full"), execute("show", run, "--why=udp")))
                .allSatisfy(text -> assertThat(text)
                        .containsPattern("raw p99( range)? +corrected p99")
                        .containsPattern("900 ns +50(.0)? ns-300 ns"));
        assertThat(execute("show", run, "--format=csv"))
                .containsPattern("p99.corrected:low,.*,50,")
                .containsPattern("p99.corrected:high,.*,300,");
    }

    @Test
    void shouldCompareCorrectedOnlyWhileEveryRowHasAPointValue() {
        row("tcp-nio", round -> p99(200, 200, 400));
        row("udp", round -> p99(100, 100 + round, 800 + round));
        assertSecondRow(Basis.CORRECTED, Verdict.BETTER);

        row("shm", round -> p99(100, 300, 900));
        assertSecondRow(Basis.RAW, Verdict.WORSE);
    }

    @Test
    void shouldCompareRawIfAFewForksHaveWideRanges() {
        row("tcp-nio", round -> p99(200, 200, 400));
        row("udp", round -> p99(100, round < 2 ? 800 : 100, 800 + round));
        assertSecondRow(Basis.RAW, Verdict.WORSE);
    }

    @Test
    void shouldGiveNoVerdictFromTooFewEpisodes() {
        row("tcp-nio", round -> p99(200, 200, 400));
        // A fork omits a percentile with too few episodes.
        row("udp", round -> Map.of("response:max", 2e7 + round, "corrected:max", 2e7, "corrected.low:max", 2e7));
        assertSecondRow(Basis.RAW, Verdict.UNCERTAIN);
        assertThat(execute("show", builder.write())).containsPattern("udp .*(~20.0 ms +){3}.*uncertain");
    }

    @ParameterizedTest
    @CsvSource({"110, true", "300, false"})
    void shouldCompareRunsOnOneBasis(final double highNs, final boolean isCorrected) {
        row("udp", round -> p99(100, 100, 900));
        final Path base = builder.write();
        builder = new RunFolderBuilder(temp.resolve("candidate"));
        builder.manifest().put("label", "candidate");
        row("udp", round -> p99(100, highNs, 800));
        for (final String option : List.of("--all", "--metric=p99.corrected")) {
            final String csv = execute("compare", base, builder.write(), "--format=csv", option);
            assertThat(csv).contains(",p99,ns,lower,raw,800,");
            assertThat(csv.contains(",stall-corrected")).isEqualTo(isCorrected);
        }
    }

    @Test
    void shouldWarnAboutTheCauseOfStalls() {
        row(
                "tcp-nio",
                round -> Map.of(StallMetrics.FRACTION, round < 2 ? 0.3 : 0.02, StallMetrics.BACKGROUND_THREADS, 0.001));
        row("udp", round -> Map.of(StallMetrics.FRACTION, 0.3, StallMetrics.DEPENDENT, 0.0));
        row("shm", round -> Map.of(StallMetrics.FRACTION, 0.02, StallMetrics.BACKGROUND_THREADS, 0.2));
        row("uds", round -> Map.of(StallMetrics.FRACTION, 0.02, StallMetrics.DEPENDENT, round == 0 ? 1.0 : 0.0));
        assertWarned(FindingKind.STALLS_FOLLOW_TRANSPORT, "udp");
        assertWarned(FindingKind.BACKGROUND_THREADS, "shm");
        assertWarned(FindingKind.DEPENDENT_STALLS, "uds");
    }

    @Test
    void shouldWarnAtTheNoiseFloor() {
        row("inproc", round -> p99(100, 100, 900));
        row("shm", round -> p99(110, 120, 900));
        row("udp", round -> p99(110, 400, 900));
        assertWarned(FindingKind.NOISE_FLOOR, "shm");
    }

    @Test
    void shouldCompareRawWithTheNoiseFloorIfItsCorrectedValueIsARange() {
        row("inproc", round -> p99(100, 600, 600));
        row("shm", round -> p99(100, 700, 700));
        row("udp", round -> p99(100, 950, 950));
        row("uds", round -> p99(100, 100, 100));
        assertWarned(FindingKind.NOISE_FLOOR, "shm");
    }

    @Test
    void shouldExportAnUncertainUpperBoundWithTheLowerBound() {
        row("udp", round -> Map.of("corrected:max", 2e7, "corrected.low:p99", 100.0, "corrected.low:max", 200.0));
        final Row row = RunReader.read(builder.write()).rows().get(0);
        assertThat(RowMetrics.of(row))
                .filteredOn(measure -> measure.id().equals("corrected:p99"))
                .singleElement()
                .matches(measure -> measure.forkMetric().isUncertain(row.forks().get(0)));
    }

    @Test
    void shouldCompareTheCorrectedValueThatTheTableShows() {
        row("udp", round -> p99(100, 120, 105));
        final Row row = RunReader.read(builder.write()).rows().get(0);
        assertThat(RowMetrics.find(row, Metrics.CORRECTED_P99_ID)
                        .orElseThrow()
                        .valueIn(row.forks().get(0)))
                .isEqualTo(CorrectedLatency.of(row, "p99").orElseThrow().highNs())
                .isEqualTo(105);
    }

    @ParameterizedTest
    @CsvSource({"0, EQUIVALENT", "50, UNCERTAIN"})
    void shouldGiveNoVerdictIfBothSidesAreCensoredAtTheDeadline(final double lost, final Verdict expected) {
        final List<ComparisonSide> sides = new ArrayList<>();
        for (final String side : List.of("base", "candidate")) {
            builder = new RunFolderBuilder(temp.resolve(side));
            builder.manifest()
                    .put("label", side)
                    .putObject("interleaved")
                    .put("id", "pair")
                    .put("side", side);
            for (final String transport : List.of("tcp-nio", "udp")) {
                row(transport, round -> {
                    final double p99Ns = 900 + (round + side.length() + transport.length()) % 3;
                    final Map<String, Double> metrics = p99(p99Ns, p99Ns, p99Ns);
                    metrics.putAll(Map.of(
                            "messages:scheduled",
                            1e3,
                            "messages:accepted",
                            1e3,
                            "messages:onTime",
                            1e3 - lost,
                            "messages:lost",
                            lost));
                    return metrics;
                });
            }
            sides.add(new ComparisonSide(side, List.of(RunReader.read(builder.write()))));
        }
        assertThat(RunComparisons.of(sides.get(0), sides.get(1), ComparisonOptions.DEFAULT, false)
                        .comparisons())
                .filteredOn(line -> line.metric().id().startsWith("p99"))
                .extracting(line -> line.verdict().name())
                .containsOnly(expected.name());
        assertSecondRow(Basis.CORRECTED, expected);
    }

    @Test
    void shouldShowTheMaxOfAllForks() {
        row("udp", round -> Map.of("response:max", round == 1 ? 900.0 : 100.0));
        assertThat(RowMetrics.value(RunReader.read(builder.write()).rows().get(0), Metrics.MAX)
                        .value())
                .isEqualTo(900);
    }

    @Test
    void shouldWarnOfUnsettledForksInAComparison() {
        row("udp", round -> p99(100, 100, 900));
        final Path base = builder.write();
        builder = new RunFolderBuilder(temp.resolve("candidate"));
        builder.manifest().put("label", "candidate");
        row("udp", round -> Map.of("response:max", 1e3, WarmUpMetrics.TIMED_OUT, 1.0));
        assertThat(execute("compare", base, builder.write(), "--format=csv"))
                .contains("candidate: warm-up had not settled")
                .doesNotContain("baseline: warm-up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"show", "show --full", "show --why=udp", "history", "choose --rate=1k --size=32 --slo=p99=1ms"})
    void shouldWarnOfUnsettledForksInEveryCommand(final String command) {
        row("udp", round -> {
            final Map<String, Double> metrics = p99(100, 100, 900);
            metrics.put(WarmUpMetrics.JIT, 0.6);
            return metrics;
        });
        final List<Object> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.add(builder.write());
        assertThat(execute(arguments.toArray())).containsIgnoringCase("not settled");
    }

    @ParameterizedTest
    @CsvSource({"90000, true", "20000, false"})
    void shouldMarkACorrectedValueThatStillContainsScheduleLag(final double correctedNs, final boolean isUncertain) {
        row("udp", round -> {
            final Map<String, Double> metrics = p99(correctedNs, correctedNs, 100_000);
            metrics.put("scheduleLag:p99", 80_000.0);
            return metrics;
        });
        final Row row = RunReader.read(builder.write()).rows().get(0);
        assertThat(CorrectedLatency.of(row, "p99").orElseThrow().isUncertain()).isEqualTo(isUncertain);
    }

    @Test
    void shouldWarnOfDifferentBatchSizesInAComparison() {
        final Path base = builder.transport("udp", "spinning")
                .oneWay(0, "udp", "batched", 1e6)
                .write();
        builder = new RunFolderBuilder(temp.resolve("candidate"));
        builder.manifest().put("label", "candidate");
        builder.transport("udp", "spinning").oneWay(0, "udp", "batched", 2e6).note("clientBatchBytes", "8192");
        assertThat(execute("compare", base, builder.write(), "--format=csv"))
                .contains("the batch sizes differ: not reported in the baseline, 8192 B in the candidate");
    }

    @ParameterizedTest
    @CsvSource({"pathBytes=0&windowBytes=131072, true", "pathBytes=0&windowBytes=262144, false"})
    void shouldWarnIfAeronsWindowWasNotSizedForTheLink(final String settings, final boolean isWarned) {
        builder.transport("aeron-udp", "spinning")
                .overLink(
                        0,
                        "GoodputBenchmark.stream",
                        Map.of("transport", "aeron-udp", "impair", "delay=10ms"),
                        Map.of("goodput", 35.0))
                .note("clientDriver", "invoker")
                .note("clientSettings", "aeron-udp?" + settings);
        assertThat(execute("show", builder.write()).replaceAll("\\s+", " ").contains("default window"))
                .isEqualTo(isWarned);
    }

    @Test
    void shouldWarnIfAnEarlierBuildRemovedStallsInTheFork() {
        row("udp", round -> Map.of("balancing:mean", 1.0));
        row("shm", round -> Map.of("balancing:mean", 1.0, WarmUpMetrics.JIT, 0.0));
        assertWarned(FindingKind.LEGACY_CORRECTION, "udp");
    }

    private void assertWarned(final FindingKind kind, final String transport) {
        final Run run = RunReader.read(builder.write());
        assertThat(run.rows())
                .filteredOn(row -> Validity.of(run, row).has(kind))
                .extracting(row -> row.key().transport())
                .containsExactly(transport);
        assertThat(execute("show", run.location()))
                .containsIgnoringWhitespaces(
                        transport + " (openloop): " + Finding.warning(kind).text());
    }

    private void assertSecondRow(final Basis basis, final Verdict verdict) {
        final MetricComparison lead =
                RunEvaluation.of(RunReader.read(builder.write())).comparisons().get(0);
        assertThat(Basis.of(lead.metric().id())).isEqualTo(basis);
        assertThat(lead.verdict()).isEqualTo(verdict);
    }

    private void row(final String transport, final IntFunction<Map<String, Double>> metricsOfRound) {
        builder.transport(transport, "spinning");
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            builder.customMetrics(
                    round,
                    "OpenLoopBenchmark.offered",
                    Map.of("transport", transport, "rate", "1k", "messageBytes", "32"),
                    1_000,
                    metricsOfRound.apply(round));
        }
    }

    private static Map<String, Double> p99(final double lowNs, final double highNs, final double rawNs) {
        final Map<String, Double> metrics = new HashMap<>();
        Map.of("response", rawNs, "service", rawNs, StallMetrics.CORRECTED, highNs, StallMetrics.CORRECTED_LOW, lowNs)
                .forEach((latency, p99Ns) ->
                        metrics.putAll(Map.of(latency + ":p50", 50.0, latency + ":p99", p99Ns, latency + ":max", 1e3)));
        return metrics;
    }

    private static String execute(final Object... arguments) {
        final StringWriter out = new StringWriter();
        ResultsCommand.commandLine()
                .setOut(new PrintWriter(out))
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return out.toString();
    }
}
