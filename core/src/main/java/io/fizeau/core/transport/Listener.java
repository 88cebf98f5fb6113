package io.fizeau.core.transport;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;

/** A bound address at which a {@link Node} accepts connections. Thread-safe. */
public interface Listener extends AutoCloseable {
    /** Returns the address to pass to {@link Node#connect}. If port 0 was requested, it contains the bound port. */
    Address address();

    /**
     * Returns the threading mode of this listener and of the connections that it accepts. With {@link ThreadingMode#CALLER},
     * the caller must poll the node.
     */
    ThreadingMode threadingMode();

    /** Returns the total number of accepted connections. */
    long acceptedCount();

    /**
     * Returns the total number of connections that were closed because the peer violated the protocol, stalled beyond a
     * timeout, or exceeded the memory budget shared by all connections. Malformed data and a length above the limit are
     * protocol violations.
     *
     * <p>A rejection affects only that peer's connection, and is counted before the peer can observe the close.
     */
    long rejectedCount();

    /**
     * Returns the total number of invalid messages that a layer dropped without closing the connection. This applies
     * to transports without {@link Guarantee#RELIABLE}, where any host can inject a datagram. The default is 0.
     */
    default long droppedCount() {
        return 0;
    }

    /** Stops accepting connections. Accepted connections stay open until they or the node are closed. Idempotent. */
    @Override
    void close();
}
