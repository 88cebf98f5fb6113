package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("release")
final class AeronIpcDedicatedConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "aeron-ipc?driverThreading=dedicated&driverIdle=backoff&threading=caller&connectTimeout=6s";
    }

    @Override
    public int maxAllocationPerEchoBytes() {
        return EmbeddedDriverAllocation.MAX_PER_MESSAGE_BYTES;
    }
}
