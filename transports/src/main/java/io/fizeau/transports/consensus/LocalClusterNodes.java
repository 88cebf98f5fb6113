package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.NextStep;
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
    private static final long RECONNECT_NS = TimeUnit.MILLISECONDS.toNanos(10);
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

    private final @Nullable Connection[][] links;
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
        final int count = settings.nodeCount();
        this.settings = settings;
        this.delegate = delegate;
        this.context = context;
        this.frontend = frontend == null ? new RemoteFrontend() : frontend;
        this.isThreaded = isThreaded(guarantees);
        this.replicas = new Replica[count];
        this.storages = new LogStorage[count];
        this.peerAddresses = new Address[count][count];
        this.links = new Connection[count][count];
        this.isHandshakeComplete = new boolean[count][count];
        this.lastConnectNs = new long[count][count];
        this.forwardPacket = new ConsensusPacket(settings.maxMessageBytes());
        this.nowNs = System.nanoTime();
    }

    /** Returns whether the transport needs a blocking thread per connection. */
    static boolean isThreaded(final Guarantees guarantees) {
        return guarantees.has(Guarantee.POLLED_PER_CONNECTION) || guarantees.has(Guarantee.BLOCKING_SEND);
    }

    /** Starts a node and returns its listen address. */
    synchronized Address start(
            final ReplicationLayer layer, final int self, final LogStorage storage, final Address localAddress) {
        storages[self] = storage;
        replicas[self] = layer.open(
                new ClusterNode(settings, self, storage, this::execute, new LinkOutput(self), System.nanoTime()),
                nowNs);
        return delegate.listen(localAddress, new LinkHandler(self, -1)).address();
    }

    /**
     * The state machine of each node: reports the commit, so that the first node to apply a command triggers its
     * delivery.
     */
    private int execute(
            final long client,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length,
            final MutableDirectBuffer reply) {
        if (fault != null) {
            fault.onCommitted();
        }
        frontend.onCommitted(client, sequence);
        return 0;
    }

    private void onResponse(final long client, final long sequence) {
        if (sequence == SESSION_EXPIRED) {
            frontend.onSessionExpired(client);
        } else {
            frontend.onCommitted(client, sequence);
        }
    }

    /** Sets the address at which a node reaches a node with a lower ID. */
    synchronized void setPeerAddress(final int self, final int other, final Address address) {
        peerAddresses[self][other] = address;
    }

    /** Runs one duty cycle of all local nodes. */
    synchronized void advance(final long timeNs) {
        nowNs = timeNs;
        fault = NodeFault.current(nowNs);
        if (fault != null) {
            fault.observe(replicas, leader(), nowNs);
        }
        for (int self = 0; self < replicas.length; self++) {
            final Replica replica = replicas[self];
            if (replica != null) {
                connect(self);
                if (!isPaused(self)) {
                    try {
                        replica.onTick(nowNs);
                    } catch (final TransportException e) {
                        evict(self, e);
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
    void evict(final int self, final TransportException reason) {
        replicas[self] = null;
        context.errors()
                .onError(new TransportException(
                        NextStep.CONTINUE, "node " + self + " has left its cluster: " + reason.getMessage(), reason));
    }

    /** Connects a node to the nodes with lower IDs. */
    private void connect(final int self) {
        for (int other = 0; other < self; other++) {
            final Connection link = links[self][other];
            final boolean isClosed = link == null || link.state() == ConnectionState.CLOSED;
            if ((isClosed || !isHandshakeComplete[self][other]) && nowNs - lastConnectNs[self][other] > RECONNECT_NS) {
                lastConnectNs[self][other] = nowNs;
                if (isClosed) {
                    isHandshakeComplete[self][other] = false;
                    open(self, other);
                } else {
                    sendHandshake(self, link); // the last one may have been lost
                }
            }
        }
        final Replica nodeZero = replicas[0];
        if (self == 0 && nodeZero != null && !hasStartedElection && areAllPeersConnected()) {
            hasStartedElection = true;
            nodeZero.startElectionNow();
        }
    }

    private boolean areAllPeersConnected() {
        for (int other = 1; other < links.length; other++) {
            if (links[0][other] == null) {
                return false;
            }
        }
        return true;
    }

    private void open(final int self, final int other) {
        final Address address = peerAddresses[self][other];
        if (address == null) {
            return; // it has not started yet
        }
        try {
            final Connection link = delegate.connect(address, new LinkHandler(self, other));
            registerLink(self, other, link);
            if (isThreaded && link.threadingMode() == ThreadingMode.CALLER) {
                start(() -> {
                    while (link.state() != ConnectionState.CLOSED) {
                        link.poll(POLL_LIMIT);
                    }
                });
            }
        } catch (final TransportException e) {
            if (!isClosing) {
                throw e;
            }
        }
    }

    private void registerLink(final int self, final int other, final Connection link) {
        final Connection previous = links[self][other];
        links[self][other] = link;
        if (previous != null && previous != link) {
            senders.remove(previous);
        }
        if (isThreaded && !senders.containsKey(link)) {
            final AsyncSender sender = new AsyncSender(link);
            senders.put(link, sender);
            start(sender);
        }
    }

    /** Runs a task on a new thread, which is interrupted when the cluster closes. */
    void start(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("consensus")).newThread(task);
        threads.add(thread);
        thread.start();
    }

    private void sendHandshake(final int self, final Connection link) {
        final UnsafeBuffer handshake = new UnsafeBuffer(new byte[HANDSHAKE_BYTES]);
        handshake.putLong(0, self);
        final SendStatus status = send(link, handshake, HANDSHAKE_BYTES);
        assert status != SendStatus.TOO_LONG;
    }

    private SendStatus send(final Connection link, final DirectBuffer message, final int length) {
        if (isThreaded) {
            final AsyncSender sender = senders.get(link);
            return sender != null && sender.offer(message, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
        }
        final SendStatus status = link.send(message, 0, length);
        if (status == SendStatus.ACCEPTED && !pendingFlush.contains(link)) {
            pendingFlush.add(link);
        }
        return status;
    }

    /**
     * Returns the local leader with the highest ballot, or -1. A partitioned leader may not know that it was replaced.
     */
    int leader() {
        int leaderId = -1;
        long ballot = -1;
        for (int self = 0; self < replicas.length; self++) {
            final Replica replica = replicas[self];
            if (replica != null && replica.leaderBallot() > ballot) {
                leaderId = self;
                ballot = replica.leaderBallot();
            }
        }
        return leaderId;
    }

    /** Returns a node's replica, or null if it is not local. */
    @Nullable
    Replica replica(final int self) {
        return replicas[self];
    }

    /** Returns the storage of a local node. Visible for testing. */
    @Nullable
    LogStorage storage(final int self) {
        return storages[self];
    }

    /** Returns whether an injected fault pauses the node. */
    boolean isPaused(final int nodeId) {
        return fault != null && fault.isPaused(nodeId, nowNs);
    }

    /** Forwards a command from node 0 to a remote leader and returns whether it was sent. It may be lost. */
    boolean forward(
            final int leader,
            final long client,
            final long sequence,
            final DirectBuffer command,
            final int offset,
            final int length) {
        final Connection link = links[0][leader];
        if (link == null) {
            return false;
        }
        forwardPacket
                .begin(ConsensusPacket.FORWARD, 0, 0, settings.clusterTag(), 0)
                .withFields(client, sequence, 0, 0);
        forwardPacket.add(command, offset, length);
        forwardPacket.writeChecksum();
        return send(link, forwardPacket.bytes, forwardPacket.length) == SendStatus.ACCEPTED;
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
     * Joins all other threads and closes the logs. Call it without the monitor, after the underlying transport node has
     * closed.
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

    /** Handles a connection between two nodes. The connecting node repeats its handshake until it gets one back. */
    private final class LinkHandler implements ConnectionHandler {
        private final int self;
        private final int other;

        LinkHandler(final int self, final int other) {
            this.self = self;
            this.other = other;
        }

        @Override
        public void onOpen(final Connection connection) {
            synchronized (LocalClusterNodes.this) {
                if (other >= 0) {
                    registerLink(self, other, connection);
                    sendHandshake(self, connection);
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
                } else if (isPaused(self)) {
                    return Delivery.RETRY;
                } else {
                    frontend.onReceived(self, buffer, offset, length);
                    receive(buffer, offset, length);
                }
            }
            if (isThreaded) {
                frontend.onProgress();
            }
            return Delivery.CONSUMED;
        }

        private void receive(final DirectBuffer buffer, final int offset, final int length) {
            final Replica replica = replicas[self];
            if (replica != null) {
                try {
                    replica.onMessage(buffer, offset, length);
                } catch (final TransportException e) {
                    evict(self, e);
                }
            }
        }

        private void onHandshake(final Connection connection, final long from) {
            if (other >= 0) {
                isHandshakeComplete[self][other] = true;
            } else if (from > self && from < links.length) {
                registerLink(self, (int) from, connection);
                sendHandshake(self, connection);
            }
        }
    }

    /** Sends one node's output over its connections. */
    private final class LinkOutput implements ClusterNodeOutput {
        private final int self;

        LinkOutput(final int self) {
            this.self = self;
        }

        @Override
        public boolean send(final int nodeId, final DirectBuffer message, final int length) {
            final @Nullable Connection link = links[self][nodeId];
            if (link == null) {
                return false; // not connected yet
            }
            if (fault != null && fault.isPartitioned(self, nodeId)) {
                return true;
            }
            frontend.onSent(nodeId, message, length);
            final SendStatus status = LocalClusterNodes.this.send(link, message, length);
            return status != SendStatus.BACK_PRESSURED && status != SendStatus.NOT_CONNECTED;
        }

        @Override
        public void reply(final long client, final long sequence, final DirectBuffer reply, final int length) {
            respond(client, sequence);
        }

        @Override
        public void onSessionExpired(final long client) {
            respond(client, SESSION_EXPIRED);
        }

        private void respond(final long client, final long sequence) {
            if (frontend instanceof RemoteFrontend remoteFrontend) {
                remoteFrontend.sendResponse(self, client, sequence);
            } else {
                // A command that arrived inside a snapshot was never executed in this process.
                onResponse(client, sequence);
            }
        }
    }

    /** The frontend of a process without node 0. The leader sends commit notifications to node 0. */
    private final class RemoteFrontend implements ClusterFrontend {
        private final UnsafeBuffer response = new UnsafeBuffer(new byte[RESPONSE_BYTES]);

        @Override
        public void onCommitted(final long client, final long sequence) {
            // The leader replies.
        }

        @Override
        public void onProgress() {
            advance(System.nanoTime());
        }

        void sendResponse(final int self, final long client, final long sequence) {
            final Connection link = links[self][0];
            if (link != null) {
                response.putLong(0, client);
                response.putLong(Long.BYTES, sequence);
                // If it is lost, the command is forwarded again.
                final SendStatus status = send(link, response, RESPONSE_BYTES);
                assert status != SendStatus.TOO_LONG;
            }
        }
    }

    /** Sends from a dedicated thread, so that a blocking send never stalls a node. */
    private static final class AsyncSender implements Runnable {
        private static final int QUEUE_BYTES = 256 << 10;
        private static final int MESSAGE_TYPE_ID = 1;
        private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);

        private final Connection link;
        private final OneToOneRingBuffer queue =
                new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                        QUEUE_BYTES + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        private final MessageHandler sendHandler;
        private volatile @Nullable Thread runner;

        AsyncSender(final Connection link) {
            this.link = link;
            this.sendHandler = (type, buffer, offset, length) -> link.send(buffer, offset, length);
        }

        /** Enqueues a message and returns false if the queue is full. One thread at a time. */
        boolean offer(final DirectBuffer message, final int length) {
            final boolean isAccepted = queue.write(MESSAGE_TYPE_ID, message, 0, length);
            LockSupport.unpark(runner);
            return isAccepted;
        }

        @Override
        public void run() {
            runner = Thread.currentThread();
            while (link.state() != ConnectionState.CLOSED
                    && !Thread.currentThread().isInterrupted()) {
                if (queue.read(sendHandler) > 0) {
                    link.flush();
                } else {
                    LockSupport.parkNanos(this, PARK_NS);
                }
            }
        }
    }
}
