package io.fizeau.transports.udp;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class UdpConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp";
    }
}
