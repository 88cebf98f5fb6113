package io.fizeau.bench.engine;

import io.fizeau.results.compare.ComparisonSamples;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.stats.RatioEstimate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The control experiment for the time slices of one scenario. The clock runs while a fork is stopped, and live forks share ports,
 * files and caches. So each <i>attempt</i> measures the rows both in slices and in lone forks. A distortion shows in every attempt,
 * and a change of the host's speed does not.
 *
 * <p>Servers often limit their rate by the clock. So the burden of proof is reversed for them: the attempts must exclude a distortion.
 * Not thread-safe.
 */
final class SliceControl {
    /** The tolerated factor between the two methods, on average. Each attempt must show half of it, in the same direction. */
    private static final double TOLERANCE = 1.1;

    /** The tolerance for the ratio of two variants that differ, because a few points can decide a gate. */
    private static final double TOLERANCE_OF_A_CHANGE = 1.03;

    private static final String SCORE = "the score";

    private static final int MIN_ATTEMPTS = 2;

    /** Noise of 15% per fork imitates a distortion so many times in fewer than 1 of 50 scenarios. */
    private static final int MAX_ATTEMPTS = 8;

    /** The significance level at which fewer attempts suffice. */
    private static final double ALPHA = 0.001;

    /** The allowance for noise in one attempt, as a fraction of the limit. It is 1.6 standard deviations. */
    private static final double SERVER_MARGIN = 0.7;

    private static final int MAX_SERVER_ATTEMPTS = 4;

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
        final String distortion =
                WorkloadLabel.isRequest(sliced.keySet().iterator().next().params())
                        ? excludeDistortion(ServerGains.of(sliced, lone))
                        : confirmDistortion(factors(sliced, lone), changes(sliced, lone));
        if (suspects.isEmpty()) {
            restart(); // the scenario has a further group if memory is short
        }
        return new Conclusion(failures, !suspects.isEmpty(), distortion);
    }

    /** Forgets the scores of all attempts. */
    void restart() {
        suspects.clear();
        attemptCount = 0;
    }

    /** Returns the failed forks of which no further attempt has shown whether slices caused them. */
    Map<PlannedRow, ForkOutcome> unexplainedFailures() {
        return new LinkedHashMap<>(unexplainedFailures);
    }

    private static String describe(final String quantity, final double factor) {
        return "slices change " + quantity
                + (factor < 0.01 || factor > 100
                        ? " by orders of magnitude"
                        : String.format(Locale.ROOT, " by a factor of %.2f", factor));
    }

    private void addAttempt(final Map<String, Double> factors) {
        if (attemptCount++ == 0) {
            factors.keySet().forEach(name -> suspects.put(name, new ArrayList<>()));
        }
        suspects.forEach((name, values) -> values.add(factors.getOrDefault(name, 1.0)));
    }

    /**
     * Clears the suspects that are below the limit by the margin. Returns the distortion once another cannot be cleared. It uses the
     * median, because a contended host can slow a server severalfold for one attempt.
     */
    private String excludeDistortion(final ServerGains gains) {
        addAttempt(gains.factors());
        final double margin = SERVER_MARGIN / Math.sqrt(attemptCount);
        suspects.entrySet()
                .removeIf(suspect -> median(suspect.getValue()) <= Math.pow(gains.limit(suspect.getKey()), 1 - margin));
        return describeFirst(
                (name, values) -> attemptCount >= MAX_SERVER_ATTEMPTS
                        || (attemptCount >= MIN_ATTEMPTS && Collections.min(values) > gains.limit(name)),
                SliceControl::median);
    }

    private static double median(final List<Double> factors) {
        final List<Double> sorted = factors.stream().sorted().toList();
        return Math.sqrt(sorted.get(sorted.size() / 2) * sorted.get((sorted.size() - 1) / 2));
    }

    private String describeFirst(
            final BiPredicate<String, List<Double>> isDistortion, final ToDoubleFunction<List<Double>> factor) {
        return suspects.entrySet().stream()
                .filter(suspect -> isDistortion.test(suspect.getKey(), suspect.getValue()))
                .map(suspect -> describe(suspect.getKey(), factor.applyAsDouble(suspect.getValue())))
                .findFirst()
                .orElse("");
    }

    /** Clears the suspects that an attempt contradicts. Returns the distortion once the attempts have confirmed another. */
    private String confirmDistortion(final Map<String, Double> factors, final Set<String> changes) {
        addAttempt(factors);
        suspects.entrySet().removeIf(suspect -> {
            final List<Double> values = suspect.getValue();
            final double limit = Math.log(changes.contains(suspect.getKey()) ? TOLERANCE_OF_A_CHANGE : TOLERANCE);
            final double mean = Math.log(estimate(values).ratio());
            return Math.abs(mean) <= limit
                    || values.stream().anyMatch(value -> Math.signum(mean) * Math.log(value) <= limit / 2);
        });
        return describeFirst(
                (name, values) -> isConfirmed(estimate(values)),
                values -> estimate(values).ratio());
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
                        ratioName(label, row, first),
                        factor / factors.getOrDefault(label + " of " + first.name(), Double.NaN));
            });
        });
        factors.values().removeIf(factor -> !(factor > 0 && Double.isFinite(factor)));
        return factors;
    }

    private static String ratioName(final String label, final PlannedRow row, final PlannedRow first) {
        return label + " of " + row.name() + " relative to " + first.name();
    }

    /** Returns the names of the ratios between variants that exceed the noise of lone forks, or half of it in slices. */
    private static Set<String> changes(
            final Map<PlannedRow, ForkOutcome> sliced, final Map<PlannedRow, ForkOutcome> lone) {
        final PlannedRow first = sliced.keySet().iterator().next();
        return sliced.keySet().stream()
                .filter(row -> !row.variant().equals(first.variant()))
                .filter(row -> logDifference(sliced, row, first) > Math.log(TOLERANCE) / 2
                        || logDifference(lone, row, first) > Math.log(TOLERANCE))
                .map(row -> ratioName(SCORE, row, first))
                .collect(Collectors.toSet());
    }

    private static double logDifference(
            final Map<PlannedRow, ForkOutcome> forks, final PlannedRow row, final PlannedRow first) {
        return Math.abs(Math.log(scores(Objects.requireNonNull(forks.get(row))).getOrDefault(SCORE, Double.NaN)
                / scores(Objects.requireNonNull(forks.get(first))).getOrDefault(SCORE, Double.NaN)));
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
            for (final Note note : List.of(Notes.GROUP_METHODS, Notes.AUX_COUNTERS)) {
                labels.addAll(List.of(outcome.notes().getOrDefault(note, "").split(" ", -1)));
            }
            // Only suites are sliced in sample mode, or record round trips. They report the median.
            final Result<?> primary = result.getParams().getMode() == Mode.AverageTime
                    ? result.getSecondaryResults().getOrDefault(CLOSED_LOOP_LATENCY, result.getPrimaryResult())
                    : result.getPrimaryResult();
            scores.put(
                    SCORE,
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
