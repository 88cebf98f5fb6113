package io.fizeau.transports.consensus;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK against MicroRaft over a transport with a blocking thread per connection. */
final class MicroRaftConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-blocking+microraft";
    }
}
