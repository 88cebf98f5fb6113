package io.fizeau.results.history;

import io.fizeau.results.document.Document;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Network;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;

/**
 * The benchmark configuration that all points of a {@link History} share.
 *
 * @param row the benchmark and its parameters, including the impairment and the name of the variant.
 * @param variantDefinition the {@link Variant#definition}, which distinguishes variants that have the same name. For a
 *     run without variants, it holds the JVM options.
 */
public record HistoryScenario(RowKey row, Network network, String variantDefinition) {
    /** Returns the scenario of a row of the run. */
    public static HistoryScenario of(final Run run, final RowKey row) {
        return new HistoryScenario(
                row,
                Network.of(run.manifest()),
                run.manifest()
                        .comparison()
                        .variant(row.variant())
                        .map(Variant::definition)
                        .orElse(String.join(" ", JvmDescription.runOptions(run.manifest()))));
    }

    /**
     * Describes the settings that are not benchmark parameters: the variant's definition, and the network unless it is
     * loopback.
     */
    String context() {
        return Document.joinNonEmpty(
                " ",
                variantDefinition.isEmpty() ? "" : '(' + variantDefinition + ')',
                network.isLoopback() ? "" : "on " + network);
    }

    @Override
    public String toString() {
        return Document.joinNonEmpty(" ", row.toString(), context());
    }
}
