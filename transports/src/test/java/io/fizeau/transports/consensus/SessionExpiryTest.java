package io.fizeau.transports.consensus;

import static io.fizeau.transports.consensus.ScriptedCluster.ONE_WAY_NS;
import static io.fizeau.transports.consensus.ScriptedCluster.TIMEOUT_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.cluster.ClientSessions;
import io.fizeau.core.cluster.StateMachine;
import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SessionExpiryTest {
    private static final int CLIENTS = ClientSessions.MAX_CLIENTS + 1;

    @ParameterizedTest
    @EnumSource
    void shouldRejectCommandsOfAnExpiredSession(ConsensusProtocol protocol) {
        ScriptedCluster cluster = new ScriptedCluster(protocol);
        for (int client = 1; client <= CLIENTS; client++) {
            cluster.run(ONE_WAY_NS);
            cluster.propose(client, 0);
        }
        assertThat(cluster.propose(1, 1)).as("appended just before the expiry").isEqualTo(ProposalStatus.ACCEPTED);
        cluster.run(TIMEOUT_NS);

        assertThat(cluster.propose(1, 0)).isEqualTo(ProposalStatus.SESSION_EXPIRED);
        assertThat(cluster.propose(2, 0)).isEqualTo(ProposalStatus.ACCEPTED);
        cluster.run(TIMEOUT_NS);

        assertThat(cluster.executed).containsOnly(CLIENTS);
        assertThat(cluster.expiredSessions).containsExactly(1L);
    }

    @Test
    void shouldKeepTheExpiryInASnapshot() {
        StateMachine stateMachine = (client, sequence, command, offset, length, reply) -> 0;
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        ClientSessions sessions = new ClientSessions(stateMachine);
        for (int client = 1; client <= CLIENTS; client++) {
            sessions.execute(client, 0, buffer, 0, 0);
        }

        ClientSessions restored = new ClientSessions(stateMachine);
        restored.loadSnapshot(buffer, sessions.takeSnapshot(buffer));

        assertThat(restored.execute(1, 0, buffer, 0, 0)).isFalse();
        assertThat(restored.execute(CLIENTS + 1, 0, buffer, 0, 0)).isTrue();
    }
}
