package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A layer that replaces the server with a replicated cluster. A message reaches the handler once a quorum has stored
 * it, so the message survives the failure of the nodes outside that quorum. The cluster nodes communicate over the
 * underlying transport and share the polling thread. Clients are unchanged.
 *
 * <p>Comparing {@code tcp-nio+raft} with {@code tcp-nio} shows the cost of consensus.
 */
public abstract class ReplicationLayer implements Layer {
    static final Option<String> NODES = Option.text(
            "nodes",
            "3",
            "number of cluster nodes, 1 to 9; use 'process' or a count such as '5:process' to run each node in its own process");
    static final Option<LogStorageMode> STORAGE = Option.choice(
            "storage", LogStorageMode.class, LogStorageMode.MEMORY, "log storage: memory, or a file with fsync");
    static final Option<Duration> ELECTION_TIMEOUT = Option.duration(
            "electionTimeout", Duration.ofSeconds(1), Duration.ofMillis(1), Duration.ofMinutes(1), "election timeout");

    static final Option<Integer> ELECTION_QUORUM =
            Option.integer("electionQuorum", 0, 0, 9, "election quorum; 0 for a majority");
    static final Option<Integer> COMMIT_QUORUM =
            Option.integer("commitQuorum", 0, 0, 9, "commit quorum; 0 for a majority");

    private static final List<Option<?>> OPTIONS =
            List.of(NODES, STORAGE, ELECTION_TIMEOUT, ELECTION_QUORUM, COMMIT_QUORUM);
    private static final String PROCESS = "process";
    private static final Pattern NODES_PATTERN = Pattern.compile("([1-9])(:" + PROCESS + ")?");
    private static final Set<String> LAYER_NAMES = Set.of("raft", "multi-paxos", "copies", "microraft");
    /** The upper limit of the message length. It is low because each node retains thousands of messages. */
    private static final int MAX_MESSAGE_BYTES = 16 << 10;

    private final String name;
    private final String description;
    private final ReplicaFactory replicaFactory;

    /** A factory that starts a replica, recovering its state from storage. */
    interface ReplicaFactory {
        Replica open(ClusterNode node, long nowNs);
    }

    ReplicationLayer(final String name, final String description, final ReplicaFactory replicaFactory) {
        this.name = name;
        this.description = description;
        this.replicaFactory = replicaFactory;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String description() {
        return description;
    }

    final Replica open(final ClusterNode node, final long nowNs) {
        return replicaFactory.open(node, nowNs);
    }

    /** Returns the guarantees of this layer over the underlying ones. The caller sets the maximum message length. */
    Guarantees adaptGuarantees(final Guarantees underlying) {
        return underlying;
    }

    /** Creates the memory reservation for the logs of one cluster. */
    LogMemory newLogMemory(final ClusterSettings settings) {
        return new LogMemory.RingLogMemory(ReplicatedLog.RETAINED_WINDOWS * settings.window());
    }

    /**
     * Returns whether this is the built-in Raft or Multi-Paxos, which support file storage, flexible quorums and child
     * processes.
     */
    boolean isBuiltInConsensus() {
        return true;
    }

    @Override
    public final List<Option<?>> options() {
        return OPTIONS;
    }

    @Override
    public final Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        if (!isBuiltInConsensus()
                && (settings.get(STORAGE) != LogStorageMode.MEMORY
                        || settings.get(ELECTION_QUORUM) + settings.get(COMMIT_QUORUM) > 0)) {
            throw TransportException.badRequest("layer " + name()
                    + " does not support storage=file, electionQuorum or commitQuorum: use raft or multi-paxos");
        }
        for (final Guarantee requiredGuarantee : List.of(Guarantee.KEEPS_BOUNDARIES, Guarantee.DUPLEX)) {
            if (!underlying.has(requiredGuarantee)) {
                throw TransportException.badRequest(
                        "layer " + name() + " needs a transport that guarantees " + requiredGuarantee.label());
            }
        }
        if (isProcessPerNode(settings) && !isBuiltInConsensus()) {
            throw TransportException.badRequest(
                    "layer " + name() + " does not support nodes=process: use raft or multi-paxos");
        }
        if (isProcessPerNode(settings) && !underlying.has(Guarantee.CROSSES_PROCESSES)) {
            throw TransportException.badRequest(
                    "nodes=process needs a transport that guarantees " + Guarantee.CROSSES_PROCESSES.label());
        }
        return adaptGuarantees(underlying)
                .withMaxMessageBytes(clusterSettings(settings, underlying).maxCommandBytes());
    }

    @Override
    public final ThreadingSupport threadingSupport(final Settings settings, final ThreadingSupport underlying) {
        return underlying.server().contains(ThreadingMode.CALLER)
                ? new ThreadingSupport(EnumSet.of(ThreadingMode.CALLER), underlying.client())
                : underlying;
    }

    @Override
    public final Node wrap(
            final Settings settings, final Guarantees guarantees, final Node delegate, final NodeContext context) {
        return new ReplicatedNode(this, settings, clusterSettings(settings, guarantees), guarantees, delegate, context);
    }

    /** Returns whether the name is that of a replication layer. */
    static boolean isReplicationLayer(final String name) {
        return LAYER_NAMES.contains(name);
    }

    /** Returns whether all nodes except node 0 run in child processes. */
    static boolean isProcessPerNode(final Settings settings) {
        return settings.get(NODES).endsWith(PROCESS);
    }

    private static int nodeCount(final Settings settings) {
        final String text = settings.get(NODES);
        final Matcher matcher = NODES_PATTERN.matcher(text.equals(PROCESS) ? NODES.defaultValue() : text);
        if (!matcher.matches()) {
            throw TransportException.badRequest(
                    "option nodes=" + text + " is invalid: use 1 to 9, process, or both, as in 5:process");
        }
        return Integer.parseInt(matcher.group(1));
    }

    private static ClusterSettings clusterSettings(final Settings settings, final Guarantees underlying) {
        final long timeoutNs = settings.get(ELECTION_TIMEOUT).toNanos();
        return ClusterSettings.majority(
                        1,
                        nodeCount(settings),
                        timeoutNs,
                        // A reliable transport needs no fast retransmission.
                        underlying.has(Guarantee.RELIABLE)
                                ? timeoutNs
                                : Duration.ofMillis(1).toNanos(),
                        Math.min(MAX_MESSAGE_BYTES, underlying.maxMessageBytes()))
                .withQuorums(settings.get(ELECTION_QUORUM), settings.get(COMMIT_QUORUM));
    }

    /** The {@code raft} layer, backed by {@link Raft}. */
    public static final class RaftLayer extends ReplicationLayer {
        /** For the service loader. */
        public RaftLayer() {
            super("raft", "replicated server: delivers a message once Raft has committed it", Raft::new);
        }
    }

    /** The {@code multi-paxos} layer, backed by {@link MultiPaxos}. */
    public static final class MultiPaxosLayer extends ReplicationLayer {
        /** For the service loader. */
        public MultiPaxosLayer() {
            super(
                    "multi-paxos",
                    "replicated server: delivers a message once Multi-Paxos has committed it",
                    MultiPaxos::new);
        }
    }

    /** The {@code copies} layer, backed by {@link BaselineReplica}. */
    public static final class BaselineReplicationLayer extends ReplicationLayer {
        /** For the service loader. */
        public BaselineReplicationLayer() {
            super(
                    "copies",
                    "quorum replication without a consensus protocol: the baseline for raft and multi-paxos",
                    (node, nowNs) -> new BaselineReplica(node));
        }

        @Override
        LogMemory newLogMemory(final ClusterSettings settings) {
            return new LogMemory.RingLogMemory(settings.window());
        }

        @Override
        boolean isBuiltInConsensus() {
            return false;
        }
    }

    /** The {@code microraft} layer, backed by {@link MicroRaftReplica}. */
    public static final class MicroRaftLayer extends ReplicationLayer {
        /** For the service loader. */
        public MicroRaftLayer() {
            super(
                    "microraft",
                    "replicated server using the MicroRaft library, for comparison with raft",
                    MicroRaftReplica::new);
        }

        @Override
        LogMemory newLogMemory(final ClusterSettings settings) {
            return new LogMemory.CompactedLogMemory();
        }

        @Override
        Guarantees adaptGuarantees(final Guarantees underlying) {
            return underlying.with(Guarantee.ALLOCATES);
        }

        @Override
        boolean isBuiltInConsensus() {
            return false;
        }
    }
}
