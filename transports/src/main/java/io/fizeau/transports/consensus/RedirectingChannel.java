package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClusterClient;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.cluster.ResponseHandler;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * The client side of a {@link ReplicaServer}. It stays connected to all nodes, sends commands to the presumed leader, and
 * follows its redirects. A crashed or partitioned leader sends none, so the channel also pings all nodes: twice per election
 * timeout, and every few milliseconds while it has no leader or the leader is silent. Not thread-safe.
 */
final class RedirectingChannel implements LeaderChannel {
    /** The ping interval during a search for the leader, which bounds the client's share of the unavailability. */
    private static final long SEARCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A connection over UDP does not notice a restart of its node, so it is reopened after this many silent timeouts. */
    private static final int MAX_SILENT_TIMEOUTS = 2;

    private final long clientId;
    private final IntSupplier pinnedNodeId;
    private final long electionTimeoutNs;
    private final boolean isReliable;
    private final ResponseHandler responseHandler;
    private final Node node;
    private final NodeConnections connections;
    private final List<NodeHandler> handlers;
    private final ClusterFrame frame = new ClusterFrame();

    private int leaderId = NO_LEADER;
    private long leaderBallot = -1;
    private long epoch;
    private long nowNs = System.nanoTime();
    private long lastPingNs = nowNs;
    private boolean isAwaitingResponse;
    private long awaitingSinceNs;
    private boolean isSessionExpired;

    /**
     * Starts connecting.
     *
     * @param pinnedNodeId returns the node that gets the commands instead of the leader, or {@link #NO_LEADER}.
     */
    RedirectingChannel(
            final ClusterContext context,
            final long clientId,
            final IntSupplier pinnedNodeId,
            final ResponseHandler responseHandler) {
        this.pinnedNodeId = pinnedNodeId;
        this.clientId = clientId;
        this.electionTimeoutNs = context.config().electionTimeoutNs();
        this.isReliable = context.transport().guarantees().has(Guarantee.RELIABLE);
        this.responseHandler = responseHandler;
        this.handlers = IntStream.range(0, context.config().nodeCount())
                .mapToObj(NodeHandler::new)
                .toList();
        this.node = context.transport().open(context.nodeContext());
        this.connections = new NodeConnections(node, context);
    }

    @Override
    public boolean send(final long sequence, final DirectBuffer command, final int offset, final int length) {
        final int pinnedId = pinnedNodeId.getAsInt();
        if (!isAwaitingResponse && pinnedId == NO_LEADER) {
            isAwaitingResponse = true;
            awaitingSinceNs = nowNs;
        }
        final int targetId = pinnedId == NO_LEADER ? leaderId : pinnedId;
        return targetId != NO_LEADER
                && frame.begin(ClusterFrame.COMMAND, clientId, sequence)
                        .withBody(command, offset, length)
                        .sendTo(connections.get(targetId));
    }

    @Override
    public int poll(final long timeNs) {
        nowNs = timeNs;
        connections.flush();
        final int workCount = node.poll(ClusterClient.WINDOW);
        if (isSessionExpired) {
            throw TransportException.badRequest(
                    "the session of client " + clientId + " has expired: use a higher client ID");
        }
        // No node can replace a leader that has been silent for less than the election timeout.
        final boolean isSearching =
                leaderId == NO_LEADER || (isAwaitingResponse && nowNs - awaitingSinceNs > electionTimeoutNs / 2);
        if (nowNs - lastPingNs >= (isSearching ? SEARCH_INTERVAL_NS : electionTimeoutNs / 2)) {
            lastPingNs = nowNs;
            for (int nodeId = 0; nodeId < handlers.size(); nodeId++) {
                handlers.get(nodeId).ping();
            }
        }
        return workCount;
    }

    @Override
    public int leaderId() {
        return leaderId;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public boolean isReliable() {
        return isReliable;
    }

    @Override
    public void close() {
        node.close();
    }

    private void onStatus(final int nodeId, final long reportedLeaderId, final long ballot) {
        if (ballot >= 0) {
            // A deposed leader that has not noticed yet reports an older ballot.
            if (ballot > leaderBallot || (ballot == leaderBallot && leaderId != nodeId)) {
                leaderBallot = ballot;
                follow(nodeId);
            }
        } else if (nodeId == leaderId) {
            final boolean isRedirect =
                    reportedLeaderId >= 0 && reportedLeaderId < handlers.size() && reportedLeaderId != nodeId;
            follow(isRedirect ? (int) reportedLeaderId : NO_LEADER);
        }
    }

    private void follow(final int nodeId) {
        leaderId = nodeId;
        epoch++;
    }

    /** The handler of the connections to one node. */
    private final class NodeHandler implements ConnectionHandler {
        private final int nodeId;
        private long lastHeardNs;

        NodeHandler(final int nodeId) {
            this.nodeId = nodeId;
        }

        void ping() {
            final Connection connection = connections.get(nodeId);
            if (connection != null
                    && nodeId != pinnedNodeId.getAsInt()
                    && connection.state() == ConnectionState.OPEN
                    && nowNs - lastHeardNs > MAX_SILENT_TIMEOUTS * electionTimeoutNs) {
                connection.close();
            }
            connections.reconnect(nodeId, this, nowNs);
            frame.begin(ClusterFrame.PING, 0, 0).sendTo(connections.get(nodeId));
        }

        @Override
        public void onOpen(final Connection connection) {
            lastHeardNs = nowNs;
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            lastHeardNs = nowNs;
            switch (ClusterFrame.type(buffer, offset, length)) {
                case ClusterFrame.RESPONSE -> {
                    isAwaitingResponse = false;
                    responseHandler.onResponse(
                            ClusterFrame.second(buffer, offset),
                            buffer,
                            offset + ClusterFrame.CLIENT_HEADER_BYTES,
                            length - ClusterFrame.CLIENT_HEADER_BYTES);
                }
                case ClusterFrame.STATUS ->
                    onStatus(nodeId, ClusterFrame.first(buffer, offset), ClusterFrame.second(buffer, offset));
                case ClusterFrame.SESSION_EXPIRED -> isSessionExpired = true;
                default -> {
                    // A node identifies itself on every new connection.
                }
            }
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            if (nodeId == leaderId) {
                follow(NO_LEADER);
            }
        }
    }
}
