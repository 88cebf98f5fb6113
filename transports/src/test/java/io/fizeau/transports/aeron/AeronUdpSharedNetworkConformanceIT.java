package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class AeronUdpSharedNetworkConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "aeron-udp?driverThreading=shared-network&cc=cubic&threading=caller&connectTimeout=6s";
    }

    @Override
    public int maxAllocationPerEchoBytes() {
        return EmbeddedDriverAllocation.MAX_PER_MESSAGE_BYTES;
    }
}
