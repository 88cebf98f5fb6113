package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rows that run together in each of their rounds, as the manifest stores them. Immutable.
 *
 * @param stage the scenarios of one stage finish all their rounds before those of the next start.
 * @param rounds the planned rounds, to which sequential stopping may add; 0 if unknown.
 * @param method the method of all its valid forks; null if unknown.
 * @param reason why it does not have the first method; empty if it does, or if the run asked for no slices.
 */
public record ManifestScenario(
        int stage,
        int rounds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable MeasurementMethod method,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason,
        List<RowKey> rows) {
    /** Copies the list. */
    public ManifestScenario {
        rows = List.copyOf(rows);
    }
}
