package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for a layer over a transport that may lose, duplicate and reorder messages. */
@Tag("ci")
final class Crc32cUdpConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp?threading=caller+crc32c";
    }
}
