package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK for the Zstandard layer over a lossy transport. */
final class ZstdConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp+zstd";
    }
}
