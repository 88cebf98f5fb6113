package io.fizeau.transports.link.namespace;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PathImpairment;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The {@code nft} link: packet loss by nftables on the loopback device of a namespace, with no overhead beyond
 * loopback. Loss is deterministic by packet index and counted exactly. Supports rate limiting (token bucket) but not
 * delay. The loss schedule repeats after a few hundred thousand packets. Immutable and thread-safe.
 */
public final class NftKind implements LinkKind {
    private static final Impairment PROBE_IMPAIRMENT = Impairment.parse("drops=3;17");

    @Override
    public String name() {
        return "nft";
    }

    @Override
    public String description() {
        return "in-kernel loss (deterministic by packet index) and rate limit; no delay";
    }

    @Override
    public Availability availability() {

        final Availability namespaceAvailability = NetworkNamespace.availability();
        if (!namespaceAvailability.isAvailable()) {
            return namespaceAvailability;
        }
        if (SystemCommand.find("nft").isEmpty()) {
            return Availability.unavailable("nft is missing: install the package nftables");
        }
        return NetworkNamespace.probe(List.of("nft", "-f", "-"), String.join("", NftRules.scripts(PROBE_IMPAIRMENT)))
                .map(error -> Availability.unavailable("nft is not available (" + error
                        + "): it needs a kernel with nf_tables, including numgen and counters"))
                .orElse(Availability.available());
    }

    @Override
    public boolean needsNamespace() {
        return true;
    }

    @Override
    public Set<ImpairmentFeature> features() {
        return EnumSet.of(ImpairmentFeature.LOSS, ImpairmentFeature.RATE);
    }

    @Override
    public Link open() {
        NetworkNamespace.requireInside("link=" + name());
        return NftLink.open();
    }

    /** A link made of nftables rules on the loopback device of this process's namespace. Thread-safe. */
    private static final class NftLink implements Link {
        private static final List<String> LOAD_COMMAND = List.of("nft", "-f", "-");

        private final TcpRoutes routes;
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
            final Thread thread = new Thread(task, "fizeau-nft");
            thread.setDaemon(true);
            return thread;
        });
        /** The current impairment. Guarded by this. */
        private Impairment impairment = Impairment.NONE;
        /** The kernel's backlog drop count at the last {@link #apply}. Guarded by this. */
        private long baselineBacklogDrops;
        /** The kernel's count of UDP receive buffer overflows at the last {@link #apply}. Guarded by this. */
        private long baselineOverruns;
        /** The task that ends the latest blackout. Guarded by this. */
        private Future<?> blackoutEnd = CompletableFuture.completedFuture(null);
        /** The error that occurred while ending a blackout, or empty. Written by the timer thread. */
        private volatile String error = "";

        private NftLink(final TcpRoutes routes) {
            this.routes = routes;
        }

        static NftLink open() {
            final NftLink link = new NftLink(Loopback.configure());
            link.apply(Impairment.NONE);
            return link;
        }

        @Override
        public synchronized void apply(final Impairment newImpairment) {
            new NftKind().unsupportedReason(newImpairment).ifPresent(reason -> {
                throw TransportException.badRequest(reason);
            });
            Loopback.emulateEthernet(!newImpairment.withoutLoss().equals(newImpairment));
            TrafficClasses.clear();
            if (newImpairment.toServer().meanBitsPerSecond()
                            + newImpairment.toClient().meanBitsPerSecond()
                    > 0) {
                TrafficClasses.addRoot();
                for (final LinkDirection direction : LinkDirection.values()) {
                    final PathImpairment pathImpairment = newImpairment.direction(direction);
                    if (pathImpairment.meanBitsPerSecond() > 0) {
                        TrafficClasses.add(
                                direction,
                                TbfQdisc.qdiscArguments(
                                        pathImpairment.meanBitsPerSecond(), pathImpairment.queueBytes()));
                    }
                }
            }
            NftRules.scripts(newImpairment).forEach(script -> SystemCommand.runChecked(LOAD_COMMAND, script));
            impairment = newImpairment;
            baselineBacklogDrops = ProcNet.backlogDrops();
            baselineOverruns = ProcNet.snmpCounter("Udp", "RcvbufErrors");
        }

        @Override
        public synchronized void configureTcp(final TcpRoute route) {
            routes.pin(route);
        }

        @Override
        public synchronized LinkReport report() {
            final String json = SystemCommand.runChecked("nft -j list counters");
            return new LinkReport(
                    "nft",
                    impairment.text(),
                    counts(json, LinkDirection.TO_SERVER),
                    counts(json, LinkDirection.TO_CLIENT),
                    OptionalLong.of(ProcNet.backlogDrops() - baselineBacklogDrops),
                    routes.text(),
                    error,
                    Map.of(
                            "schedulePackets",
                            NftRules.periodPackets(impairment.toServer()) + " to server, "
                                    + NftRules.periodPackets(impairment.toClient()) + " to client, then repeats",
                            LinkReport.RECEIVER_OVERRUNS,
                            Long.toString(ProcNet.snmpCounter("Udp", "RcvbufErrors") - baselineOverruns)));
        }

        private PathCounts counts(final String json, final LinkDirection direction) {
            final long arrivedCount = NftRules.counter(json, "seen", direction);
            final long lostCount = NftRules.counter(json, "lost", direction);
            final long blackoutDrops = NftRules.counter(json, "dark", direction);
            final long queueDrops =
                    impairment.direction(direction).meanBitsPerSecond() == 0 ? 0 : TrafficClasses.drops(direction);
            return new PathCounts(
                    arrivedCount + queueDrops,
                    arrivedCount - lostCount - blackoutDrops,
                    lostCount,
                    0,
                    blackoutDrops,
                    queueDrops,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0,
                    0);
        }

        /**
         * {@inheritDoc} Each of the nft commands that start and end the blackout takes a few milliseconds. The blackout
         * never ends early.
         */
        @Override
        public synchronized Blackout blackout(final Duration duration) {
            final long durationNs = Blackout.validateDurationNs(duration);
            SystemCommand.runChecked(LOAD_COMMAND, NftRules.startBlackoutScript());
            final long startNs = System.nanoTime();
            // Overlapping blackouts end together with the latest one.
            blackoutEnd.cancel(false);
            blackoutEnd = timer.schedule(this::endBlackout, durationNs, TimeUnit.NANOSECONDS);
            return new Blackout(startNs, startNs + durationNs);
        }

        private void endBlackout() {
            try {
                SystemCommand.runChecked(LOAD_COMMAND, NftRules.endBlackoutScript());
            } catch (final RuntimeException e) {
                error = "failed to end a blackout: " + e.getMessage();
            }
        }

        @Override
        public String serverBindAddress() {
            return new HostPort(Loopback.SERVER_ADDRESS, 0).text();
        }

        @Override
        public Address routeTo(final Address serverAddress) {
            return Loopback.checkServerAddress("nft", Loopback.SERVER_ADDRESS, serverAddress);
        }

        @Override
        public synchronized void release() {
            blackoutEnd.cancel(false);
            removeRules();
            Loopback.restoreDefaults();
        }

        @Override
        public synchronized void close() {
            timer.shutdownNow();
            removeRules();
        }

        private static void removeRules() {
            TrafficClasses.clear();
            SystemCommand.run(LOAD_COMMAND, "table ip fizeau\ndelete table ip fizeau\n");
        }
    }
}
