package io.fizeau.transports.link;

/** The kinds of process that a run starts on other hosts. */
public enum LaunchRole {
    /** The server of a trial. Parameters: idle strategy, service time, CPU. */
    SERVER,
    /** Load-balanced servers. Parameters: message size in bytes, then the slowdown factor of each server. */
    SIMULATED_SERVERS,
    /**
     * A cluster node. Parameters: the cluster's UUID, the node ID, its port or 0, the node count, the election timeout, the
     * fsync policy and the idle strategy.
     */
    CLUSTER_NODE,
    /** The script of a fault of a cluster node. Parameters: the cluster's UUID, the node ID, the action, and its milliseconds. */
    NODE_FAULT;

    /** Returns the index of a cluster node's host. Nodes are placed round-robin on the hosts after the client's. */
    public static int hostOfNode(final int nodeId, final int hostCount) {
        return 1 + nodeId % (hostCount - 1);
    }
}
