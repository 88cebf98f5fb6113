package io.fizeau.results.history;

import io.fizeau.results.metric.Measure;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.Validity;
import java.util.List;
import java.util.Optional;

/**
 * One measure of one row over many runs.
 *
 * @param row the benchmark and its parameters, the same in all the runs.
 * @param measure what is followed, as the first of the runs has it.
 * @param points in the order of time.
 * @param changes by rising point.
 * @param remarks what a reader should know, such as that too few runs are there to tell a change.
 */
public record History(
        RowKey row, Measure measure, List<HistoryPoint> points, List<ChangePoint> changes, List<String> remarks) {
    /**
     * A run at which the level of a measure changed.
     *
     * @param point index of the first point after the change.
     * @param pValue of the permutation test.
     * @param before the median of the points since the change before; in the measure's unit.
     * @param after the median of the points until the next change.
     * @param machineChanges what changed of the machine at about the same time, which may be all there is to it; empty if nothing did.
     */
    public record ChangePoint(int point, double pValue, double before, double after, List<String> machineChanges) {
        /** {@return after over before} */
        public double ratio() {
            return after / before;
        }
    }

    /**
     * One run in the history of a row.
     *
     * @param run the name of its folder or file.
     * @param startedAt ISO 8601, UTC; empty if the run does not say it.
     * @param label the user's name for the run.
     * @param commit that it was built from; empty if unknown.
     * @param value the measure over the forks: median, range and how many.
     * @param validity whether the row may be believed; an invalid one takes no part in change points.
     * @param warmUpWarning present if forks were measured before they had settled.
     * @param machineChanges what is another machine than at the point before, such as {@code kernel: 6.1.0 to 6.2.0}.
     */
    public record HistoryPoint(
            String run,
            String startedAt,
            String label,
            String commit,
            Summary value,
            Validity validity,
            Optional<String> warmUpWarning,
            List<String> machineChanges) {
        /** {@return whether it takes part in change points: it is valid and has a value that is not uncertain} */
        public boolean counts() {
            return validity.isValid() && value.isPresent() && !value.isMedianUncertain();
        }
    }
}
