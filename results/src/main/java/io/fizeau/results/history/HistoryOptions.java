package io.fizeau.results.history;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.ChangeDetectionSettings;
import java.util.Locale;
import java.util.Map;

/**
 * Selects the runs, rows and metrics of a history. An empty value matches everything.
 *
 * @param metric the id of a metric; empty for the primary metrics of each row's suite.
 * @param benchmark a case-insensitive substring of {@code Class.method}.
 * @param transport a spec, or a transport name, which matches all its specs.
 * @param params the required parameter values.
 * @param label the run label.
 * @param changeDetection the settings of change-point detection.
 */
public record HistoryOptions(
        String metric,
        String benchmark,
        String transport,
        Map<String, String> params,
        String label,
        ChangeDetectionSettings changeDetection) {
    /**
     * Returns options that select a metric for all rows of all runs.
     *
     * @param metric the id of a metric; empty for the primary metrics of each row's suite.
     */
    public static HistoryOptions of(final String metric) {
        return new HistoryOptions(metric, "", "", Map.of(), "", ChangeDetectionSettings.DEFAULT);
    }

    boolean matches(final Run run) {
        return label.isEmpty() || run.manifest().label().equals(label);
    }

    boolean matches(final RowKey key) {
        return key.simpleName().toLowerCase(Locale.ROOT).contains(benchmark.toLowerCase(Locale.ROOT))
                && matches(key.transport())
                && params.entrySet().stream()
                        .allMatch(e -> key.param(e.getKey()).equals(e.getValue()));
    }

    private boolean matches(final String spec) {
        return transport.isEmpty()
                || spec.equals(transport)
                || spec.startsWith(transport + '?')
                || spec.startsWith(transport + '+');
    }
}
