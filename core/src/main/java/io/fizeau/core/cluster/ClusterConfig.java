package io.fizeau.core.cluster;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.time.Duration;
import java.util.List;

/**
 * The settings that all nodes of a cluster, and all compared protocols, share. Immutable.
 *
 * @param nodeCount the number of nodes, 1 to {@value #MAX_NODES}.
 * @param electionTimeout the minimum time without a message from the leader after which a follower starts an election.
 * @param fsync what a node does before it acknowledges a write to its log.
 * @param leaderId the node that should win every election, or {@link LeaderChannel#NO_LEADER} if any may. A protocol that cannot
 *     appoint a leader ignores it.
 */
public record ClusterConfig(int nodeCount, Duration electionTimeout, FsyncPolicy fsync, int leaderId) {
    /** The maximum number of nodes. */
    public static final int MAX_NODES = 9;

    /** The argument of {@link #parse} that appoints no leader. */
    public static final String ANY_LEADER = "any";

    private static final Option<Integer> LEADER = Option.integer("leader", 0, 0, MAX_NODES - 1, "the ID of the leader");
    private static final Option<Integer> NODES = Option.integer("nodes", 1, 1, MAX_NODES, "the number of nodes");
    private static final Option<Duration> ELECTION_TIMEOUT = Option.duration(
            "electionTimeout",
            Duration.ofSeconds(1),
            Duration.ofMillis(20),
            Duration.ofSeconds(10),
            "election timeout");

    /** Validates the node count, and that an election, which needs two fsyncs, can complete. */
    public ClusterConfig {
        TransportException.requireInRange("nodes", nodeCount, 1, MAX_NODES);
        if (leaderId != LeaderChannel.NO_LEADER) {
            TransportException.requireInRange(LEADER.name(), leaderId, 0, nodeCount - 1);
        }
        if (fsync.injectedDelay().multipliedBy(4).compareTo(electionTimeout) > 0) {
            throw TransportException.badRequest(
                    "an fsync of " + fsync.injectedDelay().toMillis()
                            + " ms exceeds a quarter of the election timeout: raise -p electionTimeout");
        }
    }

    /**
     * Parses values such as {@code 3}, {@code 200ms}, {@code on} and {@code 0}.
     *
     * @throws TransportException if a value is malformed or out of range.
     */
    public static ClusterConfig parse(
            final String nodes, final String electionTimeout, final String fsync, final String leader) {
        return new ClusterConfig(
                NODES.parse(nodes),
                ELECTION_TIMEOUT.parse(electionTimeout),
                FsyncPolicy.parse(fsync),
                leader.equals(ANY_LEADER) ? LeaderChannel.NO_LEADER : LEADER.parse(leader));
    }

    /** Returns the four arguments from which {@link #parse} creates an equal configuration. */
    public List<String> arguments() {
        return List.of(
                Integer.toString(nodeCount),
                electionTimeout.toNanos() / 1_000 + "us",
                fsync.text(),
                leaderId == LeaderChannel.NO_LEADER ? ANY_LEADER : Integer.toString(leaderId));
    }

    /** Returns the election timeout in nanoseconds. */
    public long electionTimeoutNs() {
        return electionTimeout.toNanos();
    }

    /** Returns the size of a majority quorum. */
    public int majority() {
        return nodeCount / 2 + 1;
    }
}
