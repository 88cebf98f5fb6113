package io.fizeau.transports.aeron;

/** The port and stream ID on which clients receive the server's streams. */
record ResponseSubscription(int port, int streamId) {}
