package io.fizeau.bench.coordinator.probe;

import static io.fizeau.bench.coordinator.probe.ProbeCommand.ADD_TCP_FLOWS;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.CLOSE_TCP_FLOWS;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.COUNT_UDP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.LISTEN_TCP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.OPEN_UDP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.PING_TCP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.PING_UDP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.RETURN_UDP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.SAMPLE_TCP;
import static io.fizeau.bench.coordinator.probe.ProbeCommand.SEND_UDP;

import io.fizeau.bench.coordinator.plan.ProbeTraffic;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PathImpairment;
import java.math.BigDecimal;
import java.math.MathContext;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Probes the path from a client's host to a server's. Its methods block, and
 * throw a {@link TransportException} if an agent fails. Used by one thread.
 */
public final class PathProbe {
    /** The numbers of TCP flows in turn. Even with CUBIC, the last fills 100 Mbit/s at 60 ms and 1% loss. */
    private static final List<Integer> TCP_FLOW_COUNTS = List.of(8, 24, 64, 128);

    private static final long MIN_TCP_STEP_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int TCP_STEP_ROUND_TRIPS = 8;
    private static final long MAX_TCP_STEP_NS = TimeUnit.SECONDS.toNanos(2);

    /** A full Ethernet frame per byte of TCP's payload, with timestamps. */
    private static final double TCP_WIRE_FACTOR = 1514.0 / 1448;

    /** The rest of a device's bytes can wait behind a lost segment, or be duplicates. */
    private static final double MIN_OWN_TRAFFIC = 0.7;

    private static final double NS_PER_SECOND = 1e9;

    /** The lowest rate of an impairment. */
    private static final long MIN_BITS_PER_SECOND = 1_000;

    /** Rates that differ by less are taken to be those of a symmetric link. */
    private static final double MAX_ASYMMETRY = 0.03;

    private final ProbeHost client;
    private final ProbeHost server;
    private final PortRange ports;
    private final long token = new SecureRandom().nextLong();
    private final Map<ProbeTraffic, Long> portByTraffic = new EnumMap<>(ProbeTraffic.class);
    private final Map<ProbeTraffic, ProbeHost.Response> pings = new EnumMap<>(ProbeTraffic.class);

    /**
     * Opens the ports, and starts to test the reachability.
     *
     * @param traffic what the probe may send. It must contain {@link ProbeTraffic#UDP} if it has {@link ProbeTraffic#UDP_TO_CLIENT}.
     * @param ports the ports on which the hosts may listen.
     */
    public PathProbe(
            final ProbeHost client, final ProbeHost server, final Set<ProbeTraffic> traffic, final PortRange ports) {
        this.client = client;
        this.server = server;
        this.ports = ports;
        if (traffic.contains(ProbeTraffic.TCP)) {
            ping(
                    ProbeTraffic.TCP,
                    client,
                    PING_TCP,
                    server,
                    server.request(LISTEN_TCP, server.address(), ports).value());
        }
        if (traffic.contains(ProbeTraffic.UDP)) {
            final boolean listens = traffic.contains(ProbeTraffic.UDP_TO_CLIENT);
            final long serverPort =
                    server.request(OPEN_UDP, server.address(), ports, token).value();
            final long clientPort = client.request(OPEN_UDP, client.address(), listens ? ports : PortRange.ANY, token)
                    .value();
            ping(ProbeTraffic.UDP, client, PING_UDP, server, serverPort);
            if (listens) {
                ping(ProbeTraffic.UDP_TO_CLIENT, server, PING_UDP, client, clientPort);
            }
        }
    }

    private void ping(
            final ProbeTraffic traffic,
            final ProbeHost source,
            final ProbeCommand command,
            final ProbeHost target,
            final long port) {
        portByTraffic.put(traffic, port);
        pings.put(traffic, source.request(command, target.address(), port, token));
    }

    /** Returns a sentence for each traffic that does not get through, with its direction, protocol and ports. Takes up to 5 s. */
    public List<String> blocked() {
        final List<String> sentences = new ArrayList<>();
        for (final ProbeTraffic traffic : pings.keySet()) {
            if (roundTripNs(traffic) == 0) {
                sentences.add(describeBlocked(traffic));
            }
        }
        return sentences;
    }

    private String describeBlocked(final ProbeTraffic traffic) {
        final boolean isToClient = traffic == ProbeTraffic.UDP_TO_CLIENT;
        final ProbeHost source = isToClient ? server : client;
        final ProbeHost target = isToClient ? client : server;
        final String protocol = traffic == ProbeTraffic.TCP ? "TCP" : "UDP";
        final String range = ports.isAny() ? "all ephemeral ports" : "ports " + ports;
        final String otherRemedy = ports.isAny() ? ", or name a range that is open with --ports" : "";
        if (traffic != ProbeTraffic.TCP && target.request(COUNT_UDP).value() > 0) {
            return "UDP responses from " + target.name() + " port " + portByTraffic.get(traffic) + " to "
                    + source.name() + " (" + source.address() + ") are blocked: allow UDP from " + range + " of "
                    + target.name() + " to all ephemeral ports, or use a stateful firewall";
        }
        return protocol + " from " + source.name() + " to " + target.name() + " (" + target.address() + ") port "
                + portByTraffic.get(traffic) + " is blocked: allow inbound " + protocol + " on " + range + " of "
                + target.name() + otherRemedy;
    }

    private long roundTripNs(final ProbeTraffic traffic) {
        final ProbeHost.Response ping = pings.get(traffic);
        return ping == null ? 0 : Math.max(0, Math.min(Pings.TIMEOUT_NS, ping.value()));
    }

    /** Measures the path with the traffic that gets through, typically in two to six seconds; empty if none does. */
    public Optional<NetworkPath> measure() {
        final long roundTripNs = pings.keySet().stream()
                .mapToLong(this::roundTripNs)
                .filter(ns -> ns > 0)
                .min()
                .orElse(0);
        if (roundTripNs(ProbeTraffic.TCP) + roundTripNs(ProbeTraffic.UDP) == 0) {
            return Optional.empty();
        }
        return Optional.of(pathOf(
                roundTripNs,
                measure(LinkDirection.TO_SERVER, roundTripNs),
                measure(LinkDirection.TO_CLIENT, roundTripNs)));
    }

    /** UDP also shows the queue and the loss. TCP needs less CPU time, and so reaches higher rates. */
    private FlowResult measure(final LinkDirection direction, final long roundTripNs) {
        final FlowResult udp = roundTripNs(ProbeTraffic.UDP) > 0 ? measureUdp(direction, roundTripNs) : FlowResult.NONE;
        if (udp.isBottleneck() || roundTripNs(ProbeTraffic.TCP) == 0) {
            return udp;
        }
        final FlowResult tcp = measureTcp(direction, roundTripNs);
        final boolean isSameLimit = FlowResult.agree((double) tcp.bitsPerSecond(), (double) udp.bitsPerSecond());
        return tcp.isBottleneck() || tcp.bitsPerSecond() > udp.bitsPerSecond()
                ? new FlowResult(
                        tcp.bitsPerSecond(), tcp.isBottleneck(), isSameLimit ? udp.queueBytes() : 0, udp.lossPpm())
                : udp;
    }

    /** The flow to the server must come first. */
    private FlowResult measureUdp(final LinkDirection direction, final long roundTripNs) {
        final ProbeHost.Response response = direction == LinkDirection.TO_SERVER
                ? client.request(SEND_UDP, server.address(), port(ProbeTraffic.UDP), roundTripNs)
                : server.request(RETURN_UDP, roundTripNs);
        return FlowResult.decode(response.fields());
    }

    private long port(final ProbeTraffic traffic) {
        return Objects.requireNonNull(portByTraffic.get(traffic));
    }

    /** A window or random loss limits each flow, but a bottleneck limits their sum. So more flows must gain nothing. */
    private FlowResult measureTcp(final LinkDirection direction, final long roundTripNs) {
        final ProbeHost sender = direction == LinkDirection.TO_SERVER ? client : server;
        final ProbeHost receiver = direction == LinkDirection.TO_SERVER ? server : client;
        final long stepNs = Math.min(MAX_TCP_STEP_NS, Math.max(MIN_TCP_STEP_NS, TCP_STEP_ROUND_TRIPS * roundTripNs));
        double rate = 0;
        boolean isBottleneck = false;
        boolean isHostBound = false;
        int flows = 0;
        final TcpSample origin = TcpSample.of(receiver);
        for (int step = 0; step < TCP_FLOW_COUNTS.size() && !isBottleneck && !isHostBound; step++) {
            client.request(
                            ADD_TCP_FLOWS,
                            server.address(),
                            port(ProbeTraffic.TCP),
                            direction,
                            TCP_FLOW_COUNTS.get(step) - flows)
                    .value();
            flows = TCP_FLOW_COUNTS.get(step);
            sleep(stepNs);
            final TcpSample senderStart = TcpSample.of(sender);
            final TcpSample receiverStart = TcpSample.of(receiver);
            sleep(stepNs);
            final TcpSample sent = TcpSample.of(sender).since(senderStart);
            final TcpSample receiverEnd = TcpSample.of(receiver);
            final TcpSample received = receiverEnd.since(receiverStart);

            final double previousRate = rate;
            // The flows deliver in jumps while they recover from losses, but the device counts each packet at once.
            final double bytes = receiverEnd.since(origin).hasOwnDevice()
                    ? (double) received.deviceBytes
                    : TCP_WIRE_FACTOR * received.bytes;
            rate = bytes * Byte.SIZE * NS_PER_SECOND / received.timeNs;
            isHostBound = sent.load() + received.load() >= FlowResult.MAX_HOST_LOAD;
            isBottleneck = !isHostBound && FlowResult.agree(previousRate, rate);
            rate = isBottleneck ? (previousRate + rate) / 2 : rate;
        }
        client.request(CLOSE_TCP_FLOWS).value();
        server.request(CLOSE_TCP_FLOWS).value();
        return new FlowResult(Math.round(rate), isBottleneck, 0, 0);
    }

    private static void sleep(final long timeNs) {
        try {
            TimeUnit.NANOSECONDS.sleep(timeNs);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Returns the path with rounded values. Rates that differ only by the probe's error become one. */
    static NetworkPath pathOf(final long roundTripNs, final FlowResult up, final FlowResult down) {
        final boolean isSymmetric = up.isBottleneck() == down.isBottleneck()
                && Math.abs(up.bitsPerSecond() - down.bitsPerSecond()) < MAX_ASYMMETRY * up.bitsPerSecond();
        final long meanRate = (up.bitsPerSecond() + down.bitsPerSecond()) / 2;
        final Set<LinkDirection> uncertainRates = EnumSet.noneOf(LinkDirection.class);
        final List<PathImpairment> directions = new ArrayList<>();
        for (final LinkDirection direction : List.of(LinkDirection.TO_SERVER, LinkDirection.TO_CLIENT)) {
            final FlowResult flow = direction == LinkDirection.TO_SERVER ? up : down;
            final boolean hasRate = flow.bitsPerSecond() >= MIN_BITS_PER_SECOND;
            final long rate = isSymmetric ? meanRate : flow.bitsPerSecond();
            final long queueKib = flow.queueBytes() >> 10;
            directions.add(PathImpairment.of(
                    rounded(roundTripNs / 2_000, 3) * 1_000,
                    (int) rounded(flow.lossPpm(), 2),
                    hasRate ? rounded(rate, 3) : 0,
                    hasRate && flow.isBottleneck() && queueKib > 1 ? queueKib << 10 : 0));
            if (hasRate && !flow.isBottleneck()) {
                uncertainRates.add(direction);
            }
        }
        return new NetworkPath(Impairment.of(directions.get(0), directions.get(1)), uncertainRates);
    }

    private static long rounded(final long value, final int digits) {
        return BigDecimal.valueOf(value).round(new MathContext(digits)).longValue();
    }

    /** The response to {@link ProbeCommand#SAMPLE_TCP}, or the difference of two. */
    private record TcpSample(long timeNs, long bytes, long busyNs, long deviceBytes) {
        static TcpSample of(final ProbeHost host) {
            final long[] fields = host.request(SAMPLE_TCP, host.address()).fields();
            return new TcpSample(fields[0], fields[1], fields[2], fields[3]);
        }

        TcpSample since(final TcpSample start) {
            return new TcpSample(
                    Math.max(1, timeNs - start.timeNs),
                    bytes - start.bytes,
                    busyNs - start.busyNs,
                    deviceBytes - start.deviceBytes);
        }

        /** Returns whether the device's bytes are known, and mostly those of the flows. */
        boolean hasOwnDevice() {
            return deviceBytes >= bytes && TCP_WIRE_FACTOR * bytes >= MIN_OWN_TRAFFIC * deviceBytes;
        }

        double load() {
            return (double) busyNs / timeNs;
        }
    }
}
