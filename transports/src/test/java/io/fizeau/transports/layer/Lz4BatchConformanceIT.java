package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for compressed batches over a caller-driven transport. */
@Tag("ci")
final class Lz4BatchConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-nio+lz4+batch";
    }
}
