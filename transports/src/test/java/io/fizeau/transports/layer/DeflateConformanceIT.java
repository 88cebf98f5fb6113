package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for the Deflate layer. */
@Tag("ci")
final class DeflateConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc+deflate";
    }
}
