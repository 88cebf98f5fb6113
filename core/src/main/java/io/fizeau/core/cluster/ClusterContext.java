package io.fizeau.core.cluster;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.NodeContext;
import java.util.List;

/**
 * A cluster as one of its processes sees it. The processes are the nodes, with IDs from 0, and the client. Immutable.
 *
 * @param transport the stack below the protocol.
 * @param selfId the ID of this node, or the node count for the client.
 * @param addresses for each node and then for the client, the IP address at which this process reaches it, with the first of
 *     its ports. The element at {@code selfId} is the address to bind. The client's port is 0. Over an emulated link, each
 *     process uses different addresses for the same peer, so a protocol must not send addresses to other processes.
 * @param idleMode the idle strategy of every polling thread.
 * @param nodeContext the thread factory and the error handler.
 */
public record ClusterContext(
        ClusterConfig config,
        ConfiguredTransport transport,
        int selfId,
        List<HostPort> addresses,
        IdleMode idleMode,
        NodeContext nodeContext) {
    /** Copies the list. */
    public ClusterContext {
        addresses = List.copyOf(addresses);
    }
}
