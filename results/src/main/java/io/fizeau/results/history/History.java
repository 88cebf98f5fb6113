package io.fizeau.results.history;

import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.run.RowKey;
import java.util.List;

/**
 * One metric of one scenario over many runs.
 *
 * @param rowMetric the metric as the first run declares it.
 * @param points in chronological order.
 * @param isSearched whether there were enough valid runs for change-point detection.
 * @param changes in ascending order of their point.
 * @param warnings for example that there are too few runs to detect a change.
 */
public record History(
        HistoryScenario scenario,
        RowMetric rowMetric,
        List<HistoryPoint> points,
        boolean isSearched,
        List<ChangePoint> changes,
        List<String> warnings) {

    /** Returns the benchmark and its parameters. */
    public RowKey row() {
        return scenario.row();
    }
}
