package io.fizeau.transports.link.namespace;

import com.sun.jna.Native;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.CubicRoute;
import io.fizeau.transports.link.ImpairedHop;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.LinkWarmUp;
import io.fizeau.transports.link.NodePath;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PlantedLoss;
import io.fizeau.transports.link.relay.LinkPaths;
import io.fizeau.transports.link.relay.RelayThread;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The {@code tun} link, which supports all impairments for TCP, UDP and Aeron. Packets leave the kernel through a TUN
 * device, pass through a relay in this process and are injected back. Loss and duplication are deterministic by packet
 * index; arrival order depends on timing. Immutable and thread-safe.
 */
public final class TunKind implements LinkKind {
    private static final Path DEVICE = Path.of(TunDevice.PATH);

    @Override
    public String name() {
        return "tun";
    }

    @Override
    public String description() {
        return "all impairments, for TCP, UDP and Aeron; loss is deterministic by packet index";
    }

    @Override
    public Availability availability() {
        final Availability namespaceAvailability = NetworkNamespace.availability();
        if (!namespaceAvailability.isAvailable()) {
            return namespaceAvailability;
        }
        if (!Files.exists(DEVICE)) {
            return Availability.unavailable("no " + DEVICE + ": "
                    + (HostFiles.ofThisHost().isContainer()
                            ? "start the container with --device=" + DEVICE
                            : "sudo modprobe tun"));
        }
        if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
            return Availability.unavailable(DEVICE + " is not accessible to this user: sudo chmod 666 " + DEVICE);
        }
        if (Native.POINTER_SIZE != Long.BYTES) {
            return Availability.unavailable("a 64-bit JVM is required");
        }

        return NetworkNamespace.probe(List.of("ip", "tuntap", "add", "dev", TunLink.DEVICE, "mode", "tun"), "")
                .map(error -> Availability.unavailable("cannot create a TUN device (" + error + "): run as root"))
                .orElse(Availability.available());
    }

    @Override
    public boolean needsNamespace() {
        return true;
    }

    @Override
    public boolean connectsClusters() {
        return true;
    }

    @Override
    public boolean forwardsIpPackets() {
        return true;
    }

    @Override
    public Set<ImpairmentFeature> features() {
        return EnumSet.allOf(ImpairmentFeature.class);
    }

    @Override
    public boolean hasUserSpaceRelay() {
        return true;
    }

    @Override
    public Link open() {
        NetworkNamespace.requireInside("link=" + name());
        return TunLink.open();
    }

    /**
     * A link with one TUN device, one relay thread, and an address and alias each for client and server. Thread-safe.
     */
    private static final class TunLink implements Link {
        static final String DEVICE = "fizeau0";

        private static final String TX_QUEUE_LENGTH = "10000";

        private final TunForwarder forwarder;
        private final RelayThread relay;
        private final TcpRoutes routes;
        private final TcpBufferLimits bufferLimits = new TcpBufferLimits();
        /** Counters at the last apply. Guarded by this. */
        private TunCounters baseline = new TunCounters(0, 0, 0, 0, 0);
        /** The commands that have added further addresses and routes. Guarded by this. */
        private final Set<String> appliedCommands = new HashSet<>();

        /** The server's device, and then those of a fan-out's receivers. Guarded by this, as is the next field. */
        private final List<TunDevice> devices = new ArrayList<>();

        private Optional<FanOutSwitch> fanOut = Optional.empty();

        private TunLink(
                final TunDevice device, final TunForwarder forwarder, final RelayThread relay, final TcpRoutes routes) {
            this.devices.add(device);
            this.forwarder = forwarder;
            this.relay = relay;
            this.routes = routes;
        }

        static TunLink open() {
            final TunDevice device = TunDevice.open(DEVICE);
            try {
                final TcpRoutes routes = setUp();
                final TunForwarder forwarder = new TunForwarder(device);
                return LinkWarmUp.run(new TunLink(
                        device, forwarder, new RelayThread("fizeau-tun", forwarder, paths(Impairment.NONE)), routes));
            } catch (final RuntimeException | Error e) {
                device.close();
                throw e;
            }
        }

        private static void bringUp(final String device) {
            // Otherwise the kernel sends IPv6 discovery packets.
            ProcNet.setSysctl("ipv6/conf/" + device + "/disable_ipv6", "1");
            // A qdisc in front of the device queue would queue packets twice and hide the backlog.
            SystemCommand.run("tc qdisc replace dev " + device + " root noqueue");
            SystemCommand.runChecked("ip link set " + device + " mtu 1500 txqueuelen " + TX_QUEUE_LENGTH + " up");
        }

        private static TcpRoutes setUp() {
            bringUp(DEVICE);
            SystemCommand.runChecked("ip address add " + AddressReflector.CLIENT_ADDRESS + "/32 dev " + DEVICE);
            SystemCommand.runChecked("ip address add " + AddressReflector.SERVER_ADDRESS + "/32 dev " + DEVICE);

            return new TcpRoutes(List.of(
                    AddressReflector.SERVER_ALIAS + " dev " + DEVICE + " src " + AddressReflector.CLIENT_ADDRESS,
                    AddressReflector.CLIENT_ALIAS + " dev " + DEVICE + " src " + AddressReflector.SERVER_ADDRESS));
        }

        @Override
        public synchronized void apply(final Impairment impairment) {
            bufferLimits.fit(impairment);
            final LinkPaths paths = paths(impairment);
            fanOut = Optional.empty();
            baseline = relay.call(() -> {
                forwarder.setFanOut(null);
                relay.setPaths(paths);
                return readCounters();
            });
        }

        @Override
        public synchronized void release() {
            bufferLimits.fit(Impairment.NONE);
        }

        @Override
        public synchronized void configureTcp(final TcpRoute route) {
            routes.pin(route);
        }

        @Override
        public synchronized LinkReport report() {
            final String error = relay.errorMessage();
            final TunCounters startCounters = baseline;
            return relay.call(() -> {
                final TunCounters currentCounters = readCounters();
                final long unaccountedDrops = currentCounters.sent
                        - startCounters.sent
                        - (currentCounters.read - startCounters.read)
                        + currentCounters.writeFailures
                        - startCounters.writeFailures;
                final LinkPaths paths = relay.paths();
                final List<PathCounts> interNodeCounts = paths.interNodePaths().stream()
                        .map(ImpairedPath::counts)
                        .toList();
                return new LinkReport(
                        "tun",
                        paths.impairment().text(),
                        counts(LinkDirection.TO_SERVER),
                        counts(LinkDirection.TO_CLIENT),
                        OptionalLong.of(unaccountedDrops + sum(interNodeCounts, PathCounts::lostByOverflow)),
                        routes.text(),
                        error,
                        details(Map.of(
                                "betweenNodes.seen",
                                Long.toString(sum(interNodeCounts, PathCounts::seen)),
                                "betweenNodes.lost",
                                Long.toString(sum(interNodeCounts, PathCounts::lost)),
                                "otherPackets",
                                Long.toString(currentCounters.foreign - startCounters.foreign),
                                LinkReport.RECEIVER_OVERRUNS,
                                Long.toString(currentCounters.overruns - startCounters.overruns))));
            });
        }

        private PathCounts counts(final LinkDirection direction) {
            return fanOut.map(target -> target.counts(direction))
                    .orElseGet(() -> relay.paths().path(direction).counts());
        }

        private Map<String, String> details(final Map<String, String> deviceCounts) {
            final Map<String, String> details = new HashMap<>(relay.withLoad(deviceCounts));
            fanOut.ifPresent(target ->
                    target.details(System.nanoTime()).forEach((name, count) -> details.put(name, count.toString())));
            return details;
        }

        @Override
        public synchronized List<String> fanOut(final int receiverCount, final ImpairedHop hop) {
            TransportException.requireInRange("subscribers", receiverCount, 1, MAX_RECEIVERS);
            routes.add(FanOutSwitch.RECEIVER_ALIASES + " dev " + DEVICE + " src " + AddressReflector.SERVER_ADDRESS);
            for (int receiver = devices.size() - 1; receiver < receiverCount; receiver++) {
                final String name = "fizeau" + devices.size();
                devices.add(TunDevice.open(name));
                bringUp(name);
                SystemCommand.runChecked("ip address add " + FanOutSwitch.receiverAddress(receiver) + " peer "
                        + FanOutSwitch.serverAlias(receiver) + " dev " + name);
            }
            final FanOutSwitch target = new FanOutSwitch(
                    devices.get(0),
                    devices.subList(1, 1 + receiverCount),
                    relay.call(() -> relay.paths().impairment()),
                    hop,
                    forwarder.log());
            fanOut = relay.call(() -> {
                forwarder.setFanOut(target);
                relay.measureTransfers(target.paths());
                return Optional.of(target);
            });
            return IntStream.range(0, receiverCount)
                    .mapToObj(FanOutSwitch::serverAlias)
                    .toList();
        }

        @Override
        public void holdMeanRates() {
            relay.holdMeanRates();
        }

        @Override
        public void seekRates(final long offsetNs) {
            relay.seekRates(offsetNs);
        }

        @Override
        public Blackout blackout(final Duration duration) {
            return relay.blackout(duration);
        }

        @Override
        public synchronized void plant(final PlantedLoss loss) {
            relay.call(() -> {
                fanOut.ifPresentOrElse(
                        target -> target.plant(loss),
                        () -> relay.paths().toServer().plant(loss));
                return loss;
            });
        }

        @Override
        public synchronized List<LinkPacket> observedPackets(final long startNs) {
            return fanOut.isEmpty()
                    ? relay.observedPackets(startNs)
                    : relay.call(() -> fanOut.orElseThrow().observed().since(LinkDirection.TO_CLIENT, startNs));
        }

        @Override
        public synchronized List<Long> lossTimesNs(final long startNs) {
            return relay.call(() -> fanOut.orElseThrow().observed().lossTimesNs(startNs));
        }

        @Override
        public byte[] capture() {
            return relay.call(() -> Pcapng.encode(forwarder.log()));
        }

        @Override
        public String serverBindAddress() {
            return new HostPort(AddressReflector.SERVER_ADDRESS, 0).text();
        }

        @Override
        public synchronized List<List<String>> clusterAddresses(final int nodeCount) {
            TransportException.requireInRange("nodes", nodeCount, 1, LinkPaths.CLIENT_ID);
            final List<Integer> ids = IntStream.concat(IntStream.range(0, nodeCount), IntStream.of(LinkPaths.CLIENT_ID))
                    .boxed()
                    .toList();
            ids.forEach(id ->
                    configureOnce("ip address add " + AddressReflector.nodeAddress(id, id) + "/32 dev " + DEVICE));
            for (final int senderId : ids) {
                ids.stream()
                        .filter(receiverId -> receiverId != senderId)
                        .forEach(receiverId -> routes.add(AddressReflector.nodeAddress(senderId, receiverId) + " dev "
                                + DEVICE + " src " + AddressReflector.nodeAddress(senderId, senderId)));
            }
            return relay.call(() -> {
                relay.setPaths(
                        relay.paths().withNodes(nodeCount, TunForwarder.PROTECTED_BYTES, TunForwarder.FRAMING_BYTES));
                return ids.stream()
                        .map(senderId -> ids.stream()
                                .map(receiverId -> AddressReflector.nodeAddress(senderId, receiverId))
                                .toList())
                        .toList();
            });
        }

        @Override
        public synchronized CubicRoute cubicRoute() {
            configureOnce("ip address add " + AddressReflector.SECOND_SERVER_ADDRESS + "/32 dev " + DEVICE);
            configureOnce("ip route add " + AddressReflector.SECOND_SERVER_ALIAS + " dev " + DEVICE + " src "
                    + AddressReflector.CLIENT_ADDRESS + " congctl cubic");
            return new CubicRoute(AddressReflector.SECOND_SERVER_ADDRESS, AddressReflector.SECOND_SERVER_ALIAS);
        }

        private void configureOnce(final String command) {
            if (appliedCommands.add(command)) {
                SystemCommand.runChecked(command);
            }
        }

        @Override
        public Blackout partition(final List<NodePath> paths, final Duration duration) {
            final long durationNs = Blackout.validateDurationNs(duration);
            return relay.call(() -> {
                final long nowNs = System.nanoTime();
                for (final NodePath path : paths) {
                    Objects.requireNonNull(
                                    relay.paths().pathBetween(path.senderId(), path.receiverId()), "no such path")
                            .blackout(nowNs, nowNs + durationNs);
                }
                return new Blackout(nowNs, nowNs + durationNs);
            });
        }

        @Override
        public Address routeTo(final Address serverAddress) {
            final HostPort server = Loopback.checkServerAddress("tun", AddressReflector.SERVER_ADDRESS, serverAddress);
            return new HostPort(AddressReflector.SERVER_ALIAS, server.port());
        }

        /** Stops the relay and removes the device with its addresses and routes. */
        @Override
        public synchronized void close() {
            relay.close();
            devices.forEach(TunDevice::close);
        }

        private static long sum(final List<PathCounts> counts, final ToLongFunction<PathCounts> counter) {
            return counts.stream().mapToLong(counter).sum();
        }

        private TunCounters readCounters() {
            // A TUN device counts a packet as sent when it is read, and as dropped when its queue is full. Queued
            // packets are in neither count.
            return new TunCounters(
                    devices.stream()
                            .mapToLong(device -> ProcNet.txPackets(device.name))
                            .sum(),
                    forwarder.readCount(),
                    devices.stream().mapToLong(TunDevice::writeFailureCount).sum(),
                    forwarder.foreignCount(),
                    ProcNet.snmpCounter("Udp", "RcvbufErrors"));
        }

        private static LinkPaths paths(final Impairment impairment) {
            return LinkPaths.of(impairment, TunForwarder.PROTECTED_BYTES, TunForwarder.FRAMING_BYTES);
        }

        /**
         * Counters since the device was created.
         *
         * @param sent packets that the kernel routed to the device.
         * @param read packets read by the relay.
         * @param writeFailures packets that could not be written back.
         * @param foreign packets read that belong to no path.
         * @param overruns UDP receive buffer overflows in the whole namespace.
         */
        private record TunCounters(long sent, long read, long writeFailures, long foreign, long overruns) {}
    }
}
