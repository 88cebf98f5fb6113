package io.fizeau.results.migration;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * From {@code fizeau.store/13}, in which one metric could have two aggregations. Versions 11 to 13 took the mean over the forks for
 * those of Fizeau's own results that have no prefix, and earlier ones took the median for the results of JMH's profilers. Either
 * kind of run can be in a store of version 13, so each value is computed from its forks. Stateless.
 */
final class ForkAggregations {
    /** Our results without a prefix: counters, and the means of distributions, which have percentiles beside them. */
    private static final String IS_OWN = """
            (metric IN ('backPressured', 'retransmissions', 'naksAnswered', 'goodput', 'undisturbed') OR is_distribution)
            AND better = 'neither'""";

    private static final String IS_OF_PROFILER =
            "regexp_matches(metric, '^(gc|class|compiler|mempool|safepoints|pauses)([.]|$)')";

    /** Student's quantiles of a 95% interval, by the degrees of freedom. More forks than that get no interval. */
    private static final String T_QUANTILES = IntStream.rangeClosed(1, 100)
            .mapToObj(degrees -> "" + TDistribution.of(degrees).inverseSurvivalProbability(0.025))
            .collect(Collectors.joining(", ", "[", "]::DOUBLE[]"));

    /** The rank of the lower limit of a median's 95% interval: the 2.5% quantile of the binomial distribution. */
    private static final String RANK = """
            len([k FOR k IN range(n) IF list_sum(
                [exp(lgamma(n + 1) - lgamma(i + 1) - lgamma(n - i + 1) - n * ln(2)) FOR i IN range(k + 1)]) < 0.025])""";

    private ForkAggregations() {}

    /** A value that changes loses its printed text. A metric without fork values is unchanged. */
    static void unify(final StoreTables tables) {
        final String metrics = tables.get("metrics");
        tables.define(
                "metrics",
                String.format(
                        Locale.ROOT,
                        """
                WITH stored AS %1$s,
                kinds AS (
                    SELECT run, row, metric, jmh_score, %3$s AND is_suite AS is_own, %4$s AS is_of_profiler
                    FROM stored
                    LEFT JOIN (SELECT DISTINCT run, row, metric[:-5] AS metric, true AS is_distribution FROM stored
                        WHERE metric LIKE '%%:p50' OR metric LIKE '%%:max') USING (run, row, metric)
                    LEFT JOIN (SELECT run, row, suite IS NOT NULL AS is_suite
                        FROM (FROM %7$s UNION ALL BY NAME SELECT NULL::VARCHAR AS suite WHERE false)) USING (run, row)
                    WHERE is_own OR is_of_profiler),
                samples AS (
                    SELECT run, row, metric, NOT is_of_profiler AS is_median, jmh_score, count(*) AS n, list(value ORDER BY value) AS sorted,
                        median(value) AS median, avg(value) AS mean, stddev_samp(value) / sqrt(count(*)) AS error
                    FROM kinds JOIN %2$s USING (run, row, metric) GROUP BY ALL),
                unified AS (
                    SELECT run, row, metric, is_median, median, if(is_median, median, coalesce(jmh_score, mean)) AS new_value,
                        if(is_median, sorted[nullif(rank, 0)], mean - half_width) AS new_low,
                        if(is_median, sorted[n + 1 - nullif(rank, 0)], mean + half_width) AS new_high,
                        is_median OR abs(new_value - mean) <= 1e-9 * abs(mean) AS has_interval
                    FROM (SELECT *, %5$s AS rank, (%6$s)[n - 1] * error AS half_width FROM samples))
                SELECT stored.* REPLACE (
                    if(is_changed, new_value, value) AS value, if(is_changed, NULL, text) AS text,
                    if(has_new_interval, if(has_interval, new_low, NULL), within_run_low) AS within_run_low,
                    if(has_new_interval, if(has_interval, new_high, NULL), within_run_high) AS within_run_high)
                FROM stored LEFT JOIN unified USING (run, row, metric),
                    LATERAL (SELECT is_median OR abs(value - median) <= 1e-9 * abs(median) AS is_unified),
                    LATERAL (SELECT is_unified AND abs(value - new_value) > 1e-9 * abs(new_value) AS is_changed),
                    LATERAL (SELECT is_changed OR is_unified AND NOT coalesce(
                        abs(within_run_low - new_low) + abs(within_run_high - new_high) <= 1e-9 * abs(new_value), false) AS has_new_interval)
                """,
                        metrics,
                        tables.get("forks"),
                        IS_OWN,
                        IS_OF_PROFILER,
                        RANK,
                        T_QUANTILES,
                        tables.get("rows")));
    }
}
