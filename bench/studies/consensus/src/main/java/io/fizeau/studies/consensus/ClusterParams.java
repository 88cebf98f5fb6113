package io.fizeau.studies.consensus;

import io.fizeau.core.cluster.ClusterClient;
import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Option;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Parses and validates the JMH parameters of the cluster suites, in the coordinator and in a fork. Stateless. */
public final class ClusterParams {
    private static final String FAULT = "fault";
    private static final String NODES = "nodes";
    private static final String LEADER = "leader";
    private static final Option<Integer> WINDOW =
            Option.integer("window", 1, 1, ClusterClient.WINDOW, "the commands in flight");

    private ClusterParams() {}

    /**
     * Validates a row of a cluster suite.
     *
     * @throws TransportException if a value is invalid, or the values cannot be combined.
     */
    public static void check(final Map<String, String> params, final Transports registry) {
        final ClusterSetup setup = setup(params);
        setup.resolve(registry);
        window(params);
        if (ClusterConfig.ANY_LEADER.equals(params.get(LEADER))) {
            throw TransportException.badRequest(
                    "leader=any would mix the results of different leaders: list them, as in -p leader=0,1,2");
        }
        TransportException.requireInRange(
                "the size of a command (--sizes)",
                Integer.parseInt(get(params, "messageBytes")),
                KeyValueStore.MIN_COMMAND_BYTES,
                registry.resolve(setup.spec()).guarantees().maxMessageBytes());
        if (params.containsKey(FAULT)) {
            faultPlan(params);
        }
    }

    /** Returns the commands that a row keeps in flight; empty unless it pipelines them. */
    static Optional<Integer> window(final Map<String, String> params) {
        return Optional.ofNullable(params.get(WINDOW.name())).map(WINDOW::parse);
    }

    /** Returns the cluster of a row. */
    public static ClusterSetup setup(final Map<String, String> params) {
        return ClusterSetup.parse(List.of(
                get(params, "transport"),
                get(params, NODES),
                get(params, "electionTimeout"),
                get(params, "fsync"),
                params.getOrDefault(LEADER, ClusterConfig.ANY_LEADER),
                get(params, "idle")));
    }

    /** Returns the fault and the load of a failover row. */
    public static FaultPlan faultPlan(final Map<String, String> params) {
        return FaultPlan.parse(
                setup(params).config(), get(params, FAULT), get(params, "faultTime"), get(params, "rate"));
    }

    /** Returns whether a row of a cluster suite injects a partition, which needs the emulated link. */
    public static boolean hasPartition(final Map<String, String> params) {
        return params.containsKey(FAULT)
                && ClusterFault.parse(get(params, FAULT)).isPartition();
    }

    private static String get(final Map<String, String> params, final String name) {
        return Objects.requireNonNull(params.get(name), name);
    }
}
