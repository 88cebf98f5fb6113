package io.fizeau.studies.consensus;

import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The settings from which the client and every node of a cluster derive their configuration. Immutable.
 *
 * @param spec the transport spec, with the consensus protocol as its last layer.
 * @param idleMode the idle strategy of all polling threads.
 */
public record ClusterSetup(String spec, ClusterConfig config, IdleMode idleMode) {
    /** The number of {@link #arguments()}. */
    public static final int ARGUMENT_COUNT = 6;

    private static final Option<IdleMode> IDLE = Option.choice("idle", IdleMode.class, IdleMode.SLEEP, "idle strategy");
    private static final String DRIVER_IDLE = "driverIdle";

    /**
     * Parses the spec, the node count, the election timeout, the fsync policy, the leader and the idle strategy.
     *
     * @throws TransportException if a value is invalid.
     */
    public static ClusterSetup parse(final List<String> arguments) {
        final ClusterConfig config =
                ClusterConfig.parse(arguments.get(1), arguments.get(2), arguments.get(3), arguments.get(4));
        final String idle = arguments.get(5);
        return new ClusterSetup(
                arguments.get(0),
                config,
                idle.equals(ClusterIdle.AUTO) ? ClusterIdle.onThisHost(config.nodeCount()) : IDLE.parse(idle));
    }

    /** Returns the values from which {@link #parse} creates an equal setup. */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>(List.of(spec));
        arguments.addAll(config.arguments());
        arguments.add(idleName());
        return arguments;
    }

    /** Returns the idle strategy as an option value. */
    public String idleName() {
        return idleMode.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Validates the spec, and resolves it with the harness's defaults: messages are batched until the end of a duty cycle, and
     * a media driver idles like the other threads.
     *
     * @throws TransportException if the spec has no consensus protocol, or the protocol rejects the configuration.
     */
    public ConfiguredCluster resolve(final Transports registry) {
        final ConfiguredTransport stack = registry.resolve(spec);
        ConfiguredCluster.require(stack).validate(config);
        TransportSpec resolvedSpec = stack.spec();
        for (final Map.Entry<String, String> option :
                List.of(Map.entry(CommonOptions.SENDS.name(), "batched"), Map.entry(DRIVER_IDLE, idleName()))) {
            if (stack.settings().formattedValues().containsKey(option.getKey())
                    && !resolvedSpec.transport().options().containsKey(option.getKey())) {
                resolvedSpec = resolvedSpec.with(option.getKey(), option.getValue());
            }
        }
        return ConfiguredCluster.require(registry.resolve(resolvedSpec));
    }
}
