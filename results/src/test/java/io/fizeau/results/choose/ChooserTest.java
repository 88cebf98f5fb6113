package io.fizeau.results.choose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.choose.Assessment.Reason;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChooserTest {
    private static final String[] GUARANTEES = {"reliable", "ordered", "cross-host"};

    @TempDir
    private Path temp;

    @Test
    void shouldRankWhoMeetsByWhatIsLeftAndSayWhyOthersFail() {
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
        final Choice choice = choose(needs("10k", "32", "p99=100us", "reliable"), run);
        assertThat(choice.candidates())
                .extracting(Candidate::name, ChooserTest::reason)
                .containsExactly(
                        tuple("far", Reason.MET),
                        tuple("near", Reason.MET),
                        tuple("slow", Reason.LIMIT_EXCEEDED),
                        tuple("udp", Reason.MISSING_GUARANTEE));
        assertThat(choice.candidates().get(0).margin()).isCloseTo(0.68, within(1e-9));
        assertThat(choice.nextRuns()).isEmpty();
        assertThat(choice.isMet()).isTrue();
    }

    @Test
    void shouldUseAHigherRateThatMeetsButNotALowerOne() {
        final RunFolderBuilder run = open(withTransport("a"), "a", "50k", 30_000);
        final Candidate lower = only(choose(needs("10k", "32", "p99=100us"), run));
        assertThat(reason(lower)).isEqualTo(Reason.MET);
        assertThat(lower.maxRatePerSecond()).isEqualTo(50_000);
        final Choice higher = choose(needs("60k", "32", "p99=100us"), run);
        assertThat(only(higher).assessment())
                .isEqualTo(new Assessment(Reason.NOT_MEASURED, "highest measured load: 50.0k/s, 32 B"));
        assertThat(higher.nextRuns())
                .containsExactly("./fizeau run --transports a --sizes 32 --suites openloop --rates 60000 --rounds 6");
        assertThat(higher.isMet()).isFalse();
    }

    @Test
    void shouldApplyARateThatWasNotReachedToAllHigherOnes() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "a", "50k", 50_000, 41_500, 0, 40_000, 50_000);
        }
        assertThat(reason(needs("50k", "32", "p99=1s"), run)).isEqualTo(Reason.RATE_NOT_REACHED);
        assertThat(reason(needs("90k", "32", "p99=1s"), run)).isEqualTo(Reason.RATE_NOT_REACHED);
        assertThat(reason(needs("10k", "32", "p99=1s"), run)).isEqualTo(Reason.NOT_MEASURED);
    }

    @Test
    void shouldNotMixClosedAndOpenLoops() {
        final RunFolderBuilder closed = withTransport("a");
        for (int round = 0; round < 3; round++) {
            closed.closed(round, "a", 8_000);
        }
        assertThat(reason(needs("10k", "32", "p99=1ms"), closed)).isEqualTo(Reason.NOT_MEASURED);
        assertThat(only(choose(needs("", "32", "p50=10us"), closed)).margin()).isCloseTo(0.2, within(1e-9));
        assertThat(reason(needs("", "32", "p50=1s"), open(withTransport("b"), "a", "10k", 30_000)))
                .isEqualTo(Reason.NOT_MEASURED);
    }

    @Test
    void shouldNotDecideByAnInvalidRowOrByTwoForks() {
        final Requirements needs = needs("10k", "32", "p99=100us");
        final RunFolderBuilder failed =
                open(withTransport("a"), "a", "10k", 30_000).kit(0, "FAILED", "order");
        assertThat(only(choose(needs, failed)).assessment())
                .isEqualTo(new Assessment(Reason.INVALID, "conformance tests failed: order"));
        final RunFolderBuilder few = withTransport("b")
                .openLoop(0, "a", "10k", 10_000, 10_000, 0, 20_000, 30_000)
                .openLoop(1, "a", "10k", 10_000, 10_000, 0, 20_000, 30_000);
        assertThat(reason(needs, few)).isEqualTo(Reason.TOO_FEW_FORKS);
    }

    @Test
    void shouldAskForMoreRoundsIfForksDisagree() {
        final RunFolderBuilder run = withTransport("a")
                .openLoop(0, "a", "10k", 10_000, 10_000, 0, 20_000, 90_000)
                .openLoop(1, "a", "10k", 10_000, 10_000, 0, 20_000, 99_000)
                .openLoop(2, "a", "10k", 10_000, 10_000, 0, 20_000, 101_000);
        final Choice choice = choose(needs("10k", "32", "p99=100us"), run);
        assertThat(reason(only(choice))).isEqualTo(Reason.FORKS_DISAGREE);
        assertThat(choice.nextRuns().get(0)).endsWith("--rounds 12");
    }

    @Test
    void shouldCountLostMessagesAsBeyondAnyLimit() {
        final RunFolderBuilder run = run("a").transport("udp", "spinning", "cross-host");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "udp", "10k", 10_000, 9_800, 200, 20_000, 1e9);
        }
        assertThat(reason(needs("10k", "32", "p99=2s"), run)).isEqualTo(Reason.LIMIT_EXCEEDED);
        final Candidate p50 = only(choose(needs("10k", "32", "p50=1ms"), run));
        assertThat(reason(p50)).isEqualTo(Reason.MET);
        assertThat(p50.evidence().orElseThrow().warnings())
                .containsExactly("600 messages without a response before the deadline");
    }

    @Test
    void shouldBoundAnUncertainPercentileByItsNeighbours() {
        // p99 is 30 us and the maximum 60 us.
        final RunFolderBuilder run = open(withTransport("a"), "a", "10k", 30_000);
        assertThat(only(choose(needs("10k", "32", "p99.9=75us"), run)).margin()).isCloseTo(0.2, within(1e-9));
        assertThat(reason(needs("10k", "32", "p99.9=25us"), run)).isEqualTo(Reason.LIMIT_EXCEEDED);
        final Choice between = choose(needs("10k", "32", "p99.9=50us"), run);
        assertThat(reason(only(between))).isEqualTo(Reason.UNCERTAIN);
        assertThat(between.nextRuns().get(0)).endsWith(" --rounds 6 -- -r 8s");
    }

    @Test
    void shouldUseAResponseTimeWithScheduleLagAsAnUpperBoundOnly() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            run.openLoop(round, "a", "10k", 10_000, 10_000, 0, 20_000, 200_000, 150_000);
        }
        assertThat(only(choose(needs("10k", "32", "p99=250us"), run)).verdict()).isEqualTo(Assessment.Verdict.MEETS);
        assertThat(only(choose(needs("10k", "32", "p99=100us"), run)).verdict()).isEqualTo(Assessment.Verdict.UNKNOWN);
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
        assertThat(reason(needs("500", "32", "server:cpu.norm=40us"), run)).isEqualTo(Reason.MET);
        assertThat(reason(needs("500", "32", "server:cpu.norm=20us"), run)).isEqualTo(Reason.LIMIT_EXCEEDED);
    }

    @Test
    void shouldUseALargerSizeThatMeetsAndASmallerOneThatFails() {
        final RunFolderBuilder run = withTransport("a");
        for (int round = 0; round < 3; round++) {
            link(run, round, "a", "32", "none", 30_000);
            link(run, round, "a", "1024", "none", 200_000);
        }
        assertThat(reason(needs("500", "256", "p99=300us"), run)).isEqualTo(Reason.MET);
        assertThat(reason(needs("500", "256", "p99=100us"), run)).isEqualTo(Reason.NOT_MEASURED);
        assertThat(reason(needs("500", "256", "p99=20us"), run)).isEqualTo(Reason.LIMIT_EXCEEDED);
        assertThat(reason(needs("500", "2048", "p99=300us"), run)).isEqualTo(Reason.NOT_MEASURED);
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
        final Choice choice =
                choose(RequirementsParser.parse("500", "32", "2ms", "1%", List.of("p99=50ms"), List.of()), run);
        assertThat(choice.candidates())
                .extracting(Candidate::name, ChooserTest::reason)
                .containsExactly(
                        tuple("a", Reason.MET),
                        tuple("c", Reason.NOT_MEASURED),
                        tuple("b", Reason.LIMIT_EXCEEDED),
                        tuple("ipc", Reason.MISSING_GUARANTEE));
        assertThat(choice.nextRuns())
                .containsExactly(
                        "./fizeau run --transports c --sizes 32 --suites LossRecoveryBenchmark.offered --rates 500"
                                + " --impair loss=1%:delay=1ms --rounds 6 -- -r 4s");
    }

    @Test
    void shouldUseOnlyTheNewestRunOfAScenario() {
        final RunFolderBuilder fast = open(withTransport("fast"), "a", "20k", 30_000);
        final RunFolderBuilder slow = open(withTransport("slow"), "a", "20k", 300_000);
        slow.manifest().put("startedAt", "2026-02-01T00:00:00Z");
        assertThat(reason(needs("20k", "32", "p99=100us"), fast, slow)).isEqualTo(Reason.LIMIT_EXCEEDED);
        assertThat(reason(needs("10k", "32", "p99=100us"), fast, slow)).isEqualTo(Reason.NOT_MEASURED);
        slow.manifest().put("startedAt", "2025-12-01T00:00:00Z");
        assertThat(reason(needs("10k", "32", "p99=100us"), fast, slow)).isEqualTo(Reason.MET);
    }

    @Test
    void shouldNotDecideIfAHarderScenarioMeetsAndAnEasierOneFails() {
        final RunFolderBuilder run = open(open(withTransport("a"), "a", "5k", 300_000), "a", "20k", 30_000);
        assertThat(reason(needs("10k", "32", "p99=100us"), run)).isEqualTo(Reason.ROWS_DISAGREE);
    }

    @Test
    void shouldUseTheForksOfASweep() {
        final RunFolderBuilder run = withTransport("a");
        run.openLoop(0, "a", "20k", 20_000, 20_000, 0, 20_000, 30_000);
        for (int step = 1; step <= 3; step++) {
            run.openLoop(step, "a", "40k", 40_000, 40_000, 0, 20_000, 50_000);
            run.openLoop(step, "a", "60k", 60_000, 60_000, 0, 20_000, 90_000).note("sweepRateKept", "false");
        }
        run.manifest().putObject("sweep").putArray("edges");
        assertThat(only(choose(needs("20k", "32", "p99=100us"), run)).evidence().map(Evidence::ratePerSecond))
                .hasValue(40_000.0);
        assertThat(reason(needs("70k", "32", "p99=100us"), run)).isEqualTo(Reason.RATE_NOT_REACHED);
        assertThat(reason(needs("30k", "32", "p99=100us"), run.incomplete("interrupted")))
                .isEqualTo(Reason.INVALID);
    }

    @Test
    void shouldTakeTheNetworkBetweenHostsAsTheLinkAndNeverMixItWithLoopback() {
        final RunFolderBuilder remote =
                open(withTransport("remote"), "a", "10k", 300_000).hosts("x", "y");
        final RunFolderBuilder local = open(withTransport("local"), "a", "10k", 30_000);
        assertThat(reason(needs("10k", "32", "p99=1ms"), remote)).isEqualTo(Reason.MET);
        assertThat(choose(needs("20k", "32", "p99=1ms"), remote).nextRuns())
                .containsExactly("./fizeau run --transports a --sizes 32 --suites openloop --rates 20000"
                        + " --hosts x=192.0.2.1,y=192.0.2.2 --rounds 6");

        final Requirements needs = needs("10k", "32", "p99=100us");
        final Chooser unselected = chooser(needs, List.of(), remote, local);
        assertThat(reason(only(unselected.choice()))).isEqualTo(Reason.MET);
        assertThat(unselected.notices()).singleElement().asString().contains("--hosts x=192.0.2.1,y=192.0.2.2");
        assertThat(reason(only(chooser(needs, List.of("x", "y"), remote, local).choice())))
                .isEqualTo(Reason.LIMIT_EXCEEDED);
        assertThatThrownBy(chooser(needs, List.of("x", "z"), remote)::choice)
                .isInstanceOf(ResultsException.class)
                .hasMessageContaining("--hosts x,z");
    }

    @Test
    void shouldRankVariantsAndDeclareThemInTheNextRun() {
        final RunFolderBuilder run = withTransport("gc");
        open(run.useVariant("g1", "-XX:+UseG1GC"), "a", "10k", 300_000);
        open(run.useVariant("zgc", "-XX:+UseZGC"), "a", "10k", 30_000);
        assertThat(choose(needs("10k", "32", "p99=100us"), run).candidates())
                .extracting(Candidate::name, ChooserTest::reason)
                .containsExactly(tuple("zgc: a", Reason.MET), tuple("g1: a", Reason.LIMIT_EXCEEDED));
        assertThat(choose(needs("20k", "32", "p99=1ms"), run).nextRuns())
                .hasSize(2)
                .contains("printf %s '{\"variants\":{\"g1\":{\"jvmArgs\":[\"-XX:+UseG1GC\"]}}}' > fizeau-next.yaml"
                        + " && ./fizeau run fizeau-next.yaml --transports a --sizes 32 --suites openloop --rates 20000"
                        + " --rounds 6");
    }

    @Test
    void shouldPassOverRowsOfOtherQuestions() {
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
        assertThat(reason(needs("500", "32", "p99=1ms"), run)).isEqualTo(Reason.NOT_MEASURED);
    }

    @Test
    void shouldSayWhetherCompressionPaysOnALink() {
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
        final Requirements needs = needs("10k", "32", "p99=1ms"); // 2.56 Mbit/s
        final Choice slow = choose(needs.over(2, "text"), run);
        assertThat(slow.candidates())
                .extracting(Candidate::name, ChooserTest::reason)
                .containsExactly(tuple("a+small", Reason.MET), tuple("a", Reason.LINK_TOO_SLOW));
        assertThat(facts(slow)).contains("yes: a+small carries 2.50 times as much");
        assertThat(facts(choose(needs.over(500, "text"), run))).contains("a+small carries 2.00 times as much");
        assertThat(facts(choose(needs.over(2_000, "text"), run))).contains("no: ", "a+small pays below 1000 Mbit/s");
        assertThat(facts(choose(needs.over(2_000, "ticks"), run)))
                .contains("./fizeau run --suites compression -- -p data=ticks");
    }

    private static String facts(final Choice choice) {
        return choice.document(false).facts().toString();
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
                        "ledger:due",
                        1_000.0,
                        "ledger:accepted",
                        1_000.0,
                        "ledger:onTime",
                        1_000.0));
    }

    private static Requirements needs(
            final String rate, final String size, final String slo, final String... guarantees) {
        return RequirementsParser.parse(rate, size, "", "", List.of(slo), List.of(guarantees));
    }

    private static Chooser chooser(final Requirements needs, final List<String> hosts, final RunFolderBuilder... runs) {
        final Chooser chooser = new Chooser(needs, hosts);
        for (final RunFolderBuilder run : runs) {
            chooser.add(RunReader.read(run.write()));
        }
        return chooser;
    }

    private static Choice choose(final Requirements needs, final RunFolderBuilder... runs) {
        return chooser(needs, List.of(), runs).choice();
    }

    private static Reason reason(final Requirements needs, final RunFolderBuilder... runs) {
        return reason(only(choose(needs, runs)));
    }

    private static Reason reason(final Candidate candidate) {
        return candidate.assessment().reason();
    }

    private static Candidate only(final Choice choice) {
        assertThat(choice.candidates()).hasSize(1);
        return choice.candidates().get(0);
    }
}
