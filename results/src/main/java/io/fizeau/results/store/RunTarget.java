package io.fizeau.results.store;

import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunName;
import java.util.List;
import java.util.Optional;

/** The destination of the runs that an export reads. */
interface RunTarget {

    /** Returns the name under which each run is written. The runs exist, and are distinct. */
    List<RunName> names(List<RunArgument> arguments);

    /** Returns whether the target already contains the current state of the run. */
    boolean isUpToDate(IngestSource source);

    /** Returns what the run is, such as {@code a duplicate of NAME}, if the target already has all of its results. */
    Optional<String> describeRedundant(IngestSource source, String hash, Run run);

    /**
     * Adds a run. It replaces only an earlier state of the same run.
     *
     * @param hash the content hash.
     * @return one message per file of the run that could not be read.
     */
    List<String> accept(IngestSource source, String hash, Run run);
}
