package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A transport node whose listeners are replicated clusters. Its outbound connections are those of the underlying
 * transport, with a lower maximum message length.
 */
final class ReplicatedNode implements Node {
    final ReplicationLayer layer;
    final Settings settings;
    final ClusterSettings clusterSettings;
    final Guarantees guarantees;
    final Node delegate;
    final NodeContext context;
    private final List<Cluster> clusters = new CopyOnWriteArrayList<>();
    private @Nullable LocalClusterNodes joinedNodes;
    private volatile boolean isClosed;

    ReplicatedNode(
            final ReplicationLayer layer,
            final Settings settings,
            final ClusterSettings clusterSettings,
            final Guarantees guarantees,
            final Node delegate,
            final NodeContext context) {
        this.layer = layer;
        this.settings = settings;
        this.clusterSettings = clusterSettings;
        this.guarantees = guarantees;
        this.delegate = delegate;
        this.context = context;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final Cluster cluster = new Cluster(this, handler);
        final Listener listener = cluster.listen(address);
        clusters.add(cluster);
        return listener;
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final int maxMessageBytes = clusterSettings.maxCommandBytes();
        final LayeredConnection connection = new LayeredConnection(handler) {
            @Override
            public int maxMessageBytes() {
                return maxMessageBytes;
            }
        };
        connection.bind(delegate.connect(address, connection));
        return connection;
    }

    /**
     * Runs one node of a cluster whose clients connect to another process.
     *
     * @param storage the log of the cluster node; closed when this transport node closes.
     * @param localAddress the address to listen on.
     * @param peerAddresses the addresses of the cluster nodes with lower IDs.
     * @return the bound listen address.
     */
    Address join(
            final int nodeId, final LogStorage storage, final Address localAddress, final List<Address> peerAddresses) {
        final LocalClusterNodes localNodes =
                new LocalClusterNodes(clusterSettings, guarantees, delegate, context, null);
        for (int peerId = 0; peerId < nodeId; peerId++) {
            localNodes.setPeerAddress(nodeId, peerId, peerAddresses.get(peerId));
        }
        joinedNodes = localNodes;
        return localNodes.startNode(layer, nodeId, storage, localAddress);
    }

    @Override
    public int poll(final int limit) {
        int workCount = delegate.poll(limit);
        if (joinedNodes != null) {
            joinedNodes.advance(System.nanoTime());
        }
        for (int i = 0; i < clusters.size() && !isClosed; i++) {
            workCount += clusters.get(i).advance(workCount > 0);
        }
        return workCount;
    }

    /** Returns the listening clusters. Visible for testing. */
    List<Cluster> clusters() {
        return clusters;
    }

    @Override
    public void close() {
        isClosed = true;
        clusters.forEach(Cluster::beginClose);
        delegate.close();
        clusters.forEach(Cluster::close);
        if (joinedNodes != null) {
            joinedNodes.close();
        }
    }
}
