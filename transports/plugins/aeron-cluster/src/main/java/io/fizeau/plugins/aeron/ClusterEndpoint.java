package io.fizeau.plugins.aeron;

import io.fizeau.core.cluster.ClusterContext;

/** The UDP endpoints of a node, in the order of its ports and of Aeron's {@code clusterMembers} string. */
enum ClusterEndpoint {
    INGRESS(0),
    CONSENSUS(1),
    LOG(2),
    CATCH_UP(3),
    ARCHIVE(4);

    private final int portOffset;

    ClusterEndpoint(final int portOffset) {
        this.portOffset = portOffset;
    }

    /** Returns this endpoint of a node, with the name that {@link ClusterDriver} resolves. */
    String of(final ClusterContext context, final int nodeId) {
        return ClusterDriver.hostName(nodeId)
                + ':'
                + (context.addresses().get(nodeId).port() + portOffset);
    }
}
