package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for the Zstandard layer over a lossy transport. */
@Tag("ci")
final class ZstdConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "udp+zstd";
    }
}
