package io.fizeau.results.history;

import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.run.RowKey;
import java.util.List;

/**
 * The time series of one metric of one scenario over many runs.
 *
 * @param rowMetric the metric as the first run declares it.
 * @param points one point per run, in chronological order.
 * @param hasChangeDetection whether change-point detection ran, which requires a minimum number of valid runs.
 * @param changes the detected change points, in chronological order.
 * @param warnings warnings about the series, for example that it has too few runs to detect a change.
 */
public record History(
        HistoryScenario scenario,
        RowMetric rowMetric,
        List<HistoryPoint> points,
        boolean hasChangeDetection,
        List<ChangePoint> changes,
        List<String> warnings) {

    /** Returns the benchmark and its parameters. */
    public RowKey row() {
        return scenario.row();
    }
}
