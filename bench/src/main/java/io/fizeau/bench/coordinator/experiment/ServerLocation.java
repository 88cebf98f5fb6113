package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The location of the server, as selected with {@code --server}.
 *
 * @param text {@code process}, {@code thread}, or the address of an external server.
 * @param hosts the manifests of the run's hosts, the client's first and the server's second; empty for a single-host
 *     run.
 */
public record ServerLocation(String text, List<String> hosts) {
    private static final Set<String> MANAGED_LOCATIONS = Set.of("process", "thread");
    private static final Pattern ENDPOINT = Pattern.compile("endpoint=(\\[[^]]*]|[^:|]*):");

    /** Creates a location for a run without {@code --hosts}. */
    public ServerLocation(final String text) {
        this(text, List.of());
    }

    /** Validates the text. */
    public ServerLocation {
        hosts = List.copyOf(hosts);
        if (!MANAGED_LOCATIONS.contains(text)) {
            try {
                Address.parse(text);
            } catch (final TransportException e) {
                throw TransportException.badRequest(
                        "--server " + text
                                + " is invalid: use process, thread, or an address at which 'fizeau serve'"
                                + " listens, such as 192.0.2.1:4000",
                        e);
            }
        }
    }

    /**
     * Returns whether the server is external, which means that the user started it separately for a single transport.
     */
    public boolean isExternal() {
        return !MANAGED_LOCATIONS.contains(text);
    }

    /** Returns how many endpoints of each connection are in the measuring process. */
    public int localEndpointsPerConnection() {
        return text.equals("thread") ? 2 : 1;
    }

    /**
     * Returns whether the server runs on this host.
     *
     * @throws TransportException if the server's host name cannot be resolved.
     */
    public boolean isOnThisHost() {
        return isExternal() ? hostPort().map(ServerLocation::isLocalAddress).orElse(true) : hosts.isEmpty();
    }

    /**
     * Returns the server's host as given, followed by its canonical name; empty if the server is not external, or its
     * address has no host.
     *
     * @throws TransportException if the server's host name cannot be resolved.
     */
    public List<String> hostNames() {
        return hostPort()
                .map(endpoint ->
                        List.of(endpoint.host(), endpoint.resolve().getAddress().getCanonicalHostName()))
                .orElse(List.of());
    }

    private Optional<HostPort> hostPort() {
        if (!isExternal()) {
            return Optional.empty();
        }
        final Address address = Address.parse(text);
        if (address instanceof HostPort hostPort) {
            return Optional.of(hostPort);
        }
        if (address instanceof Channel channel) {
            final Matcher endpoint = ENDPOINT.matcher(channel.uri());
            return endpoint.find() ? Optional.of(HostPort.parse(endpoint.group(1) + ":0")) : Optional.empty();
        }
        return Optional.empty();
    }

    private static boolean isLocalAddress(final HostPort hostPort) {
        final InetAddress host = hostPort.resolve().getAddress();
        try {
            return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
        } catch (final SocketException e) {
            // The address is not on a usable local interface.
            return false;
        }
    }
}
