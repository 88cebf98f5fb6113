package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.datagram.session.DatagramSession;
import io.fizeau.transports.multicast.MulticastOptions;
import io.fizeau.transports.nio.SocketFamily;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The I/O layer of datagram sessions: sockets, a clock and one polling thread. Any thread may close the node, a
 * connection or a listener. Any thread may send on a connection, but only one at a time. All other methods are confined
 * to the polling thread.
 */
final class DatagramNode implements Node, DatagramCounterSource {
    private static final Set<DatagramNode> OPEN_NODES = ConcurrentHashMap.newKeySet();
    private static final DatagramConnection[] NO_CONNECTIONS = {};

    final String transportName;
    final DatagramOptions options;
    final ThreadingMode threadingMode;
    final NodeContext context;
    final SecureRandom random = new SecureRandom();
    final DatagramLoop loop;
    private final NodeSockets sockets;
    private final Optional<MulticastGroups> groups;

    private final Object lock = new Object();
    private final Set<DatagramConnection> connections = new LinkedHashSet<>(); // guarded by lock
    private volatile boolean isSnapshotStale; // written under lock
    private volatile boolean isClosed; // written under lock
    private DatagramConnection[] snapshot = NO_CONNECTIONS; // polling thread only

    DatagramNode(
            final String transportName,
            final DatagramOptions options,
            final Optional<MulticastOptions> multicast,
            final ThreadingMode threadingMode,
            final NodeContext context) {
        this.transportName = transportName;
        this.options = options;
        this.threadingMode = threadingMode;
        this.context = context;
        this.sockets = new NodeSockets(context.errors());
        this.loop = new DatagramLoop(options.session().protocolFactory().supportsFragmentation());
        this.groups = multicast.map(group -> new MulticastGroups(group, options));
        OPEN_NODES.add(this);
    }

    static List<DatagramNode> openNodes() {
        return List.copyOf(OPEN_NODES);
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final HostPort hostPort = SocketErrors.requireHostPort(transportName, address);
        final InetSocketAddress socketAddress = hostPort.resolve();
        requireOpen();
        try {
            final DatagramChannel channel = openChannel(socketAddress, true);
            final HostPort boundAddress = HostPort.of((InetSocketAddress) channel.getLocalAddress());
            final ServerDatagramSocket socket = new ServerDatagramSocket(this, channel, boundAddress, handler);
            add(socket);
            return socket;
        } catch (final IOException e) {
            throw SocketErrors.cannotListen(hostPort, e);
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final HostPort hostPort = SocketErrors.requireHostPort(transportName, address);
        final InetSocketAddress socketAddress = hostPort.resolve();
        requireOpen();
        final DatagramChannel channel;
        try {
            channel = openChannel(socketAddress, false);
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("open a socket to " + hostPort.text(), e);
        }
        final ClientDatagramSocket socket = new ClientDatagramSocket(this, channel, hostPort.text());
        final DatagramConnection connection = new DatagramConnection(this, socket, hostPort, handler, false);
        socket.attach(connection);
        socket.connect(socketAddress);
        socket.lock();
        try {
            final long nowNs = socket.nowNs();
            connection.onSession(DatagramSession.connect(
                    options.session(),
                    socketAddress,
                    new long[] {random.nextLong(), random.nextLong()},
                    socket,
                    connection,
                    socket.resources,
                    nowNs));
            connection.updateDeadline(nowNs);
        } finally {
            socket.unlock();
        }
        add(socket);
        return connection;
    }

    @Override
    public GroupSender openGroup(final Address listenerAddress) {
        return groups().open(SocketErrors.requireHostPort(transportName, listenerAddress));
    }

    @Override
    public GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
        return groups().join(SocketErrors.requireHostPort(transportName, listenerAddress), groupId, handler);
    }

    private MulticastGroups groups() {
        requireOpen();
        return groups.orElseThrow(() -> TransportException.badRequest("a group send needs udp?group=multicast"));
    }

    private DatagramChannel openChannel(final InetSocketAddress address, final boolean shouldBind) throws IOException {
        final StandardProtocolFamily family = address.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6;
        return SocketFamily.initialize(DatagramChannel.open(family), channel -> {
            options.applyTo(channel);
            if (shouldBind) {
                channel.bind(address);
            }
        });
    }

    private void add(final NodeSocket socket) {
        if (!sockets.add(socket)) {
            socket.closeChannel();
            throw SocketErrors.nodeClosed(context.name());
        }
    }

    @Override
    public int poll(final int limit) {
        if (isClosed) {
            return 0;
        }
        loop.beginPoll(limit, null);
        loop.deliverPending();
        sockets.receive(loop);
        loop.processDirty();
        final long nowNs = System.nanoTime();
        if (loop.isTimerDue(nowNs)) {
            loop.onTimer(connectionSnapshot(), nowNs);
        }
        return loop.endPoll();
    }

    private DatagramConnection[] connectionSnapshot() {
        if (isSnapshotStale) {
            synchronized (lock) {
                isSnapshotStale = false;
                snapshot = connections.toArray(NO_CONNECTIONS);
            }
        }
        return snapshot;
    }

    /** Registers a connection that has a session. Returns false if the node is closed. */
    boolean add(final DatagramConnection connection) {
        synchronized (lock) {
            if (isClosed) {
                return false;
            }
            isSnapshotStale = true;
            return connections.add(connection);
        }
    }

    void remove(final DatagramConnection connection) {
        synchronized (lock) {
            isSnapshotStale = true;
            connections.remove(connection);
        }
    }

    void close(final NodeSocket socket) {
        sockets.close(socket);
    }

    @Override
    public void close() {
        final List<DatagramConnection> openConnections;
        synchronized (lock) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            openConnections = List.copyOf(connections);
        }
        openConnections.forEach(DatagramConnection::close);
        sockets.closeAll();
        groups.ifPresent(MulticastGroups::close);
        OPEN_NODES.remove(this);
    }

    @Override
    public Map<String, Long> datagramCounters() {
        return sockets.counters();
    }

    private void requireOpen() {
        if (isClosed) {
            throw SocketErrors.nodeClosed(context.name());
        }
    }
}
