package io.fizeau.transports.socket;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Queries the kernel's routing table. Stateless. */
public final class Routes {
    private Routes() {}

    /**
     * Returns the local address from which this host reaches a peer.
     *
     * @throws TransportException if there is no route.
     */
    public static InetAddress sourceAddress(final HostPort peer) {
        final InetSocketAddress remoteAddress = peer.resolve();
        // Connecting a datagram socket sends nothing, but selects the route.
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(remoteAddress);
            return socket.getLocalAddress();
        } catch (final IOException | RuntimeException e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "address " + peer.text() + ": no route from this host (" + e.getMessage() + ")",
                    e);
        }
    }
}
