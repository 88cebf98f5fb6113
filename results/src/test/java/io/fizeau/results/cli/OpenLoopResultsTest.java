package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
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
import org.junit.jupiter.params.provider.ValueSource;

/** The values, verdicts and warnings that the commands derive from the forks of an open loop. */
class OpenLoopResultsTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp.resolve("run"));
    }

    @Test
    void shouldMarkAPercentileBeyondTheSupportedOneAndStillTestIt() {
        row("tcp-nio", round -> p99(400));
        row("udp", round -> Map.of("response:p99", 2e7, "response:max", 3e7, "response:supported", 90.0));
        assertSecondRow(Verdict.WORSE);
        assertThat(execute("show", builder.write())).containsPattern("udp .*~20.0 ms .*slower");
    }

    @ParameterizedTest
    @CsvSource({"0, EQUIVALENT", "50, UNCERTAIN"})
    void shouldGiveNoVerdictIfBothSidesAreCensoredAtTheDeadline(final double lost, final Verdict expected) {
        final List<Run> runs = new ArrayList<>();
        for (final String side : List.of("base", "base2", "candidate", "candidate2")) {
            builder = new RunFolderBuilder(temp.resolve(side));
            builder.manifest().put("label", side);
            for (final String transport : List.of("tcp-nio", "udp")) {
                row(transport, round -> {
                    final double p99Ns = 900 + (round + side.length() + transport.length()) % 3;
                    final Map<String, Double> metrics = p99(p99Ns);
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
            runs.add(RunReader.read(builder.write()));
        }
        final List<Map.Entry<String, Run>> sides = runs.stream()
                .map(run -> Map.entry(runs.indexOf(run) < 2 ? "base" : "candidate", run))
                .toList();
        assertThat(MultiRunEvaluation.of(sides, "", RunChecks.DEFAULT, false)
                        .sideComparisons()
                        .get(0)
                        .comparisons())
                .filteredOn(line -> line.metric().id().equals("p99"))
                .extracting(line -> line.verdict().name())
                .containsOnly(expected.name());
        assertSecondRow(expected);
    }

    @Test
    void shouldShowTheMaxOfAllForks() {
        row("udp", round -> Map.of("response:max", round == 1 ? 900.0 : 100.0));
        assertThat(RowMetrics.value(RunReader.read(builder.write()).rows().get(0), Metrics.MAX)
                        .value())
                .isEqualTo(900);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0.1, 1.02, 4, false",
        "0, 0.5, 1.02, 4, true",
        "1, 0, 1.3, 2, true",
        "0, 0.1, 1.3, 2, true",
        "0, 0.01, 1.3, 2, false",
        "0, 0.01, 1.3, 4, true"
    })
    void shouldWarnOfTheWarmUpOnlyIfTheScoreStillImproved(
            final double timedOut, final double jit, final double speedUp, final int rounds, final boolean isWarned) {
        row(
                "udp",
                round -> Map.of(
                        "response:max",
                        1e3,
                        WarmUpMetrics.TIMED_OUT,
                        timedOut,
                        WarmUpMetrics.JIT,
                        jit,
                        WarmUpMetrics.SPEED_UP,
                        round < rounds ? speedUp : 1));

        assertThat(execute("show", builder.write(), "--full").contains("not settled"))
                .isEqualTo(isWarned);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--strict", "--slo=p50=1s"})
    void shouldNotPassACheckWithoutAllRounds(final String option) {
        builder.transport("a", "spinning").closed(0, "a", 10_000).closed(1, "a", 10_000);
        final String run =
                builder.incomplete("interrupted").rounds(9, 2).write().toString();

        assertThat(ResultsCommand.commandLine()
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute("show", run, option))
                .isEqualTo(ExitStatus.INVALID);
    }

    @Test
    void shouldWarnOfUnsettledForksInAComparison() {
        row("udp", round -> p99(900));
        final Path base = builder.write();
        builder = new RunFolderBuilder(temp.resolve("candidate"));
        builder.manifest().put("label", "candidate");
        row("udp", round -> Map.of("response:max", 1e3, WarmUpMetrics.TIMED_OUT, 1.0));
        assertThat(execute("compare", base, builder.write(), "--format=csv"))
                .contains("candidate: warm-up not settled")
                .doesNotContain("baseline: warm-up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"show", "show --full", "show --why=udp"})
    void shouldWarnOfUnsettledForksInEveryCommand(final String command) {
        row("udp", round -> {
            final Map<String, Double> metrics = p99(900);
            metrics.put(WarmUpMetrics.JIT, 0.6);
            return metrics;
        });
        final List<Object> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.add(builder.write());
        assertThat(execute(arguments.toArray())).containsIgnoringCase("not settled");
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
    @CsvSource({"0.3, 0.2, 20000,", "1, 0.9, 100000,", "0, 0.9, 20000, LINK_EMULATOR_LIMITED"})
    void shouldSayWhatKeptALinkFromBeingFull(
            final double utilization, final double relayBusy, final double bytesPerRtt, final String kind) {
        builder.transport("aeron-udp", "spinning")
                .overLink(
                        0,
                        "ThroughputBenchmark.oneWay",
                        Map.of("transport", "aeron-udp", "impair", "delay=10ms"),
                        Map.of(
                                "goodput",
                                35.0,
                                "link:utilization",
                                utilization,
                                "link:relayBusy",
                                relayBusy,
                                "link:bytesPerRtt",
                                bytesPerRtt,
                                "link:window",
                                131_072.0));
        final Run run = RunReader.read(builder.write());
        assertThat(Validity.of(run, run.rows().get(0)).kinds())
                .map(FindingKind::name)
                .isEqualTo(Stream.ofNullable(kind).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "queue:standing, 0.005, false",
        "queue:standing, 0.02, true",
        "queue:overflow, 0.005, false",
        "queue:overflow, 0.2, true"
    })
    void shouldCallARowSaturatedAlthoughEveryMessageWasSent(
            final String metric, final double value, final boolean isSaturated) {
        row("udp", round -> Map.of("response:p50", 1e4, "response:max", 1e5, metric, value));
        assertThat(execute("show", builder.write()).contains("invalid: saturated"))
                .isEqualTo(isSaturated);
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, false", "0.005, 1000, true", "0, 900, true"})
    void shouldExcuseOverdueMessagesOnlyIfTheyWereSentAndNoQueueGrew(
            final double queue, final double accepted, final boolean isSaturated) {
        final Map<String, Double> metrics = p99(400);
        metrics.putAll(Map.of("messages:scheduled", 1e3, "messages:accepted", accepted, "messages:backlog", 100.0));
        metrics.put("queue:standing", queue);
        row("udp", round -> metrics);
        assertThat(execute("show", builder.write()).contains("invalid: saturated"))
                .isEqualTo(isSaturated);
    }

    @Test
    void shouldShowTheMaximumAndTheMeasuredTimeOfAllForks() {
        builder.transport("udp", "spinning");
        for (int round = 0; round < 4; round++) {
            builder.openLoop(round, "udp", "1k", 7_500, 7_500, 0, 1e4, round == 2 ? 2e8 : 1e5);
        }
        assertThat(execute("show", builder.write())).containsPattern("max +measured.*\n.* 400 ms +30.0 s");
    }

    @Test
    void shouldShowDerivedSettingsAndNameRowsWithEqualOnes() {
        for (final String spec : List.of("udp", "udp?mtu=8k", "udp?mtu=1408")) {
            builder.transport(spec, "spinning")
                    .oneWay(0, spec, "batched", 1e6)
                    .note(
                            "clientSettings",
                            "udp?liveness=5s&sends=batched&mtu=" + (spec.endsWith("1408") ? 1408 : 8192))
                    .note("clientNonDefaultOptions", "sends,mtu");
        }
        assertThat(execute("show", builder.write(), "--full"))
                .containsPattern("settings +throughput: sends=batched; udp: mtu=8192\n");
        assertThat(execute("show", builder.write()).replaceAll("\\s+", " "))
                .doesNotContain("sends=batched")
                .contains("udp and udp?mtu=8k have equal effective settings", "A/A");
    }

    private void assertSecondRow(final Verdict verdict) {
        final MetricComparison lead =
                RunEvaluation.of(RunReader.read(builder.write())).comparisons().get(0);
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

    private static Map<String, Double> p99(final double p99Ns) {
        final Map<String, Double> metrics = new HashMap<>();
        for (final String latency : List.of("response", "service")) {
            metrics.putAll(Map.of(latency + ":p50", 50.0, latency + ":p99", p99Ns, latency + ":max", 1e3));
        }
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
