package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The forks of one self-test: each row runs once per round, in random order. Immutable.
 *
 * @param label becomes part of the run folder's name.
 * @param warmUpTime the warm-up time of each fork.
 * @param iterations the number of measurement iterations.
 * @param iterationTime the duration of each measurement iteration.
 */
public record ForkSeries(
        String label, List<PlannedRow> rows, int rounds, Duration warmUpTime, int iterations, Duration iterationTime) {
    private static final String SUITE_PACKAGE = "io.fizeau.bench.suite.";
    private static final String DEFAULT_MESSAGE_BYTES = "32";

    /** Copies the list. */
    public ForkSeries {
        rows = List.copyOf(rows);
    }

    /**
     * Returns a series of one fork with one measurement iteration.
     *
     * @param label becomes part of the run folder's name.
     */
    public static ForkSeries singleFork(
            final String label, final PlannedRow row, final Duration warmUpTime, final Duration measurementTime) {
        return new ForkSeries(label, List.of(row), 1, warmUpTime, 1, measurementTime);
    }

    /**
     * Returns a row of the closed-loop round-trip benchmark.
     *
     * @param transport a spec string.
     * @param params each as {@code name=value}.
     */
    public static PlannedRow closedLoop(final String transport, final int rounds, final String... params) {
        return row(SUITE_PACKAGE + "RoundTripBenchmark.closed", "closed", transport, rounds, params);
    }

    /**
     * Returns a row of the open-loop benchmark.
     *
     * @param params each as {@code name=value}.
     */
    public static PlannedRow openLoop(final String... params) {
        return row(SUITE_PACKAGE + "OpenLoopBenchmark.offered", "open", SelfTestFixtures.TRANSPORT, 1, params);
    }

    /**
     * Returns a row of any benchmark, with 32 B messages over TCP.
     *
     * @param params each as {@code name=value}.
     */
    public static PlannedRow overTcp(final Class<?> benchmark, final String method, final String... params) {
        return row(benchmark.getName() + '.' + method, method, SelfTestFixtures.TRANSPORT, 1, params);
    }

    /** Returns the row of the clock cost benchmark. */
    public static PlannedRow clockCost() {
        return TransportRows.of(SUITE_PACKAGE + "BaselineBenchmark.clockCost", Map.of(), "clock", 1);
    }

    /** Returns a copy of a row with all layers removed from its transport. */
    static PlannedRow withoutLayers(final PlannedRow row) {
        final Map<String, String> params = new LinkedHashMap<>(row.params());
        params.put("transport", TransportRows.transport(row).split("\\+", 2)[0]);
        return TransportRows.of(row.benchmark(), params, row.scenarioLabel(), row.rounds());
    }

    private static PlannedRow row(
            final String benchmark,
            final String scenarioLabel,
            final String transport,
            final int rounds,
            final String... params) {
        final Map<String, String> rowParams = new LinkedHashMap<>();
        rowParams.put("transport", transport);
        rowParams.put("messageBytes", DEFAULT_MESSAGE_BYTES);
        for (final String param : params) {
            final int separatorIndex = param.indexOf('=');
            rowParams.put(param.substring(0, separatorIndex), param.substring(separatorIndex + 1));
        }
        return TransportRows.of(benchmark, rowParams, scenarioLabel, rounds);
    }
}
