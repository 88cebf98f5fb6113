package io.fizeau.studies.balancing;

import io.fizeau.bench.coordinator.hosts.LaunchRoleContract;

class ServerPoolRoleTest extends LaunchRoleContract {

    ServerPoolRoleTest() {
        super(ServerPoolRole.NAME, "32", "1.0");
    }
}
