package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.cli.RunCommands.CliOutcome;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.RunTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests the behaviour that every suite derives from its descriptor. New suites are covered automatically. */
@Tag("ci")
class EverySuiteTest {
    private static final String TEN_TIMES_WORSE = "(9\\.\\d|10)x (slower|worse)";
    private static final SuiteDescriptor PLUG_IN = SuiteDescriptor.builder("locks", "LockBenchmark.contended", "Locks")
            .compares("lock")
            .primary(Metric.higherIsBetter("lock:fairness", "fairness", "points"))
            .build();

    private static final Pattern VALUE = Pattern.compile("[*~>=]*([\\d.]+)([kMG]?)(?: (\\S+)|/s)?");
    private static final Map<String, Double> SCALES =
            Map.of("k", 1e3, "M", 1e6, "G", 1e9, "us", 1e3, "ms", 1e6, "s", 1e9);

    @TempDir
    private Path temp;

    static Stream<SuiteDescriptor> suites() {
        return Stream.concat(StoredSuites.ALL.stream(), Stream.of(PLUG_IN));
    }

    static Stream<Arguments> primaryMetrics() {
        return suites().flatMap(suite -> suite.primaryMetrics().stream().map(metric -> Arguments.of(suite, metric)));
    }

    @ParameterizedTest
    @MethodSource("primaryMetrics")
    void shouldFailTheGateIfAVariantIsTenTimesWorse(SuiteDescriptor suite, Metric metric) {
        Path run = variants(suite, tenTimesWorse(metric));

        CliOutcome outcome = execute("show", run, "--fail-on-regression");

        assertThat(outcome.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(outcome.errors())
                .filteredOn(line -> line.startsWith("Worse: new"))
                .singleElement()
                .asString()
                .contains(metric.label());
        assertThat(outcome.out()).contains(suite.title()).containsPattern("(?ms)^  new .*" + TEN_TIMES_WORSE);

        assertThat(execute("show", run, "--fail-on-regression", "--baseline=new")
                        .status())
                .isZero();
    }

    @ParameterizedTest
    @MethodSource("primaryMetrics")
    void shouldFailTheGateIfARunIsTenTimesWorse(SuiteDescriptor suite, Metric metric) {
        CliOutcome outcome = execute(
                "compare",
                "base=" + run("base0", suite).row(suite, Map.of(), 1).write(),
                "base=" + run("base1", suite).row(suite, Map.of(), 1).write(),
                "new="
                        + run("candidate0", suite)
                                .row(suite, Map.of(), tenTimesWorse(metric))
                                .write(),
                "new="
                        + run("candidate1", suite)
                                .row(suite, Map.of(), tenTimesWorse(metric))
                                .write(),
                "--fail-on-regression");

        assertThat(outcome.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(outcome.out()).containsPattern(Pattern.quote(metric.id()) + " .* " + TEN_TIMES_WORSE);
    }

    @ParameterizedTest
    @MethodSource("primaryMetrics")
    void shouldFailTheGateIfAValueOfTheComparedParameterIsTenTimesWorse(SuiteDescriptor suite, Metric metric) {
        SuiteRunBuilder run = run("run", suite)
                .row(suite, Map.of(suite.comparedParameter(), "a"), 1)
                .row(suite, Map.of(suite.comparedParameter(), "b"), tenTimesWorse(metric));
        run.folder().bare("b", "a");

        CliOutcome outcome = execute("show", run.write(), "--fail-on-regression");

        assertThat(outcome.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(outcome.out()).containsPattern(" vs a\\s").containsPattern(TEN_TIMES_WORSE);
    }

    @ParameterizedTest
    @MethodSource("primaryMetrics")
    void shouldNotPassTheGateOnNoiseThatCanHideARegression(SuiteDescriptor suite, Metric noisy) {
        int[] round = {0};
        Path run = variants(suite, metric -> metric.equals(noisy) ? Math.pow(4, round[0]++ % 3 - 1) : 1);

        assertThat(execute("show", run, "--fail-on-regression").status())
                .isEqualTo(noisy.kind() == MetricKind.TAIL ? ExitStatus.OK : ExitStatus.INVALID);
        CliOutcome selected = execute("show", run, "--fail-on-regression", "--metric=" + noisy.id());
        assertThat(selected.status()).isEqualTo(ExitStatus.INVALID);
        // With its mean, a fork reports a whole distribution, whose log these runs lack.
        boolean lacksLogs =
                noisy.kind() == MetricKind.TAIL && suite.primaryMetrics().contains(Metrics.MEAN);
        String reason = lacksLogs ? "a histogram log is missing" : "does not exclude a regression beyond 10 %";
        assertThat(selected.errors()).anyMatch(line -> line.contains(reason));
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldFitTheDefaultTablesInto100Columns(SuiteDescriptor suite) {
        SuiteRunBuilder builder = run("run", suite);
        String baseline = "netty?tls=true&wait=select&highWaterMark=128k+crc32c+deflate?level=9";
        String other = "aeron-udp?mtu=8192&cc=cubic&termLength=16m+batch?bytes=4k+lz4+crc32c";
        int[] round = {0};
        for (String link :
                List.of("delay=1ms", "loss=0.1%:burst=4:delay=10ms:jitter=1ms:rate=100mbit:queue=250k:aqm=codel")) {
            builder.row(suite, Map.of(suite.comparedParameter(), baseline, "impair", link), 1)
                    .row(
                            suite,
                            Map.of(suite.comparedParameter(), other, "impair", link),
                            metric -> Math.pow(4, round[0]++ % 3 - 1));
        }
        builder.folder().bare(other, baseline);
        Path run = builder.write();

        for (CliOutcome outcome : List.of(execute("show", run), execute("show", run, "--fail-on-regression"))) {
            assertThat(outcome.out()).contains("baseline");
            assertThat(outcome.out().lines().filter(line -> !line.startsWith("details")))
                    .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
        }
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldGateEveryColumnOfTheAbridgedTable(SuiteDescriptor suite) {
        SuiteRunBuilder builder = run("run", suite);
        builder.variant("old");
        builder.variant("new");
        Path run = builder.row(suite, Map.of("variant", "old"), 1)
                .cpu(metric -> 10)
                .row(suite, Map.of("variant", "new"), 1)
                .write();

        List<String> headings =
                RunTable.of(RunReader.read(run)).document(true).tables().get(0).grid().columns().stream()
                        .map(GridColumn::heading)
                        .toList();
        List<SuiteColumn> ownColumns =
                suite.columns().stream().filter(SuiteColumn::abridged).toList();
        if (!ownColumns.isEmpty()) {
            // They replace the CPU time. Each is a gated cost, or only explains the primary metrics.
            String errors = String.join(
                    "\n", execute("show", run, "--fail-on-regression").errors());
            assertThat(headings).doesNotContain(SuiteColumn.CPU.heading());
            assertThat(ownColumns)
                    .flatExtracting(SuiteColumn::metrics)
                    .filteredOn(metric -> metric.better() != MetricDirection.NEITHER)
                    .allSatisfy(cost -> assertThat(errors).containsPattern("Worse: new.*" + cost.label()));
            return;
        }
        assertThat(headings.subList(1, headings.indexOf(SuiteColumn.CPU.heading())))
                .filteredOn(heading -> !heading.equals(Metrics.MAX.label())) // it only qualifies a tail
                .hasSameSizeAs(suite.primaryMetrics());
        assertThat(execute("show", run, "--fail-on-regression").errors())
                .filteredOn(line -> line.startsWith("Worse: new") && line.contains("CPU time"))
                .hasSize(2);
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldFailTheGateIfOneForkOfTheCandidateFailed(SuiteDescriptor suite) {
        SuiteRunBuilder builder = run("run", suite);
        builder.variant("old");
        builder.variant("new");
        builder.row(suite, Map.of("variant", "old"), 1).row(suite, Map.of("variant", "new"), 1);
        ((ObjectNode) builder.folder().manifest().withArray("forks").get(11))
                .put("status", "FAILED")
                .put("reason", "crashed");
        Path run = builder.write();

        CliOutcome outcome = execute("show", run, "--fail-on-regression");
        assertThat(outcome.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(outcome.errors()).anyMatch(line -> line.endsWith("1 of 6 forks failed: crashed."));
        assertThat(execute("show", run, "--fail-on-regression", "--baseline=new")
                        .status())
                .isEqualTo(ExitStatus.INVALID);
        assertThat(execute("show", run).status()).isEqualTo(ExitStatus.FAILED);
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldPassTheGateAndWriteTidyRecordsIfNothingChanged(SuiteDescriptor suite) throws IOException {
        Path run = variants(suite, metric -> 1);

        CliOutcome outcome = execute("show", run, "--fail-on-regression", "--format=json");

        assertThat(outcome.status()).isZero();
        List<String> header = List.of(execute("show", run, "--format=csv")
                .out()
                .lines()
                .findFirst()
                .orElseThrow()
                .split(",", -1));
        List<String> primary = new ArrayList<>();
        for (JsonNode record : new ObjectMapper().readTree(outcome.out()).path("records")) {
            assertThat(record.propertyNames()).containsExactlyInAnyOrderElementsOf(header);
            if (record.path("primary").asBoolean()
                    && record.path("variant").asString().equals("new")) {
                primary.add(record.path("metric").asString());
                assertThat(record.path("baseline").asString()).isEqualTo("old");
                assertThat(record.path("ratio").asDouble())
                        .isCloseTo(
                                record.path("value").asDouble()
                                        / record.path("baseline_value").asDouble(),
                                withinPercentage(1e-6))
                        .isBetween(
                                record.path("ratio_low").asDouble(),
                                record.path("ratio_high").asDouble());
            }
        }
        assertThat(primary)
                .isEqualTo(suite.primaryMetrics().stream().map(Metric::id).toList());
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldGiveTheRangeOfForksThatDifferMoreThanTwofold(SuiteDescriptor suite) {
        for (double spread : new double[] {1.8, 2.2}) {
            List<Path> runs = Stream.of("a", "b", "c", "d")
                    .map(name -> withSpread(name + spread, suite, spread))
                    .toList();
            RunEvaluation evaluation = RunEvaluation.of(RunReader.read(runs.get(0)));
            String range = evaluation.comparisons().get(0).value().rangeText();
            String single = execute("show", runs.get(0)).out();
            String sideBySide = execute("compare", runs.get(0), runs.get(1)).out();
            String sides = execute(
                            "compare", "x=" + runs.get(0), "x=" + runs.get(1), "y=" + runs.get(2), "y=" + runs.get(3))
                    .out();

            assertThat(single.replaceAll("\\s+", " ")
                            .contains(evaluation.comparisons().get(0).value().rangeWithUnit()))
                    .as(single)
                    .isEqualTo(spread > 2);
            assertThat(sideBySide.contains("(forks " + range + ')'))
                    .as(sideBySide)
                    .isEqualTo(spread > 2);
            assertThat(sides.substring(sides.indexOf("as the samples"))
                            .split("\n\n", 2)[0]
                            .contains("(forks "))
                    .as(sides)
                    .isEqualTo(spread > 2);
        }
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldNotCompareByAPercentileThatRareLossesMiss(SuiteDescriptor suite) {
        SuiteRunBuilder run = run("run", suite);
        run.variant("old");
        run.variant("new");
        Metric first = suite.primaryMetrics().get(0);
        Metric moved = Metrics.PERCENTILES.contains(first.id()) ? Metrics.MEAN : first;
        Path folder = run.row(suite, Map.of("variant", "old", "impair", "loss=0.1%"), 1)
                .row(suite, Map.of("variant", "new", "impair", "loss=0.1%"), tenTimesWorse(moved))
                .write();

        RunEvaluation evaluation = RunEvaluation.of(RunReader.read(folder));
        assertThat(evaluation.leadMetric(evaluation.scenarios().get(0))).isEqualTo(moved);
        assertThat(execute("show", folder, "--fail-on-regression").status()).isEqualTo(ExitStatus.FAILED);
    }

    @Test
    void shouldKeepTheVerdictsOfASuiteThatLacksTheSelectedMetric() {
        SuiteDescriptor stream = StoredSuites.ONE_WAY;
        SuiteRunBuilder run = run("run", stream);
        run.variant("old");
        run.variant("new");
        run.row(StoredSuites.ROUND_TRIP, Map.of("variant", "old"), 1)
                .row(StoredSuites.ROUND_TRIP, Map.of("variant", "new"), 1)
                .row(stream, Map.of("variant", "old"), 1)
                .row(
                        stream,
                        Map.of("variant", "new"),
                        tenTimesWorse(stream.primaryMetrics().get(0)));
        RunChecks checks = new RunChecks(List.of("p50"), 0, false, false);

        assertThat(RunEvaluation.of(RunReader.read(run.write()), "", checks).comparisons())
                .anyMatch(comparison -> comparison.verdict() == Verdict.WORSE);
    }

    /** Writes a run in which the candidate's first metric is lower by a factor in every other fork. */
    private Path withSpread(String name, SuiteDescriptor suite, double factor) {
        SuiteRunBuilder run = run(name, suite);
        run.variant("old");
        run.variant("new");
        int[] round = {0};
        Metric lead = suite.primaryMetrics().get(0);
        return run.row(suite, Map.of("variant", "old"), 1)
                .row(
                        suite,
                        Map.of("variant", "new"),
                        metric -> metric.equals(lead) && round[0]++ % 2 == 0 ? 1 / factor : 1)
                .write();
    }

    @Test
    void shouldRejectASuiteWithoutAPrimaryMetricThatCanGetAVerdict() {
        SuiteDescriptor.DescriptorBuilder suite = SuiteDescriptor.builder("future", "FutureBenchmark", "Future");

        assertThatThrownBy(suite::build).hasMessage("suite future declares no primary metric");
        assertThatThrownBy(suite.primary(Metric.descriptive("count", "#"))::build)
                .hasMessageContaining("better direction");
        assertThatThrownBy(suite.primary(Metrics.P50.withAggregation(Aggregation.MAX))::build)
                .hasMessageContaining("geometric mean");
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldPrintARatioThatIsTheQuotientOfThePrintedValuesEvenIfRoundsAreMissing(SuiteDescriptor suite) {
        SuiteRunBuilder run = run("run", suite);
        run.variant("old");
        run.variant("new");
        int[] calls = {0};
        run.rounds(9).row(suite, Map.of("variant", "old"), metric -> calls[0]++ % 5 == 0 ? 8 : 1);
        run.rounds(8).row(suite, Map.of("variant", "new"), metric -> calls[0]++ % 7 == 0 ? 9 : 2);
        // One failed fork leaves the row valid.
        ObjectNode failed =
                run.folder().manifest().withArray("forks").get(9).deepCopy().asObject();
        run.folder().manifest().withArray("forks").add(failed.put("round", 8).put("status", "FAILED"));

        assertThat(checkRatios(run.write())).isEqualTo(1);
    }

    @Test
    void shouldPrintRatiosThatAreTheQuotientsOfThePrintedValuesInTheReferenceRuns() throws IOException {
        assertThat(StoredRuns.all().stream()
                        .filter(file -> !file.endsWith("sweep.zip"))
                        .mapToInt(EverySuiteTest::checkRatios)
                        .sum())
                .isGreaterThan(100);
    }

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldPrintOutcomesThatAgreeWithTheirIntervals(Path run) {
        for (boolean isGate : List.of(false, true)) {
            for (MetricComparison comparison : RunEvaluation.of(
                            RunReader.read(run), "", new RunChecks(List.of(), 0, isGate, false))
                    .comparisons()) {
                RatioEstimate interval = comparison.ratio();
                boolean excludesOne = interval.low() > 1 || interval.high() < 1;
                if (comparison.verdict().isDifference()) {
                    assertThat(excludesOne).as(comparison.outcomeText()).isTrue();
                } else if (comparison.outcomeText().startsWith("within ")) {
                    int percent = Integer.parseInt(comparison.outcomeText().replaceAll("\\D", ""));
                    assertThat(excludesOne).isFalse();
                    assertThat(percent).isLessThanOrEqualTo(15);
                    assertThat(100 * Math.max(1 - interval.low(), interval.high() - 1))
                            .isBetween(percent - 1.0, (double) percent);
                } else if (comparison.outcomeText().matches("unclear \\(.* to .*")) {
                    assertThat(comparison.outcomeText())
                            .matches(
                                    comparison.metric().kind() == MetricKind.COST
                                            ? ".* higher to .* lower\\)"
                                            : ".* (slower|worse) to .* (faster|better)\\)");
                }
            }
        }
    }

    /** Checks the printed ratios in the full tables, and returns their number. */
    private static int checkRatios(Path run) {
        RunTable table = RunTable.of(RunReader.read(run));
        int checked = 0;
        for (DocumentTable each : table.document(false).tables()) {
            List<String> headings =
                    each.grid().columns().stream().map(GridColumn::heading).toList();
            if (headings.contains("ratio") && !headings.contains("candidate")) {
                checked += checkRatios(table, headings, each.grid().rows());
            }
        }
        return checked;
    }

    private static int checkRatios(RunTable table, List<String> headings, List<List<String>> lines) {
        int checked = 0;
        int start = 0;
        for (int i = 0; i < lines.size(); i++) {
            List<String> line = lines.get(i);
            if (line.size() == 1) {
                start = i;
            } else if (VALUE.matcher(line.get(headings.indexOf("ratio"))).matches()) {
                Matcher heading = Pattern.compile(".*ratio of (.*?)(?: to (.*))?")
                        .matcher(lines.get(start).get(0));
                assertThat(heading.matches()).isTrue();
                String name = heading.group(2) == null ? line.get(headings.indexOf("baseline")) : heading.group(2);
                List<String> baseline = lines.stream()
                        .skip(start)
                        .filter(other -> other.get(0).equals(name))
                        .findFirst()
                        .orElseThrow();
                int column = column(table, headings, heading.group(1));
                assertThat(number(line.get(headings.indexOf("ratio"))))
                        .as("%s: %s and %s", table.evaluation().run().name(), line, baseline)
                        .isCloseTo(number(line.get(column)) / number(baseline.get(column)), withinPercentage(1.5));
                checked++;
            }
        }
        return checked;
    }

    private static int column(RunTable table, List<String> headings, String label) {
        Stream<String> declared = table.evaluation().run().manifest().suites().stream()
                .flatMap(suite -> suite.columns().stream())
                .filter(column -> column.metrics().get(0).label().equals(label))
                .map(column -> column.heading());
        return Stream.concat(Stream.of(label), declared)
                .mapToInt(headings::indexOf)
                .filter(index -> index >= 0)
                .findFirst()
                .orElseThrow();
    }

    private static double number(String cell) {
        Matcher value = VALUE.matcher(cell);
        assertThat(value.matches()).as(cell).isTrue();
        return Double.parseDouble(value.group(1))
                * SCALES.getOrDefault(value.group(2), 1.0)
                * SCALES.getOrDefault(String.valueOf(value.group(3)), 1.0);
    }

    private static ToDoubleFunction<Metric> tenTimesWorse(Metric worse) {
        return metric -> !metric.equals(worse) ? 1 : metric.better() == MetricDirection.LOWER ? 10 : 0.1;
    }

    private Path variants(SuiteDescriptor suite, ToDoubleFunction<Metric> factor) {
        SuiteRunBuilder run = run("run", suite);
        run.variant("old").put("against", "HEAD~1");
        run.variant("new");
        return run.row(suite, Map.of("variant", "old"), 1)
                .row(suite, Map.of("variant", "new"), factor)
                .write();
    }

    private SuiteRunBuilder run(String name, SuiteDescriptor suite) {
        SuiteRunBuilder run = new SuiteRunBuilder(temp.resolve(name));
        if (!StoredSuites.ALL.contains(suite)) {
            run.folder().manifest().set("suites", new ObjectMapper().valueToTree(List.of(suite)));
        }
        return run;
    }
}
