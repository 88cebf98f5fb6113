package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.results.run.Note;
import java.util.List;
import java.util.Map;

/**
 * The real network, without emulation.
 *
 * @param jvmOptions the JVM options that every fork needs.
 * @param path what is known of the network.
 */
public record UnimpairedRunLink(List<String> jvmOptions, NetworkPath path) implements RunLink {
    /** Plain loopback, which needs no JVM options. */
    public static final RunLink LOOPBACK = new UnimpairedRunLink(List.of(), NetworkPath.NONE);

    @Override
    public List<String> jvmArguments(final PlannedRow row) {
        return jvmOptions;
    }

    @Override
    public void beforeFork(final PlannedRow row, final int round) {
        // Nothing to set up.
    }

    @Override
    public Map<Note, String> afterFork() {
        return Map.of();
    }

    @Override
    public void close() {
        // Nothing was opened.
    }
}
