package io.fizeau.transports.consensus;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Node;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One connection to each cluster node, reopened when it closes. Confined to the polling thread. */
final class NodeConnections {
    private static final long RECONNECT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Node node;
    private final List<HostPort> addresses;
    private final @Nullable Connection[] connections;
    private final long[] lastConnectNs;

    NodeConnections(final Node node, final ClusterContext context) {
        this.node = node;
        this.addresses = context.addresses();
        this.connections = new Connection[context.config().nodeCount()];
        this.lastConnectNs = new long[connections.length];
        Arrays.fill(lastConnectNs, System.nanoTime() - RECONNECT_INTERVAL_NS);
    }

    /** Returns the connection to a node in any state, or null if there was none yet. */
    @Nullable
    Connection get(final int nodeId) {
        return connections[nodeId];
    }

    /** Uses a connection that the node has opened. */
    void adopt(final int nodeId, final Connection connection) {
        connections[nodeId] = connection;
    }

    /** Connects to a node unless there is a connection or the last attempt was too recent. */
    void reconnect(final int nodeId, final ConnectionHandler handler, final long nowNs) {
        final Connection connection = connections[nodeId];
        if ((connection == null || connection.state() == ConnectionState.CLOSED)
                && nowNs - lastConnectNs[nodeId] >= RECONNECT_INTERVAL_NS) {
            lastConnectNs[nodeId] = nowNs;
            connections[nodeId] = node.connect(addresses.get(nodeId), handler);
        }
    }

    /** Writes the batched messages of all connections. */
    void flush() {
        for (final Connection connection : connections) {
            flush(connection);
        }
    }

    @SuppressWarnings("CheckReturnValue") // the next duty cycle flushes again
    static void flush(final @Nullable Connection connection) {
        if (connection != null && connection.state() == ConnectionState.OPEN) {
            connection.flush();
        }
    }
}
