package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates and interprets the rows of Fizeau's own suites. Stateless. */
public final class TransportRows {
    private static final String NO_TRANSPORT = "-";

    private TransportRows() {}

    /**
     * Returns a row that is named after its transport and its variant.
     *
     * @param params the JMH parameters in the benchmark's order, plus {@code impair} and {@code variant} if they apply.
     */
    public static PlannedRow of(
            final String benchmark,
            final Map<String, String> params,
            final String scenarioLabel,
            final int rounds,
            final DeclaredServerOptions serverOptions) {
        final String transport = params.getOrDefault(Params.TRANSPORT, NO_TRANSPORT);
        final String variant = params.getOrDefault(Params.VARIANT, "");
        return new PlannedRow(
                benchmark,
                params,
                serverOptions.client(transport) + (variant.isEmpty() ? "" : " [" + variant + ']'),
                scenarioLabel,
                rounds);
    }

    /** Returns the transport's spec, or {@code -} if the benchmark has no transport. */
    public static String transport(final PlannedRow row) {
        return row.params().getOrDefault(Params.TRANSPORT, NO_TRANSPORT);
    }

    /** Returns the number of connections, or 0 if the benchmark has no such parameter. */
    public static int connections(final PlannedRow row) {
        return Params.connections(row.params());
    }

    /** Returns whether the row measures a consensus protocol on a cluster. */
    public static boolean isCluster(final PlannedRow row) {
        return Suites.forPlanning(row.benchmark()).topology() == Topology.CLUSTER;
    }

    /** Returns the groups of rows that are compared with each other. */
    static List<List<PlannedRow>> scenarios(final List<PlannedRow> rows, final List<PlannedVariant> variants) {
        return List.copyOf(rows.stream()
                .collect(Collectors.groupingBy(
                        row -> scenarioKey(row, variants), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static Object scenarioKey(final PlannedRow row, final List<PlannedVariant> variants) {
        final Map<String, String> sharedParams = new HashMap<>(row.params());
        sharedParams.remove(Params.VARIANT);
        if (!variants.get(0).isNamed()) {
            final SuiteDescriptor suite = Suites.forPlanning(row.benchmark()).descriptor();
            sharedParams.remove(suite.comparedParameter());
            suite.effectParameters().forEach(sharedParams::remove);
            LinkParameter.TCP_SETTINGS.forEach(sharedParams::remove);
        } else if (!variants.get(0).transport().isEmpty()) {
            sharedParams.remove(Params.TRANSPORT);
            LinkParameter.TCP_SETTINGS.forEach(sharedParams::remove);
        }
        return List.of(row.benchmark(), sharedParams, row.rounds());
    }
}
