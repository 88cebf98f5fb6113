package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.process.ManagedProcess;
import java.util.Map;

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
            final String benchmark, final Map<String, String> params, final String scenarioLabel, final int rounds) {
        final String transport = params.getOrDefault(Params.TRANSPORT, NO_TRANSPORT);
        final String variant = params.getOrDefault(Params.VARIANT, "");
        return new PlannedRow(
                benchmark,
                params,
                variant.isEmpty() ? transport : withoutCommand(transport) + " [" + variant + ']',
                scenarioLabel,
                rounds);
    }

    /** A variant's name stands for its command, which can be long. */
    private static String withoutCommand(final String spec) {
        return spec.replaceFirst("[?&]" + ManagedProcess.COMMAND_OPTION + "=[^&+]*(?=\\+|$)", "");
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
}
