package io.fizeau.plugins.aeron;

import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.ClusterProtocol;
import io.fizeau.core.cluster.ClusterServer;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.cluster.ResponseHandler;
import io.fizeau.core.cluster.StateMachine;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.nio.file.Path;

/**
 * Aeron Cluster, with the spec {@code aeron-udp+aeron-cluster}. It brings its own media driver, log (the archive) and client,
 * and shares only the state machine and the retry logic with the other protocols. Stateless.
 */
public final class AeronClusterProtocol implements ClusterProtocol {
    private static final String TRANSPORT = "aeron-udp";
    private static final int MAX_COMMAND_BYTES = 16 << 10;

    @Override
    public String name() {
        return "aeron-cluster";
    }

    @Override
    public String description() {
        return "Aeron Cluster, over aeron-udp only";
    }

    @Override
    public int portsPerNode() {
        return ClusterEndpoint.values().length;
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        return underlying.withMaxMessageBytes(MAX_COMMAND_BYTES);
    }

    @Override
    public void validate(final Settings settings, final ClusterConfig config, final ConfiguredTransport transport) {
        if (!transport.spec().text().equals(TRANSPORT)) {
            throw TransportException.badRequest(name() + " configures its own media driver, so it cannot use "
                    + transport + ": write " + TRANSPORT + '+' + name());
        }
        if (!config.fsync().injectedDelay().isZero()) {
            throw TransportException.badRequest(
                    name() + " cannot inject an fsync time into its archive: use fsync=on or fsync=off");
        }
    }

    @Override
    public ClusterServer startNode(
            final Settings settings,
            final ClusterContext context,
            final StateMachine stateMachine,
            final Path directory,
            final boolean isRestart) {
        return new AeronClusterNode(context, stateMachine, directory, isRestart);
    }

    @Override
    public LeaderChannel connect(
            final Settings settings, final ClusterContext context, final long clientId, final ResponseHandler handler) {
        return new AeronClusterChannel(context, clientId, handler);
    }
}
