package io.fizeau.transports.aeron;

import io.aeron.Counter;
import io.aeron.Subscription;
import io.fizeau.core.address.Address;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.loop.BaseListener;

/**
 * A listener over one subscription, with one image per client. The subscription stays open after {@link #close()} while
 * accepted connections still use its images.
 */
final class AeronListener extends BaseListener {
    private final AeronNode node;
    private DriverClient
            driverClient; // polling thread only, as are the next two fields; replaced after a driver restart
    private Subscription subscription;
    private Counter addressClaim;
    private volatile boolean isClosed; // written by the closing thread

    AeronListener(
            final AeronNode node,
            final DriverClient driverClient,
            final Address address,
            final ConnectionHandler handler,
            final Subscription subscription,
            final Counter addressClaim) {
        super(address, node.threadingMode(), handler);
        this.node = node;
        this.driverClient = driverClient;
        this.subscription = subscription;
        this.addressClaim = addressClaim;
    }

    /** Moves the listener to a new media driver, at the same address. Called by the polling thread. */
    AeronListener rebind(
            final DriverClient newDriverClient, final Subscription newSubscription, final Counter newClaim) {
        driverClient = newDriverClient;
        subscription = newSubscription;
        addressClaim = newClaim;
        return this;
    }

    @Override
    public void close() {
        isClosed = true;
        node.requestHousekeeping();
    }

    boolean isClosed() {
        return isClosed;
    }

    DriverClient driverClient() {
        return driverClient;
    }

    /**
     * Releases the address of a closed listener, and closes the subscription once it has no images. Called by the
     * polling thread.
     *
     * @return true if the subscription was closed.
     */
    boolean release() {
        if (!addressClaim.isClosed()) {
            addressClaim.close();
        }
        if (subscription.hasNoImages()) {
            subscription.close();
            return true;
        }
        return false;
    }
}
