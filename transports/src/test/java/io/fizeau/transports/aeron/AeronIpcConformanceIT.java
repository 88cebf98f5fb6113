package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;

final class AeronIpcConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "aeron-ipc?connectTimeout=6s";
    }

    @Override
    public int maxAllocationPerEchoBytes() {
        return EmbeddedDriverAllocation.MAX_PER_MESSAGE_BYTES;
    }
}
