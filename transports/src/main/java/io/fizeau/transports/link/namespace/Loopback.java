package io.fizeau.transports.link.namespace;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.List;

/**
 * Uses the loopback device of a network namespace as a link. Client and server each have their own address, which the
 * kernel uses as the default source address. Packet filter rules match on these addresses to distinguish the
 * directions. Traffic on 127.0.0.1 is unaffected. Stateless.
 */
final class Loopback {
    static final String CLIENT_ADDRESS = "127.88.0.1";
    static final String SERVER_ADDRESS = "127.88.1.1";
    static final String DEVICE = "lo";

    private Loopback() {}

    /** Brings the device up with an Ethernet MTU and returns the routes between client and server. */
    static TcpRoutes configure() {
        SystemCommand.runChecked("ip link set " + DEVICE + " mtu 1500 up");
        return new TcpRoutes(List.of(
                "local " + SERVER_ADDRESS + " dev " + DEVICE + " table local src " + CLIENT_ADDRESS,
                "local " + CLIENT_ADDRESS + " dev " + DEVICE + " table local src " + SERVER_ADDRESS));
    }

    /**
     * Enables generic segmentation offload (up to 64 KiB, as on a fast NIC) unless the link is lossy. The kernel does
     * not segment on loopback, so with GSO a single loss would drop a burst of 40 kB or more.
     */
    static void configureGso(final boolean isLossy) {
        SystemCommand.runChecked("ip link set " + DEVICE + " gso_max_segs " + (isLossy ? "1" : "65535"));
    }

    /** Returns the source address of packets in the given direction. */
    static String source(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? CLIENT_ADDRESS : SERVER_ADDRESS;
    }

    /** Returns the destination address of packets in the given direction. */
    static String destination(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? SERVER_ADDRESS : CLIENT_ADDRESS;
    }

    /**
     * Checks that the server is bound to an address that is reachable through the link, and returns that address.
     *
     * @param linkName the name of the link type.
     * @param host the server's address on this link.
     * @param serverAddress the address that the server is bound to.
     */
    static HostPort checkServerAddress(final String linkName, final String host, final Address serverAddress) {
        if (serverAddress instanceof HostPort server && server.host().equals(host)) {
            return server;
        }
        throw TransportException.badRequest("address " + serverAddress.text() + " cannot be reached through link="
                + linkName + ": the server must bind to " + new HostPort(host, 0).text());
    }
}
