package io.fizeau.results.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a {@link Run} looks up once for each row, and would otherwise search or compute each time. Immutable. */
public final class RunIndex {
    private final Map<RowKey, Row> rows = new HashMap<>();
    private final Map<RowKey, List<RowKey>> partners = new HashMap<>();
    private final SpecLabels labels;

    RunIndex(final Manifest manifest, final List<Row> allRows) {
        allRows.forEach(row -> rows.putIfAbsent(row.key(), row));
        manifest.scenarios().forEach(scenario -> scenario.rows().forEach(key -> partners.put(key, scenario.rows())));
        labels = SpecLabels.of(manifest);
    }

    Optional<Row> row(final RowKey key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** Returns the measured rows of a row's planned scenario, including itself; none if the manifest lists no such scenario. */
    public List<Row> partners(final RowKey key) {
        return partners.getOrDefault(key, List.of()).stream()
                .flatMap(partner -> row(partner).stream())
                .toList();
    }

    /** Returns the labels of the run's specs. */
    public SpecLabels labels() {
        return labels;
    }
}
