package io.fizeau.transports.consensus;

import static io.fizeau.transports.consensus.ScriptedCluster.ONE_WAY_NS;
import static io.fizeau.transports.consensus.ScriptedCluster.TIMEOUT_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.consensus.GroupSimulation.Protocol;
import io.fizeau.transports.consensus.Replica.Proposal;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SessionExpiryTest {
    private static final int CLIENTS = Sessions.MOST_CLIENTS + 1;

    @ParameterizedTest
    @EnumSource
    void shouldRejectCommandsOfAnExpiredSession(Protocol protocol) {
        ScriptedCluster cluster = new ScriptedCluster(protocol);
        for (int client = 1; client <= CLIENTS; client++) {
            cluster.run(ONE_WAY_NS);
            cluster.propose(client, 0);
        }
        assertThat(cluster.propose(1, 1)).as("appended just before the expiry").isEqualTo(Proposal.TAKEN);
        cluster.run(TIMEOUT_NS);

        assertThat(cluster.propose(1, 0)).isEqualTo(Proposal.SESSION_EXPIRED);
        assertThat(cluster.propose(2, 0)).isEqualTo(Proposal.TAKEN);
        cluster.run(TIMEOUT_NS);

        assertThat(cluster.executed).containsOnly(CLIENTS);
        assertThat(cluster.expiredSessions).containsExactly(1L);
    }

    @Test
    void shouldKeepTheExpiryInASnapshot() {
        StateMachine machine = (client, sequence, command, offset, length, reply) -> 0;
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        Sessions sessions = new Sessions(machine);
        for (int client = 1; client <= CLIENTS; client++) {
            sessions.execute(client, 0, buffer, 0, 0);
        }

        Sessions restored = new Sessions(machine);
        restored.load(buffer, sessions.save(buffer));

        assertThat(restored.execute(1, 0, buffer, 0, 0)).isFalse();
        assertThat(restored.execute(CLIENTS + 1, 0, buffer, 0, 0)).isTrue();
    }
}
