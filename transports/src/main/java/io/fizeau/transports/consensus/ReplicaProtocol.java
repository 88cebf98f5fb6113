package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.ClusterProtocol;
import io.fizeau.core.cluster.ClusterServer;
import io.fizeau.core.cluster.FsyncPolicy;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.cluster.ResponseHandler;
import io.fizeau.core.cluster.StateMachine;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * The base class of the protocols that are a {@link Replica}. They run over any non-blocking transport, and share the node's
 * event loop, the log file and the client, so a comparison shows only the difference between the protocols. Stateless.
 */
public abstract class ReplicaProtocol implements ClusterProtocol {
    /** The upper limit of the message length. It is low because each node retains thousands of entries. */
    private static final int MAX_MESSAGE_BYTES = 16 << 10;

    private static final long MIN_RETRANSMIT_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1);

    ReplicaProtocol() {}

    /** Starts a replica, and recovers its state from storage. */
    abstract Replica open(ClusterNode node, long nowNs);

    /** Returns the settings of a replica, with majority quorums unless a subclass changes them. */
    ClusterSettings clusterSettings(final Settings settings, final ClusterConfig config, final Guarantees underlying) {
        return ClusterSettings.majority(
                1,
                config.nodeCount(),
                config.electionTimeoutNs(),
                // A reliable transport needs no fast retransmission.
                underlying.has(Guarantee.RELIABLE) ? config.electionTimeoutNs() : MIN_RETRANSMIT_TIMEOUT_NS,
                maxReplicaMessageBytes(underlying));
    }

    private static int maxReplicaMessageBytes(final Guarantees underlying) {
        return Math.min(MAX_MESSAGE_BYTES, underlying.maxMessageBytes() - ClusterFrame.PEER_HEADER_BYTES);
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        return underlying.withMaxMessageBytes(
                Math.max(1, ClusterSettings.maxCommandBytes(maxReplicaMessageBytes(underlying))));
    }

    @Override
    public void validate(final Settings settings, final ClusterConfig config, final ConfiguredTransport transport) {
        final Guarantees guarantees = transport.guarantees();
        final boolean isPolled = transport.threadingSupport().server().contains(ThreadingMode.CALLER)
                && transport.settings().get(CommonOptions.THREADING) != ThreadingChoice.INTERNAL
                && !guarantees.ioModel().blocksInPoll();
        if (!isPolled || !guarantees.has(Guarantee.DUPLEX) || !guarantees.has(Guarantee.KEEPS_BOUNDARIES)) {
            throw TransportException.badRequest(
                    name() + " cannot use " + transport
                            + ": a node's event loop needs a non-blocking, caller-driven, duplex transport, such as tcp-nio or udp");
        }
        clusterSettings(settings, config, guarantees);
    }

    @Override
    public final ClusterServer startNode(
            final Settings settings,
            final ClusterContext context,
            final StateMachine stateMachine,
            final Path directory,
            final boolean isRestart) {
        final ClusterSettings clusterSettings =
                clusterSettings(settings, context.config(), context.transport().guarantees());
        final Path file = directory.resolve("log");
        // The directory belongs to one node of one cluster.
        final long clusterId = SplitMix64.mix(directory.toString().hashCode());
        final FsyncPolicy fsync = context.config().fsync();
        final LogStorage storage = isRestart
                ? FileStorage.open(file, clusterId, context.selfId(), fsync)
                : FileStorage.create(file, clusterId, context.selfId(), fsync);
        return new ReplicaServer(context, storage, isRestart, output -> {
            final Replica replica = open(
                    new ClusterNode(
                            clusterSettings, context.selfId(), storage, stateMachine, output, System.nanoTime()),
                    System.nanoTime());
            final int leaderId = context.config().leaderId();
            if (leaderId != LeaderChannel.NO_LEADER && leaderId != context.selfId()) {
                replica.disableCampaigns();
            }
            return replica;
        });
    }

    @Override
    public final LeaderChannel connect(
            final Settings settings, final ClusterContext context, final long clientId, final ResponseHandler handler) {
        return new RedirectingChannel(context, clientId, () -> LeaderChannel.NO_LEADER, handler);
    }

    @Override
    public final Optional<LeaderChannel> connectPinned(
            final Settings settings,
            final ClusterContext context,
            final long clientId,
            final IntSupplier nodeId,
            final ResponseHandler handler) {
        return Optional.of(new RedirectingChannel(context, clientId, nodeId, handler));
    }
}
