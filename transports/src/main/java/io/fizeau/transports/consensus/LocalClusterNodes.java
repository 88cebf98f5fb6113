package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.ThreadRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * The cluster nodes that run in this process, and their connections, one per pair of nodes. Other nodes may run in
 * other processes.
 *
 * <p>If the transport has a thread per connection, those threads call the nodes while holding this object's monitor,
 * and never block in a send. Otherwise the polling thread does all the work.
 */
final class LocalClusterNodes implements AutoCloseable {
    private static final long RECONNECT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int HANDSHAKE_BYTES = Long.BYTES;
    private static final int RESPONSE_BYTES = 2 * Long.BYTES;
    private static final int POLL_LIMIT = 64;
    /** Replaces the sequence in the leader's response if the session has expired. */
    private static final long SESSION_EXPIRED = -1;

    private final ClusterSettings settings;
    private final Node delegate;
    private final NodeContext context;
    private final ClusterFrontend frontend;
    private final boolean isThreaded;
    private final @Nullable Replica[] replicas;
    private final @Nullable LogStorage[] storages;
    /** For each node, the addresses of the nodes with lower IDs. */
    private final @Nullable Address[][] peerAddresses;

    private final @Nullable Connection[][] connections;
    /** Whether the accepting node has confirmed the connecting node's ID. */
    private final boolean[][] isHandshakeComplete;

    private final long[][] lastConnectNs;
    private final List<Connection> pendingFlush = new ArrayList<>();
    private final Map<Connection, AsyncSender> senders = new ConcurrentHashMap<>();
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final ConsensusPacket forwardPacket;
    private @Nullable NodeFault fault;
    private long nowNs;
    private boolean hasStartedElection;
    private volatile boolean isClosing;

    /**
     * Creates an instance without nodes.
     *
     * @param guarantees the guarantees of the underlying transport.
     * @param frontend the frontend, or null if clients connect to another process.
     */
    LocalClusterNodes(
            final ClusterSettings settings,
            final Guarantees guarantees,
            final Node delegate,
            final NodeContext context,
            final @Nullable ClusterFrontend frontend) {
        final int nodeCount = settings.nodeCount();
        this.settings = settings;
        this.delegate = delegate;
        this.context = context;
        this.frontend = frontend == null ? new RemoteFrontend() : frontend;
        this.isThreaded = isThreaded(guarantees);
        this.replicas = new Replica[nodeCount];
        this.storages = new LogStorage[nodeCount];
        this.peerAddresses = new Address[nodeCount][nodeCount];
        this.connections = new Connection[nodeCount][nodeCount];
        this.isHandshakeComplete = new boolean[nodeCount][nodeCount];
        this.lastConnectNs = new long[nodeCount][nodeCount];
        this.forwardPacket = new ConsensusPacket(settings.maxMessageBytes());
        this.nowNs = System.nanoTime();
    }

    /** Returns whether the transport needs a blocking thread per connection. */
    static boolean isThreaded(final Guarantees guarantees) {
        return guarantees.has(Guarantee.POLLED_PER_CONNECTION) || guarantees.has(Guarantee.BLOCKING_SEND);
    }

    /** Starts a node and returns its listen address. */
    synchronized Address startNode(
            final ReplicationLayer layer, final int selfId, final LogStorage storage, final Address localAddress) {
        storages[selfId] = storage;
        replicas[selfId] = layer.open(
                new ClusterNode(settings, selfId, storage, this::execute, new PeerOutput(selfId), System.nanoTime()),
                nowNs);
        return delegate.listen(localAddress, new PeerHandler(selfId, -1)).address();
    }

    /**
     * Executes a command as the state machine of a node. It only reports the commit, so the first node that applies a
     * command triggers the command's delivery.
     */
    private int execute(
            final long clientId,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length,
            final MutableDirectBuffer response) {
        if (fault != null) {
            fault.onCommitted();
        }
        frontend.onCommitted(clientId, sequence);
        return 0;
    }

    private void onResponse(final long clientId, final long sequence) {
        if (sequence == SESSION_EXPIRED) {
            frontend.onSessionExpired(clientId);
        } else {
            frontend.onCommitted(clientId, sequence);
        }
    }

    /** Sets the address at which a node reaches a node with a lower ID. */
    synchronized void setPeerAddress(final int selfId, final int peerId, final Address address) {
        peerAddresses[selfId][peerId] = address;
    }

    /** Runs one duty cycle of all local nodes. */
    synchronized void advance(final long timeNs) {
        nowNs = timeNs;
        fault = NodeFault.current(nowNs);
        if (fault != null) {
            fault.observe(replicas, leaderId(), nowNs);
        }
        for (int selfId = 0; selfId < replicas.length; selfId++) {
            final Replica replica = replicas[selfId];
            if (replica != null) {
                connect(selfId);
                if (!isPaused(selfId)) {
                    try {
                        replica.onTick(nowNs);
                    } catch (final TransportException e) {
                        evict(selfId, e);
                    }
                }
            }
        }
        for (int i = pendingFlush.size() - 1; i >= 0; i--) {
            if (pendingFlush.get(i).flush() != SendStatus.BACK_PRESSURED) {
                pendingFlush.remove(i);
            }
        }
    }

    /**
     * Removes a node that cannot write its log, for example on a full disk, and so cannot persist votes. The other
     * nodes continue.
     */
    void evict(final int selfId, final TransportException reason) {
        replicas[selfId] = null;
        context.errors()
                .onError(new TransportException(
                        RecoveryAction.CONTINUE,
                        "node " + selfId + " has left its cluster: " + reason.getMessage(),
                        reason));
    }

    /** Connects a node to the nodes with lower IDs. */
    private void connect(final int selfId) {
        for (int peerId = 0; peerId < selfId; peerId++) {
            final Connection nodeConnection = connections[selfId][peerId];
            final boolean isClosed = nodeConnection == null || nodeConnection.state() == ConnectionState.CLOSED;
            if ((isClosed || !isHandshakeComplete[selfId][peerId])
                    && nowNs - lastConnectNs[selfId][peerId] > RECONNECT_INTERVAL_NS) {
                lastConnectNs[selfId][peerId] = nowNs;
                if (isClosed) {
                    isHandshakeComplete[selfId][peerId] = false;
                    open(selfId, peerId);
                } else {
                    sendHandshake(selfId, nodeConnection); // the previous handshake may have been lost
                }
            }
        }
        final Replica nodeZero = replicas[0];
        if (selfId == 0 && nodeZero != null && !hasStartedElection && areAllPeersConnected()) {
            hasStartedElection = true;
            nodeZero.startElectionNow();
        }
    }

    private boolean areAllPeersConnected() {
        for (int peerId = 1; peerId < connections.length; peerId++) {
            if (connections[0][peerId] == null) {
                return false;
            }
        }
        return true;
    }

    private void open(final int selfId, final int peerId) {
        final Address address = peerAddresses[selfId][peerId];
        if (address == null) {
            return; // the peer has not started yet
        }
        try {
            final Connection nodeConnection = delegate.connect(address, new PeerHandler(selfId, peerId));
            registerConnection(selfId, peerId, nodeConnection);
            if (isThreaded && nodeConnection.threadingMode() == ThreadingMode.CALLER) {
                startThread(() -> {
                    while (nodeConnection.state() != ConnectionState.CLOSED) {
                        nodeConnection.poll(POLL_LIMIT);
                    }
                });
            }
        } catch (final TransportException e) {
            if (!isClosing) {
                throw e;
            }
        }
    }

    private void registerConnection(final int selfId, final int peerId, final Connection nodeConnection) {
        final Connection previousConnection = connections[selfId][peerId];
        connections[selfId][peerId] = nodeConnection;
        if (previousConnection != null && previousConnection != nodeConnection) {
            senders.remove(previousConnection);
        }
        if (isThreaded && !senders.containsKey(nodeConnection)) {
            final AsyncSender sender = new AsyncSender(nodeConnection);
            senders.put(nodeConnection, sender);
            startThread(sender);
        }
    }

    /** Runs a task on a new thread, which is interrupted when the cluster closes. */
    void startThread(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("consensus")).newThread(task);
        threads.add(thread);
        thread.start();
    }

    private void sendHandshake(final int selfId, final Connection nodeConnection) {
        final UnsafeBuffer handshake = new UnsafeBuffer(new byte[HANDSHAKE_BYTES]);
        handshake.putLong(0, selfId);
        final SendStatus status = send(nodeConnection, handshake, HANDSHAKE_BYTES);
        assert status != SendStatus.TOO_LONG;
    }

    private SendStatus send(final Connection nodeConnection, final DirectBuffer message, final int length) {
        if (isThreaded) {
            final AsyncSender sender = senders.get(nodeConnection);
            return sender != null && sender.offer(message, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
        }
        final SendStatus status = nodeConnection.send(message, 0, length);
        if (status == SendStatus.ACCEPTED && !pendingFlush.contains(nodeConnection)) {
            pendingFlush.add(nodeConnection);
        }
        return status;
    }

    /**
     * Returns the ID of the local leader with the highest ballot, or -1. There may be several, because a partitioned
     * leader may not know that it was replaced.
     */
    int leaderId() {
        int leaderId = -1;
        long ballot = -1;
        for (int selfId = 0; selfId < replicas.length; selfId++) {
            final Replica replica = replicas[selfId];
            if (replica != null && replica.leaderBallot() > ballot) {
                leaderId = selfId;
                ballot = replica.leaderBallot();
            }
        }
        return leaderId;
    }

    /** Returns a node's replica, or null if it is not local. */
    @Nullable
    Replica replica(final int selfId) {
        return replicas[selfId];
    }

    /** Returns the storage of a local node. Visible for testing. */
    @Nullable
    LogStorage storage(final int selfId) {
        return storages[selfId];
    }

    /** Returns whether an injected fault pauses the node. */
    boolean isPaused(final int nodeId) {
        return fault != null && fault.isPaused(nodeId, nowNs);
    }

    /**
     * Forwards a command from node 0 to a remote leader and returns whether it was sent. The command may still be lost.
     */
    boolean forward(
            final int leaderId,
            final long clientId,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length) {
        final Connection nodeConnection = connections[0][leaderId];
        if (nodeConnection == null) {
            return false;
        }
        forwardPacket
                .begin(ConsensusPacket.FORWARD, 0, 0, settings.clusterTag(), 0)
                .withFields(clientId, sequence, 0, 0);
        forwardPacket.add(command, offset, length);
        forwardPacket.writeChecksum();
        return send(nodeConnection, forwardPacket.buffer, forwardPacket.length) == SendStatus.ACCEPTED;
    }

    /** Signals that the underlying transport node is about to close. Thread-safe. */
    void beginClose() {
        isClosing = true;
        if (isThreaded) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    /** Returns whether the underlying transport node is closing or closed. */
    boolean isClosing() {
        return isClosing;
    }

    /**
     * Joins all other threads and closes the logs. Call this method without holding this object's monitor, after the
     * underlying transport node has closed.
     */
    @Override
    public void close() {
        beginClose();
        threads.forEach(Thread::interrupt);
        for (final Thread thread : threads) {
            try {
                if (thread != Thread.currentThread()) {
                    thread.join();
                }
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        synchronized (this) {
            for (final LogStorage storage : storages) {
                if (storage != null) {
                    storage.close();
                }
            }
        }
    }

    /**
     * Handles a connection between two nodes. The connecting node repeats its handshake until the accepting node
     * responds with its own.
     */
    private final class PeerHandler implements ConnectionHandler {
        private final int selfId;
        private final int peerId;

        PeerHandler(final int selfId, final int peerId) {
            this.selfId = selfId;
            this.peerId = peerId;
        }

        @Override
        public void onOpen(final Connection connection) {
            synchronized (LocalClusterNodes.this) {
                if (peerId >= 0) {
                    registerConnection(selfId, peerId, connection);
                    sendHandshake(selfId, connection);
                }
            }
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            synchronized (LocalClusterNodes.this) {
                if (isClosing) {
                    return Delivery.CONSUMED;
                }
                if (length == HANDSHAKE_BYTES) {
                    onHandshake(connection, buffer.getLong(offset));
                } else if (length == RESPONSE_BYTES) {
                    onResponse(buffer.getLong(offset), buffer.getLong(offset + Long.BYTES));
                } else if (isPaused(selfId)) {
                    return Delivery.RETRY;
                } else {
                    frontend.onReceived(selfId, buffer, offset, length);
                    receive(buffer, offset, length);
                }
            }
            if (isThreaded) {
                frontend.onProgress();
            }
            return Delivery.CONSUMED;
        }

        private void receive(final DirectBuffer buffer, final int offset, final int length) {
            final Replica replica = replicas[selfId];
            if (replica != null) {
                try {
                    replica.onMessage(buffer, offset, length);
                } catch (final TransportException e) {
                    evict(selfId, e);
                }
            }
        }

        private void onHandshake(final Connection connection, final long senderId) {
            if (peerId >= 0) {
                isHandshakeComplete[selfId][peerId] = true;
            } else if (senderId > selfId && senderId < connections.length) {
                registerConnection(selfId, (int) senderId, connection);
                sendHandshake(selfId, connection);
            }
        }
    }

    /** Sends one node's output over its connections. */
    private final class PeerOutput implements ClusterNodeOutput {
        private final int selfId;

        PeerOutput(final int selfId) {
            this.selfId = selfId;
        }

        @Override
        public boolean send(final int nodeId, final DirectBuffer message, final int length) {
            final @Nullable Connection nodeConnection = connections[selfId][nodeId];
            if (nodeConnection == null) {
                return false; // not connected yet
            }
            if (fault != null && fault.isPartitioned(selfId, nodeId)) {
                return true;
            }
            frontend.onSent(nodeId, message, length);
            final SendStatus status = LocalClusterNodes.this.send(nodeConnection, message, length);
            return status != SendStatus.BACK_PRESSURED && status != SendStatus.NOT_CONNECTED;
        }

        @Override
        public void sendResponse(
                final long clientId, final long sequence, final DirectBuffer response, final int length) {
            respond(clientId, sequence);
        }

        @Override
        public void onSessionExpired(final long clientId) {
            respond(clientId, SESSION_EXPIRED);
        }

        private void respond(final long clientId, final long sequence) {
            if (frontend instanceof RemoteFrontend remoteFrontend) {
                remoteFrontend.sendResponse(selfId, clientId, sequence);
            } else {
                // A command that arrived inside a snapshot was never executed in this process.
                onResponse(clientId, sequence);
            }
        }
    }

    /** The frontend of a process without node 0. The leader sends commit notifications to node 0. */
    private final class RemoteFrontend implements ClusterFrontend {
        private final UnsafeBuffer response = new UnsafeBuffer(new byte[RESPONSE_BYTES]);

        @Override
        public void onCommitted(final long clientId, final long sequence) {
            // The leader sends the response.
        }

        @Override
        public void onProgress() {
            advance(System.nanoTime());
        }

        void sendResponse(final int selfId, final long clientId, final long sequence) {
            final Connection nodeConnection = connections[selfId][0];
            if (nodeConnection != null) {
                response.putLong(0, clientId);
                response.putLong(Long.BYTES, sequence);
                // If the response is lost, node 0 forwards the command again.
                final SendStatus status = send(nodeConnection, response, RESPONSE_BYTES);
                assert status != SendStatus.TOO_LONG;
            }
        }
    }

    /** Sends from a dedicated thread, so that a blocking send never stalls a node. */
    private static final class AsyncSender implements Runnable {
        private static final int QUEUE_BYTES = 256 << 10;
        private static final int MESSAGE_TYPE_ID = 1;
        private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);

        private final Connection nodeConnection;
        private final OneToOneRingBuffer queue =
                new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                        QUEUE_BYTES + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        private final MessageHandler sendHandler;
        private volatile @Nullable Thread senderThread;

        AsyncSender(final Connection nodeConnection) {
            this.nodeConnection = nodeConnection;
            this.sendHandler = (type, buffer, offset, length) -> nodeConnection.send(buffer, offset, length);
        }

        /**
         * Enqueues a message and returns false if the queue is full. Only one thread at a time may call this method.
         */
        boolean offer(final DirectBuffer message, final int length) {
            final boolean isAccepted = queue.write(MESSAGE_TYPE_ID, message, 0, length);
            LockSupport.unpark(senderThread);
            return isAccepted;
        }

        @Override
        public void run() {
            senderThread = Thread.currentThread();
            while (nodeConnection.state() != ConnectionState.CLOSED
                    && !Thread.currentThread().isInterrupted()) {
                if (queue.read(sendHandler) > 0) {
                    nodeConnection.flush();
                } else {
                    LockSupport.parkNanos(this, PARK_NS);
                }
            }
        }
    }
}
