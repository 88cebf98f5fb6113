package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK for the Deflate layer. */
final class DeflateConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc+deflate";
    }
}
