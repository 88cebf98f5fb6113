package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import io.fizeau.transports.consensus.ClusterSimulation.FaultProfile;
import io.fizeau.transports.consensus.ReplicatedLog.ReplicaRole;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares commit and election latency with the analytical model, exactly, in virtual time. */
@Tag("ci")
class ConsensusLatencyModelTest {
    private static final long ONE_WAY_NS = 500_000;

    private static ClusterSimulation cluster(ConsensusProtocol protocol, int nodeCount, double loss) {
        ClusterSimulation cluster = new ClusterSimulation(protocol, nodeCount, new FaultProfile(loss, 0, 0, false), 2);
        cluster.setTimes((from, to) -> from == to ? 1 : ONE_WAY_NS, nodeId -> 0);
        return cluster;
    }

    private static long oneWayNs(long from, long to) {
        return 100_000 + 37_000 * ((from * 7 + to * 3) % 11);
    }

    private static long fsyncNs(long nodeId) {
        return 10_000 * (1 + nodeId * 5 % 7);
    }

    /** Commit latency is the RTT plus the fsync time of the slowest node in the fastest majority. */
    @ParameterizedTest
    @CsvSource({"RAFT, 3", "RAFT, 5", "RAFT, 7", "MULTI_PAXOS, 3", "MULTI_PAXOS, 5", "MULTI_PAXOS, 7"})
    void shouldCommitWhenFastestMajorityHasResponded(ConsensusProtocol protocol, int nodeCount) {
        ClusterSimulation cluster = cluster(protocol, nodeCount, 0);
        cluster.runUntil(() -> cluster.hasNodeInRole(ReplicaRole.LEADER));
        cluster.run(ClusterSimulation.TIMEOUT_NS);
        int leader = cluster.leader();
        cluster.setTimes(ConsensusLatencyModelTest::oneWayNs, nodeId -> nodeId == leader ? 1 : fsyncNs(nodeId));
        cluster.run(2 * ClusterSimulation.TIMEOUT_NS);

        long expected = LongStream.range(0, nodeCount)
                .filter(nodeId -> nodeId != leader)
                .map(nodeId -> oneWayNs(leader, nodeId) + oneWayNs(nodeId, leader) + fsyncNs(nodeId))
                .sorted()
                .skip(nodeCount / 2 - 1)
                .findFirst()
                .orElseThrow();
        assertThat(cluster.commitNs(0)).isEqualTo(expected);
        assertThat(cluster.commitNs(1)).isEqualTo(expected);
    }

    /**
     * An election takes two RTTs in Raft, because of the pre-vote, and one in Multi-Paxos. The first commit takes one
     * more.
     */
    @ParameterizedTest
    @CsvSource({"RAFT, 2", "MULTI_PAXOS, 1"})
    void shouldElectInExpectedRoundTrips(ConsensusProtocol protocol, long roundTrips) {
        ClusterSimulation cluster = cluster(protocol, 3, 0);

        long detectedNs = cluster.runUntil(
                () -> cluster.hasNodeInRole(ReplicaRole.PRE_CANDIDATE) || cluster.hasNodeInRole(ReplicaRole.CANDIDATE));
        long electedNs = cluster.runUntil(() -> cluster.hasNodeInRole(ReplicaRole.LEADER));

        assertThat(electedNs - detectedNs).isEqualTo(roundTrips * 2 * ONE_WAY_NS);
        assertThat(cluster.commitNs(0)).isEqualTo(2 * ONE_WAY_NS);
    }

    /**
     * A lost message is retransmitted after two RTTs. With three nodes, a commit is delayed only if both followers are
     * affected.
     */
    @ParameterizedTest
    @EnumSource(ConsensusProtocol.class)
    void shouldBarelyIncreaseLatencyUnderLightLoss(ConsensusProtocol protocol) {
        assertThat(meanCommitNs(protocol, 0)).isEqualTo(2 * ONE_WAY_NS);
        assertThat(meanCommitNs(protocol, 0.01) / (2 * ONE_WAY_NS)).isBetween(1.0, 1.01);
        assertThat(meanCommitNs(protocol, 0.05) / (2 * ONE_WAY_NS)).isBetween(1.005, 1.05);
    }

    static double meanCommitNs(ConsensusProtocol protocol, double loss) {
        ClusterSimulation cluster = cluster(protocol, 3, loss);
        cluster.runUntil(() -> cluster.hasNodeInRole(ReplicaRole.LEADER));
        cluster.run(ClusterSimulation.TIMEOUT_NS);
        return LongStream.range(0, 20_000).map(cluster::commitNs).average().orElseThrow();
    }

    @Test
    void shouldRejectQuorumsThatNeedNotIntersect() {
        assertThat(catchThrowable(() -> new ClusterSettings(1, 4, 2, 2, 1_000, 1_000, 16, 1_024, 1_024)))
                .hasMessageContaining("need not intersect");
    }
}
