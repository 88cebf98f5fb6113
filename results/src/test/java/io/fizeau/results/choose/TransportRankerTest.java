package io.fizeau.results.choose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportRankerTest {
    private static final String[] GUARANTEES = {"reliable", "ordered", "cross-host"};

    @TempDir
    private Path temp;

    @Test
    void shouldRankByMarginAndExplainFailures() {
        final RunFolderBuilder run = run("a").transport("near", "spinning", GUARANTEES)
                .transport("far", "spinning", GUARANTEES)
                .transport("slow", "blocking", GUARANTEES)
                .transport("udp", "spinning", "cross-host")
                .transport("inproc", "spinning", GUARANTEES);
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "near", "10k", 10_000, 10_000, 0, 40_000, 90_000 + round)
                    .openLoop(round, "far", "10k", 10_000, 10_000, 0, 20_000, 30_000 + 1_000 * round)
                    .openLoop(round, "slow", "10k", 10_000, 10_000, 0, 90_000, 400_000)
                    .openLoop(round, "udp", "10k", 10_000, 10_000, 0, 9_000, 10_000)
                    .openLoop(round, "inproc", "10k", 10_000, 10_000, 0, 100, 200);
        }
        final TransportRanking ranking = choose(requirements("10k", "32", "p99=100us", "reliable"), run);
        assertThat(ranking.candidates())
                .extracting(TransportCandidate::name, TransportRankerTest::reason)
                .containsExactly(
                        tuple("far", AssessmentReason.MET),
                        tuple("near", AssessmentReason.MET),
                        tuple("slow", AssessmentReason.LIMIT_EXCEEDED),
                        tuple("udp", AssessmentReason.MISSING_GUARANTEE));
        assertThat(ranking.candidates().get(0).margin()).isCloseTo(0.68, within(1e-9));
        assertThat(ranking.nextRunCommands()).isEmpty();
        assertThat(ranking.isMet()).isTrue();
    }

    @Test
    void shouldUseAHigherRateThatMeetsButNotALowerOne() {
        final RunFolderBuilder run = open(withTransport("a"), "a", "50k", 30_000);
        final TransportCandidate lower = onlyCandidate(choose(requirements("10k", "32", "p99=100us"), run));
        assertThat(reason(lower)).isEqualTo(AssessmentReason.MET);
        assertThat(lower.maxRatePerSecond()).isEqualTo(50_000);
        final TransportRanking higher = choose(requirements("60k", "32", "p99=100us"), run);
        assertThat(onlyCandidate(higher).assessment())
                .isEqualTo(
                        new CandidateAssessment(AssessmentReason.NOT_MEASURED, "highest measured load: 50.0k/s, 32 B"));
        assertThat(higher.nextRunCommands())
                .containsExactly("./fizeau run --transports a --sizes 32 --suites openloop --rates 60000 --rounds 6");
        assertThat(higher.isMet()).isFalse();
    }

    @Test
    void shouldApplyARateThatWasNotReachedToAllHigherOnes() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "a", "50k", 50_000, 41_500, 0, 40_000, 50_000);
        }
        assertThat(reason(requirements("50k", "32", "p99=1s"), run)).isEqualTo(AssessmentReason.RATE_NOT_REACHED);
        assertThat(reason(requirements("90k", "32", "p99=1s"), run)).isEqualTo(AssessmentReason.RATE_NOT_REACHED);
        assertThat(reason(requirements("10k", "32", "p99=1s"), run)).isEqualTo(AssessmentReason.NOT_MEASURED);
    }

    @Test
    void shouldNotMixClosedAndOpenLoops() {
        final RunFolderBuilder closed = withTransport("a");
        for (int round = 0; round < 3; round++) {
            closed.closed(round, "a", 8_000);
        }
        assertThat(reason(requirements("10k", "32", "p99=1ms"), closed)).isEqualTo(AssessmentReason.NOT_MEASURED);
        assertThat(onlyCandidate(choose(requirements("", "32", "p50=10us"), closed))
                        .margin())
                .isCloseTo(0.2, within(1e-9));
        assertThat(reason(requirements("", "32", "p50=1s"), open(withTransport("b"), "a", "10k", 30_000)))
                .isEqualTo(AssessmentReason.NOT_MEASURED);
    }

    @Test
    void shouldNotDecideByAnInvalidRowOrByTwoForks() {
        final Requirements requirements = requirements("10k", "32", "p99=100us");
        final RunFolderBuilder failed =
                open(withTransport("a"), "a", "10k", 30_000).tck(0, "FAILED", "order");
        assertThat(onlyCandidate(choose(requirements, failed)).assessment())
                .isEqualTo(new CandidateAssessment(AssessmentReason.INVALID, "conformance tests failed: order"));
        final RunFolderBuilder few = withTransport("b")
                .openLoop(0, "a", "10k", 10_000, 10_000, 0, 20_000, 30_000)
                .openLoop(1, "a", "10k", 10_000, 10_000, 0, 20_000, 30_000);
        assertThat(reason(requirements, few)).isEqualTo(AssessmentReason.TOO_FEW_FORKS);
    }

    @Test
    void shouldAskForMoreRoundsIfForksDisagree() {
        final RunFolderBuilder run = withTransport("a")
                .openLoop(0, "a", "10k", 10_000, 10_000, 0, 20_000, 90_000)
                .openLoop(1, "a", "10k", 10_000, 10_000, 0, 20_000, 99_000)
                .openLoop(2, "a", "10k", 10_000, 10_000, 0, 20_000, 101_000);
        final TransportRanking ranking = choose(requirements("10k", "32", "p99=100us"), run);
        assertThat(reason(onlyCandidate(ranking))).isEqualTo(AssessmentReason.FORKS_DISAGREE);
        assertThat(ranking.nextRunCommands().get(0)).endsWith("--rounds 12");
    }

    @Test
    void shouldCountLostMessagesAsBeyondAnyLimit() {
        final RunFolderBuilder run = run("a").transport("udp", "spinning", "cross-host");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "udp", "10k", 10_000, 9_800, 200, 20_000, 1e9);
        }
        assertThat(reason(requirements("10k", "32", "p99=2s"), run)).isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
        final TransportCandidate p50 = onlyCandidate(choose(requirements("10k", "32", "p50=1ms"), run));
        assertThat(reason(p50)).isEqualTo(AssessmentReason.MET);
        assertThat(p50.evidence().orElseThrow().warnings())
                .containsExactly("600 messages without a response before the deadline");
    }

    @Test
    void shouldBoundAnUncertainPercentileByItsNeighbours() {
        // p99 is 30 us and the maximum 60 us.
        final RunFolderBuilder run = open(withTransport("a"), "a", "10k", 30_000);
        assertThat(onlyCandidate(choose(requirements("10k", "32", "p99.9=75us"), run))
                        .margin())
                .isCloseTo(0.2, within(1e-9));
        assertThat(reason(requirements("10k", "32", "p99.9=25us"), run)).isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
        final TransportRanking between = choose(requirements("10k", "32", "p99.9=50us"), run);
        assertThat(reason(onlyCandidate(between))).isEqualTo(AssessmentReason.UNCERTAIN);
        assertThat(between.nextRunCommands().get(0)).endsWith(" --rounds 6 -- -r 8s");
    }

    @Test
    void shouldUseAResponseTimeWithScheduleLagAsAnUpperBoundOnly() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "a", "10k", 10_000, 10_000, 0, 20_000, 200_000, 150_000);
        }
        assertThat(onlyCandidate(choose(requirements("10k", "32", "p99=250us"), run))
                        .verdict())
                .isEqualTo(AssessmentVerdict.MEETS);
        assertThat(onlyCandidate(choose(requirements("10k", "32", "p99=100us"), run))
                        .verdict())
                .isEqualTo(AssessmentVerdict.UNKNOWN);
    }

    @Test
    void shouldLimitCpuTime() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            run.overLink(
                    round,
                    "OpenLoopBenchmark.offered",
                    Map.of("transport", "a", "messageBytes", "32", "rate", "500"),
                    Map.of("server:cpu.norm", 30_000.0));
        }
        assertThat(reason(requirements("500", "32", "server:cpu.norm=40us"), run))
                .isEqualTo(AssessmentReason.MET);
        assertThat(reason(requirements("500", "32", "server:cpu.norm=20us"), run))
                .isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
    }

    @Test
    void shouldUseALargerSizeThatMeetsAndASmallerOneThatFails() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            link(run, round, "a", "32", "none", 30_000);
            link(run, round, "a", "1024", "none", 200_000);
        }
        assertThat(reason(requirements("500", "256", "p99=300us"), run)).isEqualTo(AssessmentReason.MET);
        assertThat(reason(requirements("500", "256", "p99=100us"), run)).isEqualTo(AssessmentReason.NOT_MEASURED);
        assertThat(reason(requirements("500", "256", "p99=20us"), run)).isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
        assertThat(reason(requirements("500", "2048", "p99=300us"), run)).isEqualTo(AssessmentReason.NOT_MEASURED);
    }

    @Test
    void shouldUseAWorseLinkThatMeetsAndABetterOneThatFails() {
        final RunFolderBuilder run = withTransport("a")
                .transport("b", "spinning", GUARANTEES)
                .transport("c", "spinning", GUARANTEES)
                .transport("ipc", "spinning", "reliable");
        for (int round = 0; round < 3; round++) {
            link(run, round, "a", "32", "loss=5%:delay=10ms", 30_000_000);
            link(run, round, "b", "32", "none", 80_000_000);
            link(run, round, "c", "32", "loss=5%:delay=10ms", 80_000_000);
            link(run, round, "ipc", "32", "none", 30_000);
        }
        final TransportRanking ranking =
                choose(RequirementsParser.parse("500", "32", "2ms", "1%", List.of("p99=50ms"), List.of()), run);
        assertThat(ranking.candidates())
                .extracting(TransportCandidate::name, TransportRankerTest::reason)
                .containsExactly(
                        tuple("a", AssessmentReason.MET),
                        tuple("c", AssessmentReason.NOT_MEASURED),
                        tuple("b", AssessmentReason.LIMIT_EXCEEDED),
                        tuple("ipc", AssessmentReason.MISSING_GUARANTEE));
        assertThat(ranking.nextRunCommands())
                .containsExactly(
                        "./fizeau run --transports c --sizes 32 --suites LossRecoveryBenchmark.offered --rates 500"
                                + " --impair loss=1%:delay=1ms --rounds 6 -- -r 4s");
    }

    @Test
    void shouldUseOnlyTheNewestRunOfAScenario() {
        final RunFolderBuilder fast = open(withTransport("fast"), "a", "20k", 30_000);
        final RunFolderBuilder slow = open(withTransport("slow"), "a", "20k", 300_000);
        slow.manifest().put("startedAt", "2026-02-01T00:00:00Z");
        assertThat(reason(requirements("20k", "32", "p99=100us"), fast, slow))
                .isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
        assertThat(reason(requirements("10k", "32", "p99=100us"), fast, slow)).isEqualTo(AssessmentReason.NOT_MEASURED);
        slow.manifest().put("startedAt", "2025-12-01T00:00:00Z");
        assertThat(reason(requirements("10k", "32", "p99=100us"), fast, slow)).isEqualTo(AssessmentReason.MET);
    }

    @Test
    void shouldNotDecideIfAHarderScenarioMeetsAndAnEasierOneFails() {
        final RunFolderBuilder run = open(open(withTransport("a"), "a", "5k", 300_000), "a", "20k", 30_000);
        assertThat(reason(requirements("10k", "32", "p99=100us"), run)).isEqualTo(AssessmentReason.ROWS_DISAGREE);
    }

    @Test
    void shouldUseTheForksOfASweep() {
        final RunFolderBuilder run = withTransport("a");
        run.openLoop(0, "a", "20k", 20_000, 20_000, 0, 20_000, 30_000);
        for (int step = 1; step <= 3; step++) {
            run.openLoop(step, "a", "40k", 40_000, 40_000, 0, 20_000, 50_000);
            run.openLoop(step, "a", "60k", 60_000, 60_000, 0, 20_000, 90_000).note("sweepRateAchieved", "false");
        }
        run.manifest().putObject("sweep").putArray("brackets");
        assertThat(onlyCandidate(choose(requirements("20k", "32", "p99=100us"), run))
                        .evidence()
                        .map(RowEvidence::ratePerSecond))
                .hasValue(40_000.0);
        assertThat(reason(requirements("70k", "32", "p99=100us"), run)).isEqualTo(AssessmentReason.RATE_NOT_REACHED);
        assertThat(reason(requirements("30k", "32", "p99=100us"), run.incomplete("interrupted")))
                .isEqualTo(AssessmentReason.INVALID);
    }

    @Test
    void shouldTakeTheNetworkBetweenHostsAsTheLinkAndNeverMixItWithLoopback() {
        final RunFolderBuilder remote =
                open(withTransport("remote"), "a", "10k", 300_000).hosts("x", "y");
        final RunFolderBuilder local = open(withTransport("local"), "a", "10k", 30_000);
        assertThat(reason(requirements("10k", "32", "p99=1ms"), remote)).isEqualTo(AssessmentReason.MET);
        assertThat(choose(requirements("20k", "32", "p99=1ms"), remote).nextRunCommands())
                .containsExactly("./fizeau run --transports a --sizes 32 --suites openloop --rates 20000"
                        + " --hosts x=192.0.2.1,y=192.0.2.2 --rounds 6");

        final Requirements requirements = requirements("10k", "32", "p99=100us");
        final TransportRanker unselected = ranker(requirements, List.of(), remote, local);
        assertThat(reason(onlyCandidate(unselected.rank()))).isEqualTo(AssessmentReason.MET);
        assertThat(unselected.notices()).singleElement().asString().contains("--hosts x=192.0.2.1,y=192.0.2.2");
        assertThat(reason(onlyCandidate(
                        ranker(requirements, List.of("x", "y"), remote, local).rank())))
                .isEqualTo(AssessmentReason.LIMIT_EXCEEDED);
        assertThatThrownBy(ranker(requirements, List.of("x", "z"), remote)::rank)
                .isInstanceOf(ResultsException.class)
                .hasMessageContaining("--hosts x,z");
    }

    @Test
    void shouldRankVariantsAndDeclareThemInTheNextRun() {
        final RunFolderBuilder run = withTransport("gc");
        open(run.useVariant("g1", "-XX:+UseG1GC"), "a", "10k", 300_000);
        open(run.useVariant("zgc", "-XX:+UseZGC"), "a", "10k", 30_000);
        assertThat(choose(requirements("10k", "32", "p99=100us"), run).candidates())
                .extracting(TransportCandidate::name, TransportRankerTest::reason)
                .containsExactly(
                        tuple("zgc: a", AssessmentReason.MET), tuple("g1: a", AssessmentReason.LIMIT_EXCEEDED));
        assertThat(choose(requirements("20k", "32", "p99=1ms"), run).nextRunCommands())
                .hasSize(2)
                .contains("printf %s '{\"variants\":{\"g1\":{\"jvmArgs\":[\"-XX:+UseG1GC\"]}}}' > fizeau-next.yaml"
                        + " && ./fizeau run fizeau-next.yaml --transports a --sizes 32 --suites openloop --rates 20000"
                        + " --rounds 6");
    }

    @Test
    void shouldIgnoreRowsWithOtherWorkloads() {
        final RunFolderBuilder run = run("a").transport("a", "spinning", GUARANTEES);
        for (int round = 0; round < 3; round++) {
            run.overLink(
                    round,
                    "OpenLoopBenchmark.offered",
                    Map.of(
                            "transport",
                            "a",
                            "messageBytes",
                            "32",
                            "rate",
                            "500",
                            "impair",
                            "none",
                            "connections",
                            "100"),
                    Map.of("response:p99", 30_000.0));
        }
        assertThat(reason(requirements("500", "32", "p99=1ms"), run)).isEqualTo(AssessmentReason.NOT_MEASURED);
    }

    @Test
    void shouldReportWhetherCompressionIsBeneficial() {
        final RunFolderBuilder run =
                run("a").transport("a", "spinning", GUARANTEES).transport("a+small", "spinning", GUARANTEES);
        open(run, "a", "10k", 30_000);
        open(run, "a+small", "10k", 60_000);
        for (int round = 0; round < 3; round++) {
            run.overLink(
                    round,
                    "CompressionBenchmark.oneWay",
                    Map.of("transport", "a+small", "data", "text", "messageBytes", "8192", "impair", "rate=10gbit"),
                    Map.of("compression:ratio", 2.5, "compression:breakEven", 1_000.0));
        }
        final Requirements requirements = requirements("10k", "32", "p99=1ms"); // 2.56 Mbit/s
        final TransportRanking slow = choose(requirements.withBandwidth(2, "text"), run);
        assertThat(slow.candidates())
                .extracting(TransportCandidate::name, TransportRankerTest::reason)
                .containsExactly(tuple("a+small", AssessmentReason.MET), tuple("a", AssessmentReason.LINK_TOO_SLOW));
        assertThat(metadata(slow)).contains("yes: a+small has 2.50 times the goodput");
        assertThat(metadata(choose(requirements.withBandwidth(500, "text"), run)))
                .contains("a+small has 2.00 times the goodput");
        assertThat(metadata(choose(requirements.withBandwidth(2_000, "text"), run)))
                .contains("no: ", "a+small is beneficial below 1000 Mbit/s");
        assertThat(metadata(choose(requirements.withBandwidth(2_000, "ticks"), run)))
                .contains("./fizeau run --suites compression -- -p data=ticks");
    }

    private static String metadata(final TransportRanking ranking) {
        return ranking.document(false).header().toString();
    }

    private RunFolderBuilder run(final String name) {
        return new RunFolderBuilder(temp.resolve(name));
    }

    private RunFolderBuilder withTransport(final String name) {
        return run(name).transport("a", "spinning", GUARANTEES);
    }

    private static RunFolderBuilder open(
            final RunFolderBuilder run, final String spec, final String rate, final double p99Ns) {
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, spec, rate, 50_000, 50_000, 0, p99Ns / 2, p99Ns);
        }
        return run;
    }

    private static void link(
            final RunFolderBuilder run,
            final int round,
            final String spec,
            final String bytes,
            final String impair,
            final double p99Ns) {
        run.overLink(
                round,
                "LossRecoveryBenchmark.offered",
                Map.of("transport", spec, "messageBytes", bytes, "rate", "500", "impair", impair),
                Map.of(
                        "response:p99",
                        p99Ns,
                        "messages:scheduled",
                        1_000.0,
                        "messages:accepted",
                        1_000.0,
                        "messages:onTime",
                        1_000.0));
    }

    private static Requirements requirements(
            final String rate, final String size, final String slo, final String... guarantees) {
        return RequirementsParser.parse(rate, size, "", "", List.of(slo), List.of(guarantees));
    }

    private static TransportRanker ranker(
            final Requirements requirements, final List<String> hosts, final RunFolderBuilder... runs) {
        final TransportRanker ranker = new TransportRanker(requirements, hosts);
        for (final RunFolderBuilder run : runs) {
            ranker.add(RunReader.read(run.write()));
        }
        return ranker;
    }

    private static TransportRanking choose(final Requirements requirements, final RunFolderBuilder... runs) {
        return ranker(requirements, List.of(), runs).rank();
    }

    private static AssessmentReason reason(final Requirements requirements, final RunFolderBuilder... runs) {
        return reason(onlyCandidate(choose(requirements, runs)));
    }

    private static AssessmentReason reason(final TransportCandidate candidate) {
        return candidate.assessment().reason();
    }

    private static TransportCandidate onlyCandidate(final TransportRanking ranking) {
        assertThat(ranking.candidates()).hasSize(1);
        return ranking.candidates().get(0);
    }
}
