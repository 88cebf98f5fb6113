package io.fizeau.validation;

import io.fizeau.bench.engine.PlannedRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The results of an experiment, with the last fork of each row. Immutable.
 *
 * @param folder the run folder.
 */
public record SelfTestRun(Path folder, Map<PlannedRow, SelfTestForkResult> forks) {
    /** Copies the map. */
    public SelfTestRun {
        forks = Map.copyOf(forks);
    }

    /** Returns the fork of an experiment with one row. */
    public SelfTestForkResult fork() {
        return onlyFork(row -> true);
    }

    /** Returns the fork of the only row that has a value for a parameter. */
    SelfTestForkResult fork(final String param, final String value) {
        return onlyFork(row -> value.equals(row.params().get(param)));
    }

    private SelfTestForkResult onlyFork(final Predicate<PlannedRow> isSelected) {
        final List<PlannedRow> rows = forks.keySet().stream().filter(isSelected).toList();
        if (rows.size() != 1) {
            throw new IllegalStateException(rows.size() + " rows match among " + forks.keySet());
        }
        return Objects.requireNonNull(forks.get(rows.get(0)));
    }
}
