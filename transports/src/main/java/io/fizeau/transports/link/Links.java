package io.fizeau.transports.link;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;

/** The registry of link kinds. Stateless. */
public final class Links {
    private Links() {}

    /** Returns all link kinds, available or not, with the most capable first. */
    public static List<LinkKind> all() {
        // The order of the provider file is the order of preference.
        return ServiceLoader.load(LinkKind.class, LinkKind.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /**
     * Returns the link kind with the given name.
     *
     * @throws TransportException if it is unknown; the message lists the valid names.
     */
    public static LinkKind named(final String name) {
        return all().stream()
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("link=" + name + " must be one of "
                        + all().stream().map(LinkKind::name).collect(Collectors.joining(", "))));
    }

    /**
     * Returns why a link cannot impair a transport, or empty if the transport uses host and port addresses.
     *
     * @param linkName the name of the link kind.
     * @param transportSpec the transport spec.
     */
    public static Optional<String> unsupportedReason(final String linkName, final String transportSpec) {
        return Transports.installed().resolve(transportSpec).loopbackAddress() instanceof HostPort
                ? Optional.empty()
                : Optional.of("transport=" + transportSpec + " sends no packets, so link=" + linkName
                        + " has nothing to impair");
    }
}
