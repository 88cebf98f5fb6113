package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/** The client-facing side of a cluster, in the process of node 0. */
interface ClusterFrontend {
    /** Called when a command is committed. */
    void onCommitted(long clientId, long sequence);

    /** Reports that the leader rejected a command because its session has expired. */
    default void onSessionExpired(final long clientId) {}

    /** Called after a message from another node, which may have created work. */
    void onProgress();

    /** Called when a node sends a message to another node. */
    default void onSent(final int targetNodeId, final DirectBuffer message, final int length) {}

    /** Called when a node receives a message from another node. */
    default void onReceived(final int nodeId, final DirectBuffer message, final int offset, final int length) {}
}
