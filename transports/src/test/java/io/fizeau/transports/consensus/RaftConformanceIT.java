package io.fizeau.transports.consensus;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK against Raft. */
final class RaftConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "tcp-nio+raft";
    }
}
