package io.fizeau.transports.shm;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class ShmConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "shm";
    }
}
