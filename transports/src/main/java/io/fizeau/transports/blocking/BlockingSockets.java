package io.fizeau.transports.blocking;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;

/** A factory of blocking stream sockets. Each node has one. Thread-safe. */
public interface BlockingSockets {
    /**
     * Opens, binds and returns a listening socket, which the caller must close.
     *
     * @throws TransportException if the address is unsupported, in use or not local. Nothing is leaked.
     */
    BlockingAcceptor listen(Address address);

    /**
     * Opens an unconnected client stream, which the caller must close. May block on name resolution.
     *
     * @param hasReadTimeout whether the read timeout applies.
     * @throws TransportException if the address is unsupported or unresolvable, or no socket can be opened. Nothing is
     *     leaked.
     */
    BlockingStream open(Address address, boolean hasReadTimeout);
}
