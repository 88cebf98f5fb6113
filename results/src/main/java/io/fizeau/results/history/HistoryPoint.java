package io.fizeau.results.history;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.validity.Validity;
import java.util.List;

/**
 * One run in the history of a row.
 *
 * @param run the name of the run folder or result file.
 * @param startedAt the start time in ISO 8601, UTC; empty if unknown.
 * @param label the user-defined run label.
 * @param commit the commit of the build; empty if unknown.
 * @param value the value of the metric, aggregated over the forks.
 * @param validity the validity of the row; invalid points are excluded from change-point detection.
 * @param hostChanges host changes since the previous point, such as {@code kernel: 6.1.0 to 6.2.0}.
 */
public record HistoryPoint(
        String run,
        String startedAt,
        String label,
        String commit,
        MetricValue value,
        Validity validity,
        List<String> hostChanges) {
    /**
     * Returns whether change-point detection uses this point: it is valid and its value is present and not
     * uncertain.
     */
    public boolean isUsable() {
        return validity.isValid() && value.isPresent() && !value.isUncertain();
    }
}
