package io.fizeau.transports.link;

/** The kinds of process that a run starts on other hosts. */
public enum LaunchRole {
    /** The server of a trial. Parameters: idle strategy, service time, CPU. */
    SERVER,
    /** Load-balanced servers. Parameters: message size in bytes, then the slowdown factor of each server. */
    SIMULATED_SERVERS,
    /**
     * A consensus node. Parameters: node ID, a UUID that identifies its log across restarts ({@code -} for an in-memory
     * log), its address, then the remaining arguments of {@code ClusterNodeProcess}.
     */
    CLUSTER_NODE
}
