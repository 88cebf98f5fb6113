package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stall rule, from a single fork to the regression gate. */
class StallRuleTest {
    private static final double NS_PER_US = 1e3;

    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "stalls delay more messages than the tail has, 0.02, 5000, 2000, true",
        "stalls delay fewer messages than the tail has, 0.008, 5000, 2000, false",
        "consecutive stalls add up, 0.02, 5000, 12000, true",
        "stalls are short compared with the percentile, 0.2, 1000, 60000, false"
    })
    void shouldJudgeTheP99OfAnOpenLoop(
            final String description,
            final double stalledFraction,
            final double maxStallUs,
            final double p99Us,
            final boolean isUncertain) {
        openLoop("udp", stalledFraction, maxStallUs, p99Us);

        assertThat(isUncertain("p99")).isEqualTo(isUncertain);
        assertThat(isUncertain("p50")).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a few of many short round trips are stalled, 100, 6000, 22, 50, false",
        "busy processes stall several percent of the round trips, 150, 12000, 100, 3000, true"
    })
    void shouldJudgeTheP99OfAClosedLoop(
            final String description,
            final double stallsPerSecond,
            final double maxStallUs,
            final double meanUs,
            final double p99Us,
            final boolean isUncertain) {
        final Map<String, Double> metrics = metrics("service", 0.1, maxStallUs, p99Us);
        metrics.put(StallMetrics.RATE, stallsPerSecond);
        metrics.put("service", meanUs * NS_PER_US);
        builder.transport("udp", "spinning")
                .customMetrics(0, "RoundTripBenchmark.closed", Map.of("transport", "udp"), 1, metrics);

        assertThat(isUncertain("p99")).isEqualTo(isUncertain);
        assertThat(isUncertain("p50")).isFalse();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "both sides are stalled, 0.02, 500, 0.02, 2000, HOST_STALLS",
        "stalls look like a regression, 0.001, 50, 0.02, 2000, HOST_STALLS",
        "stalls look like an improvement, 0.02, 2000, 0.001, 50, HOST_STALLS",
        "a regression on a quiet host, 0.001, 500, 0.001, 2000, WORSE",
        "a regression beyond the reach of stalls, 0.02, 500, 0.02, 40000, WORSE",
        "an improvement from beyond the reach of stalls, 0.02, 40000, 0.02, 500, BETTER"
    })
    void shouldGiveAVerdictOnlyIfStallsCannotExplainTheDifference(
            final String description,
            final double baselineStalledFraction,
            final double baselineP99Us,
            final double stalledFraction,
            final double p99Us,
            final Verdict expected) {
        openLoop("tcp-nio", baselineStalledFraction, 5_000, baselineP99Us);
        openLoop("udp", stalledFraction, 5_000, p99Us);

        assertThat(evaluate().comparisons())
                .filteredOn(comparison -> comparison.metric().id().equals("p99"))
                .extracting(MetricComparison::verdict)
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"0.15, 0.15, BETTER, PASSED", "0.75, 0.15, HOST_STALLS, UNDECIDED", "0.15, 0.75, HOST_STALLS, UNDECIDED"
    })
    void shouldNotCompareThroughputUnderCpuContention(
            final double baselineStalledFraction,
            final double stalledFraction,
            final Verdict verdict,
            final GateOutcome outcome) {
        stream("tcp-nio", baselineStalledFraction, 1e6);
        stream("uds", stalledFraction, 1.3e6);
        final RunEvaluation evaluation = evaluate();

        assertThat(evaluation.comparisons())
                .filteredOn(MetricComparison::isRequired)
                .extracting(MetricComparison::verdict)
                .containsOnly(verdict);
        assertThat(evaluation.gate().outcome()).isEqualTo(outcome);
    }

    @Test
    void shouldLeaveTheGateUndecidedAndNotAskForMoreRounds() {
        openLoop("tcp-nio", 0.02, 5_000, 500);
        openLoop("udp", 0.02, 5_000, 2_000);
        final RunEvaluation evaluation = evaluate();

        assertThat(evaluation.gate().outcome()).isEqualTo(GateOutcome.PASSED);
        assertThat(RunEvaluation.of(evaluation.run(), "", new RunChecks(List.of("p99"), 0, true, false))
                        .gate()
                        .lines())
                .anyMatch(line -> line.contains("p99: host stalls can explain"));
        assertThat(new SequentialStoppingRule(0, new RunChecks(List.of(), 0, true, false)).unresolvedRows(evaluation))
                .isEmpty();
    }

    @Test
    void shouldRejectTheOpenLoopP99ButNotTheP50OfAReferenceRun() {
        final List<Row> rows = RunReader.read(Path.of("reference", "quick.zip")).rows().stream()
                .filter(row -> !Double.isNaN(
                        RecordedStalls.maxStallNs(row.successfulForks().get(0))))
                .toList();

        assertThat(rows).filteredOn(OpenLoopMetrics::isOpenLoop).isNotEmpty().allSatisfy(row -> {
            assertThat(row.successfulForks())
                    .anyMatch(fork -> Percentile.of(row, "p99").uncertainty(List.of(fork)) == Uncertainty.HOST_STALLS);
            assertThat(RowMetrics.value(row, Metrics.P50).isUncertain()).isFalse();
        });
    }

    private RunEvaluation evaluate() {
        return RunEvaluation.of(RunReader.read(builder.write()));
    }

    private boolean isUncertain(final String percentileName) {
        final Row row = RunReader.read(builder.write()).rows().get(0);
        return RowMetrics.value(row, Metrics.percentile(percentileName)).isUncertain();
    }

    private void stream(final String transport, final double stalledFraction, final double rate) {
        builder.transport(transport, "spinning");
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            builder.customMetrics(
                    round,
                    "ThroughputBenchmark.oneWay",
                    Map.of("transport", transport, "messageBytes", "32", "sends", "batched"),
                    rate + 1_000 * round,
                    Map.of(StallMetrics.FRACTION, stalledFraction));
        }
    }

    private void openLoop(
            final String transport, final double stalledFraction, final double maxStallUs, final double p99Us) {
        builder.transport(transport, "spinning");
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            final double scatter = 1 + 0.001 * round * transport.length();
            final Map<String, Double> metrics = metrics("response", stalledFraction, maxStallUs, p99Us * scatter);
            metrics.put("response:p50", 20 * NS_PER_US * scatter);
            metrics.putAll(Map.of("messages:scheduled", 1e4, "messages:accepted", 1e4, "messages:onTime", 1e4));
            builder.customMetrics(
                    round,
                    "OpenLoopBenchmark.offered",
                    Map.of("transport", transport, "rate", "10k", "messageBytes", "32"),
                    10_000,
                    metrics);
        }
    }

    private static Map<String, Double> metrics(
            final String latencyName, final double stalledFraction, final double maxStallUs, final double p99Us) {
        final Map<String, Double> metrics = new HashMap<>();
        metrics.put(StallMetrics.FRACTION, stalledFraction);
        metrics.put(StallMetrics.MAX, maxStallUs * NS_PER_US);
        metrics.put(latencyName + ":p50", 20 * NS_PER_US);
        metrics.put(latencyName + ":p99", p99Us * NS_PER_US);
        metrics.put(latencyName + ":max", 2 * Math.max(p99Us, maxStallUs) * NS_PER_US);
        return metrics;
    }
}
