package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate on forks whose scores are within its threshold, but do not stand for a longer run. */
class SteadinessTest {
    private final SplittableRandom random = new SplittableRandom(117);

    @TempDir
    Path folder;

    private int runCount;

    @ParameterizedTest
    @CsvSource({
        // the candidate's time, the drifts of baseline and candidate, and the candidate's compilers
        "1.05, 1, 1, 0, PASSED",
        "1.05, 1, 0.97, 0, UNDECIDED",
        "0.5, 1, 0.97, 0, UNDECIDED",
        "1, 1, 0.8, 0, UNDECIDED",
        "1, 0.97, 0.97, 0, PASSED",
        "1, 0.8, 0.8, 0, PASSED",
        "1, 0.97, 1, 0, PASSED",
        "1.05, 0.8, 0.8, 0, UNDECIDED",
        "1.05, 1, 1, 0.5, UNDECIDED",
        "1, 1, 1, 0.5, PASSED",
        "1.2, 1, 0.97, 0, REGRESSED"
    })
    void shouldPassNeitherALeakNorAnUnsettledSlowdown(
            double time, double baselineDrift, double drift, double jit, GateOutcome expected) {
        RunFolderBuilder run = newRun();
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            double host = 1 + 0.02 * random.nextGaussian(); // it changes during the slices of both forks
            fork(run, round, "base", List.of(noisy(1)), warmUp(noisy(host * baselineDrift), 0));
            fork(run, round, "candidate", List.of(noisy(time)), warmUp(noisy(host * drift), jit));
        }

        assertThat(gate(run).outcome()).isEqualTo(expected);
    }

    @Test
    void shouldFindNoLeakIfALoadTakesOnlyTheCandidateAcrossTheLimit() {
        RunFolderBuilder run = newRun();
        double[] drifts = {0.92, 0.90, 0.92, 0.88};
        double[] candidateDrifts = {0.90, 0.905, 0.905, 0.90};
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            fork(run, round, "base", List.of(noisy(1)), warmUp(drifts[round], 0));
            fork(run, round, "candidate", List.of(noisy(1)), warmUp(candidateDrifts[round], 0));
        }

        assertThat(RunEvaluation.of(RunReader.read(run.write()))
                        .comparisons()
                        .getFirst()
                        .leaks())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, PASSED", "0.01, UNDECIDED", "-0.01, PASSED"})
    void shouldTakeTheTrendFromTheIterationsIfNoneIsRecorded(double step, GateOutcome expected) {
        RunFolderBuilder run = newRun();
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            fork(run, round, "base", iterations(5, 0.002, i -> 1), "{}");
            fork(run, round, "candidate", iterations(5, 0.002, i -> 1 + step * i), "{}");
        }

        assertThat(gate(run).outcome()).isEqualTo(expected);
        assertThat(gate(run).lines().toString().contains("as with a leak")).isEqualTo(step > 0);
    }

    @ParameterizedTest
    @CsvSource({"0, PASSED", "0.003, UNDECIDED"})
    void shouldFindASlowLeakOnAQuietHost(double step, GateOutcome expected) {
        RunFolderBuilder run = newRun();
        for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
            fork(run, round, "base", iterations(3, 0.0003, i -> 1), "{}");
            fork(run, round, "candidate", iterations(3, 0.0003, i -> 1.02 + step * i), "{}");
        }

        assertThat(gate(run).outcome()).isEqualTo(expected);
    }

    /** A leak of 2.5% per second, with the noise that its trend has on a shared host. The gate stops by its own rule. */
    @ParameterizedTest
    @CsvSource({"1.07, 0.012, 0, 0", "1.05, 0, 38, 40", "1, 0, 39, 40"})
    void shouldTellAMildLeakFromAConstantSlowdown(double time, double step, int minPasses, int maxPasses) {
        SequentialStoppingRule rule = new SequentialStoppingRule(0, new RunChecks(List.of(), 0, true, false));
        int passes = 0;
        for (int trial = 0; trial < 40; trial++) {
            RunFolderBuilder run = newRun();
            RunEvaluation evaluation;
            int round = 0;
            do {
                for (int look = rule.roundsAtNextLook(round); round < look; round++) {
                    fork(run, round, "base", iterations(3, 0.006, i -> 1), "{}");
                    fork(run, round, "candidate", iterations(3, 0.006, i -> time * (1 + step * (i - 1))), "{}");
                }
                evaluation = RunEvaluation.of(RunReader.read(run.write()));
            } while (round < 14 && !rule.unresolvedRows(evaluation).isEmpty());
            passes += evaluation.gate().outcome() == GateOutcome.PASSED ? 1 : 0;
        }

        assertThat(passes).isBetween(minPasses, maxPasses);
    }

    /** However fast the other forks are, the t test of four rounds covers the slowest. */
    @Test
    void shouldNotPassAfterFourRoundsIfOneForkWasBeyondTheThreshold() {
        for (int trial = 0; trial < 30; trial++) {
            RunFolderBuilder run = newRun();
            int slowRound = random.nextInt(Verdict.MIN_ROUNDS);
            double usual = random.nextDouble(0.3, 1.1);
            for (int round = 0; round < Verdict.MIN_ROUNDS; round++) {
                fork(run, round, "base", List.of(1.0), "{}");
                fork(
                        run,
                        round,
                        "candidate",
                        List.of(round == slowRound ? random.nextDouble(1.11, 2) : noisy(usual)),
                        "{}");
            }

            assertThat(gate(run).outcome()).as("trial %d", trial).isEqualTo(GateOutcome.UNDECIDED);
        }
    }

    private List<Double> iterations(int count, double noise, IntToDoubleFunction time) {
        return IntStream.range(0, count)
                .mapToObj(i -> time.applyAsDouble(i) * (1 + noise * random.nextGaussian()))
                .toList();
    }

    private double noisy(double value) {
        return value * (1 + 0.002 * random.nextGaussian());
    }

    private RunFolderBuilder newRun() {
        RunFolderBuilder run = new RunFolderBuilder(folder.resolve("run" + runCount++));
        run.manifest().put("topology", JarRows.TOPOLOGY);
        run.manifest().withArray("variants").addObject().put("name", "base");
        run.manifest().withArray("variants").addObject().put("name", "candidate");
        return run;
    }

    private static void fork(RunFolderBuilder run, int round, String variant, List<Double> times, String secondary) {
        run.fork(
                round,
                "x.B.b",
                Map.of("variant", variant, "mode", "avgt", "threads", "1"),
                "avgt",
                "{\"score\": 1, \"scoreUnit\": \"ms/op\", \"rawData\": [" + times + "]}",
                secondary);
    }

    private static String warmUp(double drift, double jit) {
        String result = "\"%s\": {\"score\": %s, \"scoreUnit\": \"ratio\", \"rawData\": [[%<s]]}";
        return '{'
                + result.formatted(WarmUpMetrics.DRIFT, drift)
                + ','
                + result.formatted(WarmUpMetrics.JIT, jit)
                + '}';
    }

    private static RegressionGate gate(RunFolderBuilder run) {
        return RunEvaluation.of(RunReader.read(run.write())).gate();
    }
}
