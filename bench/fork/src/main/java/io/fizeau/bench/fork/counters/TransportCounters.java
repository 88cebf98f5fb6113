package io.fizeau.bench.fork.counters;

import static io.fizeau.bench.fork.counters.CounterEndpoints.host;
import static io.fizeau.bench.fork.counters.CounterEndpoints.port;

import io.fizeau.bench.common.counters.AeronDriverCounters;
import io.fizeau.bench.common.counters.CounterSet;
import io.fizeau.bench.common.counters.HostTraffic;
import io.fizeau.bench.common.counters.KernelTcpCounters;
import io.fizeau.bench.common.counters.NamespaceCounters;
import io.fizeau.bench.common.counters.SocketTable;
import io.fizeau.bench.common.counters.TcpInfo;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.server.ServerHost;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.datagram.node.DatagramCounterSource;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Collects the protocol counters of a transport over an interval, as metrics: {@code tcp:*} and {@code tcpinfo.*} for
 * kernel TCP, {@code aeron.*} for Aeron, {@code datagrams.*} for the built-in datagram protocols, {@code transport:*} for
 * those that a connection declares, and
 * {@code wire:bytes} for all. Counters that the platform lacks are omitted; {@link #notes()} gives the reason.
 *
 * <p>A server in another network namespace adds the counters of its host, so that each count covers both sides, as it does
 * on one host. Not thread-safe.
 */
public final class TransportCounters implements AutoCloseable {
    private static final String LOOPBACK = "lo";
    private static final double NS_PER_MS = 1e6;

    /** Listing thousands of sockets would take seconds. */
    private static final int MAX_LISTED_CONNECTIONS = 100;

    private static final CounterSet NO_COUNTERS = CounterSet.unavailable("this protocol has no per-process counters");

    private static final HostTraffic EXTERNAL = HostTraffic.unavailable("the server is external");

    private final HostFiles files = HostFiles.ofThisHost();
    private final CounterEndpoints endpoints;
    private final Optional<InetAddress> serverOutsideNamespace;
    private final NamespaceCounters namespace = new NamespaceCounters();
    private final AtomicInteger connectionCount = new AtomicInteger();
    private volatile @Nullable Connection firstConnection; // written by the connecting thread

    private boolean hasOtherTraffic; // written by declareOtherTraffic

    // Written by begin.
    private CounterSet clientAtStart = NO_COUNTERS;
    private CounterSet serverAtStart = NO_COUNTERS;
    private CounterSet declaredAtStart = NO_COUNTERS;
    private SocketTable socketsAtStart = SocketTable.NOT_LISTED;
    private SocketTable serverSocketsAtStart = SocketTable.NOT_LISTED;

    /** Creates a collector for the given endpoints. */
    public TransportCounters(final CounterEndpoints endpoints) {
        this.endpoints = endpoints;
        this.serverOutsideNamespace = endpoints.serverOutsideNamespace();
    }

    /** Returns the transport's wire protocol. */
    public WireProtocol protocol() {
        return endpoints.protocol();
    }

    /** Adds a connection of the client. The first one provides the transport's own counters. Thread-safe. */
    public void onConnected(final Connection connection) {
        if (connectionCount.getAndIncrement() == 0) {
            firstConnection = connection;
        }
    }

    /** Declares that another flow crosses the link, so that only the counters of the measured sockets describe the transport. */
    public void declareOtherTraffic() {
        hasOtherTraffic = true;
    }

    /** Returns the number of connections that the client has opened. */
    public int connectionCount() {
        return connectionCount.get();
    }

    /** Returns the cumulative counters that the first connection declares. */
    public Map<String, Long> declared() {
        return readDeclaredCounters().values();
    }

    /** Takes the initial snapshot of the connection's counters. Blocks for a few milliseconds. */
    public void begin() {
        socketsAtStart = readSockets();
        final HostTraffic serverHost = readServerHost(shouldListSockets());
        serverSocketsAtStart = serverSockets(socketsAtStart, serverHost);
        clientAtStart = readClientCounters();
        serverAtStart = readServerCounters(serverHost);
        declaredAtStart = readDeclaredCounters();
    }

    /** Discards the slices so far. */
    public void clearSlices() {
        namespace.clear();
        endpoints.serverHost().ifPresent(ServerHost::clearSlices);
    }

    /** Starts or ends a time slice, or an unsliced iteration. With a server on another host, a start blocks for a round trip. */
    public void setRunning(final boolean shouldRun) {
        if (endpoints.serverHost().isPresent()) {
            endpoints.serverHost().get().setRunning(shouldRun);
        }
        namespace.setRunning(shouldRun);
    }

    @Override
    public void close() {
        namespace.close();
    }

    private boolean shouldListSockets() {
        return protocol() == WireProtocol.TCP && connectionCount() <= MAX_LISTED_CONNECTIONS;
    }

    private SocketTable readSockets() {
        return shouldListSockets() ? SocketTable.read() : SocketTable.NOT_LISTED;
    }

    private HostTraffic readServerHost(final boolean shouldListSockets) {
        return endpoints
                .serverHost()
                .map(host -> host.traffic(shouldListSockets))
                .orElse(EXTERNAL);
    }

    private SocketTable serverSockets(final SocketTable ofThisNamespace, final HostTraffic serverHost) {
        if (serverOutsideNamespace.isPresent()) {
            return serverHost.sockets();
        }
        return ofThisNamespace.filter(
                socket -> !hasOtherTraffic || port(socket.localAddress()) == port(endpoints.listenAddress()));
    }

    private CounterSet readDeclaredCounters() {
        final Connection connection = firstConnection;
        return connection == null ? NO_COUNTERS : CounterSet.of(connection.counters());
    }

    /** Returns the deltas since {@link #begin()}. Blocks for a few milliseconds. */
    public ProtocolCounts end() {
        final SocketTable sockets = readSockets();
        final CounterSet client = readClientCounters().since(clientAtStart);
        final HostTraffic serverHost = readServerHost(shouldListSockets());
        final SocketTable serverSockets = serverSockets(sockets, serverHost);
        final CounterSet tcp = protocol() == WireProtocol.TCP && !hasOtherTraffic
                ? ofKnownHosts(namespace.tcp(), serverHost.tcp())
                : NO_COUNTERS;
        final CounterSet server = readServerCounters(serverHost).since(serverAtStart);
        final CounterSet declared = readDeclaredCounters().since(declaredAtStart);
        final CounterSet sent = serverOutsideNamespace
                .map(address -> sentTo(address).plus(serverHost.sent()))
                .orElse(NO_COUNTERS);
        final double wireBytes = sent.isAvailable() ? sent.get(NamespaceCounters.BYTES) : onWire(namespace.sentBytes());

        final List<SecondaryMetric> metrics = new ArrayList<>();
        final String label = protocol() == WireProtocol.AERON ? "aeron" : "datagrams";
        addCounts(metrics, "tcp:", tcp);
        addCounts(metrics, label + ".client:", client);
        addCounts(metrics, label + ".server:", server);
        addCounts(metrics, "transport:", declared);
        clientSocket(sockets)
                .ifPresent(
                        socket -> addTcpInfoMetrics(metrics, "tcpinfo.client:", socket, clientSocket(socketsAtStart)));
        serverSocket(serverSockets)
                .ifPresent(socket ->
                        addTcpInfoMetrics(metrics, "tcpinfo.server:", socket, serverSocket(serverSocketsAtStart)));
        metrics.add(SecondaryMetric.count("wire:bytes", wireBytes));

        final double retransmissions = switch (protocol()) {
            case TCP -> tcpRetransmissions(sockets, serverSockets, serverHost);
            case AERON -> Double.NaN; // its driver counts no retransmitted packets
            case UDP, OTHER -> client.get("retransmitted") + server.get("retransmitted");
        };
        return new ProtocolCounts(
                metrics,
                Double.isNaN(retransmissions) ? declared.get(Connection.RETRANSMISSIONS) : retransmissions,
                tcp.isAvailable()
                        ? tcpEvents(KernelTcpCounters.SPURIOUS_RETRANSMISSIONS, serverHost, retransmissions)
                        : client.get("spurious") + server.get("spurious"),
                client.get("naksSent"),
                ofBothDrivers(client, server, "naksAnswered"),
                wireBytes,
                sent.isAvailable() ? sent.get(NamespaceCounters.PACKETS) : onWire(namespace.sentPackets()),
                protocol().usesDatagrams()
                                && (endpoints.hasLink()
                                        || endpoints.serverHost().isPresent()
                                        || !Double.isNaN(wireBytes))
                        ? ofBothHosts(namespace.udp(), serverHost.udp(), "RcvbufErrors")
                        : Double.NaN,
                ofBothDrivers(client, server, "flowControlLimits"),
                tcpState(
                        sockets,
                        serverSockets,
                        tcp.isAvailable() ? tcpEvents("TCPTimeouts", serverHost, retransmissions) : Double.NaN));
    }

    /** Returns the kernel's counters of both sides, or only this host's if the server is external. */
    private CounterSet ofKnownHosts(final CounterSet ofClient, final CounterSet ofServer) {
        return serverOutsideNamespace.isPresent() && endpoints.serverHost().isPresent()
                ? ofClient.plus(ofServer)
                : ofClient;
    }

    private double ofBothHosts(final CounterSet ofClient, final CounterSet ofServer, final String name) {
        return serverOutsideNamespace.isPresent() ? sum(ofClient.get(name), ofServer.get(name)) : ofClient.get(name);
    }

    /** A server on this host that has no driver of its own shares the client's. */
    private double ofBothDrivers(final CounterSet client, final CounterSet server, final String name) {
        return endpoints.serverPid().isPresent() && !server.isAvailable()
                ? client.get(name)
                : sum(client.get(name), server.get(name));
    }

    /** Without the server's count, the client's is a lower bound. It shows that events occurred, but not that none did. */
    private static double sum(final double ofClient, final double ofServer) {
        return Double.isNaN(ofServer) && ofClient > 0 ? ofClient : ofClient + ofServer;
    }

    /** Between hosts, prefers the counts of the measured sockets, because the kernel's include other traffic, such as ssh's. */
    private double tcpRetransmissions(
            final SocketTable sockets, final SocketTable serverSockets, final HostTraffic serverHost) {
        final SocketTable clientSockets = sockets.filter(this::isClientSocket);
        final double ofClient = clientSockets.retransmissionsSince(socketsAtStart.filter(this::isClientSocket));
        final double ofServer = serverSockets.retransmissionsSince(serverSocketsAtStart);
        final boolean hasAllSockets = clientSockets.connections().size() >= connectionCount()
                && !Double.isNaN(ofClient)
                && (!Double.isNaN(ofServer) || endpoints.serverHost().isEmpty());
        if (hasOtherTraffic) {
            return hasAllSockets ? ofClient + ofServer : Double.NaN;
        }
        return serverOutsideNamespace.isPresent() && hasAllSockets
                ? sum(ofClient, ofServer)
                : ofBothHosts(namespace.tcp(), serverHost.tcp(), "RetransSegs");
    }

    /** Returns a kernel's count of events that each come with a retransmission. Between hosts, any more are other traffic's. */
    private double tcpEvents(final String name, final HostTraffic serverHost, final double retransmissions) {
        final double count = ofBothHosts(namespace.tcp(), serverHost.tcp(), name);
        return serverOutsideNamespace.isPresent() ? Math.min(count, retransmissions) : count;
    }

    /** Returns what this host has sent through the device of its route to an address. */
    private CounterSet sentTo(final InetAddress address) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(address, 1)); // sends nothing
            return namespace.sentFrom(socket.getLocalAddress());
        } catch (final SocketException e) {
            return CounterSet.unavailable("no route to " + address.getHostAddress() + ": " + e.getMessage());
        }
    }

    private static void addCounts(final List<SecondaryMetric> metrics, final String prefix, final CounterSet counters) {
        counters.values().forEach((name, value) -> metrics.add(SecondaryMetric.count(prefix + name, (double) value)));
    }

    private TcpState tcpState(final SocketTable sockets, final SocketTable serverSockets, final double timeouts) {
        final Optional<TcpInfo> client = clientSocket(sockets);
        final double limitedMs = client.map(TcpInfo::windowLimitedMs).orElse(Double.NaN)
                - clientSocket(socketsAtStart).map(TcpInfo::windowLimitedMs).orElse(0.0);
        return new TcpState(
                field(client, "mss"),
                field(client, "minrtt") * NS_PER_MS,
                limitedMs * NS_PER_MS,
                field(serverSocket(serverSockets), TcpInfo.UNREAD),
                client.map(TcpInfo::unsentBytes).orElse(Double.NaN),
                field(client, "rto") * NS_PER_MS,
                timeouts);
    }

    private static double field(final Optional<TcpInfo> socket, final String name) {
        return socket.map(info -> info.numericField(name)).orElse(Double.NaN);
    }

    /**
     * Returns fork notes that describe the connection, or give the reason why a value is unavailable. Blocks for a few
     * milliseconds.
     */
    public Map<Note, String> notes() {
        final Map<Note, String> notes = new LinkedHashMap<>();
        final CounterSet tcpCounters = KernelTcpCounters.read(files);
        final HostTraffic serverHost = readServerHost(protocol() == WireProtocol.TCP);
        switch (endpoints.protocol()) {
            case TCP -> {
                notes.put(
                        Notes.PROTOCOL_COUNTERS,
                        tcpCounters.isAvailable() ? KernelTcpCounters.SNMP_FILE : tcpCounters.reason());
                final SocketTable table = SocketTable.read();
                final SocketTable serverTable = serverSockets(table, serverHost);
                final Optional<TcpInfo> clientSocket = clientSocket(table);
                final String unavailableReason = table.reason().isEmpty()
                        ? HostFiles.UNAVAILABLE + "ss shows no connection to " + endpoints.connectAddress()
                        : table.reason();
                notes.put(
                        Notes.TCP_CONGESTION,
                        clientSocket.map(TcpInfo::congestionControl).orElse(unavailableReason));
                notes.put(
                        Notes.TCP_CONGESTION_SERVER,
                        serverSocket(serverTable)
                                .map(TcpInfo::congestionControl)
                                .orElse(serverTable.reason().isEmpty() ? unavailableReason : serverTable.reason()));
                notes.put(
                        Notes.TCP_MSS,
                        clientSocket
                                .map(socket -> socket.fields().getOrDefault("mss", ""))
                                .orElse(unavailableReason));
                notes.put(
                        Notes.TCP_RTO,
                        clientSocket
                                .map(socket -> socket.fields().getOrDefault("rto", ""))
                                .orElse(unavailableReason));
            }
            case AERON, UDP -> {
                final String source = endpoints.protocol() == WireProtocol.AERON ? "driver" : "nodes";
                notes.put(Notes.PROTOCOL_COUNTERS, sourceOrReason(readClientCounters(), "the client's " + source));
                notes.put(
                        Notes.PROTOCOL_COUNTERS_SERVER,
                        sourceOrReason(readServerCounters(serverHost), "the server's " + source));
            }
            case OTHER ->
                notes.put(
                        Notes.PROTOCOL_COUNTERS,
                        HostFiles.UNAVAILABLE + "no counters are supported for this transport's protocol");
        }
        return notes;
    }

    /** Reads the client's per-process counters. Kernel TCP counters are read separately. */
    private CounterSet readClientCounters() {
        return switch (endpoints.protocol()) {
            case AERON -> AeronDriverCounters.read(endpoints.clientPid());
            case UDP -> ofNonEmpty(DatagramCounterSource.processTotals(), "this process has no datagram node");
            case TCP, OTHER -> NO_COUNTERS;
        };
    }

    private CounterSet readServerCounters(final HostTraffic serverHost) {
        return switch (endpoints.protocol()) {
            case AERON ->
                endpoints.serverPid().isPresent()
                        ? AeronDriverCounters.read(endpoints.serverPid().getAsLong())
                        : serverHost.driver();
            case UDP ->
                ofNonEmpty(
                        endpoints.serverDatagramCounters().get(), "the server does not run in a process of this run");
            case TCP, OTHER -> NO_COUNTERS;
        };
    }

    private static CounterSet ofNonEmpty(final Map<String, Long> counters, final String unavailableReason) {
        return counters.isEmpty() ? CounterSet.unavailable(unavailableReason) : CounterSet.of(counters);
    }

    private static String sourceOrReason(final CounterSet counters, final String source) {
        return counters.isAvailable() ? source : counters.reason();
    }

    /**
     * Returns the count of the loopback device or the link's device, or NaN if they are unknown. The link's
     * namespace carries no other traffic, because the harness controls its child processes through pipes. Returns NaN
     * if the client connects through a proxy, because the proxy would double the loopback count.
     */
    private double onWire(final CounterSet byDevice) {
        if (!byDevice.isAvailable() || hasOtherTraffic) {
            return Double.NaN;
        }
        if (endpoints.connectAddress().startsWith("127.")) {
            return endpoints.connectAddress().equals(endpoints.listenAddress())
                    ? byDevice.values().getOrDefault(LOOPBACK, 0L)
                    : Double.NaN;
        }
        if (!endpoints.hasLink()) {
            return Double.NaN;
        }
        return byDevice.values().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(LOOPBACK))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static void addTcpInfoMetrics(
            final List<SecondaryMetric> metrics,
            final String prefix,
            final TcpInfo connection,
            final Optional<TcpInfo> atStart) {
        final double retransmissionsAtStart =
                atStart.map(TcpInfo::retransmissions).orElse(0.0);
        metrics.add(SecondaryMetric.mean(prefix + "rtt", connection.numericField("rtt"), "ms"));
        metrics.add(SecondaryMetric.mean(prefix + "rto", connection.numericField("rto"), "ms"));
        metrics.add(SecondaryMetric.mean(prefix + "cwnd", connection.numericField("cwnd"), "segments"));
        metrics.add(SecondaryMetric.count(
                prefix + "retrans", Math.max(0, connection.retransmissions() - retransmissionsAtStart)));
    }

    private boolean isClientSocket(final TcpInfo socket) {
        return socket.isTo(host(endpoints.connectAddress()), port(endpoints.connectAddress()));
    }

    private Optional<TcpInfo> clientSocket(final SocketTable table) {
        return TcpInfo.findByRemote(
                table.connections(), host(endpoints.connectAddress()), port(endpoints.connectAddress()));
    }

    private Optional<TcpInfo> serverSocket(final SocketTable table) {
        // A broker also accepts a connection from its own address, which does not cross the link.
        final List<TcpInfo> remoteFirst = table.connections().stream()
                .sorted(Comparator.comparing(
                        socket -> host(socket.localAddress()).equals(host(socket.remoteAddress()))))
                .toList();
        return TcpInfo.findByLocal(remoteFirst, host(endpoints.listenAddress()), port(endpoints.listenAddress()));
    }
}
