package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import java.util.Optional;

/**
 * A row of a scenario.
 *
 * @param name the name that distinguishes the row within the scenario.
 * @param baseline the key of the row's baseline; empty if the row is itself a baseline or is not compared.
 */
public record ScenarioMember(Row row, String name, Optional<RowKey> baseline) {
    /** Returns how a row's name shows the value of its compared parameter. A number needs the parameter's name. */
    public static String nameOfValue(final Run run, final String parameter, final String value) {
        return value.isEmpty() || parameter.equals(Variant.PARAMETER) || !Character.isDigit(value.charAt(0))
                ? run.transportName(value)
                : parameter + '=' + value;
    }

    /** Returns the key of the row. */
    public RowKey key() {
        return row.key();
    }
}
