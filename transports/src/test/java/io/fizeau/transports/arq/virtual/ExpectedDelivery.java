package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;

/** The delivery guarantee that a simulation checks. */
enum ExpectedDelivery {
    /** No guarantee, because datagrams are forged: any content up to the maximum message length. */
    ARBITRARY,
    /** Messages are intact, but may be lost, duplicated or reordered. */
    INTACT,
    /** Messages are intact, in order and delivered exactly once. */
    RELIABLE;

    private static final byte PLAIN = 1;

    static ExpectedDelivery of(final ReliabilityProtocolFactory kind) {
        return kind.protocolId() == PLAIN ? INTACT : RELIABLE;
    }

    boolean isReliable() {
        return this == RELIABLE;
    }
}
