package io.fizeau.results.store;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The tables that runs become, the same in CSV and in Parquet. In each the first column is the name of the run folder. Times of a latency
 * in nanoseconds, rates per second; what is not known is absent, never zero.
 */
public enum StoreTable {
    /** A line for each run. */
    RUNS("label VARCHAR, started_at TIMESTAMP, ended_at TIMESTAMP, complete BOOLEAN, incomplete_reason VARCHAR,"
            + " profile VARCHAR, topology VARCHAR, version VARCHAR, commit VARCHAR, cpu VARCHAR, processors BIGINT,"
            + " kernel VARCHAR, jdk VARCHAR, command VARCHAR, interleaved_id VARCHAR, side VARCHAR, hosts VARCHAR"),
    /** A line for each variant of a run. */
    VARIANTS("variant VARCHAR, baseline BOOLEAN, transport VARCHAR, against VARCHAR, plugins VARCHAR, java VARCHAR,"
            + " jvm_args VARCHAR, version VARCHAR, commit VARCHAR, jdk VARCHAR, collector VARCHAR,"
            + " client_jvm MAP(VARCHAR,VARCHAR), server_jvm MAP(VARCHAR,VARCHAR)"),
    /** A line for each benchmark with its parameters. */
    ROWS("row BIGINT, benchmark VARCHAR, benchmark_full VARCHAR, mode VARCHAR, variant VARCHAR, transport VARCHAR,"
            + " wait_strategy VARCHAR, message_bytes BIGINT, rate DOUBLE, impair VARCHAR, params MAP(VARCHAR,VARCHAR),"
            + " forks_ok BIGINT, forks_failed BIGINT, valid BOOLEAN, reasons VARCHAR, warnings VARCHAR"),
    /** A line for each finding about a row. */
    FINDINGS("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, kind VARCHAR, severity VARCHAR, details MAP(VARCHAR,VARCHAR), text VARCHAR"),
    /** A line for each fork and metric. */
    FORKS("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, fork BIGINT, round BIGINT, metric VARCHAR, unit VARCHAR, better VARCHAR, value DOUBLE,"
            + " valid BOOLEAN, uncertain BOOLEAN, basis VARCHAR"),
    /** A line for each point of a fork's percentile curve. */
    PERCENTILES("row BIGINT, benchmark VARCHAR, variant VARCHAR, transport VARCHAR, message_bytes BIGINT, rate DOUBLE,"
            + " impair VARCHAR, fork BIGINT, latency VARCHAR, percentile DOUBLE, value_ns DOUBLE, beyond BIGINT,"
            + " valid BOOLEAN, basis VARCHAR"),
    /** A line for each highest sustainable rate that a sweep, or a part of it, found. */
    EDGES("variant VARCHAR, transport VARCHAR, message_bytes BIGINT, impair VARCHAR, part BIGINT, held_per_s DOUBLE,"
            + " failed_per_s DOUBLE, state VARCHAR, why VARCHAR");

    private final String definition;

    StoreTable(final String columns) {
        definition = "run VARCHAR, " + columns;
    }

    /**
     * {@return its columns in order with their types in SQL, {@code run} first}
     *
     * <p>The values are a {@code String} that is never empty for VARCHAR, a {@code Long} for BIGINT, a finite {@code Double}, a
     * {@code Boolean}, an {@code Instant} in UTC and in Parquet to the microsecond for TIMESTAMP, and a {@code Map} of texts.
     */
    public String definition() {
        return definition;
    }

    /** {@return the names of its columns in order} */
    public List<String> columns() {
        // This is why the type MAP(VARCHAR,VARCHAR) has no blank after its comma.
        return Arrays.stream(definition.split(", ", -1))
                .map(column -> column.replaceFirst(" .*", ""))
                .toList();
    }

    /** {@return the name of its file, folder and view} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
