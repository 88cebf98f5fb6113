package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import java.util.Optional;

/**
 * A row of a scenario.
 *
 * @param name the name that distinguishes the row within the scenario.
 * @param baseline the key of the row's baseline; empty if the row is itself a baseline or is not compared.
 */
public record ScenarioMember(Row row, String name, Optional<RowKey> baseline) {
    /** Returns the key of the row. */
    public RowKey key() {
        return row.key();
    }
}
