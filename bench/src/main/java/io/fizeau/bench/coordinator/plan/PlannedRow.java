package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.results.suite.Suites;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A benchmark with values for all of its parameters. Immutable.
 *
 * @param benchmark the fully qualified name.
 * @param params the JMH parameters in the benchmark's order, plus {@code impair} and {@code variant} if they apply.
 * @param scenarioLabel a short name of the scenario, without transport and variant.
 * @param rounds the number of rounds in which the row has a fork.
 */
public record PlannedRow(String benchmark, Map<String, String> params, String scenarioLabel, int rounds) {
    /** Copies the map. */
    public PlannedRow {
        params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    }

    /** Returns the transport's spec, or {@code -} if the benchmark has no transport. */
    public String transport() {
        return params.getOrDefault(Params.TRANSPORT, "-");
    }

    /** Returns the variant's name; empty in a run without variants. */
    public String variant() {
        return params.getOrDefault(Params.VARIANT, "");
    }

    /** Returns the number of connections, or 0 if the benchmark has no such parameter. */
    public int connections() {
        return Params.connections(params);
    }

    /** Returns the transport, followed by the variant if there is one. */
    public String transportAndVariant() {
        return variant().isEmpty() ? transport() : transport() + " [" + variant() + ']';
    }

    @Override
    public String toString() {
        return transportAndVariant() + ' ' + scenarioLabel;
    }

    /** Returns whether the row measures a consensus protocol on a cluster. */
    public boolean isCluster() {
        return Suites.forPlanning(benchmark).plan().has(SuiteTrait.CLUSTER);
    }
}
