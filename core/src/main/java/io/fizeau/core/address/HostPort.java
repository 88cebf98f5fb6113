package io.fizeau.core.address;

import io.fizeau.core.error.TransportException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * An IP endpoint.
 *
 * @param host a host name or an IP literal, without brackets.
 * @param port 0 to 65535. Port 0 is valid only for listening and selects an ephemeral port.
 */
public record HostPort(String host, int port) implements Address {
    private static final int MAX_PORT = 65_535;

    /** Validates the host and the port. */
    public HostPort {
        if (port < 0 || port > MAX_PORT) {
            throw TransportException.badRequest("address " + host + ":" + port + ": the port must be 0 to " + MAX_PORT);
        }
        if (host.isEmpty()) {
            throw TransportException.badRequest(
                    "address :" + port + " has no host: write for example 127.0.0.1:" + port);
        }
    }

    /** Returns {@code 127.0.0.1:0}, the loopback address with an ephemeral port. */
    public static HostPort loopback() {
        return new HostPort("127.0.0.1", 0);
    }

    /**
     * Parses {@code host:port} or {@code [v6]:port}.
     *
     * @throws TransportException if the text is malformed.
     */
    public static HostPort parse(final String text) {
        final int colonIndex = text.lastIndexOf(':');
        if (colonIndex <= 0) {
            throw malformedAddress(text);
        }
        String host = text.substring(0, colonIndex);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw malformedAddress(text);
        }
        try {
            return new HostPort(host, Integer.parseInt(text.substring(colonIndex + 1)));
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest(
                    String.valueOf(malformedAddress(text).getMessage()), e);
        }
    }

    /**
     * Resolves the host. Blocks during the name lookup, which an IP literal does not need.
     *
     * @throws TransportException if the host name cannot be resolved.
     */
    public InetSocketAddress resolve() {
        return resolveAll().get(0);
    }

    /** Returns all addresses of the host in the order of preference, at least one. Blocks and fails as {@link #resolve()} does. */
    public List<InetSocketAddress> resolveAll() {
        try {
            final List<InetSocketAddress> addresses = new ArrayList<>();
            for (final InetAddress address : InetAddress.getAllByName(host)) {
                addresses.add(new InetSocketAddress(address, port));
            }
            return List.copyOf(addresses);
        } catch (final UnknownHostException e) {
            throw TransportException.badRequest("address " + text() + ": the host '" + host + "' is not known here", e);
        }
    }

    /** Converts a resolved socket address, with the host as an IP literal. */
    public static HostPort of(final InetSocketAddress socketAddress) {
        return new HostPort(socketAddress.getAddress().getHostAddress(), socketAddress.getPort());
    }

    @Override
    public String text() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return text();
    }

    private static TransportException malformedAddress(final String text) {
        return TransportException.badRequest("address '" + text
                + "' is not of a known form: host:port, [v6]:port, an absolute path, or scheme:rest#stream");
    }
}
