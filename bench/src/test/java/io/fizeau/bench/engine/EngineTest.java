package io.fizeau.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.progress.EtaEstimator;
import io.fizeau.bench.coordinator.progress.ExtraWork;
import io.fizeau.bench.coordinator.progress.PlainProgress;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.runfolder.RunRecorder;
import io.fizeau.bench.engine.FakeForks.Fate;
import io.fizeau.results.compare.GateOutcome;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.ManifestScenario;
import io.fizeau.results.run.MeasurementMethod;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.Variant;
import io.fizeau.results.validity.Validity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the engine on fake forks, and reads the run folder that it writes. */
class EngineTest {
    private final FakeForks forks = new FakeForks();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    private List<String> variants = List.of("a", "b");
    private List<String> benchmarks = List.of("x.Bench.one");
    private Map<String, Integer> ownRounds = Map.of();
    private boolean isControlled;
    private boolean isSliced = true;
    private boolean isBySuite;
    private boolean isFinished = true;
    private Function<Run, Set<RowKey>> furtherRows = run -> Set.of();
    private RunChecks checks = RunChecks.DEFAULT;
    private BooleanSupplier isInterrupted = () -> false;
    private LongSupplier availableBytes = () -> Long.MAX_VALUE;

    @TempDir
    Path directory;

    @AfterEach
    void checkThatNothingIsLeftRunning() {
        assertThat(forks.liveCount).isZero();
    }

    /** Competing flows take turns by the parity of the round. */
    @ParameterizedTest
    @CsvSource({"8, 4", "6, 4", "6, 3", "5, 5"})
    void shouldNumberTheRoundsOfARowWithoutGaps(int runRounds, int rowRounds) {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        ownRounds = Map.of("x.Bench.two", rowRounds);
        isSliced = false;

        run(runRounds);

        assertThat(forks.unslicedRounds)
                .hasSize(4)
                .allSatisfy((row, rounds) -> assertThat(rounds)
                        .isEqualTo(IntStream.range(0, row.rounds()).boxed().toList()));
    }

    @ParameterizedTest
    @CsvSource({"true, 4", "false, 4", "false, 3"})
    void shouldAddRoundsOnlyToTheScenarioThatNeedsThem(boolean inStages, int ownRoundCount) {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        ownRounds = Map.of("x.Bench.one", ownRoundCount);
        isBySuite = inStages;
        furtherRows = run -> run.rows().stream()
                .filter(row ->
                        row.key().benchmark().endsWith("one") && row.forks().size() < ownRoundCount + 2)
                .map(Row::key)
                .collect(Collectors.toSet());

        Run run = run(4);

        assertThat(run.rows()).hasSize(4).allSatisfy(row -> {
            assertThat(row.successfulForks()).hasSize(row.key().benchmark().endsWith("one") ? ownRoundCount + 2 : 4);
            assertThat(Validity.of(run, row).isValid()).isTrue();
        });
        assertThat(run.manifest().rounds().planned())
                .isEqualTo(run.manifest().rounds().finished());
    }

    @Test
    void shouldStartOneSharedForkPerVariantAndRound() {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        forks.sharesForks = true;

        assertThat(run(3).rows())
                .hasSize(4)
                .allMatch(row -> row.successfulForks().size() == 3);
        assertThat(forks.sharedRowCounts).hasSize(2 * 3).containsOnly(2);
    }

    @ParameterizedTest
    @CsvSource({"x.Bench.one", "x.Bench.two"})
    void shouldFailOnlyOneRowOfASharedForkAndOmitItOnceAbandoned(String failingBenchmark) {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        variants = List.of("a");
        forks.sharesForks = true;
        forks.failingBenchmark = failingBenchmark;

        assertThat(run(3).rows())
                .hasSize(2)
                .allSatisfy(row -> assertThat(row.successfulForks())
                        .hasSize(row.key().benchmark().equals(failingBenchmark) ? 0 : 3));
        assertThat(forks.sharedRowCounts).containsExactly(2, 1, 2, 1, 1);
    }

    @ParameterizedTest
    @CsvSource({"x.Bench.one", "x.Bench.two"})
    void shouldNotRepeatAnInterruptedSharedFork(String failingBenchmark) {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        forks.sharesForks = true;
        forks.failingBenchmark = failingBenchmark;
        isInterrupted = () -> !forks.sharedRowCounts.isEmpty();

        run(1);

        assertThat(forks.sharedRowCounts).containsExactly(2);
    }

    @Test
    void shouldGiveEachForkOneSliceInEachCycle() {
        Run run = run(2);

        assertThat(forks.events).hasSize(2 * 2 * FakeForks.SLICES);
        for (int i = 0; i < forks.events.size(); i += 2) {
            assertThat(forks.events.subList(i, i + 2)).containsExactlyInAnyOrder("slice a", "slice b");
        }
        assertThat(run.manifest().complete()).isTrue();
        assertThat(run.rows()).hasSize(2).allMatch(row -> row.successfulForks().size() == 2);
    }

    @Test
    void shouldKeepAStoppedForkAliveWhileAnotherWarmsUp() {
        forks.warmUp = Duration.ofSeconds(5);
        run(1);

        assertThat(forks.events)
                .filteredOn(event -> event.startsWith("keep-alive"))
                .hasSizeBetween(5, 8);
    }

    @ParameterizedTest
    @CsvSource({"CRASHES, CRASHES", "HANGS, killed at its time limit of 60 s", "CORRUPTS, CORRUPTS"})
    void shouldKeepAFailedForkAndTheResultOfItsPartner(Fate fate, String reason) {
        forks.script("b", fate);
        Run run = run(2);

        assertThat(entries(run, "a")).hasSize(2).allMatch(ForkEntry::ok);
        assertThat(entries(run, "b")).extracting(ForkEntry::ok).containsExactly(false, true);
        assertThat(entries(run, "b").get(0).reason()).contains(reason);
    }

    @Test
    void shouldAbandonARowAfterTwoConsecutiveFailures() {
        forks.script("b", Fate.CRASHES, Fate.CRASHES);
        Run run = run(4);

        assertThat(entries(run, "a")).hasSize(4);
        assertThat(entries(run, "b")).hasSize(2);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("giving up b");
    }

    @Test
    void shouldRepeatADistortedGroupOnceBeforeItGivesUpSlices() {
        forks.script("b", Fate.IS_DISTORTED, Fate.SUCCEEDS, Fate.IS_DISTORTED, Fate.IS_DISTORTED);
        Run run = run(3);

        assertThat(Collections.frequency(forks.events, "unsliced b")).isEqualTo(3);
        assertThat(run.manifest().forks())
                .hasSize(6)
                .allMatch(
                        entry -> entry.ok() && entry.notes().get(Notes.UNSLICED).contains("IS_DISTORTED"));
    }

    @Test
    void shouldReplaceTheEarlierRoundsOfAScenarioThatChangesItsMethod() {
        benchmarks = List.of("x.Bench.one");
        forks.sliceFactor = row -> 0.5;
        forks.script("b", Fate.SUCCEEDS, Fate.SUCCEEDS, Fate.REFUSES_SLICES);

        Run run = run(4);

        assertThat(run.rows()).hasSize(2).allSatisfy(row -> {
            assertThat(row.forks()).map(fork -> fork.entry().round()).containsExactly(0, 1, 2, 3);
            assertThat(row.forks()).map(ForkMetrics::timeNs).containsOnly(100.0);
            assertThat(Validity.of(run, row).isValid()).isTrue();
        });
        assertThat(run.manifest().rounds().finished()).isEqualTo(4);
        assertThat(run.manifest().scenarios())
                .extracting(
                        ManifestScenario::method,
                        ManifestScenario::rounds,
                        scenario -> scenario.rows().size())
                .containsExactly(tuple(MeasurementMethod.ALONE, 4, 2));
        assertThat(run.location().resolve("jmh").toFile().list()).hasSize(8);
        assertThat(RunReader.read(run.location().resolve("jmh.json")).rows())
                .flatMap(Row::forks)
                .map(ForkMetrics::timeNs)
                .hasSize(8)
                .containsOnly(100.0);
    }

    @ParameterizedTest
    @CsvSource({"CRASHES", "CORRUPTS"})
    void shouldKeepAnEarlierFailureWhenTheMethodChanges(Fate fate) {
        forks.script("b", fate, Fate.REFUSES_SLICES);

        Run run = run(2);

        assertThat(entries(run, "b"))
                .extracting(ForkEntry::round, ForkEntry::ok)
                .containsExactly(tuple(0, false), tuple(1, true));
        assertThat(entries(run, "a")).extracting(ForkEntry::round).containsExactly(0, 1);
    }

    @Test
    void shouldStartWithBlocksIfALoneForkNeedsThem() {
        isControlled = true;
        forks.needsBlocks = true;
        forks.sliceFactor = row -> 0.5;
        forks.longSliceFactor = row -> 1;

        Run run = run(2);

        assertThat(forks.events).containsOnlyOnce("unsliced a", "unsliced b");
        assertThat(run.rows()).flatMap(Row::forks).map(ForkMetrics::timeNs).containsOnly(100.0);
        assertThat(run.manifest().scenarios())
                .extracting(ManifestScenario::method)
                .containsExactly(MeasurementMethod.BLOCKS);
    }

    @Test
    void shouldNotSliceAfterAnObstacleEvenIfTheOtherControlFails() {
        isControlled = true;
        forks.notesAlone.put("a", Map.of(Notes.UNSLICED, "background work"));
        forks.crashingAlone.add("b");

        assertThat(entries(run(1), "b")).extracting(ForkEntry::ok).containsExactly(false);
        assertThat(forks.events).allMatch(event -> event.startsWith("unsliced"));
    }

    @Test
    void shouldLeaveItToTheCallerToCompleteARun() {
        isFinished = false;

        assertThat(run(1).manifest().complete()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 0", "10, 600"})
    void shouldStopNoScenarioBeforeItsOwnRounds(int ownRoundCount, int limitSeconds) {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        ownRounds = Map.of("x.Bench.two", ownRoundCount);
        forks.timeNs = row -> row.name().equals("a") ? 100 : 120;
        SequentialStoppingRule rule = new SequentialStoppingRule(0, RunChecks.DEFAULT);

        Run run = run(4, Optional.of(new SequentialStop(rule, Duration.ofSeconds(limitSeconds), false)));

        assertThat(RunEvaluation.of(run).comparisons())
                .extracting(comparison -> comparison.ratio().pairs(), MetricComparison::verdict)
                .containsExactlyInAnyOrder(tuple(4, Verdict.WORSE), tuple(ownRoundCount, Verdict.WORSE));
        assertThat(run.manifest().stopping().orElseThrow().state()).isEqualTo(StoppingState.RESOLVED);
    }

    @Test
    void shouldRunAForkThatRefusesSlicesOnItsOwn() {
        forks.script("a", Fate.REFUSES_SLICES);

        assertThat(run(1).manifest().forks()).hasSize(2).allMatch(ForkEntry::ok);
        assertThat(forks.events).contains("unsliced a", "unsliced b");
    }

    @Test
    void shouldSliceNeitherSideIfTheControlOfOneShowsBackgroundWork() {
        isControlled = true;
        forks.notesAlone.put("b", Map.of(Notes.UNSLICED, "background work"));

        assertThat(run(2).rows())
                .flatMap(Row::forks)
                .hasSize(4)
                .allMatch(fork -> fork.note(Notes.UNSLICED).equals("background work"));
        assertThat(forks.events).allMatch(event -> event.startsWith("unsliced"));
    }

    @Test
    void shouldRunOneControlIfItAgrees() {
        isControlled = true;

        assertThat(run(3).manifest().forks())
                .hasSize(6)
                .allMatch(entry -> entry.notes().containsKey(Notes.SLICE_GROUP));
        assertThat(forks.events).containsOnlyOnce("unsliced a", "unsliced b");
    }

    @ParameterizedTest
    @CsvSource({"1, 0.6", "1.3, 1.3", "0.93, 1.07"})
    void shouldRecordNoSlicesThatChangeAScoreOrARatio(double factorOfA, double factorOfB) {
        isControlled = true;
        forks.sliceFactor = row -> row.name().equals("a") ? factorOfA : factorOfB;

        assertThat(run(2).rows()).flatMap(Row::forks).hasSize(4).allSatisfy(fork -> {
            assertThat(ForkMetrics.timeNs(fork)).isEqualTo(100);
            assertThat(fork.note(Notes.UNSLICED)).startsWith("slices change the score of");
        });
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0.7, false"})
    void shouldTryLongerSlicesBeforeLoneForksAndRecordNoShortOne(double longSliceFactor, boolean isSliced) {
        isControlled = true;
        forks.sliceFactor = row -> 0.5;
        forks.longSliceFactor = row -> longSliceFactor;

        assertThat(run(3).rows()).flatMap(Row::forks).hasSize(6).allSatisfy(fork -> {
            assertThat(ForkMetrics.timeNs(fork)).isEqualTo(100);
            assertThat(Slices.isSliced(fork)).isEqualTo(isSliced);
        });
    }

    @Test
    void shouldLengthenTheSlicesOnceIfEachForkReportsADistortion() {
        forks.longSliceFactor = row -> 1;
        variants.forEach(name -> forks.script(name, Fate.IS_DISTORTED, Fate.IS_DISTORTED));

        assertThat(run(2).rows()).flatMap(Row::forks).hasSize(4).allMatch(Slices::isSliced);
    }

    @Test
    void shouldRepeatTheControlIfTheSlicesAreLengthenedInALaterRound() {
        isControlled = true;
        forks.longSliceFactor = row -> 0.5;
        forks.script("a", Fate.SUCCEEDS, Fate.IS_DISTORTED, Fate.IS_DISTORTED);

        assertThat(run(3).rows()).flatMap(Row::forks).map(ForkMetrics::timeNs).containsOnly(100.0);
    }

    @Test
    void shouldUseTheGroupOfARepeatedControlAsTheNextRound() {
        isControlled = true;
        forks.sliceFactor = row -> Collections.frequency(forks.events, "unsliced a") == 1 ? 2 : 1;

        assertThat(run(3).rows())
                .hasSize(2)
                .allSatisfy(
                        row -> assertThat(row.forks()).map(ForkMetrics::timeNs).containsExactly(100.0, 200.0, 100.0));
        assertThat(Collections.frequency(forks.events, "slice a")).isEqualTo(3 * FakeForks.SLICES);
    }

    @Test
    void shouldDropTheSlicesIfOnlySlicedForksCrash() {
        isControlled = true;
        forks.script("b", Fate.CRASHES, Fate.CRASHES);

        assertThat(run(2).manifest().forks())
                .hasSize(4)
                .allMatch(
                        entry -> entry.ok() && entry.notes().get(Notes.UNSLICED).contains("CRASHES"));
    }

    @ParameterizedTest
    @CsvSource({"CRASHES, false", "CRASHES, true", "SUCCEEDS, true", "REFUSES_SLICES, true", "CORRUPTS, false"})
    void shouldNotLetTheControlHideAFailure(Fate firstSlicedFork, boolean crashesAlone) {
        isControlled = true;
        forks.script("b", firstSlicedFork);
        if (crashesAlone) {
            forks.crashingAlone.add("b");
        }

        Run run = run(1);

        assertThat(entries(run, "a")).extracting(ForkEntry::ok).containsExactly(true);
        assertThat(entries(run, "b")).extracting(ForkEntry::ok).containsExactly(false);
    }

    @Test
    void shouldKeepACrashThatTheControlCouldNotExamine() {
        isControlled = true;
        forks.script("b", Fate.CRASHES);
        availableBytes = () -> forks.events.contains("slice b") ? 0 : Long.MAX_VALUE;

        assertThat(entries(run(1), "b")).extracting(ForkEntry::reason).containsExactly("CRASHES");
    }

    @ParameterizedTest
    @CsvSource({"false, 16, 1", "false, 2, 0", "true, 16, 0"})
    void shouldOverlapStartsOnlyForKnownCodeAndWithAmpleMemory(boolean hasControl, long gibibytes, int overlaps) {
        isControlled = hasControl;
        availableBytes = () -> gibibytes << 30;
        run(1);

        assertThat(forks.overlappingStarts).isEqualTo(overlaps);
    }

    @Test
    void shouldShrinkTheGroupWhenMemoryIsShort() {
        variants = List.of("a", "b", "c");
        availableBytes = () -> forks.liveCount < 2 && forks.events.isEmpty() ? Long.MAX_VALUE : 0;
        List<ForkEntry> entries = run(1).manifest().forks();

        assertThat(entries)
                .extracting(entry -> entry.notes().get(Notes.SLICE_GROUP))
                .containsExactly("0", "0", "2");
        assertThat(entries.get(2).notes().get(Notes.UNSLICED)).contains("memory");
    }

    @Test
    void shouldKeepTheFinishedForksOfAnInterruptedRun() {
        isInterrupted = () -> forks.events.size() > 2 * FakeForks.SLICES;
        Run run = run(3);

        assertThat(run.manifest().incompleteReason()).isEqualTo("interrupted in round 2");
        assertThat(run.manifest().forks())
                .extracting(ForkEntry::reason)
                .containsExactly("", "", "interrupted", "interrupted");
        Run result = RunReader.read(run.location());
        assertThat(result.rows())
                .hasSize(2)
                .allMatch(row ->
                        row.forks().size() == 1 && Validity.of(result, row).isValid());
    }

    @Test
    void shouldPrintOneLinePerScenarioAndRoundToAPipe() {
        benchmarks = List.of("x.Bench.one", "x.Bench.two");
        isControlled = true;
        forks.timeNs = row -> row.name().equals("a") ? 100 : 200;
        run(3);

        List<String> lines = output.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(lines)
                .hasSize(6)
                .allSatisfy(line -> assertThat(line).endsWith("so far: a 100 ns (baseline), b 200 ns (2.0x slower)"));
        assertThat(lines).filteredOn(line -> line.contains("Bench.two")).hasSize(3);
        assertThat(lines.get(5)).startsWith("[round 3/3, 0 s left] ");
    }

    @Test
    void shouldStopEachBenchmarkOnItsOwnAndTheRestAtTheTimeLimit() {
        benchmarks = List.of("x.Bench.clear", "x.Bench.noisy");
        forks.warmUp = Duration.ofSeconds(10);
        int[] count = {0};
        forks.timeNs = row ->
                row.name().equals("a") ? 100 : row.benchmark().endsWith("clear") ? 120 : count[0]++ % 2 == 0 ? 50 : 200;
        Run run = run(
                4,
                Optional.of(new SequentialStop(
                        new SequentialStoppingRule(0, RunChecks.DEFAULT), Duration.ofSeconds(250), false)));

        // Four rounds take about 165 s, and each further one about 21 s.
        assertThat(RunEvaluation.of(run).comparisons())
                .extracting(comparison -> comparison.ratio().pairs(), MetricComparison::verdict)
                .containsExactlyInAnyOrder(tuple(4, Verdict.WORSE), tuple(8, Verdict.INCONCLUSIVE));
        assertThat(run.manifest().stopping().orElseThrow().state()).isEqualTo(StoppingState.TIME_LIMIT);
    }

    @Test
    void shouldFinishAndPrintOneSuiteBeforeTheNextStarts() {
        Run run = runBySuite();

        // The noisy one has half of the time, and its clear row takes part in every round.
        assertThat(run.manifest().forks())
                .extracting(fork -> fork.key().benchmark())
                .isSortedAccordingTo(Comparator.naturalOrder());
        assertThat(run.rows()).extracting(row -> row.forks().size()).containsExactly(6, 6, 4, 4);
        assertThat(run.rows()).allMatch(row -> Validity.of(run, row).isValid());
        assertThat(run.manifest().rounds())
                .extracting(RoundCounts::planned, RoundCounts::finished)
                .containsExactly(6, 6);
        assertThat(run.manifest().stopping().orElseThrow().state()).isEqualTo(StoppingState.TIME_LIMIT);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .containsSubsequence("[round 6/6", "unclear", "[round 1/4", "[round 4/4, 0 s left]");
    }

    @Test
    void shouldKeepAFinishedSuiteWholeIfTheNextIsInterrupted() {
        isInterrupted = () -> output.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains("so far"))
                        .count()
                == 7;

        Run result = RunReader.read(runBySuite().location());

        assertThat(result.rows()).extracting(row -> row.forks().size()).containsExactly(6, 6, 1, 1);
        assertThat(RunEvaluation.of(result).comparisons())
                .extracting(comparison -> comparison.verdict().isTested())
                .containsExactly(true, false);
    }

    private Run runBySuite() {
        isBySuite = true;
        benchmarks = List.of("x.Bench.noisy", "x.Bench.steady");
        forks.warmUp = Duration.ofSeconds(10);
        int[] count = {0};
        forks.timeNs = row -> row.name().equals("a")
                ? 100
                : row.benchmark().endsWith("steady") ? 120 : count[0]++ % 2 == 0 ? 50 : 200;
        return run(
                4,
                Optional.of(new SequentialStop(
                        new SequentialStoppingRule(0, RunChecks.DEFAULT), Duration.ofSeconds(260), false)));
    }

    @Test
    void shouldPassWithinTheTimeLimitThatAnUndecidedGateAdvises() {
        forks.warmUp = Duration.ofSeconds(10);
        int[] count = {0};
        forks.timeNs = row -> row.name().equals("a") ? 100 : count[0]++ % 2 == 0 ? 85 : 118;

        String lines = String.join("\n", runGate(Duration.ofMinutes(2)).gate().lines());
        Matcher advice = Pattern.compile("--time-limit (\\d+)m").matcher(lines);

        assertThat(lines).containsPattern("Undecided: b .*Bench.one.* it needs about \\d+ rounds");
        assertThat(advice.find()).as(lines).isTrue();
        assertThat(runGate(Duration.ofMinutes(Long.parseLong(advice.group(1))))
                        .gate()
                        .lines())
                .as(lines)
                .first()
                .asString()
                .contains("PASSED");
    }

    @ParameterizedTest
    @CsvSource({"1, 0.04, 200", "20, 0.04, 2"})
    void shouldKeepTheGatesErrorRates(int benchmarkCount, double noise, int trials) {
        selectBenchmarks(benchmarkCount);

        List<GateOutcome> same = simulateGates(index -> noise, NoiseShape.NORMAL, 1, EngineTest::growingLimit, trials);

        assertThat(fraction(same, GateOutcome.REGRESSED)).isLessThanOrEqualTo(0.05);
        if (benchmarkCount <= 20 && noise <= 0.04) {
            assertThat(fraction(same, GateOutcome.PASSED)).isGreaterThanOrEqualTo(0.95);
            assertThat(fraction(
                            simulateGates(index -> noise, NoiseShape.NORMAL, 1.25, EngineTest::growingLimit, trials),
                            GateOutcome.REGRESSED))
                    .isGreaterThanOrEqualTo(0.9);
        }
    }

    @Tag("release")
    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        "1, 0.005, 400",
        "1, 0.04, 400",
        "1, 0.1, 400",
        "20, 0.005, 60",
        "20, 0.04, 60",
        "20, 0.1, 60",
        "200, 0.005, 20",
        "200, 0.1, 20"
    })
    void shouldKeepTheGatesErrorRatesForAnySizeAndNoise(int benchmarkCount, double noise, int trials) {
        shouldKeepTheGatesErrorRates(benchmarkCount, noise, trials);
    }

    @Tag("release")
    @Tag("gate")
    @ParameterizedTest
    @ValueSource(ints = {10, 30})
    void shouldPassUnchangedCodeAlthoughEveryTenthBenchmarkIsNoisy(int benchmarkCount) {
        selectBenchmarks(benchmarkCount);

        assertThat(fraction(
                        simulateGates(EngineTest::typicalNoise, NoiseShape.NORMAL, 1, EngineTest::growingLimit, 200),
                        GateOutcome.PASSED))
                .isGreaterThanOrEqualTo(0.95);
    }

    @Test
    void shouldRarelyPassARegressionJustBeyondTheThreshold() {
        assertThat(fraction(
                        simulateGates(index -> 0.04, NoiseShape.NORMAL, 1.101, EngineTest::growingLimit, 200),
                        GateOutcome.PASSED))
                .isLessThanOrEqualTo(0.05);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.05, 0.1})
    void shouldRarelyPassAClearRegressionOnAnyHost(double noise) {
        assertThat(fraction(
                        simulateGates(index -> noise, NoiseShape.NORMAL, 1.13, EngineTest::growingLimit, 60),
                        GateOutcome.PASSED))
                .isLessThanOrEqualTo(0.05);
    }

    /** The other benchmarks have so little noise that they pass at once, and leave all the time to the regressed one. */
    @Tag("release")
    @Tag("gate")
    @ParameterizedTest
    @CsvSource({
        "1, NORMAL, 1000",
        "10, NORMAL, 1000",
        "30, NORMAL, 1000",
        "1, SKEWED, 1000",
        "1, BIMODAL, 1000",
        "1, NORMAL, 0",
        "1, NORMAL, 5",
        "1, SKEWED, 10",
        "1, BIMODAL, 20"
    })
    void shouldRarelyPassARegressionForAnyNoiseAndTimeLimit(int benchmarkCount, NoiseShape shape, int limitSeconds) {
        selectBenchmarks(benchmarkCount);
        Supplier<SequentialStop> stop = () -> gateStop(Duration.ofSeconds(limitSeconds), false);

        assertThat(fraction(
                        simulateGates(index -> index == 0 ? 0.04 : 0.001, shape, 1.101, stop, 2_000),
                        GateOutcome.PASSED))
                .isLessThanOrEqualTo(0.05);
    }

    /** The distributions of a fork's logarithmic noise, each with a standard deviation of 1. */
    enum NoiseShape {
        NORMAL,
        SKEWED,
        BIMODAL;

        double draw(SplittableRandom random) {
            return switch (this) {
                case NORMAL -> random.nextGaussian();
                case SKEWED -> random.nextExponential() - 1;
                case BIMODAL -> (random.nextBoolean() ? 0.96 : -0.96) + 0.28 * random.nextGaussian();
            };
        }
    }

    private static double typicalNoise(int benchmarkIndex) {
        return new double[] {2, 2, 3, 3, 3, 4, 4, 5, 7, 15}[benchmarkIndex % 10] / 100;
    }

    private void selectBenchmarks(int count) {
        benchmarks = IntStream.range(0, count).mapToObj(i -> "x.Bench.b" + i).toList();
    }

    /** This time limit has no fixed part, as for slow forks. */
    private static SequentialStop growingLimit() {
        return gateStop(Duration.ZERO, true);
    }

    private static SequentialStop gateStop(Duration timeLimit, boolean growsWithWork) {
        return new SequentialStop(new SequentialStoppingRule(0, MemoryRun.GATE), timeLimit, growsWithWork);
    }

    private RunEvaluation runGate(Duration timeLimit) {
        checks = MemoryRun.GATE;
        return RunEvaluation.of(run(Verdict.MIN_ROUNDS, Optional.of(gateStop(timeLimit, false))));
    }

    /** The noise of a benchmark, given its index, is the standard deviation of one round's ratio. */
    private List<GateOutcome> simulateGates(
            IntToDoubleFunction noise,
            NoiseShape shape,
            double slowdownOfFirst,
            Supplier<SequentialStop> stop,
            int trials) {
        List<String> simulated = benchmarks;
        benchmarks = simulated.subList(0, 1);
        Run template = run(1);
        benchmarks = simulated;
        isControlled = true;
        SplittableRandom random = new SplittableRandom(67);
        forks.timeNs = row -> 100
                * Math.exp(noise.applyAsDouble(benchmarks.indexOf(row.benchmark())) / Math.sqrt(2) * shape.draw(random))
                * (row.name().equals("b") && row.benchmark().equals(benchmarks.get(0)) ? slowdownOfFirst : 1);
        List<GateOutcome> outcomes = new ArrayList<>();
        for (int trial = 0; trial < trials; trial++) {
            MemoryRun run = new MemoryRun(template);
            run(
                    schedule(Verdict.MIN_ROUNDS).sequential(),
                    run,
                    new SweepProgress(new Terminal(out, false, 80)),
                    Optional.of(stop.get()));
            outcomes.add(RunEvaluation.of(run.read().orElseThrow()).gate().outcome());
            forks.events.clear();
            output.reset();
        }
        return outcomes;
    }

    private double fraction(List<GateOutcome> outcomes, GateOutcome outcome) {
        double fraction = Collections.frequency(outcomes, outcome) / (double) outcomes.size();
        System.out.printf(
                "%d benchmarks: %.2f%% of %d runs %s%n", benchmarks.size(), 100 * fraction, outcomes.size(), outcome);
        return fraction;
    }

    private static List<ForkEntry> entries(Run run, String variant) {
        return run.manifest().forks().stream()
                .filter(entry -> entry.key().variant().equals(variant))
                .toList();
    }

    private Run run(int rounds) {
        return run(rounds, Optional.empty());
    }

    private Schedule schedule(int rounds) {
        List<List<PlannedRow>> scenarios = new ArrayList<>();
        for (String benchmark : benchmarks) {
            scenarios.add(variants.stream()
                    .map(name -> new PlannedRow(
                            benchmark,
                            Map.of("variant", name, "mode", "avgt"),
                            name,
                            benchmark,
                            ownRounds.getOrDefault(benchmark, rounds)))
                    .toList());
        }
        Map<PlannedRow, Duration> times =
                scenarios.stream().flatMap(List::stream).collect(Collectors.toMap(row -> row, row -> forks.warmUp));
        return Schedule.of(
                        scenarios.stream()
                                .map(rows -> forks.sharesForks || !isSliced
                                        ? PlannedScenario.alone(rows, "")
                                        : PlannedScenario.sliced(rows, row -> isControlled))
                                .toList(),
                        1,
                        times)
                .inStages(scenario -> isBySuite ? benchmarks.indexOf(scenario.label()) : 0);
    }

    private Run run(int rounds, Optional<SequentialStop> stop) {
        Schedule schedule = stop.isPresent() ? schedule(rounds).sequential() : schedule(rounds);
        BuildInfo build = new BuildInfo("", "", "", "", Map.of());
        List<Variant> entries = variants.stream()
                .map(name -> new Variant(
                        name, "", name, List.of(), "", List.of(), "", Map.of(), Map.of(), Map.of(), List.of()))
                .toList();
        RunFolder folder = RunFolder.create(directory, Instant.EPOCH, "fake");
        RunMetadata metadata = new RunMetadata(
                "fake",
                Instant.EPOCH,
                "",
                JarRows.TOPOLOGY,
                "none",
                List.of(),
                build,
                Map.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                entries,
                checks);
        EtaEstimator eta = new EtaEstimator(schedule, any -> Duration.ZERO, ExtraWork.NONE, () -> forks.nowNs);
        RunRecorder recorder = new RunRecorder(folder, schedule, "", List.of(), List.of(), metadata);
        RunOutcome outcome = run(schedule, recorder, new PlainProgress(out, eta, () -> forks.nowNs), stop);
        if (isFinished) {
            recorder.finish(outcome);
        }
        return folder.reader().readAllForks();
    }

    private RunOutcome run(
            Schedule schedule, RunWriter writer, ProgressListener progress, Optional<SequentialStop> stop) {
        return new Engine(
                        schedule,
                        variants.stream().collect(Collectors.toMap(name -> name, name -> forks)),
                        writer,
                        progress,
                        isInterrupted,
                        availableBytes)
                .run(stop, furtherRows);
    }
}
