package io.fizeau.transports.link.namespace;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.List;

/**
 * Uses the loopback device of a network namespace as a link. Client and server each have their own address, which the
 * kernel uses as the default source address. Packet filter rules match on these addresses to distinguish the
 * directions. The MTU and the offloads also apply to 127.0.0.1. Stateless.
 */
final class Loopback {
    static final String CLIENT_ADDRESS = "127.88.0.1";
    static final String SERVER_ADDRESS = "127.88.1.1";
    static final String DEVICE = "lo";

    private static final int ETHERNET_MTU_BYTES = 1_500;
    private static final int DEFAULT_MTU_BYTES = 65_536;
    private static final int DEFAULT_GSO_SEGMENTS = 65_535;

    private Loopback() {}

    /** Brings the device up, and returns the routes between client and server. */
    static TcpRoutes configure() {
        SystemCommand.runChecked("ip link set " + DEVICE + " up");
        return new TcpRoutes(List.of(
                "local " + SERVER_ADDRESS + " dev " + DEVICE + " table local src " + CLIENT_ADDRESS,
                "local " + CLIENT_ADDRESS + " dev " + DEVICE + " table local src " + SERVER_ADDRESS));
    }

    /**
     * Sets an Ethernet MTU, and enables generic segmentation offload (up to 64 KiB, as on a fast NIC) unless the link is
     * lossy. The kernel does not segment on loopback, so with GSO a single loss would drop a burst of 40 kB or more.
     */
    static void emulateEthernet(final boolean isLossy) {
        setDevice(ETHERNET_MTU_BYTES, isLossy ? 1 : DEFAULT_GSO_SEGMENTS);
    }

    /** Restores the kernel's defaults for the device. */
    static void restoreDefaults() {
        setDevice(DEFAULT_MTU_BYTES, DEFAULT_GSO_SEGMENTS);
    }

    private static void setDevice(final int mtuBytes, final int gsoSegments) {
        SystemCommand.runChecked("ip link set " + DEVICE + " mtu " + mtuBytes + " gso_max_segs " + gsoSegments);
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
