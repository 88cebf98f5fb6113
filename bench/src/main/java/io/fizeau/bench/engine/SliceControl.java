package io.fizeau.bench.engine;

import io.fizeau.results.compare.ComparisonSamples;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.stats.RatioEstimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The control experiment for the time slices of one scenario. The clock runs while a fork is stopped, and live forks share ports,
 * files and caches. So each <i>attempt</i> measures the rows both in slices and in lone forks. A distortion shows in every attempt,
 * and a change of the host's speed does not. Not thread-safe.
 */
final class SliceControl {
    /** The tolerated factor between the two methods, on average. Each attempt must show half of it, in the same direction. */
    private static final double TOLERANCE = 1.1;

    private static final int MIN_ATTEMPTS = 2;

    /** Noise of 15% per fork imitates a distortion so many times in fewer than 1 of 50 scenarios. */
    private static final int MAX_ATTEMPTS = 8;

    /** The significance level at which fewer attempts suffice. */
    private static final double ALPHA = 0.001;

    /** Stands for the factor of a counter that counts nothing by one of the methods. */
    private static final double ZERO_FACTOR = 1e9;

    private static final String CLOSED_LOOP_LATENCY = "service:p50";

    /** For each quantity that is still suspect, its value in slices divided by that in lone forks, by attempt. */
    private final Map<String, List<Double>> suspects = new LinkedHashMap<>();

    private final Map<PlannedRow, ForkOutcome> unexplainedFailures = new HashMap<>();
    private int attemptCount;

    /**
     * What an attempt has shown.
     *
     * @param failures the failed forks that count, because slices do not explain them.
     * @param mustRepeat whether the other forks must be discarded.
     * @param distortion why the scenario must not be sliced; empty unless that is confirmed.
     */
    record Conclusion(Map<PlannedRow, ForkOutcome> failures, boolean mustRepeat, String distortion) {}

    /** Adds an attempt: the outcomes of the same rows by both methods, in the same order in every attempt. */
    Conclusion add(final Map<PlannedRow, ForkOutcome> sliced, final Map<PlannedRow, ForkOutcome> lone) {
        final Map<PlannedRow, ForkOutcome> failures = new HashMap<>(lone);
        failures.values().removeIf(ForkOutcome::isSound);
        final Map<PlannedRow, ForkOutcome> onlyInSlices = new HashMap<>(sliced);
        onlyInSlices.entrySet().removeIf(fork -> fork.getValue().isOk() || failures.containsKey(fork.getKey()));
        if (!onlyInSlices.isEmpty()) {
            if (unexplainedFailures.isEmpty()) {
                unexplainedFailures.putAll(onlyInSlices);
                return new Conclusion(failures, true, "");
            }
            unexplainedFailures.clear();
            return new Conclusion(
                    failures,
                    true,
                    "its forks fail in slices, but not alone ("
                            + onlyInSlices.values().iterator().next().reason() + ')');
        }
        // A failure that does not recur is not due to the slices.
        unexplainedFailures.forEach(failures::putIfAbsent);
        unexplainedFailures.clear();
        updateSuspects(factors(sliced, lone));
        final String distortion = suspects.entrySet().stream()
                .filter(suspect -> isConfirmed(estimate(suspect.getValue())))
                .map(suspect ->
                        describe(suspect.getKey(), estimate(suspect.getValue()).ratio()))
                .findFirst()
                .orElse("");
        if (suspects.isEmpty()) {
            attemptCount = 0; // the scenario has a further group if memory is short
        }
        return new Conclusion(failures, !suspects.isEmpty(), distortion);
    }

    /** Returns the failed fork of a row, if no further attempt has shown whether slices caused it. */
    Optional<ForkOutcome> unexplainedFailure(final PlannedRow row) {
        return Optional.ofNullable(unexplainedFailures.get(row));
    }

    private static String describe(final String quantity, final double factor) {
        return "slices change " + quantity
                + (factor < 0.01 || factor > 100
                        ? " by orders of magnitude"
                        : String.format(Locale.ROOT, " by a factor of %.2f", factor));
    }

    private void updateSuspects(final Map<String, Double> factors) {
        if (attemptCount++ == 0) {
            factors.keySet().forEach(name -> suspects.put(name, new ArrayList<>()));
        }
        suspects.forEach((name, values) -> values.add(factors.getOrDefault(name, 1.0)));
        final double limit = Math.log(TOLERANCE);
        suspects.values().removeIf(values -> {
            final double mean = Math.log(estimate(values).ratio());
            return Math.abs(mean) <= limit
                    || values.stream().anyMatch(value -> Math.signum(mean) * Math.log(value) <= limit / 2);
        });
    }

    private boolean isConfirmed(final RatioEstimate factor) {
        return attemptCount >= MAX_ATTEMPTS || (attemptCount >= MIN_ATTEMPTS && factor.pValue() < ALPHA);
    }

    private static RatioEstimate estimate(final List<Double> factors) {
        return new ComparisonSamples(true, Collections.nCopies(factors.size(), 1.0), factors).ratio();
    }

    /** Returns the factor of each score, and of its ratio to the first row's score. */
    private static Map<String, Double> factors(
            final Map<PlannedRow, ForkOutcome> sliced, final Map<PlannedRow, ForkOutcome> lone) {
        final Map<String, Double> factors = new LinkedHashMap<>();
        final PlannedRow first = sliced.keySet().iterator().next();
        sliced.forEach((row, outcome) -> {
            final Map<String, Double> loneScores = scores(Objects.requireNonNull(lone.get(row)));
            scores(outcome).forEach((label, score) -> {
                final double factor = factor(score, loneScores.getOrDefault(label, score));
                factors.put(label + " of " + row.name(), factor);
                factors.put(
                        label + " of " + row.name() + " relative to " + first.name(),
                        factor / factors.getOrDefault(label + " of " + first.name(), Double.NaN));
            });
        });
        factors.values().removeIf(factor -> !(factor > 0 && Double.isFinite(factor)));
        return factors;
    }

    private static double factor(final double sliced, final double lone) {
        if ((sliced > 0) == (lone > 0)) {
            return sliced / lone;
        }
        return sliced > 0 ? ZERO_FACTOR : 1 / ZERO_FACTOR;
    }

    private static Map<String, Double> scores(final ForkOutcome outcome) {
        final Map<String, Double> scores = new LinkedHashMap<>();
        final RunResult result = outcome.result();
        if (result != null) {
            final List<String> labels = new ArrayList<>();
            for (final String note : List.of(JarRows.METHODS_NOTE, JarRows.COUNTERS_NOTE)) {
                labels.addAll(List.of(outcome.notes().getOrDefault(note, "").split(" ", -1)));
            }
            // Only suites are sliced in sample mode, or record round trips. They report the median.
            final Result<?> primary = result.getParams().getMode() == Mode.AverageTime
                    ? result.getSecondaryResults().getOrDefault(CLOSED_LOOP_LATENCY, result.getPrimaryResult())
                    : result.getPrimaryResult();
            scores.put(
                    "the score",
                    result.getParams().getMode() == Mode.SampleTime
                            ? primary.getStatistics().getPercentile(50)
                            : primary.getScore());
            result.getSecondaryResults().forEach((label, secondary) -> {
                if (labels.contains(label)) {
                    scores.put(label, secondary.getScore());
                }
            });
        }
        return scores;
    }
}
