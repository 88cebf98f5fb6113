package io.fizeau.transports.link.relay;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.Blackout;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkReport;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.WarmUp;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.namespace.NetworkFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Everything an impairment can ask for, for protocols over UDP that answer to where a datagram came from: a proxy in this process
 * between client and server. Exact by index. Needs no privileges. Immutable and thread-safe.
 */
public final class ProxyKind implements LinkKind {
    private static final Pattern STREAM = Pattern.compile(".*(tcp|tls|http|grpc|websocket).*");

    @Override
    public String name() {
        return "udp-proxy";
    }

    @Override
    public String description() {
        return "everything, for UDP protocols only (not Aeron), without privileges; exact by index";
    }

    @Override
    public Availability availability() {
        return Availability.yes();
    }

    @Override
    public boolean needsNamespace() {
        return false;
    }

    @Override
    public boolean isCarriedByProcess() {
        return true;
    }

    @Override
    public Optional<String> refusal(final Impairment impairment, final String transport) {
        return Links.refusal(name(), transport).or(() -> refusal(transport));
    }

    private static Optional<String> refusal(final String transport) {
        final String name = TransportSpec.parse(transport).transport().name();
        if (name.startsWith("aeron")) {
            return Optional.of("link=udp-proxy cannot carry transport=" + transport
                    + ": Aeron's way back goes to a port of its own, past the proxy; take link=tun");
        }
        if (STREAM.matcher(name).matches()) {
            return Optional.of("link=udp-proxy cannot carry transport=" + transport
                    + ": before a byte stream a proxy can only stall, which is not loss; take link=tun or link=nft");
        }
        return Optional.empty();
    }

    @Override
    public Link open() {
        return ProxyLink.open();
    }

    /**
     * A proxy on the loopback. What {@link #reach} has given holds until the next {@link #apply}, with which servers and clients are
     * forgotten. Thread-safe.
     */
    private static final class ProxyLink implements Link {
        /** Ethernet, IP and UDP headers, less the number that a packet carries here. */
        private static final int FRAMING_BYTES = 42 - ProxyCarrier.NUMBER_BYTES;

        private final ProxyCarrier carrier;
        private final RelayThread relay;

        private ProxyLink(final ProxyCarrier carrier) {
            this.carrier = carrier;
            this.relay = new RelayThread("fizeau-udp-proxy", carrier, paths(Impairment.NONE));
        }

        static ProxyLink open() {
            try {
                return WarmUp.run(new ProxyLink(new ProxyCarrier(Selector.open())));
            } catch (final IOException e) {
                throw new TransportException(NextStep.FAIL_RUN, "no proxy can be opened: " + e.getMessage(), e);
            }
        }

        @Override
        public void apply(final Impairment impairment) {
            final Paths paths = paths(impairment);
            relay.ask(() -> {
                carrier.reset();
                relay.replace(paths);
                return true;
            });
        }

        @Override
        public void tcp(final TcpRoute route) {
            if (!route.equals(TcpRoute.SYSTEM)) {
                throw TransportException.badRequest("link=udp-proxy carries no TCP, so tcp=" + route.text()
                        + " cannot be pinned: take link=tun or link=nft");
            }
        }

        @Override
        public LinkReport report() {
            final String trouble = relay.trouble();
            return relay.ask(() -> new LinkReport(
                    "udp-proxy",
                    relay.paths().impairment().text(),
                    relay.paths().toServer().counts(),
                    relay.paths().toClient().counts(),
                    NetworkFiles.datagramDrops(carrier.ports()),
                    "none",
                    trouble,
                    Map.of("unreachable", Long.toString(carrier.unreachableCount()))));
        }

        @Override
        public Blackout blackout(final Duration duration) {
            return relay.blackout(duration);
        }

        @Override
        public String serverBind() {
            return HostPort.loopback().text();
        }

        @Override
        public Address reach(final Address listening) {
            if (listening instanceof HostPort server) {
                final InetSocketAddress resolved = server.resolve();
                return HostPort.of(relay.ask(() -> carrier.reach(resolved)));
            }
            throw TransportException.badRequest("address " + listening.text()
                    + " cannot be reached through link=udp-proxy: it is no host and port");
        }

        @Override
        public void close() {
            relay.close();
        }

        private static Paths paths(final Impairment impairment) {
            return Paths.of(impairment, ProxyCarrier.NUMBER_BYTES, FRAMING_BYTES);
        }
    }
}
