package io.fizeau.core.transport;

/**
 * The lowest protocol that carries a transport's messages. It selects the congestion control and the minimum RTO on an
 * emulated link, the protocol counters, and the link emulators that can carry the transport.
 */
public enum WireProtocol {
    /** The kernel's TCP, also below TLS, HTTP or a messaging library. */
    TCP,
    /** UDP datagrams, to whose source address the peer responds. */
    UDP,
    /** Aeron's protocol, which a media driver speaks over UDP or shared memory. The peer responds to a separate port. */
    AERON,
    /** Anything else, such as a Unix domain socket or shared memory. */
    OTHER;

    /** Returns whether a network carries it in datagrams, which the kernel drops silently when a buffer is full. */
    public boolean usesDatagrams() {
        return this == UDP || this == AERON;
    }
}
