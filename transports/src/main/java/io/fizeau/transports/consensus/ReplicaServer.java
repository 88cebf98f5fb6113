package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.ClusterServer;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of a cluster node: it connects a {@link Replica} to the other nodes and to clients. All nodes are equal. A
 * node that is not the leader redirects each command. Confined to one thread.
 */
final class ReplicaServer implements ClusterServer, ClusterNodeOutput {
    /** Exceeds a client's window, so that one fsync covers all commands that have arrived (group commit). */
    private static final int POLL_LIMIT = 256;

    private final int selfId;
    private final int nodeCount;
    private final boolean isRestart;
    private final LogStorage storage;
    private final Replica replica;
    private final Node node;
    private final NodeConnections peers;
    private final ConnectionHandler handler = new FrameHandler();
    private final ClusterFrame frame = new ClusterFrame();
    /** The connection of each client's last command. */
    private final Long2ObjectHashMap<Connection> clients = new Long2ObjectHashMap<>();

    private final List<Connection> clientConnections = new ArrayList<>();
    private @Nullable RuntimeException failure;

    /** Listens at the node's address. Takes ownership of the storage. */
    ReplicaServer(
            final ClusterContext context,
            final LogStorage storage,
            final boolean isRestart,
            final Function<ClusterNodeOutput, Replica> replicaFactory) {
        this.selfId = context.selfId();
        this.nodeCount = context.config().nodeCount();
        this.isRestart = isRestart;
        this.storage = storage;
        this.node = context.transport().open(context.nodeContext());
        this.peers = new NodeConnections(node, context);
        try {
            node.listen(context.addresses().get(selfId), handler);
            this.replica = replicaFactory.apply(this);
        } catch (final RuntimeException e) {
            CloseHelper.quietCloseAll(node, storage);
            throw e;
        }
    }

    @Override
    public int poll() {
        final int workCount = node.poll(POLL_LIMIT);
        if (failure != null) {
            throw failure;
        }
        final long nowNs = System.nanoTime();
        for (int peerId = 0; peerId < nodeCount; peerId++) {
            // A restarted node connects to all peers, because they may not notice for seconds that their connections
            // are dead.
            if (peerId < selfId || (peerId > selfId && isRestart)) {
                peers.reconnect(peerId, handler, nowNs);
            }
        }
        replica.onTick(nowNs);
        flush();
        return workCount;
    }

    @Override
    public boolean send(final int nodeId, final DirectBuffer message, final int length) {
        return frame.fromPeer(selfId).withBody(message, 0, length).sendTo(peers.get(nodeId));
    }

    @Override
    public void flush() {
        peers.flush();
        for (int i = 0; i < clientConnections.size(); i++) {
            NodeConnections.flush(clientConnections.get(i));
        }
    }

    /** Sends a response. If it is dropped on back pressure, the client's retry gets it from the session. */
    @Override
    public void sendResponse(final long clientId, final long sequence, final DirectBuffer response, final int length) {
        frame.begin(ClusterFrame.RESPONSE, clientId, sequence)
                .withBody(response, 0, length)
                .sendTo(clients.get(clientId));
    }

    @Override
    public void onSessionExpired(final long clientId) {
        frame.begin(ClusterFrame.SESSION_EXPIRED, clientId, 0).sendTo(clients.get(clientId));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(node, storage);
    }

    private void onPeerFrame(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        final int senderId = ClusterFrame.senderId(buffer, offset);
        if (senderId < 0 || senderId >= nodeCount) {
            return;
        }
        if (connection.attachment() == null) {
            connection.attach(senderId);
            peers.adopt(senderId, connection);
        }
        if (length > ClusterFrame.PEER_HEADER_BYTES) {
            replica.onMessage(buffer, offset + ClusterFrame.PEER_HEADER_BYTES, length - ClusterFrame.PEER_HEADER_BYTES);
        }
    }

    private void onCommand(final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        final long clientId = ClusterFrame.first(buffer, offset);
        registerClient(connection);
        clients.put(clientId, connection);
        final ProposalStatus status = replica.propose(
                clientId,
                ClusterFrame.second(buffer, offset),
                buffer,
                offset + ClusterFrame.CLIENT_HEADER_BYTES,
                length - ClusterFrame.CLIENT_HEADER_BYTES);
        // After any other rejection, the client retries or times out.
        if (status == ProposalStatus.NOT_LEADER) {
            sendStatus(connection);
        } else if (status == ProposalStatus.SESSION_EXPIRED) {
            onSessionExpired(clientId);
        }
    }

    private void sendStatus(final Connection connection) {
        registerClient(connection);
        frame.begin(ClusterFrame.STATUS, replica.leader(), replica.leaderBallot())
                .sendTo(connection);
    }

    private void registerClient(final Connection connection) {
        if (!clientConnections.contains(connection)) {
            clientConnections.add(connection);
        }
    }

    /** The handler of all connections. The first frame shows whether the other side is a node or a client. */
    private final class FrameHandler implements ConnectionHandler {
        @Override
        public void onOpen(final Connection connection) {
            frame.fromPeer(selfId).sendTo(connection);
            NodeConnections.flush(connection);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            try {
                switch (failure == null ? ClusterFrame.type(buffer, offset, length) : 0) {
                    case ClusterFrame.PEER -> onPeerFrame(connection, buffer, offset, length);
                    case ClusterFrame.COMMAND -> onCommand(connection, buffer, offset, length);
                    case ClusterFrame.PING -> sendStatus(connection);
                    default -> {
                        // A malformed frame, or the node is about to stop.
                    }
                }
            } catch (final RuntimeException e) {
                failure = e; // the transport would close only this connection, but the replica's state is now undefined
            }
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            clientConnections.remove(connection);
            clients.values().removeIf(connection::equals);
        }
    }
}
