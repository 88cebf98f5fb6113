package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.hosts.LaunchRoleContract;
import io.fizeau.bench.server.RemoteCommand;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterNodeRoleTest extends LaunchRoleContract {

    private static final String CLUSTER_ID = new UUID(1, 2).toString();

    ClusterNodeRoleTest() {
        super(ClusterNodeRole.NAME, CLUSTER_ID, "0", "0", "3", "200ms", "on", "0", "sleep");
    }

    @Test
    void shouldPlaceNodesRoundRobinAfterTheClient() {
        assertThat(((RemoteCommand.JavaMain) launch(SPEC, parameters)).arguments())
                .endsWith("/logs/" + CLUSTER_ID + "-0", "192.0.2.2", "192.0.2.3", "192.0.2.2", "192.0.2.1");
    }
}
