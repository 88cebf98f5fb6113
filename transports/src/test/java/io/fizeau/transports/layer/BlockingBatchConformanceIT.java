package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK for batching with blocking polls, which needs the flusher thread. */
final class BlockingBatchConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "uds?wait=block+batch";
    }
}
