package io.fizeau.transports.link.namespace;

import com.sun.jna.Native;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.WarmUp;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.namespace.TunCarrier.Reflection;
import io.fizeau.transports.link.relay.Paths;
import io.fizeau.transports.link.relay.RelayThread;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Everything an impairment can ask for, the same for TCP, UDP and Aeron: packets leave the kernel through a TUN device, pass a relay in
 * this process, and come back. Loss and duplication are exact by index; what arrives first depends on timing. Immutable and
 * thread-safe.
 */
public final class TunKind implements LinkKind {
    private static final Path DEVICE = Path.of(TunDevice.PATH);

    @Override
    public String name() {
        return "tun";
    }

    @Override
    public String description() {
        return "everything, for TCP, UDP and Aeron alike; loss exact by index";
    }

    @Override
    public Availability availability() {
        if (!Files.exists(DEVICE)) {
            return Availability.no("no " + DEVICE + ": modprobe tun (docker: --device=/dev/net/tun)");
        }
        if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
            return Availability.no(DEVICE + " may not be opened by this user: run as root, or chmod 666 " + DEVICE);
        }
        if (Native.POINTER_SIZE != Long.BYTES) {
            return Availability.no("it needs a 64-bit JVM");
        }
        final Availability namespaces = Namespace.availability();
        if (!namespaces.isAvailable()) {
            return namespaces;
        }
        return Namespace.probe(List.of("ip", "tuntap", "add", "dev", TunLink.DEVICE, "mode", "tun"), "")
                .map(complaint -> Availability.no("no TUN device can be made (" + complaint + "): run as root"))
                .orElse(Availability.yes());
    }

    @Override
    public boolean needsNamespace() {
        return true;
    }

    @Override
    public boolean isCarriedByProcess() {
        return true;
    }

    @Override
    public Optional<String> refusal(final Impairment impairment, final String transport) {
        return Links.refusal(name(), transport);
    }

    @Override
    public Link open() {
        Namespace.requireInside("link=" + name());
        return TunLink.open();
    }

    /** One device, one relay, two addresses and an alias of each. Thread-safe. */
    private static final class TunLink implements Link {
        static final String DEVICE = "fizeau0";

        /** IP and UDP header; of TCP the first 8 bytes, and its checksum covers the rest: what is turned over is noticed. */
        private static final int PROTECTED_BYTES = 28;
        /** Of an Ethernet frame, so that a rate means the same as that of a token bucket on a device. */
        private static final int FRAMING_BYTES = 14;

        private static final String QUEUE_PACKETS = "10000";

        private final TunCarrier carrier;
        private final RelayThread relay;
        private final TcpRoutes routes;
        /** Counts at the last apply, guarded by this. */
        private Baseline baseline = new Baseline(0, 0, 0, 0, 0);
        /** With addresses, guarded by this. */
        private int members;

        private TunLink(final TunCarrier carrier, final RelayThread relay, final TcpRoutes routes) {
            this.carrier = carrier;
            this.relay = relay;
            this.routes = routes;
        }

        static TunLink open() {
            final TunDevice device = TunDevice.open(DEVICE);
            try {
                final TcpRoutes routes = setUp();
                final TunCarrier carrier = new TunCarrier(device);
                return WarmUp.run(
                        new TunLink(carrier, new RelayThread("fizeau-tun", carrier, paths(Impairment.NONE)), routes));
            } catch (final RuntimeException | Error e) {
                device.close();
                throw e;
            }
        }

        private static TcpRoutes setUp() {
            // Else the kernel sends packets of its own to see who is there.
            NetworkFiles.set("ipv6/conf/" + DEVICE + "/disable_ipv6", "1");
            Command.must("ip link set " + DEVICE + " mtu 1500 txqueuelen " + QUEUE_PACKETS + " up");
            Command.must("ip address add " + Reflection.CLIENT + "/32 dev " + DEVICE);
            Command.must("ip address add " + Reflection.SERVER + "/32 dev " + DEVICE);
            // A queue of its own in front of the device's would only hide what waits; without it no packet waits twice.
            Command.run("tc qdisc replace dev " + DEVICE + " root noqueue");
            return new TcpRoutes(List.of(
                    Reflection.SERVER_ALIAS + " dev " + DEVICE + " src " + Reflection.CLIENT,
                    Reflection.CLIENT_ALIAS + " dev " + DEVICE + " src " + Reflection.SERVER));
        }

        @Override
        public synchronized void apply(final Impairment impairment) {
            final Paths paths = paths(impairment);
            baseline = relay.ask(() -> {
                relay.replace(paths);
                return count();
            });
        }

        @Override
        public synchronized void tcp(final TcpRoute route) {
            routes.pin(route);
        }

        @Override
        public synchronized LinkReport report() {
            final String trouble = relay.trouble();
            final Baseline before = baseline;
            return relay.ask(() -> {
                final Baseline now = count();
                final long vanished = now.sent - before.sent - (now.read - before.read) + now.refused - before.refused;
                final Paths paths = relay.paths();
                final List<PathCounts> between =
                        paths.between().stream().map(ImpairedPath::counts).toList();
                return new LinkReport(
                        "tun",
                        paths.impairment().text(),
                        paths.toServer().counts(),
                        paths.toClient().counts(),
                        vanished + sum(between, PathCounts::lostByOverflow),
                        routes.text(),
                        trouble,
                        Map.of(
                                "betweenMembers.seen",
                                Long.toString(sum(between, PathCounts::seen)),
                                "betweenMembers.lost",
                                Long.toString(sum(between, PathCounts::lost)),
                                "otherPackets",
                                Long.toString(now.foreign - before.foreign),
                                "receiverOverruns",
                                Long.toString(now.overruns - before.overruns)));
            });
        }

        @Override
        public Blackout blackout(final Duration duration) {
            return relay.blackout(duration);
        }

        @Override
        public String serverBind() {
            return new HostPort(Reflection.SERVER, 0).text();
        }

        @Override
        public synchronized List<List<String>> members(final int count) {
            final List<List<String>> hosts = IntStream.range(0, count)
                    .mapToObj(from -> IntStream.range(0, count)
                            .mapToObj(to -> Reflection.member(from, to))
                            .toList())
                    .toList();
            for (int from = members; from < count; from++) {
                Command.must("ip address add " + hosts.get(from).get(from) + "/32 dev " + DEVICE);
            }
            for (int from = 0; from < count; from++) {
                for (int to = 0; to < count; to++) {
                    if (from != to && Math.max(from, to) >= members) {
                        Command.must("ip route add " + hosts.get(from).get(to) + " dev " + DEVICE + " src "
                                + hosts.get(from).get(from));
                    }
                }
            }
            members = Math.max(members, count);
            relay.ask(() -> {
                relay.replace(relay.paths().withMembers(count, PROTECTED_BYTES, FRAMING_BYTES));
                return hosts;
            });
            return hosts;
        }

        @Override
        public Address reach(final Address listening) {
            final HostPort server = Loopback.checked("tun", Reflection.SERVER, listening);
            return new HostPort(Reflection.SERVER_ALIAS, server.port());
        }

        /** Takes the device down with the relay, and with it addresses and routes. */
        @Override
        public void close() {
            relay.close();
        }

        private static long sum(final List<PathCounts> counts, final ToLongFunction<PathCounts> which) {
            return counts.stream().mapToLong(which).sum();
        }

        private Baseline count() {
            // A TUN device counts a packet as sent when it is read, and as dropped when its queue is full: what waits
            // is in
            // neither.
            return new Baseline(
                    NetworkFiles.sent(DEVICE),
                    carrier.readCount(),
                    carrier.refusedCount(),
                    carrier.foreignCount(),
                    NetworkFiles.snmp("Udp", "RcvbufErrors"));
        }

        private static Paths paths(final Impairment impairment) {
            return Paths.of(impairment, PROTECTED_BYTES, FRAMING_BYTES);
        }

        /**
         * Counts since the device was made.
         *
         * @param sent packets that the kernel meant to send into it.
         * @param read packets that the relay has read.
         * @param refused packets that the kernel did not take back.
         * @param foreign packets read that are neither the client's nor the server's.
         * @param overruns datagrams that a receiver's buffer had no room for, in the whole namespace.
         */
        private record Baseline(long sent, long read, long refused, long foreign, long overruns) {}
    }
}
