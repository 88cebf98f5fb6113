package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;

/**
 * A node that adds length-prefixed framing to a byte stream transport, so that the same tests can verify its other
 * guarantees.
 */
final class LengthPrefixedNode implements Node {
    private final Node below;

    LengthPrefixedNode(final Node below) {
        this.below = below;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        return below.listen(address, new FramingAcceptHandler(handler));
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final LengthPrefixedConnection connection = new LengthPrefixedConnection(handler);
        connection.bind(below.connect(address, connection));
        return connection;
    }

    @Override
    public int poll(final int limit) {
        return below.poll(limit);
    }

    @Override
    public void close() {
        below.close();
    }
}
