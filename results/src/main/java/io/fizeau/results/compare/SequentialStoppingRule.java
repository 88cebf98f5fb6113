package io.fizeau.results.compare;

import io.fizeau.results.metric.JarMetrics;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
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
 * @param checks the selected metrics decide when to stop; by default, each row's lead metric and its p50. With a regression
 *     gate, a row stops when it has passed or failed that gate.
 */
public record SequentialStoppingRule(double precision, RunChecks checks) {
    static final int MAX_GATE_ROUNDS = 100;

    private static final List<Integer> ROUNDS_AT_LOOKS = List.of(Verdict.MIN_ROUNDS, 6, 9, 15, 30);

    /** One noisy benchmark blocks a gate, and soon has the run's whole time for itself. */
    private static final List<Integer> ROUNDS_AT_GATE_LOOKS = List.of(Verdict.MIN_ROUNDS, 7, 14, 30, MAX_GATE_ROUNDS);

    private static final int MAX_ROUNDS_FOR_PRECISION = 1_000;
    private static final double PROMISING_P_VALUE = 0.2;

    /** Returns the rule by which a run has stopped, or will; empty if its rounds are fixed. */
    static Optional<SequentialStoppingRule> of(final Manifest manifest) {
        return manifest.stopping()
                .map(status -> new SequentialStoppingRule(
                        status.precision(), manifest.comparison().checks()));
    }

    private List<Integer> roundsAtLooks() {
        return checks.failOnRegression() ? ROUNDS_AT_GATE_LOOKS : ROUNDS_AT_LOOKS;
    }

    /**
     * Returns the significance level of a run's last analysis. That at the time limit replaces all the looks that remain, and
     * so has their levels too: 5% after four rounds, and 4% after five or six.
     */
    double significance(final StoppingState state, final int finishedRounds) {
        final long looks = state == StoppingState.TIME_LIMIT && precision == 0
                ? roundsAtLooks().stream()
                        .filter(look -> look >= finishedRounds)
                        .count()
                : 1;
        return Math.max(1, looks) / 100.0;
    }

    /** Returns the number of rounds at the latest interim analysis, or 0 if there was none. */
    int roundsAtLastLook(final int finishedRounds) {
        if (precision > 0) {
            return finishedRounds < Verdict.MIN_ROUNDS ? 0 : finishedRounds;
        }
        return roundsAtLooks().stream().filter(look -> look <= finishedRounds).reduce(0, Math::max);
    }

    /** Returns the number of rounds after which the next interim analysis takes place, or 0 if there is none. */
    public int roundsAtNextLook(final int finishedRounds) {
        if (precision > 0) {
            return finishedRounds < MAX_ROUNDS_FOR_PRECISION ? Math.max(Verdict.MIN_ROUNDS, finishedRounds + 1) : 0;
        }
        return roundsAtLooks().stream()
                .filter(look -> look > finishedRounds)
                .findFirst()
                .orElse(0);
    }

    /** Returns the rows that need more rounds. A scenario goes on as a whole, so that its values are from the same rounds. */
    public Set<RowKey> unresolvedRows(final RunEvaluation evaluation) {
        final Set<RowKey> withoutState = HostStates.rowsWithoutState(evaluation.run());
        return decidingComparisons(evaluation)
                .filter(comparison -> !isResolved(comparison) || withoutState.contains(comparison.row()))
                .flatMap(comparison -> evaluation.scenario(comparison.row()).members().stream())
                .map(ScenarioMember::key)
                .collect(Collectors.toSet());
    }

    /** Returns whether any comparison that decides when to stop can reach a verdict. */
    public boolean isTestable(final RunEvaluation evaluation) {
        return decidingComparisons(evaluation)
                .anyMatch(comparison -> !comparison.intervalText().isEmpty());
    }

    /** Returns the comparisons that decide when to stop. */
    private Stream<MetricComparison> decidingComparisons(final RunEvaluation evaluation) {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> !isAbandoned(member))
                .flatMap(member -> decidingComparisons(evaluation.comparisons(member)));
    }

    /** Skips the comparisons that cannot reach a verdict with any number of rounds, such as those of an invalid row. */
    private Stream<MetricComparison> decidingComparisons(final List<MetricComparison> ofOneRow) {
        final List<MetricComparison> testable = ofOneRow.stream()
                .filter(comparison -> comparison.verdict().isTested() || comparison.verdict() == Verdict.TOO_FEW_ROUNDS)
                .toList();
        if (!stopsAtGate()) {
            return testable.stream()
                    .filter(comparison -> decidesVerdict(comparison, comparison.equals(testable.get(0))));
        }
        final List<MetricComparison> regressions = ofOneRow.stream()
                .filter(comparison -> comparison.gateOutcome() == GateOutcome.REGRESSED)
                .toList();

        return regressions.isEmpty()
                ? testable.stream().filter(comparison -> comparison.isRequired() || looksWorse(comparison))
                : regressions.stream();
    }

    private boolean stopsAtGate() {
        return checks.failOnRegression() && precision == 0;
    }

    private boolean decidesVerdict(final MetricComparison comparison, final boolean isLead) {
        final String id = comparison.metric().id();
        final boolean isAwaited = checks.failOnRegression()
                || !checks.selectedMetrics().isEmpty()
                || id.equals(Metrics.P50.id())
                || JarMetrics.isSecondary(id);
        return (isAwaited && comparison.isRequired())
                || (isLead && comparison.metric().kind() != MetricKind.COST);
    }

    /** Returns whether more rounds have a fair chance to show a regression beyond the gate's threshold. */
    private static boolean looksWorse(final MetricComparison comparison) {
        return comparison.looksBeyondThreshold()
                && (comparison.ratio().pValue() < PROMISING_P_VALUE
                        || comparison.value().uncertainty() == Uncertainty.FEW_EPISODES);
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
        if (stopsAtGate()) {
            if (comparison.isWhollyBeyondThreshold() || comparison.steadiness().isSlowdownCertain()) {
                return true;
            }
            // More rounds do not lengthen the warm-up.
            return !comparison.mayLeak()
                    && (comparison.gateOutcome() == GateOutcome.PASSED
                            || (comparison.lacksSteadyState() && !comparison.looksBeyondThreshold()));
        }
        return comparison.verdict().isTested()
                && isResolved(
                        comparison.ratio(),
                        comparison.verdict(),
                        comparison.metric().threshold());
    }

    /** An interval within the threshold is final even if an uncertain value prevents the verdict of equivalence. */
    boolean isResolved(final RatioEstimate ratio, final Verdict verdict, final double threshold) {
        return precision > 0 ? ratio.halfWidth() <= precision : verdict.isDifference() || ratio.isWithin(threshold);
    }
}
