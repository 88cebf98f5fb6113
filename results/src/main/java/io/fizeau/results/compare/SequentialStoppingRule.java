package io.fizeau.results.compare;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stopping rule of a sequential run. Immutable.
 *
 * <p>A run that stops at a verdict performs at most five interim analyses (looks), each at the 1% level, so the overall
 * error rate is at most 5% (Bonferroni; compare S. J. Pocock, "Group sequential methods in the design and analysis of
 * clinical trials", Biometrika 64, 1977). A run that stops at a precision is analyzed after every round, because that
 * rule uses only the variance (Y. S. Chow and H. Robbins, Annals of Mathematical Statistics 36, 1965).
 *
 * @param precision the half-width of the confidence intervals to reach, as a fraction; 0 to stop at a verdict.
 * @param options the options that select the metrics. Without a selection, each row's lead metric and its p50 decide
 *     when to stop.
 * @param isGate whether the run feeds a regression gate. All primary metrics must then be resolved, unless one of them
 *     is already worse, because an inconclusive metric would pass the gate.
 */
public record SequentialStoppingRule(double precision, ComparisonOptions options, boolean isGate) {
    private static final List<Integer> ROUNDS_AT_LOOKS = List.of(Verdict.MIN_ROUNDS, 6, 9, 15, 30);
    private static final int MAX_ROUNDS_FOR_PRECISION = 1_000;

    /** Returns the number of rounds after which the next interim analysis takes place, or 0 if there is none. */
    public int roundsAtNextLook(final int finishedRounds) {
        if (precision > 0) {
            return finishedRounds < MAX_ROUNDS_FOR_PRECISION ? Math.max(Verdict.MIN_ROUNDS, finishedRounds + 1) : 0;
        }
        return ROUNDS_AT_LOOKS.stream()
                .filter(look -> look > finishedRounds)
                .findFirst()
                .orElse(0);
    }

    /** Returns all rows of the scenarios that need more rounds. */
    public Set<RowKey> unresolvedRows(final RunEvaluation evaluation) {
        return decidingComparisons(evaluation)
                .filter(comparison -> !isResolved(comparison))
                .flatMap(comparison -> evaluation.scenario(comparison.row()).members().stream())
                .map(ScenarioMember::key)
                .collect(Collectors.toSet());
    }

    /** Returns the ratio and the interval of each deciding comparison, one line each. */
    public List<String> estimates(final RunEvaluation evaluation) {
        return decidingComparisons(evaluation)
                .filter(comparison -> !comparison.intervalText().isEmpty())
                .map(comparison -> evaluation.fullName(comparison.row()) + ", "
                        + comparison.metric().label() + ": " + comparison.ratioText()
                        + (comparison.ratio().halfWidth() > 1
                                ? " (the interval is still too wide to show)"
                                : " +-"
                                        + NumberFormats.percent(
                                                comparison.ratio().halfWidth()) + " ("
                                        + comparison.design().intervalHeading() + ' ' + comparison.intervalText()
                                        + ')'))
                .toList();
    }

    /**
     * Returns the comparisons that decide when to stop. Skips those that cannot reach a verdict with any number of
     * rounds, such as comparisons of invalid rows.
     */
    private Stream<MetricComparison> decidingComparisons(final RunEvaluation evaluation) {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> !isAbandoned(member))
                .map(member -> evaluation.comparisons(member).stream()
                        .filter(comparison ->
                                comparison.verdict().isTested() || comparison.verdict() == Verdict.TOO_FEW_ROUNDS)
                        .toList())
                .flatMap(testable -> testable.stream()
                        .filter(comparison -> !options.metrics().isEmpty()
                                || (isGate
                                        && !ComparisonMetricSelector.isAllocation(comparison.metric())
                                        && testable.stream().noneMatch(other -> other.verdict() == Verdict.WORSE))
                                || comparison.metric().id().equals(Metrics.P50.id())
                                || (comparison.equals(testable.get(0))
                                        && !ComparisonMetricSelector.isAllocation(comparison.metric()))));
    }

    /** Returns whether the row's last two forks have failed, after which the runner abandons it. */
    private static boolean isAbandoned(final ScenarioMember member) {
        final List<ForkResult> forks = member.row().forks();
        return forks.size() >= 2
                && forks.stream()
                        .skip(forks.size() - 2L)
                        .noneMatch(fork -> fork.entry().ok());
    }

    private boolean isResolved(final MetricComparison comparison) {
        return comparison.verdict().isTested()
                && isResolved(
                        comparison.ratio(),
                        comparison.verdict(),
                        comparison.metric().threshold());
    }

    /** An interval within the threshold is final even if uncertain forks prevent the verdict of equivalence. */
    boolean isResolved(final RatioEstimate ratio, final Verdict verdict, final double threshold) {
        return precision > 0 ? ratio.halfWidth() <= precision : verdict.isDifference() || ratio.isWithin(threshold);
    }
}
