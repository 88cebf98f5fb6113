package io.fizeau.bench.fork.counters;

import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.host.HostFiles;
import io.fizeau.transports.datagram.node.DatagramCounterSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
    private CounterSet tcp = CounterSet.unavailable("counting has not started");
    private CounterSet devices = tcp;
    private CounterSet client = tcp;
    private CounterSet server = tcp;
    private double clientRetransmissions;
    private double serverRetransmissions;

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
            clientRetransmissions =
                    clientSocket(table).map(TcpInfo::retransmissions).orElse(0.0);
            serverRetransmissions =
                    serverSocket(table).map(TcpInfo::retransmissions).orElse(0.0);
        }
        client = readClientCounters();
        server = readServerCounters();
        devices = NetworkDeviceCounters.sentBytes(files);
        tcp = KernelTcpCounters.read(files);
    }

    /** Returns the deltas since {@link #begin()}. Blocks for a few milliseconds. */
    public ProtocolCounts end() {
        final CounterSet tcpDelta = KernelTcpCounters.read(files).since(tcp);
        final CounterSet sent = NetworkDeviceCounters.sentBytes(files).since(devices);
        final List<SecondaryMetric> metrics = new ArrayList<>();
        double retransmissions = Double.NaN;
        double spurious = Double.NaN;
        double mssBytes = Double.NaN;
        if (endpoints.protocol() == WireProtocol.TCP) {
            tcpDelta.values()
                    .forEach((name, value) -> metrics.add(SecondaryMetric.count("tcp:" + name, (double) value)));
            final SocketTable table = SocketTable.read();
            clientSocket(table)
                    .ifPresent(connection -> add(metrics, "tcpinfo.client:", connection, clientRetransmissions));
            serverSocket(table)
                    .ifPresent(connection -> add(metrics, "tcpinfo.server:", connection, serverRetransmissions));
            retransmissions = tcpDelta.values().getOrDefault("RetransSegs", -1L);
            spurious = tcpDelta.values().getOrDefault(KernelTcpCounters.SPURIOUS, -1L);
            mssBytes = clientSocket(table)
                    .map(connection -> connection.number("mss"))
                    .orElse(Double.NaN);
        } else {
            final CounterSet clientCounters = readClientCounters().since(client);
            final CounterSet serverCounters = readServerCounters().since(server);
            final String label = endpoints.protocol().name().toLowerCase(Locale.ROOT);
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
            } else if (endpoints.protocol() == WireProtocol.DATAGRAMS
                    && clientCounters.isAvailable()
                    && serverCounters.isAvailable()) {
                retransmissions = sum(clientCounters, serverCounters, "retransmitted");
                spurious = sum(clientCounters, serverCounters, "spurious");
            }
        }
        final double wireBytes = wireBytes(sent);
        metrics.add(SecondaryMetric.count("wire:bytes", wireBytes));
        return new ProtocolCounts(
                metrics, nanIfNegative(retransmissions), nanIfNegative(spurious), wireBytes, mssBytes);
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
                        "protocolCounters", tcpCounters.isAvailable() ? KernelTcpCounters.SNMP : tcpCounters.reason());
                final SocketTable table = SocketTable.read();
                final Optional<TcpInfo> clientSocket = clientSocket(table);
                final String fallback = table.reason().isEmpty()
                        ? HostFiles.UNAVAILABLE + "ss shows no connection to " + endpoints.connectAddress()
                        : table.reason();
                notes.put("tcpCongestion", clientSocket.map(TcpInfo::congestion).orElse(fallback));
                notes.put(
                        "tcpCongestionServer",
                        serverSocket(table).map(TcpInfo::congestion).orElse(fallback));
                notes.put(
                        "tcpMss",
                        clientSocket
                                .map(c -> c.fields().getOrDefault("mss", ""))
                                .orElse(fallback));
                notes.put(
                        "tcpRto",
                        clientSocket
                                .map(c -> c.fields().getOrDefault("rto", ""))
                                .orElse(fallback));
            }
            case AERON, DATAGRAMS -> {
                final String source = endpoints.protocol() == WireProtocol.AERON ? "driver" : "nodes";
                notes.put("protocolCounters", reason(readClientCounters(), "the client's " + source));
                notes.put("protocolCountersServer", reason(readServerCounters(), "the server's " + source));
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
            case DATAGRAMS -> ofNonEmpty(DatagramCounterSource.processTotals(), "this process has no datagram node");
            case TCP, OTHER -> NO_COUNTERS;
        };
    }

    private CounterSet readServerCounters() {
        return switch (endpoints.protocol()) {
            case AERON ->
                endpoints.serverPid().isPresent()
                        ? AeronDriverCounters.read(endpoints.serverPid().getAsLong())
                        : CounterSet.unavailable("the server is external");
            case DATAGRAMS ->
                ofNonEmpty(endpoints.serverDatagrams().get(), "the server does not run in a local child process");
            case TCP, OTHER -> NO_COUNTERS;
        };
    }

    private static CounterSet ofNonEmpty(final Map<String, Long> counters, final String fallback) {
        return counters.isEmpty() ? CounterSet.unavailable(fallback) : CounterSet.of(counters);
    }

    private static String reason(final CounterSet counters, final String fallback) {
        return counters.isAvailable() ? fallback : counters.reason();
    }

    private static double nanIfNegative(final double value) {
        return value < 0 ? Double.NaN : value;
    }

    /**
     * Returns the bytes transmitted on the loopback device or the link's device, or NaN. The link's namespace carries
     * no other traffic, because the harness controls its children through pipes. A proxy would double the loopback
     * count, so that case is NaN.
     */
    private double wireBytes(final CounterSet sent) {
        if (!sent.isAvailable()) {
            return Double.NaN;
        }
        if (endpoints.connectAddress().startsWith("127.")) {
            return endpoints.connectAddress().equals(endpoints.listenAddress())
                    ? sent.values().getOrDefault(LOOPBACK, 0L)
                    : Double.NaN;
        }
        if (!endpoints.hasLink()) {
            return Double.NaN;
        }
        return sent.values().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(LOOPBACK))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private static void add(
            final List<SecondaryMetric> metrics, final String prefix, final TcpInfo connection, final double before) {
        metrics.add(SecondaryMetric.mean(prefix + "rtt", connection.number("rtt"), "ms"));
        metrics.add(SecondaryMetric.mean(prefix + "rto", connection.number("rto"), "ms"));
        metrics.add(SecondaryMetric.mean(prefix + "cwnd", connection.number("cwnd"), "segments"));
        metrics.add(SecondaryMetric.count(prefix + "retrans", Math.max(0, connection.retransmissions() - before)));
    }

    private Optional<TcpInfo> clientSocket(final SocketTable table) {
        return TcpInfo.findByRemote(
                table.connections(), host(endpoints.connectAddress()), port(endpoints.connectAddress()));
    }

    private Optional<TcpInfo> serverSocket(final SocketTable table) {
        return TcpInfo.findByLocal(
                table.connections(), host(endpoints.listenAddress()), port(endpoints.listenAddress()));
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
                final Path output = Files.createTempFile("fizeau-ss", ".txt");
                try {
                    return run(output);
                } finally {
                    Files.deleteIfExists(output);
                }
            } catch (final IOException e) {
                return unavailable("cannot run ss (iproute2): " + e.getMessage());
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return unavailable("interrupted while ss ran");
            }
        }

        private static SocketTable run(final Path output) throws IOException, InterruptedException {
            final Process process = new ProcessBuilder(COMMAND)
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return unavailable("ss took longer than " + TIMEOUT_S + " s");
            }
            return process.exitValue() == 0
                    ? new SocketTable(TcpInfo.parse(Files.readString(output, StandardCharsets.UTF_8)), "")
                    : unavailable("ss ended with exit status " + process.exitValue());
        }

        private static SocketTable unavailable(final String reason) {
            return new SocketTable(List.of(), HostFiles.UNAVAILABLE + reason);
        }
    }
}
