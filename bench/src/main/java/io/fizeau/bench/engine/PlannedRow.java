package io.fizeau.bench.engine;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Variant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A benchmark with values for all of its parameters, in one variant. Immutable.
 *
 * @param benchmark the fully qualified name.
 * @param params the parameters that identify the row in the run folder. The engine reads only {@link Variant#PARAMETER}.
 * @param name what distinguishes the row from those that it is compared with.
 * @param scenarioLabel a short name of what those rows share.
 * @param rounds the number of rounds in which the row has a fork.
 */
public record PlannedRow(String benchmark, Map<String, String> params, String name, String scenarioLabel, int rounds) {
    /** Returns its identity in a stored run. */
    public RowKey key() {
        return new RowKey(benchmark, params);
    }

    /** Copies the map. */
    public PlannedRow {
        params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    }

    /** Returns the variant's name; empty in a run without variants. */
    public String variant() {
        return params.getOrDefault(Variant.PARAMETER, "");
    }

    @Override
    public String toString() {
        return name + ' ' + scenarioLabel;
    }
}
