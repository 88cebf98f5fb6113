package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.cluster.StateMachine;
import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Three nodes with the settings of a datagram transport, in virtual time. The test injects each fault. Node 0 is the first leader. */
final class ScriptedCluster {
    static final int NODES = 3;
    static final long ONE_WAY_NS = 250_000;
    static final long TIMEOUT_NS = 100_000_000;
    static final ClusterSettings SETTINGS = ClusterSettings.majority(1, NODES, TIMEOUT_NS, 1_000_000, 1_400);

    private static final DirectBuffer COMMAND = new UnsafeBuffer(new byte[8]);

    final ReplicatedLog[] nodes = new ReplicatedLog[NODES];
    /** Indexed by sender and receiver. */
    final boolean[][] isCut = new boolean[NODES][NODES];
    /** Commands that each node has executed since its start. */
    final int[] executed = new int[NODES];

    final List<Long> expiredSessions = new ArrayList<>();
    int snapshotChunks;

    private final ConsensusProtocol protocol;
    private final SimulatedDisk[] disks = new SimulatedDisk[NODES];
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private long nowNs;

    ScriptedCluster(ConsensusProtocol protocol) {
        this.protocol = protocol;
        Arrays.setAll(disks, node -> new SimulatedDisk(10_000, position -> disks[node].onFsyncComplete(position)));
        for (int node = 0; node < NODES; node++) {
            restart(node);
        }
        // Only node 0 runs until its election timeout has expired.
        for (; nowNs < 2 * TIMEOUT_NS; nowNs += ONE_WAY_NS) {
            nodes[0].onTick(nowNs);
        }
        run(TIMEOUT_NS / 2);
        assertThat(nodes[0].role()).isEqualTo(ReplicatedLog.ReplicaRole.LEADER);
    }

    void restart(int node) {
        disks[node].crash(0);
        executed[node] = 0;
        StateMachine counter = (client, sequence, command, offset, length, reply) -> {
            executed[node]++;
            return 0;
        };
        ClusterNodeOutput output = new ClusterNodeOutput() {
            @Override
            public boolean send(int to, DirectBuffer message, int length) {
                if (!isCut[node][to]) {
                    byte[] copy = new byte[length];
                    message.getBytes(0, copy);
                    snapshotChunks += copy[0] == ConsensusPacket.SNAPSHOT ? 1 : 0;
                    inFlight.add(() -> nodes[to].onMessage(new UnsafeBuffer(copy), 0, length));
                }
                return true;
            }

            @Override
            public void onSessionExpired(long client) {
                expiredSessions.add(client);
            }
        };
        nodes[node] = protocol.open(new ClusterNode(SETTINGS, node, disks[node], counter, output, nowNs), nowNs);
    }

    void setIsolated(int node, boolean isIsolated) {
        for (int other = 0; other < NODES; other++) {
            isCut[node][other] = isIsolated;
            isCut[other][node] = isIsolated;
        }
    }

    /** Proposes to the leader with the highest ballot. */
    ProposalStatus propose(long client, long sequence) {
        return Arrays.stream(nodes)
                .max(Comparator.comparingLong(Replica::leaderBallot))
                .orElseThrow()
                .propose(client, sequence, COMMAND, 0, COMMAND.capacity());
    }

    void run(long durationNs) {
        run(durationNs, () -> {});
    }

    /** Advances the time in steps of the one-way delay, and runs the clients in each step. */
    void run(long durationNs, Runnable clients) {
        for (long endNs = nowNs + durationNs; nowNs < endNs; nowNs += ONE_WAY_NS) {
            for (int i = inFlight.size(); i > 0; i--) {
                inFlight.remove().run();
            }
            clients.run();
            for (ReplicatedLog node : nodes) {
                node.onTick(nowNs);
            }
        }
    }
}
