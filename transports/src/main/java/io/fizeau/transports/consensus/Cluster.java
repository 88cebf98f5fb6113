package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.LayeredAcceptHandler;
import io.fizeau.core.layer.RejectionCounters;
import io.fizeau.core.layer.RejectionReporter;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.LinkClient;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The server side of a replication layer: the client connections and the cluster nodes, which run in this process or in
 * child processes. Node 0 always runs in this process. This class is used by the polling thread or by the transport's
 * internal threads; see {@link LocalClusterNodes}. Any thread may call {@link #onClientClosed} and {@link #close()}.
 */
final class Cluster implements ClusterFrontend {
    /** The tick interval, which drives the nodes' timers when there is no input. */
    private static final long TICK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** The tick interval if a dedicated thread drives the timers and must wake up for each tick. */
    private static final long THREAD_TICK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long PROCESS_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ReplicationLayer layer;
    private final Settings options;
    private final ClusterSettings settings;
    private final ReplicatedNode node;
    private final Node delegate;
    private final NodeContext context;
    private final ConnectionHandler handler;
    final boolean isThreaded; // whether the transport invokes callbacks on internal threads, which may block
    private final LocalClusterNodes localNodes;
    private final RejectionCounters rejectionCounters = new RejectionCounters();
    private final LogMemory logMemory;
    final Optional<ClusterTrace> trace;
    /** Distinguishes this cluster's logs from those of any other. */
    private final long clusterId = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

    private final RemoteLeader remoteLeader = new RemoteLeader();
    private final List<ClusterNodeProcess> processes = new ArrayList<>();
    private Path logDirectory = Path.of(""); // holds the logs of the child processes

    private final Long2ObjectHashMap<ClusterConnection> clients = new Long2ObjectHashMap<>();
    /** The clients whose handler returned RETRY for a committed message. */
    private final List<ClusterConnection> backPressuredClients = new ArrayList<>();
    /** Clients with commands that no leader has accepted yet, in FIFO order. */
    private final ArrayDeque<ClusterConnection> proposalQueue = new ArrayDeque<>();
    /** Closed clients whose handler has not been notified yet. */
    private final Queue<ClusterConnection> closedClients = new ConcurrentLinkedQueue<>();
    /** All clients, for the thread that closes the cluster. */
    private final Set<ClusterConnection> openClients = ConcurrentHashMap.newKeySet();

    /** The number of hosts other than this host and the client's host. */
    private int remoteHostCount;

    private long lastClientId;
    /** The local leader's ballot, {@code -2 - nodeId} for a remote leader, or -1. Used to detect a leader change. */
    private long lastLeaderKey = -1;

    private long lastForwardNs;
    private long lastTickNs;
    private volatile boolean isClosed;

    Cluster(final ReplicatedNode node, final ConnectionHandler handler) {
        this.layer = node.layer;
        this.options = node.settings;
        this.settings = node.clusterSettings;
        this.node = node;
        this.logMemory = layer.newLogMemory(settings);
        this.delegate = node.delegate;
        this.context = node.context;
        this.handler = handler;
        this.isThreaded = LocalClusterNodes.isThreaded(node.guarantees);
        this.localNodes = new LocalClusterNodes(settings, node.guarantees, delegate, context, this);
        this.trace = ReplicationLayer.isProcessPerNode(options) // a trace would miss the other processes
                ? Optional.empty()
                : ClusterTrace.open(layer.name(), settings, context);
    }

    /** Listens for clients at the address, and starts each node at an address derived from it. */
    Listener listen(final Address address) {
        try {
            final Listener listener = delegate.listen(address, new LayeredAcceptHandler(this::newClient));
            final Optional<LinkClient> currentLinkClient =
                    listener.address() instanceof HostPort ? LinkClient.current() : Optional.empty();
            remoteHostCount = currentLinkClient
                    .map(linkClient -> Math.max(0, linkClient.hosts().size() - 2))
                    .orElse(0);
            // Only the built-in protocols can run nodes in other processes.
            final List<List<String>> hosts = remoteHostCount > 0 && !layer.isBuiltInConsensus()
                    ? List.of()
                    : currentLinkClient
                            .map(linkClient -> linkClient.nodeAddresses(settings.nodeCount()))
                            .orElse(List.of());
            final List<Address> addresses = new ArrayList<>();
            for (int selfId = 0; selfId < settings.nodeCount(); selfId++) {
                final Address localAddress = hosts.isEmpty()
                        ? nodeAddress(listener.address(), selfId + 1)
                        : new HostPort(hosts.get(selfId).get(selfId), 0);
                final List<Address> peerAddresses = new ArrayList<>();
                for (int peerId = 0; peerId < selfId; peerId++) {
                    peerAddresses.add(
                            !hosts.isEmpty() && addresses.get(peerId) instanceof HostPort listenAddress
                                    ? new HostPort(hosts.get(selfId).get(peerId), listenAddress.port())
                                    : addresses.get(peerId));
                }
                addresses.add(startNode(selfId, localAddress, peerAddresses));
            }
            if (isThreaded) {
                localNodes.startThread(this::runTickLoop);
            }
            if (!processes.isEmpty()) {
                localNodes.startThread(this::restartProcesses);
            }
            return rejectionCounters.decorate(listener);
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private Address startNode(final int selfId, final Address localAddress, final List<Address> peerAddresses) {
        final boolean isFileBacked = options.get(ReplicationLayer.STORAGE) == LogStorageMode.FILE;
        final int hostIndex = layer.isBuiltInConsensus() ? selfId % (remoteHostCount + 1) : 0;
        if (selfId > 0 && (ReplicationLayer.isProcessPerNode(options) || hostIndex > 0)) {
            final Path logPath = isFileBacked ? logFile(selfId) : Path.of("");
            final ClusterNodeProcess process = ClusterNodeProcess.start(
                    context.spec(),
                    clusterId,
                    selfId,
                    logPath,
                    hostIndex == 0 ? ClusterNodeProcess.LOCAL_HOST : hostIndex + 1,
                    localAddress,
                    peerAddresses);
            processes.add(process);
            return process.address();
        }
        for (int peerId = 0; peerId < selfId; peerId++) {
            localNodes.setPeerAddress(selfId, peerId, peerAddresses.get(peerId));
        }
        final LogStorage storage = isFileBacked ? FileStorage.temporary(clusterId, selfId) : LogStorage.MEMORY;
        return localNodes.startNode(layer, selfId, storage, localAddress);
    }

    private Path logFile(final int selfId) {
        return logDirectory().resolve("node-" + selfId + ".log");
    }

    private Path logDirectory() {
        if (logDirectory.toString().isEmpty()) {
            try {
                logDirectory = Files.createTempDirectory("fizeau-logs-");
                FileStorage.fsyncParent(logDirectory);
            } catch (final IOException e) {
                throw TransportException.badRequest(
                        "cannot create the log directory of the cluster nodes: " + e.getMessage(), e);
            }
        }
        return logDirectory;
    }

    private static Address nodeAddress(final Address address, final int addressOffset) {
        if (address instanceof HostPort hostPort) {
            return new HostPort(hostPort.host(), 0);
        }
        if (address instanceof Channel channel) {
            return new Channel(channel.uri(), channel.streamId() + addressOffset);
        }
        return new LocalPath(address.text() + '.' + addressOffset);
    }

    /** Runs the tick loop for transports that are not polled. */
    private void runTickLoop() {
        while (!isClosed) {
            advance(true);
            LockSupport.parkNanos(THREAD_TICK_NS);
        }
    }

    /**
     * Restarts crashed nodes from their log files. A node without a log file has lost its votes and must not rejoin.
     */
    private void restartProcesses() {
        final List<ClusterNodeProcess> watchedProcesses = new ArrayList<>(processes);
        while (!localNodes.isClosing()) {
            for (final ClusterNodeProcess process : List.copyOf(watchedProcesses)) {
                if (process.hasExited() && !localNodes.isClosing()) {
                    try {
                        process.restart();
                    } catch (final TransportException e) {
                        watchedProcesses.remove(process);
                        onError(e);
                    }
                }
            }
            LockSupport.parkNanos(PROCESS_CHECK_INTERVAL_NS);
        }
    }

    /**
     * Runs one duty cycle of the cluster.
     *
     * @param hasInput whether there was input. Without input, the cycle runs only if the tick interval has elapsed or a
     *     client has closed.
     * @return the number of back-pressured messages that were redelivered.
     */
    int advance(final boolean hasInput) {
        final long nowNs = System.nanoTime();
        return hasInput || nowNs - lastTickNs >= TICK_NS || !closedClients.isEmpty() ? advance(nowNs) : 0;
    }

    private int advance(final long nowNs) {
        synchronized (localNodes) {
            if (isClosed) {
                return 0;
            }
            lastTickNs = nowNs;
            propose(nowNs);
            localNodes.advance(nowNs);
            int workCount = 0;
            for (int i = backPressuredClients.size() - 1; i >= 0; i--) {
                final ClusterConnection client = backPressuredClients.get(i);
                workCount += client.deliverCommitted();
                if (!client.hasUndelivered()) {
                    backPressuredClients.remove(i);
                }
            }
            for (ClusterConnection client = closedClients.poll(); client != null; client = closedClients.poll()) {
                client.notifyClosedIfDrained();
            }
            return workCount;
        }
    }

    /**
     * Proposes queued commands. Undelivered commands are proposed again after a leader change, and periodically if the
     * leader is remote.
     */
    private void propose(final long nowNs) {
        final int localLeaderId = localNodes.leaderId();
        final Replica nodeZero = localNodes.replica(0);
        remoteLeader.nodeId = localLeaderId < 0 && nodeZero != null ? nodeZero.leader() : -1;
        final Replica localLeader = localLeaderId < 0 ? null : localNodes.replica(localLeaderId);
        final long leaderKey = localLeader == null ? -2L - remoteLeader.nodeId : localLeader.leaderBallot();
        final boolean isForwardOverdue =
                remoteLeader.nodeId > 0 && nowNs - lastForwardNs > settings.electionTimeoutNs() / 4;
        if (leaderKey != -1 && (leaderKey != lastLeaderKey || isForwardOverdue)) {
            lastLeaderKey = leaderKey;
            lastForwardNs = nowNs;
            clients.values().forEach(ClusterConnection::reproposeUndelivered);
        }
        try {
            while (leaderKey != -1
                    && !localNodes.isPaused(localLeaderId)
                    && !proposalQueue.isEmpty()
                    && proposalQueue.getFirst().propose(localLeader == null ? remoteLeader : localLeader)) {
                proposalQueue.removeFirst();
            }
        } catch (final TransportException e) {
            localNodes.evict(localLeaderId, e);
        }
    }

    @Override
    public void onCommitted(final long clientId, final long sequence) {
        final ClusterConnection connection = clients.get(clientId);
        if (connection != null) {
            connection.onCommitted(sequence);
        }
    }

    @Override
    public void onSessionExpired(final long clientId) {
        final ClusterConnection connection = clients.remove(clientId);
        if (connection != null) {
            clients.put(++lastClientId, connection);
            if (trace.isPresent()) {
                trace.get().onSessionRenewed(clientId, lastClientId);
            }
            connection.renewSession(lastClientId);
        }
    }

    @Override
    public void onProgress() {
        advance(System.nanoTime());
    }

    @Override
    public void onSent(final int targetNodeId, final DirectBuffer message, final int length) {
        if (trace.isPresent()) {
            trace.get().onSent(targetNodeId, message, length);
        }
    }

    @Override
    public void onReceived(final int nodeId, final DirectBuffer message, final int offset, final int length) {
        if (trace.isPresent()) {
            trace.get().onReceived(nodeId, message, offset, length);
        }
    }

    /** Returns whether the cluster is closing, so that nothing more will be committed. */
    boolean isClosing() {
        return localNodes.isClosing();
    }

    /** Returns the monitor that guards the cluster's state. */
    Object lock() {
        return localNodes;
    }

    int poll(final int limit) {
        return node.poll(limit);
    }

    void onError(final Throwable error) {
        context.errors().onError(error);
    }

    /** See {@link LogMemory#reserve}. */
    void reserveLogs(final int commandBytes) {
        logMemory.reserve(commandBytes, settings.nodeCount() - processes.size());
    }

    void enqueueForProposal(final ClusterConnection client) {
        proposalQueue.add(client);
    }

    void enqueueForRedelivery(final ClusterConnection client) {
        backPressuredClients.add(client);
    }

    /** Queues a closed client for notification. Thread-safe. */
    void onClientClosed(final ClusterConnection client) {
        closedClients.add(client);
    }

    void remove(final ClusterConnection client, final long clientId) {
        clients.remove(clientId);
        openClients.remove(client);
    }

    /** Returns the nodes in this process. Visible for testing. */
    LocalClusterNodes localNodes() {
        return localNodes;
    }

    /** Returns the child processes. Visible for testing. */
    List<ClusterNodeProcess> processes() {
        return List.copyOf(processes);
    }

    /** Signals that the underlying transport node is about to close. Thread-safe. */
    void beginClose() {
        localNodes.beginClose();
    }

    /** Notifies all handlers and deletes the log files. Call it after the underlying transport node has closed. */
    void close() {
        synchronized (localNodes) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            openClients.forEach(ClusterConnection::notifyClosed);
        }
        logMemory.close();
        localNodes.close();
        trace.ifPresent(ClusterTrace::close);
        processes.forEach(ClusterNodeProcess::close);
        if (!logDirectory.toString().isEmpty()) {
            try {
                for (int selfId = 1; selfId < settings.nodeCount(); selfId++) {
                    FileStorage.delete(logFile(selfId), clusterId, selfId);
                }
                Files.deleteIfExists(logDirectory);
            } catch (final DirectoryNotEmptyException e) {
                // It holds files that this cluster did not create.
            } catch (final IOException e) {
                onError(e);
            }
        }
    }

    private ClusterConnection newClient() {
        synchronized (localNodes) {
            final ClusterConnection client = new ClusterConnection(
                    this,
                    ++lastClientId,
                    settings,
                    handler,
                    new RejectionReporter(layer.name(), context, rejectionCounters));
            clients.put(lastClientId, client);
            openClients.add(client);
            return client;
        }
    }

    /** A proxy that forwards commands to a leader in another process. */
    private final class RemoteLeader implements Replica {
        private int nodeId = -1;

        @Override
        public ProposalStatus propose(
                final long clientId,
                final long sequence,
                final DirectBuffer command,
                final int offset,
                final int length) {
            return localNodes.forward(nodeId, clientId, sequence, command, offset, length)
                    ? ProposalStatus.ACCEPTED
                    : ProposalStatus.BUSY;
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            throw new IllegalStateException("the leader runs in another process");
        }

        @Override
        public void onTick(final long timeNs) {
            // The remote node has its own clock.
        }

        @Override
        public long leaderBallot() {
            return -1;
        }
    }
}
