package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.ConnectionHandler;

/** A listener of a {@link PollingNode}. */
public abstract class PolledListener extends BaseListener {
    /**
     * Creates a listener.
     *
     * @param handler the user's handler for accepted connections.
     */
    protected PolledListener(final PollingNode node, final Address address, final ConnectionHandler handler) {
        super(address, node.threadingMode, handler);
    }

    /** Accepts pending connections and returns the number accepted or rejected. Called by the polling thread. */
    protected abstract int accept();
}
