package io.fizeau.results.grid;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.statistics.descriptive.Variance;

/**
 * One row of a grid. Immutable.
 *
 * @param levels its value of each factor.
 * @param log the logarithm of the value that the tables print, or of its mean per iteration if that is a sum; NaN if it is
 *     invalid or unknown. A value of zero has one too, so that it can be ranked.
 * @param problem why the row has no usable value, such as {@code invalid (saturated)}; empty if it has one.
 * @param iterationVariance the variance of that logarithm that the iterations of the first fork imply; 0 if there is only one.
 */
record Cell(RowKey key, List<String> levels, double log, String problem, List<Fork> forks, double iterationVariance) {
    /** The problem of a row that JMH has omitted, or that has no value of the metric. */
    static final String NO_RESULT = "no result";

    /** The logarithm of the value of one fork. */
    record Fork(int round, double log) {}

    static Cell of(
            final RunEvaluation evaluation,
            final ScenarioMember member,
            final Metric metric,
            final List<String> levels) {
        final RowMetric reader = RowMetrics.read(member.row(), metric);
        final boolean isSum = isSum(metric);
        final List<Fork> forks = new ArrayList<>();
        for (final ForkResult fork : member.row().successfulForks()) {
            final double log =
                    Math.log(Math.max(metric.floor(), reader.valueIn(fork)) / (isSum ? fork.iterationCount() : 1));
            if (Double.isFinite(log)) {
                forks.add(new Fork(fork.entry().round(), log));
            }
        }
        final MetricValue value = evaluation.value(member, metric);
        final Validity validity = evaluation.validity(member);
        final double log = isSum && !forks.isEmpty()
                ? forks.stream().mapToDouble(Fork::log).average().orElseThrow()
                : Math.log(Math.max(value.value(), Math.max(metric.floor(), Double.MIN_NORMAL)));
        return new Cell(
                member.key(),
                levels,
                validity.isValid() && !value.isLowerBound() ? log : Double.NaN,
                problem(validity, value, Double.isFinite(log) && !forks.isEmpty()),
                forks,
                member.row().successfulForks().stream()
                        .flatMap(fork -> fork.primary().stream())
                        .findFirst()
                        .map(Cell::varianceOfMean)
                        .orElse(0.0));
    }

    /** Returns whether JMH adds a metric up over the iterations, as it does events. Rows are then compared per iteration. */
    static boolean isSum(final Metric metric) {
        return metric.aggregation() == Aggregation.SUM
                || (metric.kind() == MetricKind.COUNTER && metric.unit().equals("#"));
    }

    private static String problem(final Validity validity, final MetricValue value, final boolean hasLogarithm) {
        if (!validity.isValid()) {
            return "invalid (" + validity.firstReason().orElseThrow().label() + ')';
        }
        if (value.isLowerBound()) {
            return "only a lower bound";
        }
        if (value.isPresent()
                && (value.value() <= 0 || value.measuredValue() < value.metric().floor())) {
            return "no ratio (" + value.text() + ')';
        }
        return hasLogarithm ? "" : NO_RESULT;
    }

    private static double varianceOfMean(final ForkData fork) {
        final double[] logs = fork.iterations().stream()
                .mapToDouble(Math::log)
                .filter(Double::isFinite)
                .toArray();
        return logs.length < 2 ? 0 : Variance.of(logs).getAsDouble() / logs.length;
    }

    boolean isUsable() {
        return problem.isEmpty();
    }

    /** Returns a logarithm that is higher for a worse value. */
    double cost(final Metric metric) {
        return metric.better() == MetricDirection.HIGHER ? -log : log;
    }

    /** Returns the levels, with an empty one for a factor. The rows that share it differ only in that factor. */
    List<String> setting(final int factor) {
        final List<String> setting = new ArrayList<>(levels);
        setting.set(factor, "");
        return setting;
    }
}
