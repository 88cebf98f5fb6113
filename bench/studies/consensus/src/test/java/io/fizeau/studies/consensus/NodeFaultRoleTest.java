package io.fizeau.studies.consensus;

import io.fizeau.bench.coordinator.hosts.LaunchRoleContract;
import java.util.UUID;

class NodeFaultRoleTest extends LaunchRoleContract {

    NodeFaultRoleTest() {
        super(NodeFaultRole.NAME, new UUID(1, 2).toString(), "0", "PAUSE", "1400");
    }
}
