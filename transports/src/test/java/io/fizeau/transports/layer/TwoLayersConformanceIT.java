package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for two stacked layers over a blocking transport. */
@Tag("release")
final class TwoLayersConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-blocking?threading=internal+lz4+crc32c";
    }
}
