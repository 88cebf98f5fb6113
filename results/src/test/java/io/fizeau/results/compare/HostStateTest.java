package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.metric.WarmUpRules;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.store.StoreFixture;
import io.fizeau.results.store.StoreTable;
import io.fizeau.results.table.RunTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sliced runs on a host with a near and a far core-to-core latency, in which the candidate has another ratio to the baseline. */
class HostStateTest {
    private static final int SLICES = 12;
    private static final double BASE_NS = 10_000;
    private static final RunChecks GATE = new RunChecks(List.of(), 0, true, false);

    private final SplittableRandom random = new SplittableRandom(129);
    private double nearRatio = 0.99;
    private double farRatio = 0.62;
    private double nearNoise = 0.002;
    private double farNoise = 0.002;
    private boolean isRate;
    private boolean byHostState = true;
    private String warmUp = "";
    private int runCount;

    @TempDir
    Path folder;

    @Test
    void shouldTakeTheMedianFromTheThreeRoundsThatShareAState() {
        Run run = run(4, (round, slice) -> round != 2);

        MetricComparison p50 = RunEvaluation.of(run).comparisons().getFirst();
        assertThat(p50.verdict()).isEqualTo(Verdict.BETTER);
        assertThat(p50.reportedRatio()).isCloseTo(0.62, within(0.005));
        assertThat(p50.ratio().pairs()).isEqualTo(3);
        assertThat(p50.notes()).isEmpty();
        assertThat(HostStates.rowsWithoutState(run)).isEmpty();
        assertThat(text(run)).contains("which change aeron-udp by", "Medians and rates describe the slower.");
    }

    @ParameterizedTest
    @CsvSource({"false, 0.62", "true, 1.613"})
    void shouldTakeAValueFromTheSlicesOfOneStateIfEveryRoundHasBoth(boolean measuresRate, double expected) {
        isRate = measuresRate;

        MetricComparison lead = RunEvaluation.of(run(4, (round, slice) -> slice >= 3 + round))
                .comparisons()
                .getFirst();

        assertThat(lead.reportedRatio()).isCloseTo(expected, within(0.005));
        assertThat(lead.ratio().pairs()).isEqualTo(4);
        assertThat(lead.baselineValue().value()).isCloseTo(isRate ? 1e9 / BASE_NS : BASE_NS, within(1e-6));
    }

    @Test
    void shouldAskForAnotherRoundUntilThreeShareAState() {
        Run five = run(5, (round, slice) -> round % 2 == 0);
        Run four = five.filter(fork -> fork.round() < 4);

        assertThat(HostStates.rowsWithoutState(four)).hasSize(2);
        assertThat(text(four)).contains("Medians and rates describe both.");
        assertThat(HostStates.rowsWithoutState(five)).isEmpty();
    }

    @Test
    void shouldGiveNoVerdictAfterThreeRoundsInAll() {
        assertThat(RunEvaluation.of(run(3, (round, slice) -> slice > 3))
                        .comparisons()
                        .getFirst()
                        .verdict())
                .isEqualTo(Verdict.TOO_FEW_ROUNDS);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void shouldNotTakeAChangeOfTheStateForAWarmUp(boolean stateChanges, boolean isUnsettled) {
        isRate = true;
        farRatio = 2;
        warmUp = ", \"%s\": %s, \"%s\": %s"
                .formatted(WarmUpMetrics.TIMED_OUT, scalar(0), WarmUpMetrics.SPEED_UP, scalar(2));

        assertThat(run(4, (round, slice) -> stateChanges && slice < 4).rows())
                .hasSize(2)
                .allMatch(row -> WarmUpRules.isUnsettled(row.forks()) == isUnsettled);
    }

    @Test
    void shouldKeepTheValuesOfAnEarlierRun() {
        byHostState = false;
        Run run = run(4, (round, slice) -> round != 2);

        MetricComparison p50 = RunEvaluation.of(run).comparisons().getFirst();
        assertThat(p50.reportedRatio()).isCloseTo(Math.pow(0.62 * 0.62 * 0.62 * 0.99, 0.25), within(0.005));
        assertThat(exportedState(run, "p50")).containsOnly("mixed");
    }

    @Test
    void shouldExportTheStateOfAMedianButNotOfATail() {
        Run run = run(4, (round, slice) -> round != 2);

        assertThat(exportedState(run, "p50")).containsExactly("570 ns", "570 ns");
        assertThat(exportedState(run, "p99")).containsExactly("mixed", "mixed");
        assertThat(OutputFormat.CSV.render(RunTable.of(run), false).lines())
                .filteredOn(line -> line.contains(",p50,"))
                .hasSize(2)
                .allMatch(line -> line.endsWith(",570 ns"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCompareSeparateRunsByAllTheirData(boolean isGate) {
        Run mostlyFar = run(4, (round, slice) -> round != 2);
        Run mostlyNear = run(4, (round, slice) -> round == 2);

        MultiRunEvaluation evaluation = MultiRunEvaluation.of(
                List.of(Map.entry("a", mostlyFar), Map.entry("b", mostlyNear)),
                "",
                isGate ? GATE : RunChecks.DEFAULT,
                false);

        assertThat(evaluation.sideComparisons().getFirst().comparisons())
                .filteredOn(each -> each.row().transport().equals("aeron-udp")
                        && each.metric().id().equals("p50"))
                .singleElement()
                .satisfies(p50 -> assertThat(p50.reportedRatio()).isCloseTo(Math.sqrt(0.99 / 0.62), within(0.01)));
    }

    @Test
    void shouldCheckALimitInEveryState() {
        RunEvaluation evaluation = RunEvaluation.of(run(4, (round, slice) -> round != 2));
        ScenarioMember candidate = evaluation.scenarios().getFirst().members().stream()
                .filter(member -> member.baseline().isPresent())
                .findFirst()
                .orElseThrow();

        assertThat(SloCheck.provisional(evaluation.run(), candidate.row(), SloLimit.parse(List.of("p50=8us")))
                        .verdict())
                .isEqualTo(SloVerdict.UNDECIDED);
    }

    @ParameterizedTest
    @CsvSource({"1, PASSED", "1.15, UNDECIDED"})
    void shouldPassAGateOnlyIfEachStateWithThreeRoundsPasses(double ratioWhenNear, GateOutcome expected) {
        nearRatio = ratioWhenNear;
        farRatio = 1;

        MetricComparison p50 = RunEvaluation.of(run(20, (round, slice) -> round >= 3), "", GATE)
                .comparisons()
                .getFirst();

        assertThat(p50.ratio().pairs()).isEqualTo(20);
        assertThat(p50.ratio().high()).isLessThan(1.1);
        assertThat(p50.gateOutcome()).isEqualTo(expected);
        assertThat(p50.isBoundOfOneState()).isTrue();
    }

    /** The next round, or the next slice, keeps the state with the given probability. */
    @Tag("release")
    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        "0.62, 0.01, 0.99, 0.01, 0.6, 1",
        "1, 0.12, 1, 0.03, 0.6, 1",
        "1.15, 0.35, 1.85, 0.06, 0.6, 1",
        "0.79, 0.025, 0.94, 0.025, 1, 0.75"
    })
    void shouldCoverTheRatioOfTheDescribedState(
            double far, double farSd, double near, double nearSd, double roundStay, double sliceStay) {
        farRatio = far;
        farNoise = farSd;
        nearRatio = near;
        nearNoise = nearSd;
        int trials = 1_000;
        int covered = 0;
        for (int trial = 0; trial < trials; trial++) {
            boolean[][] isFar = drawStates(roundStay, sliceStay);
            Run all = run(isFar.length, (round, slice) -> isFar[round][slice]);
            Run run = IntStream.rangeClosed(Verdict.MIN_ROUNDS, isFar.length)
                    .mapToObj(rounds -> all.filter(fork -> fork.round() < rounds))
                    .filter(first -> HostStates.rowsWithoutState(first).isEmpty())
                    .findFirst()
                    .orElseThrow();
            double truth = run.rows().getFirst().state().orElseThrow().latencyNs() > 300 ? far : near;
            RatioEstimate ratio = RunEvaluation.of(run).comparisons().getFirst().ratio();
            covered += ratio.low() <= truth && truth <= ratio.high() ? 1 : 0;
        }

        assertThat(covered).isGreaterThanOrEqualTo(trials * 93 / 100);
    }

    private boolean[][] drawStates(double roundStay, double sliceStay) {
        boolean[][] isFar = new boolean[7][SLICES];
        boolean state = random.nextBoolean();
        for (boolean[] round : isFar) {
            state ^= random.nextDouble() > roundStay;
            for (int slice = 0; slice < SLICES; slice++) {
                state ^= random.nextDouble() > sliceStay;
                round[slice] = state;
            }
        }
        return isFar;
    }

    private Run run(int rounds, BiPredicate<Integer, Integer> isFar) {
        RunFolderBuilder run = new RunFolderBuilder(folder.resolve("run" + runCount++ % 10))
                .transport("tcp-nio", "spinning")
                .transport("aeron-udp", "spinning");
        run.manifest().put("byHostState", byHostState).put("label", "run" + runCount);
        for (int i = 0; i < rounds; i++) {
            int round = i;
            double farNs = BASE_NS * farRatio * Math.exp(farNoise * random.nextGaussian());
            double nearNs = BASE_NS * nearRatio * Math.exp(nearNoise * random.nextGaussian());
            IntToDoubleFunction latencyNs = slice -> isFar.test(round, slice) ? 570 : 150;
            fork(run, round, "tcp-nio", slice -> BASE_NS, latencyNs);
            fork(run, round, "aeron-udp", slice -> isFar.test(round, slice) ? farNs : nearNs, latencyNs);
        }
        return RunReader.read(run.write());
    }

    private void fork(
            RunFolderBuilder run,
            int round,
            String transport,
            IntToDoubleFunction timeNs,
            IntToDoubleFunction latencyNs) {
        double medianNs =
                IntStream.range(0, SLICES).mapToDouble(timeNs).sorted().toArray()[SLICES / 2];
        String secondary = "{\"%s\": %s, \"%s\": %s"
                .formatted(Slices.DURATION, slices("ns", slice -> 50e6), Slices.CORE_TO_CORE, slices("ns", latencyNs));
        if (!isRate) {
            secondary += ", \"%s\": %s, \"service:p50\": %s, \"service:p99\": %s, \"service:max\": %s"
                    .formatted(Slices.MEDIAN, slices("ns", timeNs), scalar(medianNs), scalar(1e5), scalar(1e6));
        }
        run.fork(
                round,
                isRate ? RunFolderBuilder.ONE_WAY : RunFolderBuilder.CLOSED,
                Map.of("transport", transport, "messageBytes", "32"),
                isRate ? "thrpt" : "avgt",
                isRate ? slices("ops/s", slice -> 1e9 / timeNs.applyAsDouble(slice)) : slices("ns/op", timeNs),
                secondary + warmUp + '}');
    }

    private static String slices(String unit, IntToDoubleFunction ofSlice) {
        double[] values = IntStream.range(0, SLICES).mapToDouble(ofSlice).toArray();
        return "{\"score\": 1, \"scoreUnit\": \"" + unit + "\", \"rawData\": [" + Arrays.toString(values) + "]}";
    }

    private static String scalar(double valueNs) {
        return "{\"score\": " + valueNs + ", \"scoreUnit\": \"ns\", \"rawData\": [[" + valueNs + "]]}";
    }

    private static String text(Run run) {
        return OutputFormat.TEXT.render(RunTable.of(run), true).replaceAll("\\s+", " ");
    }

    private static List<Object> exportedState(Run run, String metric) {
        List<String> columns = StoreTable.METRICS.columns();
        return StoreFixture.records(run.location()).get(StoreTable.METRICS).stream()
                .filter(record -> record.get(columns.indexOf("metric")).equals(metric))
                .map(record -> record.get(columns.indexOf("host_state")))
                .toList();
    }
}
