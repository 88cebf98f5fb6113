package io.fizeau.bench.fork.counters;

import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.WireProtocol;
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

/**
 * Collects the protocol counters of a transport over an interval, as metrics: {@code tcp:*} and {@code tcpinfo.*} for
 * kernel TCP, {@code aeron.*} for Aeron, {@code datagrams.*} for the built-in datagram protocols, and
 * {@code wire:bytes} for all. Counters that the platform lacks are omitted; {@link #notes()} gives the reason. Not
 * thread-safe.
 */
public final class TransportCounters {
    private static final String LOOPBACK = "lo";
    private static final CounterSet NO_COUNTERS = CounterSet.unavailable("this protocol has no per-process counters");

    private final HostFiles files = HostFiles.ofThisHost();
    private final CounterEndpoints endpoints;
    private CounterSet tcpAtStart = CounterSet.unavailable("counting has not started");
    private CounterSet devicesAtStart = tcpAtStart;
    private CounterSet clientAtStart = tcpAtStart;
    private CounterSet serverAtStart = tcpAtStart;
    private double clientRetransmissionsAtStart;
    private double serverRetransmissionsAtStart;

    /** Creates a collector for the given endpoints. */
    public TransportCounters(final CounterEndpoints endpoints) {
        this.endpoints = endpoints;
    }

    /** Returns the transport's wire protocol. */
    public WireProtocol protocol() {
        return endpoints.protocol();
    }

    /** Takes the initial snapshot. Blocks for a few milliseconds. */
    public void begin() {
        if (endpoints.protocol() == WireProtocol.TCP) {
            final SocketTable table = SocketTable.read();
            clientRetransmissionsAtStart =
                    clientSocket(table).map(TcpInfo::retransmissions).orElse(0.0);
            serverRetransmissionsAtStart =
                    serverSocket(table).map(TcpInfo::retransmissions).orElse(0.0);
        }
        clientAtStart = readClientCounters();
        serverAtStart = readServerCounters();
        devicesAtStart = NetworkDeviceCounters.sentBytes(files);
        tcpAtStart = KernelTcpCounters.read(files);
    }

    /** Returns the deltas since {@link #begin()}. Blocks for a few milliseconds. */
    public ProtocolCounts end() {
        final CounterSet tcpDelta = KernelTcpCounters.read(files).since(tcpAtStart);
        final CounterSet sentBytes = NetworkDeviceCounters.sentBytes(files).since(devicesAtStart);
        final List<SecondaryMetric> metrics = new ArrayList<>();
        double retransmissions = Double.NaN;
        double spuriousRetransmissions = Double.NaN;
        double mssBytes = Double.NaN;
        if (endpoints.protocol() == WireProtocol.TCP) {
            tcpDelta.values()
                    .forEach((name, value) -> metrics.add(SecondaryMetric.count("tcp:" + name, (double) value)));
            final SocketTable table = SocketTable.read();
            clientSocket(table)
                    .ifPresent(connection ->
                            addTcpInfoMetrics(metrics, "tcpinfo.client:", connection, clientRetransmissionsAtStart));
            serverSocket(table)
                    .ifPresent(connection ->
                            addTcpInfoMetrics(metrics, "tcpinfo.server:", connection, serverRetransmissionsAtStart));
            retransmissions = tcpDelta.values().getOrDefault("RetransSegs", -1L);
            spuriousRetransmissions = tcpDelta.values().getOrDefault(KernelTcpCounters.SPURIOUS_RETRANSMISSIONS, -1L);
            mssBytes = clientSocket(table)
                    .map(connection -> connection.numericField("mss"))
                    .orElse(Double.NaN);
        } else {
            final CounterSet clientCounters = readClientCounters().since(clientAtStart);
            final CounterSet serverCounters = readServerCounters().since(serverAtStart);
            final String label = endpoints.protocol() == WireProtocol.AERON ? "aeron" : "datagrams";
            clientCounters
                    .values()
                    .forEach((name, value) ->
                            metrics.add(SecondaryMetric.count(label + ".client:" + name, (double) value)));
            serverCounters
                    .values()
                    .forEach((name, value) ->
                            metrics.add(SecondaryMetric.count(label + ".server:" + name, (double) value)));
            if (endpoints.protocol() == WireProtocol.AERON && clientCounters.isAvailable()) {
                retransmissions = sum(clientCounters, serverCounters, "retransmits");
            } else if (endpoints.protocol() == WireProtocol.UDP
                    && clientCounters.isAvailable()
                    && serverCounters.isAvailable()) {
                retransmissions = sum(clientCounters, serverCounters, "retransmitted");
                spuriousRetransmissions = sum(clientCounters, serverCounters, "spurious");
            }
        }
        final double wireBytes = wireBytes(sentBytes);
        metrics.add(SecondaryMetric.count("wire:bytes", wireBytes));
        return new ProtocolCounts(
                metrics, nanIfNegative(retransmissions), nanIfNegative(spuriousRetransmissions), wireBytes, mssBytes);
    }

    /**
     * Returns fork notes that describe the connection, or give the reason why a value is unavailable. Blocks for a few
     * milliseconds.
     */
    public Map<String, String> notes() {
        final Map<String, String> notes = new LinkedHashMap<>();
        final CounterSet tcpCounters = KernelTcpCounters.read(files);
        switch (endpoints.protocol()) {
            case TCP -> {
                notes.put(
                        "protocolCounters",
                        tcpCounters.isAvailable() ? KernelTcpCounters.SNMP_FILE : tcpCounters.reason());
                final SocketTable table = SocketTable.read();
                final Optional<TcpInfo> clientSocket = clientSocket(table);
                final String unavailableReason = table.reason().isEmpty()
                        ? HostFiles.UNAVAILABLE + "ss shows no connection to " + endpoints.connectAddress()
                        : table.reason();
                notes.put(
                        "tcpCongestion",
                        clientSocket.map(TcpInfo::congestionControl).orElse(unavailableReason));
                notes.put(
                        "tcpCongestionServer",
                        serverSocket(table).map(TcpInfo::congestionControl).orElse(unavailableReason));
                notes.put(
                        "tcpMss",
                        clientSocket
                                .map(socket -> socket.fields().getOrDefault("mss", ""))
                                .orElse(unavailableReason));
                notes.put(
                        "tcpRto",
                        clientSocket
                                .map(socket -> socket.fields().getOrDefault("rto", ""))
                                .orElse(unavailableReason));
            }
            case AERON, UDP -> {
                final String source = endpoints.protocol() == WireProtocol.AERON ? "driver" : "nodes";
                notes.put("protocolCounters", sourceOrReason(readClientCounters(), "the client's " + source));
                notes.put("protocolCountersServer", sourceOrReason(readServerCounters(), "the server's " + source));
            }
            case OTHER ->
                notes.put(
                        "protocolCounters",
                        HostFiles.UNAVAILABLE + "no counters are supported for this transport's protocol");
        }
        return notes;
    }

    private static double sum(final CounterSet clientCounters, final CounterSet serverCounters, final String name) {
        return clientCounters.values().getOrDefault(name, 0L)
                + serverCounters.values().getOrDefault(name, 0L);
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

    private static double nanIfNegative(final double value) {
        return value < 0 ? Double.NaN : value;
    }

    /**
     * Returns the bytes transmitted on the loopback device or the link's device, or NaN if they are unknown. The link's
     * namespace carries no other traffic, because the harness controls its child processes through pipes. Returns NaN
     * if the client connects through a proxy, because the proxy would double the loopback count.
     */
    private double wireBytes(final CounterSet sentBytes) {
        if (!sentBytes.isAvailable()) {
            return Double.NaN;
        }
        if (endpoints.connectAddress().startsWith("127.")) {
            return endpoints.connectAddress().equals(endpoints.listenAddress())
                    ? sentBytes.values().getOrDefault(LOOPBACK, 0L)
                    : Double.NaN;
        }
        if (!endpoints.hasLink()) {
            return Double.NaN;
        }
        return sentBytes.values().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(LOOPBACK))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static void addTcpInfoMetrics(
            final List<SecondaryMetric> metrics,
            final String prefix,
            final TcpInfo connection,
            final double retransmissionsAtStart) {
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
