package io.fizeau.studies.consensus;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Parses and validates the JMH parameters of the cluster suites, in the coordinator and in a fork. Stateless. */
public final class ClusterParams {
    private static final String FAULT = "fault";
    private static final String NODES = "nodes";

    private ClusterParams() {}

    /**
     * Validates a row of a cluster suite.
     *
     * @throws TransportException if a value is invalid, or the values cannot be combined.
     */
    public static void check(final Map<String, String> params, final Transports registry) {
        final ClusterSetup setup = setup(params);
        setup.resolve(registry);
        TransportException.requireInRange(
                "the size of a command (--sizes)",
                Integer.parseInt(get(params, "messageBytes")),
                KeyValueStore.MIN_COMMAND_BYTES,
                registry.resolve(setup.spec()).guarantees().maxMessageBytes());
        if (params.containsKey(FAULT)) {
            faultPlan(params);
        }
    }

    /** Returns the parameters of a running benchmark. */
    public static Map<String, String> of(final BenchmarkParams params) {
        return params.getParamsKeys().stream().collect(Collectors.toMap(Function.identity(), params::getParam));
    }

    /** Returns the cluster of a row. */
    public static ClusterSetup setup(final Map<String, String> params) {
        return ClusterSetup.parse(Stream.of("transport", NODES, "electionTimeout", "fsync", "idle")
                .map(name -> get(params, name))
                .toList());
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
