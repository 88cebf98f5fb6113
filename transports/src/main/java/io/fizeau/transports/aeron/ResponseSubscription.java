package io.fizeau.transports.aeron;

import io.aeron.Subscription;

/** A subscription on which clients receive the server's streams. */
record ResponseSubscription(Subscription subscription, int port, int streamId) {}
