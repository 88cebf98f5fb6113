package io.fizeau.results.migration;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The steps from the version of a store to today's, in DuckDB's SQL. A step only renames and derives: the reader adds the tables and
 * columns that a version lacks, with NULL for unknown. Every table keeps its partition column {@code month}. Immutable.
 */
public final class StoreMigration {
    private static final String SINCE_5 = "runs variants rows findings forks percentiles brackets";

    private static final String SINCE_10 =
            SINCE_5 + " metrics parameters comparisons histograms timelines pauses iterations charts";

    /** The versions in between were never released. */
    private static final List<Version> VERSIONS = List.of(
            new Version(1, "runs rows forks percentiles edges", StoreMigration::from1),
            new Version(5, SINCE_5, StoreMigration::from5),
            new Version(8, SINCE_5 + " metrics", StoreMigration::from8),
            new Version(9, SINCE_5 + " metrics", StoreMigration::from9),
            new Version(10, SINCE_10, StoreMigration::from10),
            new Version(11, SINCE_10, StoreMigration::from11),
            new Version(12, SINCE_10, tables -> {}),
            new Version(13, SINCE_10 + " effects", StoreMigration::from13),
            new Version(14, SINCE_10 + " effects", tables -> tables.select("*, 'mixed' AS host_state", "metrics")),
            new Version(15, SINCE_10 + " effects", _ -> {}));

    private static final Renames WAIT_STRATEGIES = new Renames("""
            ^spinning$ spin
            ^(blocking|library.threads)$ blocks
            """);

    private static final String KEY_COLUMNS =
            "month, run, row, benchmark, variant, transport, message_bytes, rate, impair";

    private static final String GEOMETRIC_MEAN = "if(min(value) > 0, geomean(if(value > 0, value, NULL)), NULL)";

    private final List<Version> versions;

    private record Version(int number, String tables, Consumer<StoreTables> step) {}

    private StoreMigration(final List<Version> versions) {
        this.versions = versions;
    }

    /** Returns the migration of a store; empty unless an earlier release wrote this schema. */
    public static Optional<StoreMigration> from(final String schema) {
        return IntStream.range(0, VERSIONS.size())
                .filter(i -> schema.equals("fizeau.store/" + VERSIONS.get(i).number()))
                .mapToObj(i -> new StoreMigration(VERSIONS.subList(i, VERSIONS.size())))
                .findFirst();
    }

    /** Returns the names of the tables that have files. */
    public List<String> storedTables() {
        return List.of(versions.get(0).tables().split(" ", -1));
    }

    /**
     * Returns a relation for each of today's tables that has data, by name.
     *
     * @param storedRelation gives the relation that reads the files of one of the {@link #storedTables}.
     */
    public Map<String, String> relations(final UnaryOperator<String> storedRelation) {
        final StoreTables tables = new StoreTables();
        storedTables().forEach(table -> tables.define(table, "FROM " + storedRelation.apply(table)));
        versions.forEach(version -> version.step().accept(tables));
        return tables.relations();
    }

    private static void from1(final StoreTables tables) {
        tables.select("*, processors AS cpus", "runs");
        tables.select("*, NULL::VARCHAR AS variant", "rows", "forks", "percentiles");
        tables.select("*, regime AS wait_strategy, remarks AS warnings", "rows");
        tables.define("brackets", "SELECT *, held_per_s AS sustained_per_s, why AS reason FROM " + tables.get("edges"));
        tables.rename("state", Manifest1.BRACKET_STATES, "brackets");
        tables.rename("metric", Manifest1.LABELS, "forks");
        tables.rename("metric", new Renames("^rate$ throughput"), "forks");
        tables.rename("unit", new Renames("^share$ fraction"), "forks");
        tables.rename("better", new Renames("^less$ lower\n^more$ higher"), "forks");
        separateEstimates(tables);
        tables.rename("latency", Manifest1.LABELS, "percentiles");
        final StringBuilder value = new StringBuilder("CASE p.key");
        Manifest1.VALUES.forEach((name, values) -> value.append(" WHEN '" + name + "' THEN " + values.sql("p.value")));
        tables.select(
                "* REPLACE (map_from_entries([{key: " + Manifest1.PARAMETERS.sql("p.key") + ", value: " + value
                        + " ELSE p.value END} FOR p IN map_entries(params)]) AS params)",
                "rows");
    }

    /** Some percentiles were estimates without the host's stalls. They get a prefix, and the measured ones take their names. */
    private static void separateEstimates(final StoreTables tables) {
        tables.select("""
                *, metric IN ('p50', 'p90', 'p99', 'p99.9')
                    AND bool_or(metric = 'undisturbed') OVER (PARTITION BY run, row, fork) AS is_estimate
                """, "forks");
        tables.define("forks", String.format(Locale.ROOT, """
                SELECT * REPLACE (if(is_estimate, 'stallCorrected:' || metric, metric) AS metric) FROM %1$s
                UNION ALL (
                    SELECT e.* REPLACE (m.value AS value) FROM %1$s e JOIN %1$s m USING (run, row, fork)
                    WHERE e.is_estimate AND m.metric IN ('response:' || e.metric, 'service:' || e.metric)
                    QUALIFY row_number() OVER (PARTITION BY e.run, e.row, e.fork, e.metric ORDER BY m.metric) = 1)
                """, tables.get("forks")));
    }

    /** Version 5 had only the values of forks. The name of a metric implies its column {@code basis}. */
    private static void from5(final StoreTables tables) {
        tables.select("* REPLACE (interleaved_id || ' ' || side AS side), profile AS preset", "runs");
        tables.select("*, NULL::BOOLEAN AS uncertain", "percentiles");
        tables.rename("benchmark_full", Manifest2.BENCHMARKS, "rows");
        tables.rename("metric", Manifest2.LABELS, "forks");
        tables.define("metrics", String.format(Locale.ROOT, """
                SELECT %s, metric, unit, better, median(value) AS value, min(value) AS min, max(value) AS max, count(*) AS forks,
                    bool_and(valid) AS valid, bool_or(uncertain) AS uncertain
                FROM %s GROUP BY ALL
                """, KEY_COLUMNS, tables.get("forks")));
    }

    /** Version 8 had a percentile curve for each fork. Its points become metrics of the fork. */
    private static void from8(final StoreTables tables) {
        tables.define(
                "forks", String.format(Locale.ROOT, """
                FROM %s UNION ALL BY NAME
                SELECT %s, fork, 'curve:' || latency || ':' || percentile AS metric, 'ns' AS unit, 'lower' AS better,
                    value_ns AS value, valid, uncertain
                FROM %s
                """, tables.get("forks"), KEY_COLUMNS, tables.get("percentiles")));
        tables.define("percentiles", String.format(Locale.ROOT, """
                SELECT %s, latency, percentile, median(value_ns) AS value_ns, min(value_ns) AS min_ns, max(value_ns) AS max_ns,
                    sum(beyond)::BIGINT AS beyond, bool_and(valid) AS valid, bool_or(uncertain) AS uncertain
                FROM %s GROUP BY ALL
                """, KEY_COLUMNS, tables.get("percentiles")));
    }

    /**
     * A run without a side is its own. Nothing marked a scaled time or rate: it is one of a row with fewer forks than its peers, and
     * no aggregate of those forks. Tails were merged, and not scaled.
     */
    private static void from9(final StoreTables tables) {
        tables.define("runs", "FROM " + tables.get("runs") + " UNION ALL BY NAME SELECT '' AS side WHERE false");
        tables.select("* REPLACE (coalesce(side, run) AS side)", "runs");
        tables.define(
                "metrics", String.format(Locale.ROOT, """
                SELECT m.*,
                    m.forks < max(m.forks) OVER (PARTITION BY m.run, m.benchmark, m.message_bytes, m.rate, m.impair, m.metric)
                        AND regexp_matches(m.unit, '^(ns|ms$|1/s$)') AND NOT regexp_matches(m.metric, '(^|:)p9')
                        AND list_min([abs(a - m.value) FOR a IN f.aggregates]) > 1e-9 * m.value AS rescaled,
                    NULL::VARCHAR AS text, NULL::DOUBLE AS within_run_low, NULL::DOUBLE AS within_run_high
                FROM %s m LEFT JOIN (
                    SELECT run, row, metric, [%s, median(value), avg(value), max(value), sum(value)] AS aggregates
                    FROM %s GROUP BY ALL) f USING (run, row, metric)
                """, tables.get("metrics"), GEOMETRIC_MEAN, tables.get("forks")));
    }

    private static void from10(final StoreTables tables) {
        tables.rename("wait_strategy", WAIT_STRATEGIES, "rows");
        tables.select("* REPLACE (nullif(wait_strategy, 'polling') AS wait_strategy)", "rows");
        tables.rename("benchmark_full", Manifest3.BENCHMARKS, "rows");
        tables.rename(
                "benchmark",
                Manifest3.BENCHMARKS,
                "rows",
                "findings",
                "metrics",
                "comparisons",
                "forks",
                "percentiles");
        final String forks = tables.get("forks");
        Stream.of("metrics", "forks")
                .forEach(table -> tables.define(table, AeronNakLabels.sql(tables.get(table), forks)));
    }

    /**
     * The value of a row that stopped before its baseline was scaled. It becomes the geometric mean or the median of its forks,
     * whichever the other rows have for that metric, and otherwise unknown.
     */
    private static void from11(final StoreTables tables) {
        tables.define(
                "metrics", String.format(Locale.ROOT, """
                SELECT * EXCLUDE (rescaled, mean, median, is_mean, is_median) REPLACE (
                    if(rescaled, CASE WHEN is_mean THEN mean WHEN is_median THEN median END, value) AS value,
                    if(rescaled, if(is_mean, within_run_low * mean / value, NULL), within_run_low) AS within_run_low,
                    if(rescaled, if(is_mean, within_run_high * mean / value, NULL), within_run_high) AS within_run_high,
                    if(rescaled, NULL, text) AS text)
                FROM (
                    SELECT *,
                        bool_and(abs(value - mean) <= 1e-9 * value) FILTER (NOT rescaled) OVER peers AS is_mean,
                        bool_and(abs(value - median) <= 1e-9 * value) FILTER (NOT rescaled) OVER peers AS is_median
                    FROM %s LEFT JOIN (SELECT run, row, metric, %s AS mean, median(value) AS median FROM %s GROUP BY ALL) USING (run, row, metric)
                    WINDOW peers AS (PARTITION BY run, benchmark, metric))
                """, tables.get("metrics"), GEOMETRIC_MEAN, tables.get("forks")));
    }

    /** The step from version 10 renamed Aeron's metrics, but not their labels. */
    private static void from13(final StoreTables tables) {
        tables.define(
                "metrics",
                "FROM " + tables.get("metrics")
                        + " UNION ALL BY NAME SELECT NULL::VARCHAR AS label, NULL::DOUBLE AS jmh_score WHERE false");
        tables.select(
                "* REPLACE (if(metric LIKE '%naksAnswered%' AND label LIKE '%retransmi%', metric, label) AS label)",
                "metrics");
        ForkAggregations.unify(tables);
    }
}
