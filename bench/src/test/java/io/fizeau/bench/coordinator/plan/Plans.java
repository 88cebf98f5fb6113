package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.registry.Transports;
import java.util.List;

/** Creates experiments and plans for tests. */
public final class Plans {
    private Plans() {}

    /** Returns an experiment on this host, without variants. */
    public static Experiment experiment(
            Profile profile,
            List<String> transports,
            List<Integer> sizes,
            List<String> rates,
            List<String> suites,
            List<String> impairments,
            int rounds,
            long seed,
            ServerLocation server,
            JmhArguments jmh) {
        List<String> defaults = impairments.isEmpty()
                ? List.of("roundtrip", "openloop", "throughput")
                : List.of("losses", "goodput", "blackout");
        return new Experiment(
                profile,
                suites.isEmpty() ? defaults : suites,
                transports,
                List.of(PlannedVariant.DEFAULT),
                "",
                sizes,
                PlannedWorkload.NONE,
                rates,
                impairments,
                rounds,
                seed,
                server,
                false,
                "",
                false,
                jmh);
    }

    /** Returns a planner with the same transports for all variants. */
    public static RunPlanner planner(BenchmarkCatalog catalog, Transports transports) {
        return new RunPlanner(catalog, variant -> transports);
    }
}
