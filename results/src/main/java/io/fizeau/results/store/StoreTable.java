package io.fizeau.results.store;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The exported tables, identical in CSV and Parquet. The first column is always the name of the run. Latencies are in
 * nanoseconds and rates per second. Unknown values are null, never zero.
 */
public enum StoreTable {
    /** One record per run. */
    RUNS(
            "side VARCHAR, location VARCHAR, label VARCHAR, started_at TIMESTAMP, ended_at TIMESTAMP, complete BOOLEAN, incomplete_reason VARCHAR,"
                    + " preset VARCHAR, topology VARCHAR, version VARCHAR, commit VARCHAR, host_name VARCHAR,"
                    + " cpu VARCHAR, cpus BIGINT, kernel VARCHAR, jdk VARCHAR, command VARCHAR, hosts VARCHAR,"
                    + " project_commit VARCHAR, project_date TIMESTAMP, project_dirty BOOLEAN"),
    /** One record per variant of a run. */
    VARIANTS("variant VARCHAR, baseline BOOLEAN, transport VARCHAR, against VARCHAR, plugins VARCHAR, java VARCHAR,"
            + " jvm_args VARCHAR, version VARCHAR, commit VARCHAR, jdk VARCHAR, collector VARCHAR,"
            + " client_jvm MAP(VARCHAR,VARCHAR), server_jvm MAP(VARCHAR,VARCHAR)"),
    /** One record per benchmark and parameter combination. */
    ROWS("row BIGINT, benchmark VARCHAR, benchmark_full VARCHAR, mode VARCHAR, variant VARCHAR, transport VARCHAR,"
            + " wait_strategy VARCHAR, message_bytes BIGINT, rate DOUBLE, impair VARCHAR, params MAP(VARCHAR,VARCHAR),"
            + " forks_ok BIGINT, forks_failed BIGINT, valid BOOLEAN, reasons VARCHAR, warnings VARCHAR,"
            + " suite VARCHAR, lead_metric VARCHAR, scenario VARCHAR, name VARCHAR, workload VARCHAR,"
            + " transport_name VARCHAR, transport_options MAP(VARCHAR,VARCHAR), top_layer VARCHAR, plugin BOOLEAN,"
            + " congestion VARCHAR, rto_min_ns DOUBLE, link_delay_ns DOUBLE, link_loss_percent DOUBLE, link_bits_per_s DOUBLE,"
            + " link_without_loss VARCHAR, limited_by VARCHAR, evidence VARCHAR, title VARCHAR, colour VARCHAR, jdk VARCHAR,"
            + " jvm_args VARCHAR, server_jvm_args VARCHAR, choice VARCHAR"),

    /** One record per row and parameter, with its value as a number if it is one. */
    PARAMETERS("row BIGINT, parameter VARCHAR, text VARCHAR, number DOUBLE, unit VARCHAR"),
    /** One record per finding of a row. */
    FINDINGS("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, kind VARCHAR, severity VARCHAR, details MAP(VARCHAR,VARCHAR), text VARCHAR"),
    /** One record per row and metric, with the value that the tables print. */
    METRICS(
            "row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
                    + " impair VARCHAR, metric VARCHAR, unit VARCHAR, better VARCHAR, value DOUBLE, min DOUBLE, max DOUBLE,"
                    + " forks BIGINT, valid BOOLEAN, uncertain BOOLEAN, lower_bound BOOLEAN, within_run_low DOUBLE,"
                    + " within_run_high DOUBLE, jmh_score DOUBLE, jmh_error DOUBLE, label VARCHAR, text VARCHAR, host_state VARCHAR"),

    /** One record per row and metric that was compared with the baseline of its run. */
    COMPARISONS("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, metric VARCHAR, baseline_row BIGINT, baseline VARCHAR, ratio DOUBLE, ratio_low DOUBLE,"
            + " ratio_high DOUBLE, confidence DOUBLE, pairs BIGINT, verdict VARCHAR, outcome VARCHAR"),
    /** One record per value of a crossed option or parameter, compared with its best value, and one per interaction. */
    EFFECTS(
            "benchmark VARCHAR, title VARCHAR, metric VARCHAR, parameter VARCHAR, value VARCHAR, reference VARCHAR, condition VARCHAR,"
                    + " ratio DOUBLE, ratio_low DOUBLE, ratio_high DOUBLE, confidence DOUBLE, verdict VARCHAR, outcome VARCHAR"),
    /** One record per fork and metric. */
    FORKS("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, fork BIGINT, round BIGINT, metric VARCHAR, unit VARCHAR, better VARCHAR, value DOUBLE,"
            + " valid BOOLEAN, uncertain BOOLEAN"),
    /** One record per point of a row's percentile curve, with the range of its forks. */
    PERCENTILES("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, latency VARCHAR, percentile DOUBLE, value_ns DOUBLE, min_ns DOUBLE, max_ns DOUBLE,"
            + " beyond BIGINT, valid BOOLEAN, uncertain BOOLEAN"),
    /** One record per bucket of a row's merged histogram. */
    HISTOGRAMS("row BIGINT, latency VARCHAR, value_ns DOUBLE, count BIGINT"),

    /** One record per interval of a fork's latency over time. */
    TIMELINES("row BIGINT, fork BIGINT, start_ns BIGINT, width_ns BIGINT, count BIGINT, mean_ns BIGINT, max_ns BIGINT"),

    /** One record per GC pause, safepoint, host stall or injected fault of a fork's timeline. */
    PAUSES("row BIGINT, fork BIGINT, start_ns BIGINT, kind VARCHAR, duration_ns BIGINT"),

    /** One record per measurement iteration and result of a fork, in JMH's unit. */
    ITERATIONS("row BIGINT, fork BIGINT, iteration BIGINT, result VARCHAR, unit VARCHAR, value DOUBLE"),

    /** One record per chart of the report, with its description as JSON. */
    CHARTS("chart BIGINT, name VARCHAR, title VARCHAR, description VARCHAR"),

    /** One record per sweep result: the maximum sustainable rate that a sweep, or one Slurm part of a sweep, found. */
    BRACKETS(
            "variant VARCHAR, transport VARCHAR, message_bytes BIGINT, impair VARCHAR, part BIGINT, sustained_per_s DOUBLE,"
                    + " failed_per_s DOUBLE, state VARCHAR, reason VARCHAR");

    /**
     * The format version of a store. Increment it whenever a column, a stored name or the aggregation of a metric changes, and add a step
     * to {@code StoreMigration}. A store would otherwise mix both formats. The launcher and the Python package have the same version.
     */
    public static final String SCHEMA = "fizeau.store/16";

    private final String definition;

    StoreTable(final String columns) {
        definition = "run VARCHAR, " + columns;
    }

    /**
     * Returns the SQL column definitions, starting with {@code run}.
     *
     * <p>The Java types are a non-empty {@code String} for VARCHAR, {@code Long} for BIGINT, a finite {@code Double},
     * {@code Boolean}, {@code Instant} for TIMESTAMP (UTC; microsecond precision in Parquet), and a {@code Map} of
     * strings.
     */
    public String definition() {
        return definition;
    }

    /** Returns the column names in order. */
    public List<String> columns() {
        // Requires that MAP(VARCHAR,VARCHAR) has no space after its comma.
        return Arrays.stream(definition.split(", ", -1))
                .map(column -> column.replaceFirst(" .*", ""))
                .toList();
    }

    /** Returns the name of the table's file, directory and view. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
