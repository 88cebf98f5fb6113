package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.link.impair.LinkDirection;
import org.agrona.DirectBuffer;

/** An observer of each datagram that an endpoint sends, before any impairment. */
@FunctionalInterface
interface DatagramObserver {
    void onDatagram(long nowNs, LinkDirection direction, DirectBuffer buffer, int offset, int length);
}
