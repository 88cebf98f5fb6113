package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK for the CRC32C layer. */
final class Crc32cConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc+crc32c";
    }
}
