package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import io.fizeau.transports.keys.TestKeys;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for ChaCha20-Poly1305 over a transport that may lose, duplicate and reorder messages. */
@Tag("ci")
final class ChaCha20UdpConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp?threading=caller+chacha20?keys=" + TestKeys.directory();
    }
}
