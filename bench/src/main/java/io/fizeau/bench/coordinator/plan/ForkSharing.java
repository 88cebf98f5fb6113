package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Finds the rows that differ only in their {@link Suite#sharedForkParameter}. Stateless. */
public final class ForkSharing {
    private ForkSharing() {}

    /** Returns the rows of each fork, in the given order. With {@code -prof}, no fork is shared: a profiler may cover all of it. */
    public static List<List<PlannedRow>> forks(
            final List<PlannedRow> rows, final Function<PlannedRow, ForkPlan> plans) {
        final Map<ForkKey, List<PlannedRow>> forks = new LinkedHashMap<>();
        for (final PlannedRow row : rows) {
            final Map<String, String> params = new HashMap<>(row.params());
            if (plans.apply(row).options().getProfilers().isEmpty()) {
                Suites.forPlanning(row.benchmark()).sharedForkParameter().ifPresent(params::remove);
            }
            forks.computeIfAbsent(new ForkKey(row.benchmark(), params), any -> new ArrayList<>())
                    .add(row);
        }
        return List.copyOf(forks.values());
    }

    private record ForkKey(String benchmark, Map<String, String> params) {}
}
