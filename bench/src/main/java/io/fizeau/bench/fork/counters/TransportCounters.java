package io.fizeau.bench.fork.counters;

import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.datagram.node.DatagramCounterSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Collects the protocol counters of a transport over an interval, as metrics: {@code tcp:*} and {@code tcpinfo.*} for
 * kernel TCP, {@code aeron.*} for Aeron, {@code datagrams.*} for the built-in datagram protocols, {@code transport:*} for
 * those that a connection declares, and
 * {@code wire:bytes} for all. Counters that the platform lacks are omitted; {@link #notes()} gives the reason. Not
 * thread-safe.
 */
public final class TransportCounters implements AutoCloseable {
    private static final String LOOPBACK = "lo";
    private static final double NS_PER_MS = 1e6;

    /** Listing thousands of sockets would take seconds. */
    private static final int MAX_LISTED_CONNECTIONS = 100;

    private static final CounterSet NO_COUNTERS = CounterSet.unavailable("this protocol has no per-process counters");

    private final HostFiles files = HostFiles.ofThisHost();
    private final CounterEndpoints endpoints;
    private final NamespaceCounters namespace = new NamespaceCounters();
    private final AtomicInteger connectionCount = new AtomicInteger();
    private volatile @Nullable Connection firstConnection; // written by the connecting thread

    // Written by begin.
    private CounterSet clientAtStart = NO_COUNTERS;
    private CounterSet serverAtStart = NO_COUNTERS;
    private CounterSet declaredAtStart = NO_COUNTERS;
    private SocketTable socketsAtStart = SocketTable.unavailable("counting has not started");

    /** Creates a collector for the given endpoints. */
    public TransportCounters(final CounterEndpoints endpoints) {
        this.endpoints = endpoints;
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
        clientAtStart = readClientCounters();
        serverAtStart = readServerCounters();
        declaredAtStart = readDeclaredCounters();
    }

    /** Discards the slices so far. */
    public void clearSlices() {
        namespace.clear();
    }

    /** Starts or ends a time slice, or an unsliced iteration.  */
    public void setRunning(final boolean shouldRun) {
        namespace.setRunning(shouldRun);
    }

    @Override
    public void close() {
        namespace.close();
    }

    private SocketTable readSockets() {
        return protocol() == WireProtocol.TCP && connectionCount() <= MAX_LISTED_CONNECTIONS
                ? SocketTable.read()
                : SocketTable.unavailable("the sockets are not listed");
    }

    private CounterSet readDeclaredCounters() {
        final Connection connection = firstConnection;
        return connection == null ? NO_COUNTERS : CounterSet.of(connection.counters());
    }

    /** Returns the deltas since {@link #begin()}. Blocks for a few milliseconds. */
    public ProtocolCounts end() {
        final SocketTable sockets = readSockets();
        final CounterSet tcp = protocol() == WireProtocol.TCP ? namespace.tcp() : NO_COUNTERS;
        final CounterSet client = readClientCounters().since(clientAtStart);
        final CounterSet server = readServerCounters().since(serverAtStart);
        final CounterSet declared = readDeclaredCounters().since(declaredAtStart);
        final double wireBytes = onWire(namespace.sentBytes());

        final List<SecondaryMetric> metrics = new ArrayList<>();
        final String label = protocol() == WireProtocol.AERON ? "aeron" : "datagrams";
        addCounts(metrics, "tcp:", tcp);
        addCounts(metrics, label + ".client:", client);
        addCounts(metrics, label + ".server:", server);
        addCounts(metrics, "transport:", declared);
        clientSocket(sockets)
                .ifPresent(
                        socket -> addTcpInfoMetrics(metrics, "tcpinfo.client:", socket, clientSocket(socketsAtStart)));
        serverSocket(sockets)
                .ifPresent(
                        socket -> addTcpInfoMetrics(metrics, "tcpinfo.server:", socket, serverSocket(socketsAtStart)));
        metrics.add(SecondaryMetric.count("wire:bytes", wireBytes));

        final double retransmissions = switch (protocol()) {
            case TCP -> tcp.get("RetransSegs");
            case AERON -> client.get("retransmits") + server.values().getOrDefault("retransmits", 0L);
            case UDP, OTHER -> client.get("retransmitted") + server.get("retransmitted");
        };
        return new ProtocolCounts(
                metrics,
                Double.isNaN(retransmissions) ? declared.get(Connection.RETRANSMISSIONS) : retransmissions,
                tcp.isAvailable()
                        ? tcp.get(KernelTcpCounters.SPURIOUS_RETRANSMISSIONS)
                        : client.get("spurious") + server.get("spurious"),
                client.get("naksSent"),
                wireBytes,
                onWire(namespace.sentPackets()),
                protocol().usesDatagrams() && (endpoints.hasLink() || !Double.isNaN(wireBytes))
                        ? namespace.udp().get("RcvbufErrors")
                        : Double.NaN,
                client.get("flowControlLimits") + server.values().getOrDefault("flowControlLimits", 0L),
                tcpState(sockets, tcp));
    }

    private static void addCounts(final List<SecondaryMetric> metrics, final String prefix, final CounterSet counters) {
        counters.values().forEach((name, value) -> metrics.add(SecondaryMetric.count(prefix + name, (double) value)));
    }

    private TcpState tcpState(final SocketTable sockets, final CounterSet tcp) {
        final Optional<TcpInfo> client = clientSocket(sockets);
        final double limitedMs = client.map(TcpInfo::windowLimitedMs).orElse(Double.NaN)
                - clientSocket(socketsAtStart).map(TcpInfo::windowLimitedMs).orElse(0.0);
        return new TcpState(
                field(client, "mss"),
                field(client, "minrtt") * NS_PER_MS,
                limitedMs * NS_PER_MS,
                field(serverSocket(sockets), TcpInfo.UNREAD),
                client.map(TcpInfo::unsentBytes).orElse(Double.NaN),
                field(client, "rto") * NS_PER_MS,
                tcp.get("TCPTimeouts"));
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
        switch (endpoints.protocol()) {
            case TCP -> {
                notes.put(
                        Notes.PROTOCOL_COUNTERS,
                        tcpCounters.isAvailable() ? KernelTcpCounters.SNMP_FILE : tcpCounters.reason());
                final SocketTable table = SocketTable.read();
                final Optional<TcpInfo> clientSocket = clientSocket(table);
                final String unavailableReason = table.reason().isEmpty()
                        ? HostFiles.UNAVAILABLE + "ss shows no connection to " + endpoints.connectAddress()
                        : table.reason();
                notes.put(
                        Notes.TCP_CONGESTION,
                        clientSocket.map(TcpInfo::congestionControl).orElse(unavailableReason));
                notes.put(
                        Notes.TCP_CONGESTION_SERVER,
                        serverSocket(table).map(TcpInfo::congestionControl).orElse(unavailableReason));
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
                        Notes.PROTOCOL_COUNTERS_SERVER, sourceOrReason(readServerCounters(), "the server's " + source));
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

    private CounterSet readServerCounters() {
        return switch (endpoints.protocol()) {
            case AERON ->
                endpoints.serverPid().isPresent()
                        ? AeronDriverCounters.read(endpoints.serverPid().getAsLong())
                        : CounterSet.unavailable("the server is external");
            case UDP ->
                ofNonEmpty(
                        endpoints.serverDatagramCounters().get(), "the server does not run in a local child process");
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
        if (!byDevice.isAvailable()) {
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

    private static String host(final String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')))
                .replace("[", "")
                .replace("]", "");
    }

    private static int port(final String address) {
        final String text = address.substring(address.lastIndexOf(':') + 1);
        return text.chars().allMatch(Character::isDigit) && !text.isEmpty() ? Integer.parseInt(text) : -1;
    }

    /**
     * The TCP connections of this network namespace, from one invocation of {@code ss}.
     *
     * @param connections the connections.
     * @param reason {@code unavailable: ...}, or empty if ss succeeded.
     */
    private record SocketTable(List<TcpInfo> connections, String reason) {
        private static final long TIMEOUT_S = 3;
        private static final List<String> COMMAND = List.of("ss", "-tinH");

        SocketTable {
            connections = List.copyOf(connections);
        }

        /** Runs ss. Blocks for a few milliseconds, so it must not be called during a measurement. */
        static SocketTable read() {
            try {
                final Path outputFile = Files.createTempFile("fizeau-ss", ".txt");
                try {
                    return run(outputFile);
                } finally {
                    Files.deleteIfExists(outputFile);
                }
            } catch (final IOException e) {
                return unavailable("cannot run ss (iproute2): " + e.getMessage());
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return unavailable("interrupted while ss ran");
            }
        }

        private static SocketTable run(final Path outputFile) throws IOException, InterruptedException {
            final Process process = new ProcessBuilder(COMMAND)
                    .redirectOutput(outputFile.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return unavailable("ss took longer than " + TIMEOUT_S + " s");
            }
            return process.exitValue() == 0
                    ? new SocketTable(TcpInfo.parse(Files.readString(outputFile, StandardCharsets.UTF_8)), "")
                    : unavailable("ss ended with exit status " + process.exitValue());
        }

        private static SocketTable unavailable(final String reason) {
            return new SocketTable(List.of(), HostFiles.UNAVAILABLE + reason);
        }
    }
}
