package io.fizeau.results.compare;

import static io.fizeau.results.StoredSuites.ROUND_TRIP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunEvaluationTest {
    @TempDir
    private Path temp;

    private SuiteRunBuilder run;

    @BeforeEach
    void setUp() {
        run = new SuiteRunBuilder(temp.resolve("run"));
    }

    @Test
    void shouldCompareWithTheFirstTransportWhateverItsWaitStrategy() {
        run.folder().transport("aeron-udp", "spinning").transport("tcp-blocking", "blocking");
        transports("tcp-blocking", "aeron-udp?mtu=8192", "aeron-udp", "tcp-nio");

        assertThat(pairs(""))
                .containsExactly("tcp-blocking/aeron-udp", "aeron-udp?mtu=8192/aeron-udp", "tcp-nio/aeron-udp");
    }

    @ParameterizedTest
    @CsvSource({"netty, netty?tls=true", "udp, udp", "quic, quic+lz4", "uds+lz4, uds?wait=select+lz4"})
    void shouldFindTheOnlyTransportThatABaselineAbbreviates(String name, String spec) {
        transports("tcp-nio", "netty?tls=true", "udp?mtu=512", "udp", "quic+lz4", "uds", "uds?wait=select+lz4");

        assertThat(pairs(name)).hasSize(6).allMatch(pair -> pair.endsWith('/' + spec));
    }

    @Test
    void shouldRejectAnAmbiguousOrPartialBaseline() {
        transports("tcp-nio", "netty?tls=true", "netty?wait=select");

        assertThatThrownBy(() -> pairs("netty")).hasMessageContainingAll("netty?tls=true", "netty?wait=select");
        assertThatThrownBy(() -> pairs("tcp")).hasMessageContaining("is not in this run");
    }

    @Test
    void shouldPreferTheGivenBaselineToThatOfTheManifest() {
        run.folder().manifest().put("baseline", "b");
        transports("a", "b", "c");

        assertThat(pairs("")).containsExactly("a/b", "c/b");
        assertThat(pairs("c")).containsExactly("a/c", "b/c");
        assertThatThrownBy(() -> pairs("d"))
                .isInstanceOf(ResultsException.class)
                .hasMessage("--baseline d is not in this run; known: a, b, c");
    }

    @Test
    void shouldCompareTheDeclaredParameterInThePlannedOrder() {
        run.folder()
                .manifest()
                .putObject("order")
                .putArray("policy")
                .add("random")
                .add("least");
        for (String load : List.of("0.9", "0.3")) {
            run.row(suite("BalancingBenchmark"), Map.of("policy", "least", "load", load), 1);
            run.row(suite("BalancingBenchmark"), Map.of("policy", "random", "load", load), 2);
        }

        assertThat(pairs("")).containsExactly("least/random", "least/random");
        assertThat(evaluate("").scenarios())
                .extracting(Scenario::title)
                .containsExactly("32 B, tcp-nio, load=0.3", "32 B, tcp-nio, load=0.9");
    }

    @Test
    void shouldCompareALayerWithItsOwnTransport() {
        for (String spec : List.of("a", "a+aead", "b", "b+aead", "c+aead")) {
            run.row(suite("SecurityBenchmark.oneWay"), Map.of("transport", spec), 1);
            run.folder().bare(spec, spec.contains("+") ? spec.substring(0, 1) : "");
        }

        assertThat(pairs("")).containsExactly("a+aead/a", "b+aead/b");
        assertThat(pairs("a+aead")).hasSize(4).allMatch(pair -> pair.endsWith("/a+aead"));
    }

    @Test
    void shouldCompareASlowSubscriberWithItsOwnTransport() {
        for (String spec : List.of("a", "b")) {
            for (String slow : List.of("500", "none")) {
                run.row(suite("FanOutBenchmark.published"), Map.of("transport", spec, "slowSubscriber", slow), 1);
            }
        }

        assertThat(pairs("a")).containsExactlyInAnyOrder("a slowSubscriber=500/a", "b slowSubscriber=500/b", "b/a");
        assertThat(pairs("b")).containsExactlyInAnyOrder("a slowSubscriber=500/a", "b slowSubscriber=500/b", "a/b");
    }

    @Test
    void shouldCompareVariantsPerTransportIfTheySetNone() {
        for (String variant : List.of("base", "candidate")) {
            run.variant(variant);
            run.row(ROUND_TRIP, Map.of("variant", variant, "transport", "a"), 1);
            run.row(ROUND_TRIP, Map.of("variant", variant, "transport", "b"), 9);
        }

        assertThat(evaluate("").comparisons())
                .hasSize(8) // p50, p99 and two CPU times
                .allMatch(comparison -> comparison
                        .row()
                        .transport()
                        .equals(comparison.baseline().transport()));
        assertThat(pairs("candidate")).containsExactly("base/candidate", "base/candidate");
    }

    @Test
    void shouldStripTheTransportOfAVariantFromTheScenario() {
        for (String spec : List.of("tcp-nio", "aeron-udp?mtu=8192")) {
            String variant = spec.substring(0, 3);
            run.variant(variant).put("transport", spec);
            run.row(suite("SecurityBenchmark.oneWay"), Map.of("variant", variant, "transport", spec), 1);
            run.row(suite("SecurityBenchmark.oneWay"), Map.of("variant", variant, "transport", spec + "+aead"), 1);
        }

        assertThat(pairs("")).containsExactly("aer/tcp", "aer/tcp");
        assertThat(evaluate("").scenarios())
                .extracting(Scenario::title)
                .containsExactlyInAnyOrder("32 B", "32 B, +aead");
    }

    @Test
    void shouldMatchTcpSettingsWhereTheBaselineHasThem() {
        for (String variant : List.of("g1", "zgc")) {
            run.variant(variant).put("transport", "tcp-nio");
            for (String congestion : List.of("bbr", "cubic")) {
                run.row(suite("ThroughputBenchmark.oneWay"), Map.of("variant", variant, "congestion", congestion), 1);
            }
        }
        run.variant("aeron").put("transport", "aeron-udp");
        run.row(
                suite("ThroughputBenchmark.oneWay"),
                Map.of("variant", "aeron", "transport", "aeron-udp", "congestion", "host"),
                1);

        assertThat(pairs(""))
                .containsExactly(
                        "zgc congestion=bbr/g1 congestion=bbr",
                        "zgc congestion=cubic/g1 congestion=cubic",
                        "aeron/g1 congestion=bbr");
    }

    @Test
    void shouldOrderLinksByTheirNumbers() {
        List<String> links =
                List.of("loss=0.1%:delay=1ms", "loss=5%:delay=2ms", "loss=5%:delay=10ms", "loss=20%:delay=1ms");
        for (int i = links.size() - 1; i >= 0; i--) {
            run.row(ROUND_TRIP, Map.of("impair", links.get(i)), 1);
        }

        assertThat(evaluate("").scenarios())
                .extracting(scenario -> scenario.key().param("impair"))
                .isEqualTo(links);
    }

    @Test
    void shouldPairByRoundAndNotByPosition() {
        RunFolderBuilder builder = run.folder().transport("a", "spinning").transport("b", "spinning");
        for (int round = 0; round < 6; round++) {
            builder.closed(round, "a", 1000.0 * (round + 1)).closed(5 - round, "b", 1100.0 * (6 - round));
        }

        MetricComparison p50 = evaluate("").comparisons().get(0);

        assertThat(p50.ratio().standardError()).isCloseTo(0, within(1e-9));
        assertThat(p50.verdict()).isEqualTo(Verdict.WORSE);
    }

    @Test
    void shouldExcludeAnInvalidRowFromTheFamilyAndLeaveTheGateUndecided() {
        transports("a", "b", "c");
        run.folder().tck(1, "FAILED", "shouldKeepOrder");

        RunEvaluation evaluation =
                RunEvaluation.of(RunReader.read(run.write()), "", new RunChecks(List.of("p50", "p99"), 0, true, false));

        assertThat(evaluation.comparisons().get(0).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(evaluation.comparisons().get(0).reportedRatio()).isNaN();
        assertThat(evaluation.comparisons().get(2).intervalHeading()).isEqualTo("97.5% CI");
        assertThat(evaluate("").comparisons().get(2).intervalHeading())
                .as("without a gate")
                .isEqualTo("95% CI");
        assertThat(evaluation.gate().outcome()).isEqualTo(GateOutcome.UNDECIDED);
        assertThat(evaluation.gate().lines()).contains("Undecided: b (Round trip, 32 B): p50: the row is invalid.");
        assertThat(evaluate("b").comparisons())
                .extracting(MetricComparison::verdict)
                .containsOnly(Verdict.INVALID_BASELINE);
        assertThat(evaluate("b").gate().outcome()).isEqualTo(GateOutcome.UNDECIDED);
    }

    @Test
    void shouldLeaveTheGateUndecidedWithoutAComparisonOrWithTooFewRounds() {
        run.rounds(3);
        transports("a");
        assertThat(evaluate("").gate().outcome()).isEqualTo(GateOutcome.UNDECIDED);

        run.row(ROUND_TRIP, Map.of("transport", "b"), 10);
        assertThat(evaluate("").comparisons())
                .extracting(MetricComparison::verdict)
                .containsOnly(Verdict.TOO_FEW_ROUNDS);
        assertThat(evaluate("").gate().outcome()).isEqualTo(GateOutcome.UNDECIDED);
    }

    @Test
    void shouldLeaveTheGateUndecidedIfAVariantLacksAScenarioOrTheRunIsIncomplete() {
        run.variant("old");
        run.variant("new");
        run.row(ROUND_TRIP, Map.of("variant", "old"), 1).row(ROUND_TRIP, Map.of("variant", "new"), 1);
        assertThat(evaluate("").gate().outcome()).isEqualTo(GateOutcome.PASSED);

        run.row(StoredSuites.ONE_WAY, Map.of("variant", "old"), 1).folder().incomplete("interrupted");
        assertThat(evaluate("").gate().outcome()).isEqualTo(GateOutcome.UNDECIDED);
        assertThat(evaluate("").gate().lines())
                .contains(
                        "Undecided: new (Throughput, 32 B, tcp-nio): not measured.",
                        "Undecided: the run is incomplete: interrupted.");
    }

    @Test
    void shouldApplyTheThresholdOfEachMetricUnlessOneIsGiven() {
        run.row(ROUND_TRIP, Map.of("transport", "a"), 1).row(ROUND_TRIP, Map.of("transport", "b"), 1.06);

        assertThat(evaluate("").comparisons())
                .extracting(MetricComparison::verdict)
                .containsExactly(Verdict.WORSE, Verdict.EQUIVALENT);
        assertThat(RunEvaluation.of(
                                RunReader.read(run.write()),
                                "",
                                new RunChecks(List.of("p50", "max"), 0.2, false, false))
                        .comparisons())
                .extracting(MetricComparison::verdict)
                .containsExactly(Verdict.EQUIVALENT, Verdict.NOT_TESTED, Verdict.EQUIVALENT);
    }

    @Test
    void shouldContinueAllRowsOfAnUnclearScenario() {
        run.folder().manifest().putObject("stopping").put("state", "RUNNING");
        int[] calls = {0};
        run.rounds(6).row(ROUND_TRIP, Map.of("transport", "baseline"), 1);
        run.row(ROUND_TRIP, Map.of("transport", "noisy"), metric -> 1 + 0.2 * Math.sin(calls[0]++));
        run.rounds(4).row(ROUND_TRIP, Map.of("transport", "slow"), 2);

        RunEvaluation evaluation = evaluate("");

        assertThat(evaluation.design()).isEqualTo(ComparisonDesign.SEQUENTIAL);
        assertThat(new SequentialStoppingRule(0, RunChecks.DEFAULT).unresolvedRows(evaluation))
                .extracting(RowKey::transport)
                .containsExactlyInAnyOrder("baseline", "noisy", "slow");
        assertThat(evaluation.comparisons())
                .filteredOn(comparison -> comparison.row().transport().equals("slow"))
                .extracting(MetricComparison::verdict)
                .containsExactly(Verdict.WORSE, Verdict.UNEQUAL_ROUNDS);
        assertThat(evaluate("slow").comparisons())
                .filteredOn(comparison -> comparison.row().transport().equals("baseline"))
                .extracting(MetricComparison::verdict)
                .containsExactly(Verdict.BETTER, Verdict.UNEQUAL_ROUNDS);
    }

    @Test
    void shouldCompareOnlyTheSharedRoundsIfTheHostSlowedAfterARowLeft() {
        RunFolderBuilder folder = run.folder().transport("long", "spinning").transport("short", "spinning");
        folder.manifest().putObject("stopping").put("state", "RESOLVED");
        for (int round = 0; round < 8; round++) {
            folder.closed(round, "long", round < 4 ? 1_000 + round : 4_000);
            if (round < 4) {
                folder.closed(round, "short", 2_000 + round);
            }
        }

        assertThat(evaluate("long").comparisons().get(0).reportedRatio()).isBetween(1.98, 2.02);
        assertThat(evaluate("short").comparisons().get(0).reportedRatio()).isBetween(0.495, 0.505);
        RunEvaluation evaluation = evaluate("long");
        ScenarioMember member = evaluation
                .scenarios()
                .get(0)
                .member(evaluation.comparisons().get(0).row());
        RunEvaluation ofTailOnly =
                RunEvaluation.of(evaluation.run(), "long", new RunChecks(List.of("p99"), 0, false, false));
        assertThat(ofTailOnly.value(member, Metrics.P50).value())
                .isEqualTo(evaluation.value(member, Metrics.P50).value())
                .isBetween(2_000.0, 2_003.0);
    }

    private static SuiteDescriptor suite(String benchmark) {
        return StoredSuites.of(benchmark).orElseThrow();
    }

    private void transports(String... specs) {
        for (String spec : specs) {
            run.row(ROUND_TRIP, Map.of("transport", spec), 1);
        }
    }

    private RunEvaluation evaluate(String baseline) {
        return RunEvaluation.of(RunReader.read(run.write()), baseline, RunChecks.DEFAULT);
    }

    /** Returns "row/baseline" for each row that has a baseline. */
    private List<String> pairs(String baseline) {
        return evaluate(baseline).scenarios().stream()
                .flatMap(scenario -> scenario.members().stream()
                        .flatMap(member -> member.baseline().stream()
                                .map(key -> member.name()
                                        + '/'
                                        + scenario.member(key).name())))
                .toList();
    }

    @Test
    void shouldCompareTransportsIfAllRowsHaveASlowSubscriber(@TempDir Path intervention) {
        SuiteDescriptor fanOut = StoredSuites.of("io.fizeau.studies.scale.fanout.FanOutBenchmark.published")
                .orElseThrow();
        new SuiteRunBuilder(intervention)
                .row(fanOut, Map.of("transport", "aeron-udp", "slowSubscriber", "700"), 3)
                .row(fanOut, Map.of("transport", "aeron-udp?fc=max", "slowSubscriber", "700"), 1)
                .write();

        assertThat(RunEvaluation.of(RunReader.read(intervention)).comparisons().get(0))
                .returns("aeron-udp?fc=max", comparison -> comparison.row().transport())
                .returns(Verdict.BETTER, MetricComparison::verdict);
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 0.01", "RESOLVED, 0.05", "TIME_LIMIT, 0.05"})
    void shouldTestAFinishedSuiteAtALevelOfItsOwn(String state, double lastAlpha) {
        RunFolderBuilder folder = run.folder().transport("a", "spinning").transport("b", "spinning");
        folder.manifest().putObject("stopping").put("state", state).put("precision", 0);
        for (int round = 0; round < 9; round++) {
            folder.closed(round, "a", 1_000 + round).closed(round, "b", 2_000 - round);
        }
        for (int round = 0; round < 4; round++) {
            folder.oneWay(round, "a", "batched", 1e6 + round).oneWay(round, "b", "batched", 2e6);
        }

        assertThat(evaluate("a").comparisons().stream()
                        .map(MetricComparison::alpha)
                        .distinct())
                .containsExactly(0.03, lastAlpha);
    }

    @Test
    void shouldAcceptABaselineBeforeTheFirstLookOfAnInterruptedRun() {
        RunFolderBuilder folder = run.folder().transport("a", "spinning").transport("b", "spinning");
        for (int round = 0; round < 2; round++) {
            folder.closed(round, "a", 1_000 + round).closed(round, "b", 2_000);
        }
        folder.rounds(4, 2).incomplete("interrupted");

        assertThat(RunEvaluation.of(RunReader.read(folder.write()), "b", RunChecks.DEFAULT)
                        .comparisons())
                .isNotEmpty()
                .allMatch(comparison -> comparison.baseline().transport().equals("b")
                        && !comparison.verdict().isTested());
    }
}
