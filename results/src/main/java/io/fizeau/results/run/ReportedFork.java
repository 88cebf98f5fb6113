package io.fizeau.results.run;

import java.util.List;
import java.util.Map;

/**
 * What a fork of {@code benchmarks.jar} reported about itself. Without a manifest, the entry of the JMH JSON file holds it. Immutable.
 *
 * @param notes as in {@link ForkEntry#notes}.
 * @param findings as in {@link ForkEntry#findings}.
 */
public record ReportedFork(Map<Note, String> notes, List<ForkFinding> findings) {
    /** The field of a JMH entry that lists these, in the order of its forks. */
    public static final String FIELD = "fizeauForks";

    static final ReportedFork NONE = new ReportedFork(Map.of(), List.of());
}
