package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;

final class AeronUdpConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "aeron-udp?driverThreading=invoker&connectTimeout=6s";
    }

    @Override
    public int maxAllocationPerEchoBytes() {
        return EmbeddedDriverAllocation.MAX_PER_MESSAGE_BYTES;
    }
}
