package io.fizeau.core.cluster;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredLayer;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import java.util.List;
import java.util.Optional;

/**
 * The resolved form of a spec that ends with a consensus protocol. Immutable.
 *
 * @param settings the values of the protocol's options.
 * @param transport the stack below the protocol.
 */
public record ConfiguredCluster(ClusterProtocol protocol, Settings settings, ConfiguredTransport transport) {
    /**
     * Splits a stack into its protocol and its transport.
     *
     * @return empty if the stack has no consensus protocol.
     * @throws TransportException if a protocol is not the last layer.
     */
    public static Optional<ConfiguredCluster> of(final ConfiguredTransport stack) {
        final List<ConfiguredLayer> layers = stack.layers();
        for (int i = 0; i < layers.size(); i++) {
            if (layers.get(i).layer() instanceof ClusterProtocol protocol) {
                if (i < layers.size() - 1) {
                    throw TransportException.badRequest(
                            stack + ": the consensus protocol " + protocol.name() + " must be the last layer");
                }
                return Optional.of(new ConfiguredCluster(protocol, layers.get(i).settings(), stack.withLayerCount(i)));
            }
        }
        return Optional.empty();
    }

    /**
     * Splits a stack that must end with a consensus protocol.
     *
     * @throws TransportException if it does not.
     */
    public static ConfiguredCluster require(final ConfiguredTransport stack) {
        return of(stack)
                .orElseThrow(() -> TransportException.badRequest(
                        stack + " has no consensus protocol: append one, as in " + stack + "+raft"));
    }

    /** Returns the stack below the consensus protocol, or the whole stack if it has none. */
    public static ConfiguredTransport transportOf(final ConfiguredTransport stack) {
        return of(stack).map(ConfiguredCluster::transport).orElse(stack);
    }

    /**
     * Checks that the protocol can run this configuration over its transport.
     *
     * @throws TransportException if it cannot.
     */
    public void validate(final ClusterConfig config) {
        if (!transport.guarantees().has(Guarantee.CROSSES_HOSTS)) {
            throw TransportException.badRequest(
                    "the nodes of a cluster need a network transport, such as tcp-nio, udp or aeron-udp, not "
                            + transport);
        }
        protocol.validate(settings, config, transport);
    }
}
