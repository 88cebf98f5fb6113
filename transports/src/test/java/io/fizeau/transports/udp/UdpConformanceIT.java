package io.fizeau.transports.udp;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("essential-only")
final class UdpConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp";
    }
}
