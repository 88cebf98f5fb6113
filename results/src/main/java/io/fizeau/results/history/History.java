package io.fizeau.results.history;

import io.fizeau.results.document.Document;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import io.fizeau.results.validity.Validity;
import java.util.List;

/**
 * One metric of one scenario over many runs.
 *
 * @param measure what is followed, as the first of the runs has it.
 * @param points in the order of time.
 * @param isSearched whether there were enough valid runs for change-point detection.
 * @param changes by rising point.
 * @param remarks what a reader should know, such as that too few runs are there to tell a change.
 */
public record History(
        Scenario scenario,
        Measure measure,
        List<HistoryPoint> points,
        boolean isSearched,
        List<ChangePoint> changes,
        List<String> remarks) {
    /**
     * What all points of a series have in common.
     *
     * @param row the benchmark and its parameters, including the impairment and the name of the variant.
     * @param variantDefinition separates variants of the same name; see {@link Variant#definition}. In a run without
     *     variants, it is the JVM options.
     */
    public record Scenario(RowKey row, Network network, String variantDefinition) {
        /** Returns the scenario of a row of the run. */
        public static Scenario of(final Run run, final RowKey row) {
            return new Scenario(
                    row,
                    Network.of(run.manifest()),
                    run.manifest()
                            .comparison()
                            .variant(row.variant())
                            .map(Variant::definition)
                            .orElse(String.join(" ", JvmDescription.runOptions(run.manifest()))));
        }

        /** Returns what the parameters do not show: the variant's definition, and the network unless it is loopback. */
        String context() {
            return Document.joined(
                    " ",
                    variantDefinition.isEmpty() ? "" : '(' + variantDefinition + ')',
                    network.isLoopback() ? "" : "on " + network);
        }

        @Override
        public String toString() {
            return Document.joined(" ", row.toString(), context());
        }
    }

    /** Returns the benchmark and its parameters. */
    public RowKey row() {
        return scenario.row();
    }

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
     * @param value aggregated over the forks as the metric declares.
     * @param validity whether the row may be believed; an invalid one takes no part in change points.
     * @param machineChanges what is another machine than at the point before, such as {@code kernel: 6.1.0 to 6.2.0}.
     */
    public record HistoryPoint(
            String run,
            String startedAt,
            String label,
            String commit,
            MetricValue value,
            Validity validity,
            List<String> machineChanges) {
        /** {@return whether it takes part in change points: it is valid and has a value that is not uncertain} */
        public boolean counts() {
            return validity.isValid() && value.isPresent() && !value.isUncertain();
        }
    }
}
