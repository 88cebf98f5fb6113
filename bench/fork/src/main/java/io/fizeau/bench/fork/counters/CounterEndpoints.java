package io.fizeau.bench.fork.counters;

import io.fizeau.bench.server.ServerHost;
import io.fizeau.core.transport.WireProtocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The client and server whose counters are collected.
 *
 * @param protocol the transport's wire protocol.
 * @param listenAddress the server's listen address, {@code host:port}.
 * @param connectAddress the address that the client connected to; equal to the listen address without a link.
 * @param clientPid the client's PID.
 * @param serverPid the server's PID, or empty for an external server and one on another host.
 * @param serverHost the other host on which the run has started the server, if any.
 * @param hasLink whether both run alone in a link's network namespace.
 * @param serverDatagramCounters fetches the server's datagram counters; they are empty unless the server runs in its own
 *     process.
 */
public record CounterEndpoints(
        WireProtocol protocol,
        String listenAddress,
        String connectAddress,
        long clientPid,
        OptionalLong serverPid,
        Optional<ServerHost> serverHost,
        boolean hasLink,
        Supplier<Map<String, Long>> serverDatagramCounters) {
    /** Returns the server's IP address, or empty if the server is in this network namespace. May block to resolve a name. */
    Optional<InetAddress> serverOutsideNamespace() {
        if (hasLink || serverPid.isPresent() || port(connectAddress) < 0) {
            return Optional.empty();
        }
        try {
            final InetAddress address = InetAddress.getByName(host(connectAddress));
            final boolean isOwn = address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
            return isOwn ? Optional.empty() : Optional.of(address);
        } catch (final IOException e) {
            // The client cannot connect to it either, unless it is not an IP address.
            return Optional.empty();
        }
    }

    /** Returns the host of an address, without brackets. */
    static String host(final String address) {
        return address.substring(0, Math.max(0, address.lastIndexOf(':')))
                .replace("[", "")
                .replace("]", "");
    }

    /** Returns the port of an address, or -1 if it has none. */
    static int port(final String address) {
        final String text = address.substring(address.lastIndexOf(':') + 1);
        return text.chars().allMatch(Character::isDigit) && !text.isEmpty() ? Integer.parseInt(text) : -1;
    }
}
