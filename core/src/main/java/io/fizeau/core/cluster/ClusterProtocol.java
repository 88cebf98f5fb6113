package io.fizeau.core.cluster;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * A consensus protocol that replicates a {@link StateMachine} over equal nodes, each in its own process. It is the last
 * layer of a spec, as in {@code udp+raft}, and is registered as a {@link Layer}. Stateless.
 *
 * <p>The node count, the election timeout and the durability are not options of a protocol. They belong to the
 * {@link ClusterConfig}, which all compared protocols share.
 */
public interface ClusterProtocol extends Layer {
    /** Returns the number of consecutive TCP and UDP ports that a node binds, from 1 to 16. The default is 1. */
    default int portsPerNode() {
        return 1;
    }

    /**
     * Checks a configuration before any process starts.
     *
     * @param settings values for {@link #options()}.
     * @param transport the stack below this protocol.
     * @throws TransportException if the protocol cannot honour every setting, or cannot use the transport.
     */
    void validate(Settings settings, ClusterConfig config, ConfiguredTransport transport);

    /**
     * Starts a node. Returns when the node listens, without waiting for other nodes.
     *
     * @param settings values for {@link #options()}.
     * @param stateMachine the state machine in its initial state. The node must execute each command through a
     *     {@link ClientSessions}, on one thread at a time.
     * @param directory the node's own directory for its log, which the caller deletes.
     * @param isRestart whether an earlier process of this node was killed, so that the directory holds its log.
     * @return the node, which the caller must close.
     * @throws TransportException if the node cannot listen or its log is unusable.
     */
    ClusterServer startNode(
            Settings settings, ClusterContext context, StateMachine stateMachine, Path directory, boolean isRestart);

    /**
     * Starts connecting a client to the nodes, without waiting for a leader.
     *
     * @param settings values for {@link #options()}.
     * @param clientId the ID of the client's session; see {@link ClientSessions}.
     * @param handler receives the responses during {@link LeaderChannel#poll}.
     * @return the channel, which the caller must close.
     */
    LeaderChannel connect(Settings settings, ClusterContext context, long clientId, ResponseHandler handler);

    /**
     * Like {@link #connect}, but the channel sends each command to a given node, whether or not that node still leads. The
     * linearizability check uses it to read from a deposed leader.
     *
     * @param nodeId returns the ID of the node, or {@link LeaderChannel#NO_LEADER} while the client is inactive.
     * @return the channel, which the caller must close; empty, by default, if the protocol's client cannot select a node.
     */
    default Optional<LeaderChannel> connectPinned(
            final Settings settings,
            final ClusterContext context,
            final long clientId,
            final IntSupplier nodeId,
            final ResponseHandler handler) {
        return Optional.empty();
    }

    @Override
    default Guarantees guarantees(final Settings settings, final Guarantees underlyingGuarantees) {
        return underlyingGuarantees;
    }

    /** Throws a {@link TransportException}, because a cluster has no single server to connect to. */
    @Override
    default Node wrap(
            final Settings settings,
            final Guarantees underlyingGuarantees,
            final Node underlyingNode,
            final NodeContext context) {
        throw TransportException.badRequest(
                name() + " is a consensus protocol: measure it with --suites consensus or --suites failover");
    }
}
