package io.fizeau.transports.datagram.session;

import java.net.InetSocketAddress;

/** The destination of outgoing datagrams: a socket or a simulated link. */
@FunctionalInterface
public interface DatagramOutput {
    /**
     * Sends a datagram. The buffer may be reused when the call returns.
     *
     * @return false if the datagram cannot be sent now.
     */
    boolean send(InetSocketAddress remoteAddress, DatagramBuffer buffer, int offset, int length);
}
