package io.fizeau.transports.consensus;

import io.fizeau.core.tck.TransportConformance;

/** Runs the TCK against Multi-Paxos with file storage. */
final class MultiPaxosConformanceIT extends TransportConformance {
    @Override
    protected String spec() {
        return "inproc+multi-paxos?nodes=5&storage=file";
    }
}
