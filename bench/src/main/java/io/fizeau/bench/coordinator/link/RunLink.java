package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.results.run.Note;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The link through which the forks of a run send, either emulated or unimpaired. Used by one thread. */
public interface RunLink extends AutoCloseable {
    /** Returns the JVM options with which a row's fork finds the link; may be empty. */
    List<String> jvmArguments(PlannedRow row);

    /** Returns the path of the rows that have no emulated link. */
    default NetworkPath path() {
        return NetworkPath.NONE;
    }

    /**
     * Configures the link for a fork. Resets the impairment with a random seed that is the same for all rows of a
     * round.
     *
     * @param round the zero-based round.
     */
    void beforeFork(PlannedRow row, int round);

    /** Returns the link's statistics since {@link #beforeFork}, as fork notes. */
    Map<Note, String> afterFork();

    /** Returns the packets since {@link #beforeFork} as a pcapng file; empty unless the run captures this row's link. */
    default Optional<byte[]> capture(final PlannedRow row) {
        return Optional.empty();
    }

    @Override
    void close();
}
