package io.fizeau.transports.consensus;

import io.microraft.RaftEndpoint;

/** MicroRaft's identity of a cluster node. */
record MicroRaftEndpoint(int nodeId) implements RaftEndpoint {
    @Override
    public Object getId() {
        return nodeId;
    }
}
