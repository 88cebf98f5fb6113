package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.run.TimelineBin;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.table.SloTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tail of a row, from its forks' histograms to its verdicts. */
class MergedTailTest {
    private static final long MS = 1_000_000;

    @TempDir
    private Path folder;

    private RunFolderBuilder builder;
    private final SplittableRandom random = new SplittableRandom(1);

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning")
                .transport("uds", "spinning")
                .transport("udp", "spinning");
    }

    @Test
    void shouldFindAPauseThatMostForksMissed() throws IOException {
        Histogram all = add("tcp-nio", 0, 0, 0, 1);

        assertThat(p99().value())
                .isEqualTo((double) all.getValueAtPercentile(99))
                .isGreaterThan(300.0 * MS);
        assertThat(p99().forks().median()).isLessThan(1.0 * MS);
    }

    @ParameterizedTest
    @CsvSource({"0, FEW_EPISODES", "1, NONE"})
    void shouldCountTheEpisodesOfAllForks(int lastPauses, Uncertainty expected) throws IOException {
        add("tcp-nio", 3, 3, 3, lastPauses);

        assertThat(p99().uncertainty()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, WORSE, REGRESSED",
        "1, 0, BETTER, PASSED",
        "1, 1, INCONCLUSIVE, UNDECIDED",
        "3, 3, EQUIVALENT, PASSED"
    })
    void shouldTestFewEpisodesButNotCallThemTheSame(int before, int after, Verdict verdict, GateOutcome outcome)
            throws IOException {
        Histogram baseline = add("tcp-nio", before, before, before, before);
        Histogram candidate = add("uds", after, after, after, after);

        MetricComparison comparison = comparison("uds", Metrics.P99);
        assertThat(comparison.verdict()).isEqualTo(verdict);
        assertThat(comparison.gateOutcome()).isEqualTo(outcome);
        assertThat(comparison.ratio().ratio())
                .isEqualTo(comparison.reportedRatio())
                .isEqualTo((double) candidate.getValueAtPercentile(99) / baseline.getValueAtPercentile(99));
    }

    @ParameterizedTest
    @CsvSource({"1, 100, FAILS", "0, 100, UNDECIDED", "1, 690, UNDECIDED", "1, 800, MEETS"})
    void shouldFailAnSloOnlyWithTheWholeInterval(int otherPauses, int limitMs, SloVerdict expected) throws IOException {
        add("tcp-nio", 1, otherPauses, otherPauses, otherPauses);

        assertThat(new SloTable(evaluate(), SloLimit.parse(List.of("p99=" + limitMs + "ms")), List.of()).verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0, HOST_STALLS", "2, NONE"})
    void shouldBlameOneStalledForkAmongSixOnlyIfItHasTheTail(int otherPauses, Uncertainty expected) throws IOException {
        add("tcp-nio", otherPauses, otherPauses, otherPauses, otherPauses, otherPauses);
        PausingServer.addFork(
                builder,
                folder,
                5,
                "tcp-nio",
                fork(1),
                Map.of(StallMetrics.FRACTION, 0.1, StallMetrics.MAX, 700.0 * MS));

        assertThat(p99().uncertainty()).isEqualTo(expected);
    }

    @Test
    void shouldShowWhatARowThatLeftEarlyHasMeasured() throws IOException {
        builder.manifest().putPOJO("stopping", new StoppingStatus(0, 600, StoppingState.RESOLVED));
        add("tcp-nio", 0, 0, 0, 0, 3, 3);
        Histogram candidate = add("uds", 3, 3, 3, 3);

        MetricValue p50 = comparison("uds", Metrics.P50).value();
        assertThat(p50.value()).isBetween(p50.forks().min(), p50.forks().max());
        assertThat(comparison("uds", Metrics.P99).verdict()).isEqualTo(Verdict.UNEQUAL_ROUNDS);
        assertThat(comparison("uds", Metrics.P99).value().value())
                .isEqualTo((double) candidate.getValueAtPercentile(99));
    }

    @Test
    void shouldKeepADecidedRowWhileItsBaselineGoesOn() throws IOException {
        add("tcp-nio", 0, 0, 0, 0);
        add("uds", 3, 3, 3, 3);
        add("udp", 0, 0, 0, 1);
        RunChecks checks = new RunChecks(List.of("p99"), 0, false, false);

        assertThat(comparison("uds", Metrics.P99).verdict()).isEqualTo(Verdict.WORSE);
        assertThat(new SequentialStoppingRule(0, checks)
                        .unresolvedRows(RunEvaluation.of(evaluate().run(), "", checks)))
                .hasSize(3);
    }

    @Test
    void shouldRequireTheMedianOfAnOpenLoopOnlyWithoutAClosedOneOrIfSelected() throws IOException {
        add("tcp-nio", 0, 0, 0, 0);
        add("uds", 0, 0, 0, 0);
        assertThat(comparison("uds", Metrics.P50).isRequired()).isTrue();

        builder.closed(0, "tcp-nio", 1_000).closed(0, "udp", 1_000);
        assertThat(comparison("uds", Metrics.P50).isRequired()).isFalse();
        assertThat(RunEvaluation.of(evaluate().run(), "", new RunChecks(List.of("p50"), 0, true, false))
                        .comparisons())
                .hasSize(2)
                .allMatch(MetricComparison::isRequired);
    }

    @Test
    void shouldKeepTheValueOfJmhWithoutHistograms() throws IOException {
        Path file = Files.writeString(folder.resolve("foreign.json"), """
                [{"benchmark": "a.B.c", "mode": "sample", "primaryMetric": {"score": 2, "scoreUnit": "us/op",
                  "scorePercentiles": {"50.0": 1, "99.0": 17}, "rawData": [[1], [3]]}}]
                """);

        assertThat(RowMetrics.value(RunReader.read(file).rows().get(0), Metrics.P99)
                        .value())
                .isEqualTo(17_000);
        Row row = RunReader.read(file).rows().get(0);
        assertThat(RowMetrics.read(row, Metrics.P99)
                        .forkMetric()
                        .merge(row.forks())
                        .orElseThrow()
                        .highNs())
                .isNaN();
    }

    @Test
    void shouldNotStopAGateWhileAFewPausesMakeTheTailLookWorse() throws IOException {
        add("tcp-nio", 0, 0, 0, 0);
        add("uds", 0, 1, 0, 1);
        for (int round = 0; round < 4; round++) {
            builder.closed(round, "tcp-nio", 1_000).closed(round, "udp", 1_000);
        }
        RunChecks gate = new RunChecks(List.of(), 0, true, false);

        assertThat(new SequentialStoppingRule(0, gate)
                        .unresolvedRows(RunEvaluation.of(evaluate().run(), "", gate)))
                .extracting(RowKey::transport)
                .containsExactlyInAnyOrder("tcp-nio", "uds");
    }

    @Test
    void shouldNotBlameStallsOfWhichMostAreTooShort() throws IOException {
        PausingServer.addFork(
                builder,
                folder,
                0,
                "tcp-nio",
                fork(3),
                Map.of(StallMetrics.FRACTION, 0.03, StallMetrics.MAX, 200.0 * MS));
        assertThat(p99().uncertainty()).isEqualTo(Uncertainty.HOST_STALLS);

        StringBuilder timeline = new StringBuilder(TimelineBin.CSV_HEADER + '\n');
        for (int bin = 0; bin < 100; bin++) {
            Map<DisturbanceKind, List<Long>> stall =
                    Map.of(DisturbanceKind.HOST_STALL, List.of((bin == 0 ? 200 : 10) * MS));
            timeline.append(new TimelineBin(bin * MS, MS, 1, 1, 1, stall).csvLine())
                    .append('\n');
        }
        builder.write("histograms/000-timeline.csv", timeline.toString());
        assertThat(p99().uncertainty()).isEqualTo(Uncertainty.FEW_EPISODES);
    }

    @Test
    void shouldMarkATailThatLacksALog() throws IOException {
        add("tcp-nio", 3, 3, 3, 3);
        Files.delete(folder.resolve("histograms/002-response.hlog"));

        assertThat(p99().uncertainty()).isEqualTo(Uncertainty.UNUSABLE_LOG);
    }

    /** Adds one fork for each number of pauses, and returns all their latencies. */
    private Histogram add(String transport, int... pauses) throws IOException {
        Histogram all = new Histogram(3);
        for (int round = 0; round < pauses.length; round++) {
            long[] latenciesNs = fork(pauses[round]);
            PausingServer.addFork(builder, folder, round, transport, latenciesNs, Map.of());
            all.add(PausingServer.histogram(latenciesNs));
        }
        return all;
    }

    /** Each pause lasts 700 ms, and delays 350 messages. */
    private long[] fork(int pauses) {
        long[] latenciesNs = PausingServer.STEADY.fork(random);
        for (int i = 0; i < 350 * pauses; i++) {
            latenciesNs[i / 350 * 1_000 + i % 350] = 700 * MS - i % 350 * 2L * MS;
        }
        return latenciesNs;
    }

    private RunEvaluation evaluate() {
        return RunEvaluation.of(RunReader.read(builder.write()));
    }

    private MetricValue p99() {
        return RowMetrics.value(evaluate().run().rows().get(0), Metrics.P99);
    }

    private MetricComparison comparison(String transport, Metric metric) {
        return evaluate().comparisons().stream()
                .filter(each -> each.row().transport().equals(transport)
                        && each.metric().id().equals(metric.id()))
                .findFirst()
                .orElseThrow();
    }
}
