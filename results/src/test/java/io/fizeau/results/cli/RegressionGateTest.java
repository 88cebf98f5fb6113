package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunResults;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Thresholds;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class RegressionGateTest {
    private static final RunChecks GATE = new RunChecks(List.of(), 0, true, false);

    @TempDir
    Path folder;

    /** The candidate's p50 alternates around its ratio by a factor. */
    @ParameterizedTest
    @CsvSource({
        "1,    1,    0,    0, false",
        "0.5,  1.5,  0,    0, false", // a wide interval that excludes a regression
        "1.02, 1,    0,    0, false", // significant, but within the equivalence margin
        "1.07, 1,    0,    0, false", // slower, but within the threshold
        "1.12, 1,    0,    1, false",
        "1.12, 1.05, 0,    3, true", // slower, and perhaps beyond the threshold
        "1.07, 1,    0.05, 1, false",
        "1.07, 1,    0.2,  0, false",
        "1.035, 1.035, 0,  0, false",
        "1,    1.05, 0.02, 3, true",
        "8,    20,   0,    3, true"
    })
    void shouldStopAndExitByOneRule(double ratio, double noise, double threshold, int status, boolean needsMoreRounds) {
        int[] round = {0};
        RunChecks checks = new RunChecks(List.of("p50"), threshold, true, false);
        Path run = run(
                        StoredSuites.ROUND_TRIP,
                        checks,
                        metric -> metric.equals(Metrics.P50) ? ratio * Math.pow(noise, round[0]++ % 2 * 2 - 1) : 10)
                .write();

        assertThat(RunResults.read(run).exitStatus(line -> {})).isEqualTo(status);
        assertThat(execute("show", run).status()).isEqualTo(status);
        assertThat(execute("show", run, "--html", "--out", folder.resolve("report.html"))
                        .status())
                .isEqualTo(status);
        RunEvaluation interim = RunEvaluation.interim(RunReader.read(run));
        assertThat(new SequentialStoppingRule(0, checks).unresolvedRows(interim))
                .hasSize(needsMoreRounds ? 2 : 0);
    }

    @Test
    void shouldLetTheCommandLineOverrideTheStoredChecks() {
        Path run = run(
                        StoredSuites.ROUND_TRIP,
                        new RunChecks(List.of("p50"), 0.5, true, false),
                        metric -> metric.equals(Metrics.P50) ? 1.2 : 3)
                .write();

        assertThat(execute("show", run).status()).isZero();
        assertThat(execute("show", run, "--threshold=5%").status()).isEqualTo(ExitStatus.FAILED);
        assertThat(execute("show", run, "--metric=p99").status()).isEqualTo(ExitStatus.FAILED);
        assertThat(execute("show", run, "--metric=p99", "--fail-on-regression=false")
                        .status())
                .isZero();
    }

    @Test
    void shouldApplyTheLastThresholdWhosePatternMatches() {
        RunChecks checks = new RunChecks(List.of("p50"), Thresholds.parse(List.of("5%", "RoundTrip=50%")), true, false);
        Path run = run(StoredSuites.ROUND_TRIP, checks, metric -> 1.2).write();

        assertThat(execute("show", run).status()).isZero();
        assertThat(execute("show", run, "--threshold=50%,Round=40%,Trip=15%").status())
                .isEqualTo(ExitStatus.FAILED);
        assertThat(execute("show", run, "--threshold=Trip=15%,Round=40%").status())
                .isZero();
        assertThat(List.of("Other=50%", "(=5%", "5%,6%", "Round=5"))
                .allSatisfy(text -> assertThat(
                                execute("show", run, "--threshold=" + text).status())
                        .isEqualTo(ExitStatus.BAD_INPUT));
    }

    @Test
    void shouldPassByTheOneSidedBoundThatTheTablePrints() {
        int[] round = {0};
        Path run = run(
                        StoredSuites.ROUND_TRIP,
                        GATE,
                        metric -> metric.equals(Metrics.P50) ? Math.pow(1.05, round[0]++ % 2 * 2 - 1) : 1)
                .write();
        MetricComparison p50 =
                RunEvaluation.of(RunReader.read(run)).comparisons().get(0);

        assertThat(p50.ratio().high()).isGreaterThan(p50.bounds().high());
        assertThat(execute("show", run).out()).contains("worst case", p50.boundText());
        assertThat(execute("show", run, "--threshold=" + (100 * p50.bounds().high() - 99.99) + '%')
                        .status())
                .isZero();
        assertThat(execute("show", run, "--threshold=" + (100 * p50.bounds().high() - 100.01) + '%')
                        .status())
                .isEqualTo(ExitStatus.INVALID);
    }

    @Test
    void shouldFailIfAvailabilityFallsToZero() {
        SuiteDescriptor failover =
                StoredSuites.of("x.FailoverBenchmark.recover").orElseThrow();
        Path run = run(failover, GATE, metric -> metric.id().equals("failover:availability") ? 0 : 1)
                .write();

        assertThat(execute("show", run).errors()).anyMatch(line -> line.matches("Worse: .*availability <1.* vs. 9.*"));
    }

    @ParameterizedTest
    @CsvSource({"0.2, false, 0", "0.95, false, 3", "0.95, true, 0"})
    void shouldNotPassIfTheClientHidesTheServers(double clientBusy, boolean isManaged, int status) {
        Map<Metric, Double> counters =
                new HashMap<>(Map.of(Counter.CLIENT_BUSY.metric(), clientBusy, Counter.MAX_IN_FLIGHT.metric(), 1.0));
        if (isManaged) {
            counters.put(Metrics.PROCESS_CPU, 50.0);
        }
        SuiteRunBuilder run = new SuiteRunBuilder(folder.resolve("run")).counters(counters);
        for (String name : List.of("old", "new")) {
            run.variant(name);
            run.row(StoredSuites.ROUND_TRIP, Map.of("variant", name), 1);
        }

        assertThat(execute("show", run.write(), "--fail-on-regression").status())
                .isEqualTo(status);
    }

    @Test
    void shouldInvalidateARowForOneDeliveryFaultAndNameItBeforeASkippedTck() {
        SuiteRunBuilder run = run(StoredSuites.ROUND_TRIP, RunChecks.DEFAULT, metric -> 1);
        run.folder().tck(0, "NOT_RUN", "skipped").finding(ForkFinding.deliveryFault("the transport corrupts messages"));

        assertThat(execute("show", run.write()).out())
                .contains("invalid: delivery fault", "new: the transport corrupts");
    }

    @Test
    void shouldRecognizeIdenticalSidesByTheirContent() {
        SuiteRunBuilder run = run(StoredSuites.ROUND_TRIP, GATE, metric -> 1);
        assertThat(execute("show", run.write()).out()).doesNotContain("A/A");

        run.folder().manifest().get("variants").forEach(variant -> ((ObjectNode) variant).put("codeHash", "0123"));
        assertThat(execute("show", run.write()).out()).contains("A/A");
    }

    private SuiteRunBuilder run(SuiteDescriptor suite, RunChecks checks, ToDoubleFunction<Metric> factor) {
        SuiteRunBuilder run = new SuiteRunBuilder(folder.resolve("run"));
        run.folder().manifest().set("checks", new ObjectMapper().valueToTree(checks));
        run.variant("old").put("against", "old.jar");
        run.variant("new");
        return run.row(suite, Map.of("variant", "old"), 1).row(suite, Map.of("variant", "new"), factor);
    }
}
