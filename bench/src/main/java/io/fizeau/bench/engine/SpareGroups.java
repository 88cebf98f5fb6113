package io.fizeau.bench.engine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The slice groups of a control's repeated attempts. If the slices stay, they serve as the next rounds. That saves time, and the run then
 * has every group, not only the one that agreed with its lone forks. Used by one thread.
 */
final class SpareGroups implements AutoCloseable {
    /** The files of spare forks wait at positions that no run reaches. */
    private static final int FIRST_INDEX = 1_000_000_000;

    private final RunWriter writer;
    private final List<Group> groups = new ArrayList<>();
    private int nextIndex = FIRST_INDEX;

    private record Group(Map<PlannedRow, ForkOutcome> forks, int firstIndex) {}

    SpareGroups(final RunWriter writer) {
        this.writer = writer;
    }

    /** Takes over forks whose files have consecutive positions, in the order of the map. */
    void add(final Map<PlannedRow, ForkOutcome> forks, final int firstIndex) {
        groups.add(new Group(new LinkedHashMap<>(forks), nextIndex));
        for (int i = 0; i < forks.size(); i++) {
            writer.renumberFork(firstIndex + i, nextIndex++);
        }
    }

    /** Removes the oldest group of exactly these rows, and moves its files to the given position. Returns no forks if there is none. */
    Map<PlannedRow, ForkOutcome> take(final Set<PlannedRow> rows, final int firstIndex) {
        for (int i = 0; i < groups.size(); i++) {
            if (groups.get(i).forks().keySet().equals(rows)) {
                final Group group = groups.remove(i);
                for (int fork = 0; fork < rows.size(); fork++) {
                    writer.renumberFork(group.firstIndex() + fork, firstIndex + fork);
                }
                return group.forks();
            }
        }
        return Map.of();
    }

    /** Forgets the groups that contain a row. Their files remain until {@link #close()}. */
    void discard(final PlannedRow row) {
        groups.removeIf(group -> group.forks().containsKey(row));
    }

    /** Deletes the files of the remaining groups. */
    @Override
    public void close() {
        IntStream.range(FIRST_INDEX, nextIndex).forEach(writer::discardFork);
    }
}
