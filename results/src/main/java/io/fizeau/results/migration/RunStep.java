package io.fizeau.results.migration;

import java.util.Map;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts a run of one version of the manifest to the next. It must tolerate any JSON, because a run may be damaged. */
interface RunStep {
    /** Changes the manifest in place. The benchmarks of its forks already have the names of the next version. */
    void upgrade(ObjectNode manifest);

    /** Returns the changes of the benchmarks' full names. */
    default Renames benchmarks() {
        return Renames.NONE;
    }

    /** Returns the changes of the labels of secondary results and histogram logs. */
    default Renames labels() {
        return Renames.NONE;
    }

    /** Adds the findings that a fork of the next version would have reported, given the score of each of today's labels. */
    default void addFindings(
            final Map<String, String> params, final ToDoubleFunction<String> scores, final ArrayNode findings) {}
}
