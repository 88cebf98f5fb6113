package io.fizeau.results.grid;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The answer of a tuning for one spec, from its confirmation alone. Immutable.
 *
 * @param baseline the spec with the defaults of the tuned options.
 * @param finalists the comparison of each finalist with it, the best first.
 * @param ties the other finalists that are not shown to be worse than the {@link #winner}; none without one.
 */
public record TuningChoice(ScenarioMember baseline, List<MetricComparison> finalists, List<ScenarioMember> ties) {
    /** A finalist that is better than the center by more than this fraction wins, even if noise may explain it. */
    private static final double MAX_CENTER_LOSS = 0.10;

    /** Returns the answers of a run; none unless it is a tuning that has reached its confirmation. */
    public static List<TuningChoice> allOf(final RunEvaluation evaluation) {
        final Map<RowKey, List<MetricComparison>> finalistsByBaseline = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream()
                        .filter(member -> TuningStage.CONFIRMATION.includes(
                                        member.key().params())
                                && !evaluation.run().tunedFrom(member.key()).isEmpty())
                        .flatMap(member -> evaluation.comparison(member, evaluation.leadMetric(scenario)).stream()))
                .collect(Collectors.groupingBy(MetricComparison::baseline, LinkedHashMap::new, Collectors.toList()));
        if (finalistsByBaseline.isEmpty()) {
            return List.of();
        }
        final List<RowKey> centers = ParameterGrid.allOf(evaluation).stream()
                .flatMap(grid -> grid.center().stream())
                .toList();
        return finalistsByBaseline.values().stream()
                .map(finalists -> of(evaluation, finalists, centers))
                .toList();
    }

    private static TuningChoice of(
            final RunEvaluation evaluation, final List<MetricComparison> unsorted, final List<RowKey> centers) {
        final List<MetricComparison> finalists = new ArrayList<>(unsorted);
        finalists.sort(Comparator.comparing((MetricComparison each) -> each.verdict() != Verdict.BETTER)
                .thenComparingDouble(MetricComparison::logRegression));
        // The screening has chosen the center, and its effects are known. Later noise does not displace it.
        final MetricComparison top = finalists.get(0);
        finalists.sort(Comparator.comparing(each -> !(centers.contains(each.row())
                && each.verdict() == Verdict.BETTER
                && each.logRegression() - top.logRegression() < Math.log1p(MAX_CENTER_LOSS)
                && !isWorse(
                        evaluation.member(each.row()).row(),
                        evaluation.member(top.row()).row(),
                        top.metric()))));
        final MetricComparison best = finalists.get(0);
        final List<ScenarioMember> ties = finalists.stream()
                .skip(1)
                .filter(other ->
                        best.verdict() == Verdict.BETTER && other.verdict().isTested())
                .map(other -> evaluation.member(other.row()))
                .filter(other ->
                        !isWorse(other.row(), evaluation.member(best.row()).row(), best.metric()))
                .toList();
        return new TuningChoice(evaluation.member(best.baseline()), finalists, ties);
    }

    private static boolean isWorse(final Row row, final Row best, final Metric metric) {
        final List<Integer> rounds = best.successfulForks().stream()
                .map(fork -> fork.entry().round())
                .toList();
        final RatioEstimate ratio =
                RatioEstimate.paired(valuesByRound(best, metric, rounds), valuesByRound(row, metric, rounds));
        return Verdict.of(ratio, metric.better(), metric.threshold()) == Verdict.WORSE;
    }

    private static double[] valuesByRound(final Row row, final Metric metric, final List<Integer> rounds) {
        final RowMetric reader = RowMetrics.read(row, metric);
        return rounds.stream()
                .mapToDouble(round -> row.successfulForks().stream()
                        .filter(fork -> fork.entry().round() == round)
                        .mapToDouble(reader::valueIn)
                        .findFirst()
                        .orElse(Double.NaN))
                .toArray();
    }

    /** Returns the best finalist's comparison, if it is shown to be better than the baseline. */
    public Optional<MetricComparison> winner() {
        return Optional.of(finalists.get(0)).filter(best -> best.verdict() == Verdict.BETTER);
    }

    /** Returns the row of the winner, or else that of the baseline. */
    public RowKey best() {
        return winner().map(MetricComparison::row).orElse(baseline.key());
    }

    /** Returns {@code best} for the winner, {@code tie} for one of the ties, and otherwise an empty string. */
    public String roleOf(final RowKey row) {
        if (winner().filter(best -> best.row().equals(row)).isPresent()) {
            return "best";
        }
        return ties.stream().anyMatch(tie -> tie.key().equals(row)) ? "tie" : "";
    }
}
