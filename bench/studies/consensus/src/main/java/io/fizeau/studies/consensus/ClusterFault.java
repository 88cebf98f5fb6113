package io.fizeau.studies.consensus;

import io.fizeau.core.error.TransportException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault that is injected from outside the nodes' processes. "The follower" is the node after the leader. A partition drops
 * packets between nodes; the client still reaches all of them.
 */
public enum ClusterFault {
    /** {@code kill -9} of the leader, which restarts from its log when the fault ends. */
    LEADER_KILLED,
    /** SIGSTOP of the leader. */
    LEADER_PAUSED,
    /** {@code kill -9} of the follower. */
    FOLLOWER_KILLED,
    /** {@code kill -9} of a majority of the nodes, without the leader. */
    MAJORITY_KILLED,
    /** Every node's writes to its log fail. */
    DISKS_FULL,
    /** A full partition: the leader exchanges no packets with the other nodes. */
    LEADER_ISOLATED,
    /** A one-way partition: the leader can send, but receives nothing from the other nodes. */
    LEADER_INBOUND_CUT,
    /** A one-way partition: the follower can send, but receives nothing from the other nodes. */
    FOLLOWER_INBOUND_CUT,
    /** A partial partition: the leader and the follower exchange no packets, but both reach the other nodes. */
    PARTIAL_PARTITION;

    /**
     * Returns the fault with a label such as {@code leader-killed}.
     *
     * @throws TransportException if there is none.
     */
    public static ClusterFault parse(final String label) {
        return Stream.of(values())
                .filter(fault -> fault.label().equals(label))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("fault=" + label + " must be one of "
                        + Stream.of(values()).map(ClusterFault::label).collect(Collectors.joining(", "))));
    }

    /** Returns the value of the parameter {@code fault}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the fault needs the emulated link. */
    public boolean isPartition() {
        return action().isEmpty();
    }

    /** Returns what happens to the affected processes; empty for a partition. */
    Optional<NodeAction> action() {
        return switch (this) {
            case LEADER_KILLED, FOLLOWER_KILLED, MAJORITY_KILLED -> Optional.of(NodeAction.KILL);
            case LEADER_PAUSED -> Optional.of(NodeAction.PAUSE);
            case DISKS_FULL -> Optional.of(NodeAction.FILL_DISK);
            default -> Optional.empty();
        };
    }

    /** Returns whether the action hits a node. A rank is a node's distance after the leader, whose rank is 0. */
    boolean hits(final int rank, final int majority) {
        return switch (this) {
            case LEADER_KILLED, LEADER_PAUSED -> rank == 0;
            case FOLLOWER_KILLED -> rank == 1;
            case MAJORITY_KILLED -> rank >= 1 && rank <= majority;
            case DISKS_FULL -> true;
            default -> false;
        };
    }

    /** Returns whether the partition drops the packets from one node to another, given their ranks. */
    boolean drops(final int senderRank, final int receiverRank) {
        return switch (this) {
            case LEADER_ISOLATED -> senderRank == 0 || receiverRank == 0;
            case LEADER_INBOUND_CUT -> receiverRank == 0;
            case FOLLOWER_INBOUND_CUT -> receiverRank == 1;
            case PARTIAL_PARTITION -> senderRank + receiverRank == 1;
            default -> false;
        };
    }
}
