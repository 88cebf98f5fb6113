package io.fizeau.transports.arq.virtual;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.link.impair.LinkDirection;
import org.agrona.DirectBuffer;

/** A hash over the time, direction and content of all datagrams of a run. */
final class TraceHash implements DatagramObserver {
    private long hash;
    private long datagrams;

    @Override
    public void onDatagram(
            final long nowNs,
            final LinkDirection direction,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        long sum = SplitMix64.mix(hash ^ nowNs) + (direction == LinkDirection.TO_SERVER ? 1 : 2);
        for (int at = 0; at < length; at++) {
            sum = sum * 31 + buffer.getByte(offset + at);
        }
        hash = SplitMix64.mix(sum ^ length);
        datagrams++;
    }

    long hash() {
        return hash;
    }

    long datagrams() {
        return datagrams;
    }
}
