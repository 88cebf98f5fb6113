package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for the CRC32C layer. */
@Tag("ci")
final class Crc32cConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc+crc32c";
    }
}
