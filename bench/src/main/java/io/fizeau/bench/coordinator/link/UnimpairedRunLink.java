package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.results.run.Note;
import java.util.List;
import java.util.Map;

/**
 * The real network, without emulation.
 *
 * @param jvmOptions the JVM options that every fork needs.
 */
public record UnimpairedRunLink(List<String> jvmOptions) implements RunLink {
    /** Plain loopback, which needs no JVM options. */
    public static final RunLink LOOPBACK = new UnimpairedRunLink(List.of());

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
