package io.fizeau.transports.link.relay;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.SocketBuffer;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.LinkWarmUp;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PlantedLoss;
import io.fizeau.transports.link.namespace.ProcNet;
import io.fizeau.transports.socket.AeronConnect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code udp-proxy} link: an in-process proxy that supports all impairments for unicast Aeron, and for UDP
 * protocols that respond to the source address. Loss is deterministic by packet index, and no privileges are needed. Immutable and thread-safe.
 */
public final class ProxyKind implements LinkKind {
    @Override
    public String name() {
        return "udp-proxy";
    }

    @Override
    public String description() {
        return "all impairments, for UDP transports and unicast Aeron; unprivileged; deterministic by packet index";
    }

    @Override
    public Availability availability() {
        return Availability.available();
    }

    @Override
    public boolean needsNamespace() {
        return false;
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
    public Optional<String> unsupportedReason(final Impairment impairment, final String transportSpec) {
        return LinkKind.super
                .unsupportedReason(impairment, transportSpec)
                .or(() -> unsupportedTransportReason(transportSpec));
    }

    private static Optional<String> unsupportedTransportReason(final String transportSpec) {
        final String prefix = "link=udp-proxy cannot carry transport=" + transportSpec + ": ";
        final ConfiguredTransport transport = Transports.installed().resolve(transportSpec);
        final Optional<String> reason = switch (transport.transport().wireProtocol()) {
            case UDP -> Optional.empty();
            case AERON ->
                transport.transport().name().equals(AeronConnect.TRANSPORT)
                                && !transport
                                        .transport()
                                        .groupSupport(transport.settings())
                                        .isSupported()
                        ? Optional.empty()
                        : Optional.of(prefix + "its responses would bypass the proxy");
            case TCP -> Optional.of(prefix + "a proxy can only stall a byte stream, not drop its packets");
            case OTHER -> Optional.of(prefix + "the proxy forwards only UDP");
        };
        return reason.map(text -> text + "; with --transports, select aeron-udp or another UDP transport");
    }

    @Override
    public Link open() {
        return ProxyLink.open();
    }

    /**
     * A proxy on loopback. Addresses returned by {@link #routeTo} are valid until the next {@link #apply}, which closes
     * all sessions. Thread-safe.
     */
    private static final class ProxyLink implements Link {
        /** Ethernet, IP and UDP headers, minus the session ID prefix. */
        private static final int FRAMING_BYTES = 42 - ProxyForwarder.SESSION_ID_BYTES;

        private final ProxyForwarder forwarder;
        private final RelayThread relay;
        private final Map<String, String> dropRemedy =
                SocketBuffer.RECEIVE.grantedBytes(ProxyForwarder.BUFFER_BYTES) < ProxyForwarder.BUFFER_BYTES
                        ? Map.of(LinkReport.DROP_REMEDY, SocketBuffer.remedy(ProxyForwarder.BUFFER_BYTES))
                        : Map.of();

        private ProxyLink(final ProxyForwarder forwarder) {
            this.forwarder = forwarder;
            this.relay = new RelayThread("fizeau-udp-proxy", forwarder, paths(Impairment.NONE));
        }

        static ProxyLink open() {
            try {
                return LinkWarmUp.run(new ProxyLink(new ProxyForwarder(Selector.open())));
            } catch (final IOException e) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, "cannot open the proxy: " + e.getMessage(), e);
            }
        }

        @Override
        public void apply(final Impairment impairment) {
            final LinkPaths paths = paths(impairment);
            relay.call(() -> {
                forwarder.reset();
                relay.setPaths(paths);
                return true;
            });
        }

        @Override
        public void configureTcp(final TcpRoute route) {
            if (!route.equals(TcpRoute.SYSTEM)) {
                throw TransportException.badRequest("link=udp-proxy carries no TCP, so tcp=" + route.text()
                        + " cannot be pinned: use link=tun or link=nft");
            }
        }

        @Override
        public LinkReport report() {
            final String error = relay.errorMessage();
            return relay.call(() -> new LinkReport(
                    "udp-proxy",
                    relay.paths().impairment().text(),
                    relay.paths().toServer().counts(),
                    relay.paths().toClient().counts(),
                    ProcNet.udpDrops(forwarder.ports()),
                    "none",
                    error,
                    relay.withLoad(details())));
        }

        private Map<String, String> details() {
            final Map<String, String> details = new HashMap<>(dropRemedy);
            details.put("unreachable", Long.toString(forwarder.unreachableCount()));
            return details;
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
        public void plant(final PlantedLoss loss) {
            relay.plant(loss);
        }

        @Override
        public List<LinkPacket> observedPackets(final long startNs) {
            return relay.observedPackets(startNs);
        }

        @Override
        public String serverBindAddress() {
            return HostPort.loopback().text();
        }

        @Override
        public Address routeTo(final Address serverAddress) {
            if (serverAddress instanceof HostPort server) {
                final InetSocketAddress resolvedAddress = server.resolve();
                return HostPort.of(relay.call(() -> forwarder.frontendOf(resolvedAddress, LinkDirection.TO_SERVER)));
            }
            throw TransportException.badRequest("address " + serverAddress.text()
                    + " cannot be reached through link=udp-proxy: it is not a host and port");
        }

        @Override
        public void close() {
            relay.close();
        }

        private static LinkPaths paths(final Impairment impairment) {
            return LinkPaths.of(impairment, ProxyForwarder.SESSION_ID_BYTES, FRAMING_BYTES);
        }
    }
}
