package io.fizeau.transports.aeron;

import io.fizeau.core.tck.TransportConformance;

final class AeronIpcSharedNetworkConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "aeron-ipc?threading=shared-network&driving=caller&connectTimeout=6s";
    }

    @Override
    public int maxGarbagePerMessageBytes() {
        return EmbeddedGarbage.MAX_PER_MESSAGE_BYTES;
    }
}
