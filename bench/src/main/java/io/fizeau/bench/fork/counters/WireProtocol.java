package io.fizeau.bench.fork.counters;

import io.fizeau.core.transport.Transport;
import io.fizeau.transports.datagram.node.DatagramTransport;

/** The wire protocol underlying a transport. */
public enum WireProtocol {
    /** The kernel's TCP. */
    TCP,
    /** Aeron's media driver. */
    AERON,
    /** The datagram layer of this project. */
    DATAGRAMS,
    /** A protocol without supported counters. */
    OTHER;

    /**
     * The value of {@code congestion} and {@code rtoMin} that selects the host default; also used for non-TCP
     * transports.
     */
    public static final String HOST_DEFAULT = "host";

    /**
     * Returns a transport's wire protocol. Built-in datagram transports are recognised by class, others by the name
     * prefix {@code tcp} or {@code aeron}.
     */
    public static WireProtocol of(final Transport transport) {
        if (transport instanceof DatagramTransport) {
            return DATAGRAMS;
        }
        if (transport.name().startsWith("tcp")) {
            return TCP;
        }
        return transport.name().startsWith("aeron") ? AERON : OTHER;
    }
}
