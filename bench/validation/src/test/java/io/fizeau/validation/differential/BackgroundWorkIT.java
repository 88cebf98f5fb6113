package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.compare.GateOutcome;
import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.RatioEstimate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Runs the gate on changes whose cost arises in another thread, by the clock, or grows over time, and compares its ratio with plain JMH's. */
@Tag("background")
class BackgroundWorkIT extends DifferentialCases {
    private static final int REFERENCE_ROUNDS = 4;
    private static final double TOLERANCE = 0.03;
    private static final double CLEAR_REGRESSION = 1.13;

    private final Map<Boolean, JmhProject> sides = new HashMap<>();

    @Override
    Map<String, Executable> fixedCases() {
        return Map.ofEntries(
                Map.entry("writer", () -> checkRatio("Writer")),
                Map.entry("timer", () -> checkRatio("Timer")),
                Map.entry("zgc", () -> checkRatio("Marking")),
                Map.entry("g1", () -> checkRatio("Refinement")),
                Map.entry("expiry", () -> checkRatio("Expiry")),
                Map.entry("refresh", () -> checkRatio("Refresh -p savedPercent=20")),
                Map.entry("long-timer", () -> checkRatio("Refresh -p percent=9 -p periodMs=685 -p isOnNewSide=true")),
                Map.entry("ticker", () -> checkRatio("Window -p hasThread=true -p isOnNewSide=true -p percent=14")),
                Map.entry("pool-timer", () -> checkRatio("PoolTimer")),
                Map.entry("file-age", () -> checkRatio("FileAge")),
                Map.entry("leak", () -> checkLeak("Leak")),
                Map.entry("sampled-leak", () -> checkLeak("SampledLeak")),
                Map.entry("ordinary", this::checkOrdinary));
    }

    @Override
    int drawnCaseCount() {
        return 8;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        switch (number % drawnCaseCount()) {
            case 1 -> checkRatio("Writer -p percent=" + random.nextInt(3, 30));
            case 2 ->
                checkRatio(
                        "Timer -p percent=%d -p periodMs=%d".formatted(random.nextInt(2, 16), random.nextInt(10, 250)));
            case 3 -> checkRatio("Marking -p objects=" + random.nextInt(200_000, 4_000_000));
            case 4 -> checkRatio("Refinement -p slots=" + (int) logUniform(random, 1e4, 8e6));
            case 5 -> checkLeak("Leak -p percent=" + Math.round(logUniform(random, 2, 20)));
            case 6 -> checkWorkByClock("Refresh", random);
            case 7 -> checkWorkByClock("Bucket", random);
            default -> checkWorkByClock("Window", random);
        }
    }

    /** Draws a period up to the second for which a fork measures. */
    private void checkWorkByClock(String name, SplittableRandom random) throws Exception {
        checkRatio("%s -p percent=%d -p periodMs=%d -p isOnNewSide=%b -p clock=%s"
                .formatted(
                        name,
                        random.nextInt(4, 20),
                        Math.round(logUniform(random, 20, 1000)),
                        random.nextBoolean(),
                        List.of("nanoTime", "currentTimeMillis", "Instant").get(random.nextInt(3))));
    }

    private void checkRatio(String arguments) throws Exception {
        RunEvaluation evaluation = RunEvaluation.of(gate(arguments));
        RatioEstimate own = evaluation.comparisons().get(0).ratio();
        double[] baseline = new double[REFERENCE_ROUNDS];
        double[] candidate = new double[REFERENCE_ROUNDS];
        for (int round = 0; round < REFERENCE_ROUNDS; round++) {
            baseline[round] = side(false)
                    .measure(exactly(arguments))
                    .at("/primaryMetric/score")
                    .asDouble();
            candidate[round] = side(true)
                    .measure(exactly(arguments))
                    .at("/primaryMetric/score")
                    .asDouble();
        }
        RatioEstimate plain = RatioEstimate.paired(baseline, candidate);
        System.out.printf("  plain JMH: %.3f (%.3f to %.3f)%n", plain.ratio(), plain.low(), plain.high());

        assertBetween(
                plain.ratio(),
                Math.min(own.low(), own.ratio() - Math.max(TOLERANCE, plain.ratio() - plain.low())),
                Math.max(own.high(), own.ratio() + Math.max(TOLERANCE, plain.high() - plain.ratio())));
        if (plain.low() > CLEAR_REGRESSION) {
            assertThat(evaluation.gate().outcome()).isNotEqualTo(GateOutcome.PASSED);
        }
    }

    private void checkLeak(String arguments) throws Exception {
        assertThat(RunEvaluation.of(gate(arguments)).gate().outcome()).isNotEqualTo(GateOutcome.PASSED);
    }

    /** One thread that allocates under G1. */
    private void checkOrdinary() throws Exception {
        Run run = gate("Refinement -p slots=1");

        assertThat(run.rows()).flatMap(Row::forks).allMatch(Slices::isSliced);
        assertThat(RunEvaluation.of(run).gate().outcome()).isEqualTo(GateOutcome.PASSED);
    }

    private Run gate(String arguments) throws Exception {
        System.out.println("  " + arguments);
        Run run = side(true)
                .compareWith(side(false).classPath(), "--fail-on-regression --time-limit 60s -- " + exactly(arguments));
        RunEvaluation evaluation = RunEvaluation.of(run);
        RegressionGate gate = evaluation.gate();
        System.out.printf(
                "  %s after %d rounds; %s%n",
                evaluation.comparisons().get(0).outcomeText(),
                run.rows().get(0).forks().size(),
                gate.lines());
        return run;
    }

    /** To JMH, the name is a pattern, so that {@code Timer} would also select {@code PoolTimer}. */
    private static String exactly(String arguments) {
        return arguments.replaceFirst("\\w+", "[.]$0[.]");
    }

    private JmhProject side(boolean isNew) throws Exception {
        if (!sides.containsKey(isNew)) {
            sides.put(isNew, JmhProject.compile(home, "Background", isNew, "1.37"));
        }
        return sides.get(isNew);
    }
}
