package io.fizeau.transports.datagram.trace;

/**
 * Identifies the connection and side of a trace.
 *
 * @param connectionId the connection ID, equal on both sides.
 * @param role the side.
 * @param pid the process ID.
 * @param transportName the transport's name, without options.
 * @param nodeName the node's name.
 * @param clockId the clock ID; traces with the same non-empty ID have comparable timestamps. It is the kernel's boot ID,
 *     because all processes share the origin of {@link System#nanoTime()} within a boot. Empty if unavailable.
 */
public record TraceHeader(
        long connectionId, TraceRole role, long pid, String transportName, String nodeName, String clockId) {
    /**
     * The suffix of the transport name in a cluster trace, where the segments of a message represent its replicas, one
     * per node.
     */
    public static final String CLUSTER_SUFFIX = " cluster";

    /** The number of sequence numbers reserved per message in a cluster trace; each node uses one. */
    public static final int MAX_REPLICAS = 16;

    /** Returns whether the sender is a cluster's leader and the receivers are its followers. */
    public boolean isCluster() {
        return transportName.endsWith(CLUSTER_SUFFIX);
    }
}
