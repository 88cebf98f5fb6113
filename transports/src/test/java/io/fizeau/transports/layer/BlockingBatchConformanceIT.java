package io.fizeau.transports.layer;

import io.fizeau.core.tck.TransportConformance;
import org.junit.jupiter.api.Tag;

/** Runs the TCK for batching with blocking polls, which needs the flusher thread. */
@Tag("release")
final class BlockingBatchConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "uds?wait=block+batch";
    }
}
