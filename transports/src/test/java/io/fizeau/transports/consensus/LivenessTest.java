package io.fizeau.transports.consensus;

import static io.fizeau.transports.consensus.ScriptedCluster.NODES;
import static io.fizeau.transports.consensus.ScriptedCluster.SETTINGS;
import static io.fizeau.transports.consensus.ScriptedCluster.TIMEOUT_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster with a healthy quorum commits, and its followers catch up. */
@Tag("ci")
class LivenessTest {
    @ParameterizedTest
    @EnumSource
    void shouldCommitWithAFollowerThatCrashedBetweenFsyncAndResponse(ConsensusProtocol protocol) {
        ScriptedCluster cluster = new ScriptedCluster(protocol);
        cluster.isCut[1][0] = true;
        LongStream.range(0, 120).forEach(sequence -> cluster.propose(1, sequence));
        cluster.run(TIMEOUT_NS / 2);
        cluster.restart(1);
        cluster.isCut[1][0] = false;
        cluster.run(TIMEOUT_NS);

        cluster.setIsolated(2, true);
        LongStream.range(120, 140).forEach(sequence -> cluster.propose(1, sequence));
        cluster.run(TIMEOUT_NS);

        assertThat(cluster.executed).containsExactly(140, 140, 120);
    }

    /** Any two one-way cuts leave a pair of nodes connected. Includes 0 to 2, followed by 1 to 0. */
    @ParameterizedTest
    @EnumSource
    void shouldCommitWhileAnyTwoLinksAreCutOneWay(ConsensusProtocol protocol) {
        int[][] links = {{0, 1}, {0, 2}, {1, 0}, {1, 2}, {2, 0}, {2, 1}};
        for (int[] first : links) {
            for (int[] second : links) {
                ScriptedCluster cluster = new ScriptedCluster(protocol);
                cluster.isCut[first[0]][first[1]] = true;
                cluster.run(3 * TIMEOUT_NS);
                cluster.isCut[second[0]][second[1]] = true;

                for (int retry = 0; retry < 100; retry++) {
                    cluster.propose(1, 0);
                    cluster.run(TIMEOUT_NS / 10);
                }

                assertThat(IntStream.of(cluster.executed).sum())
                        .as("executions after cutting %d->%d, then %d->%d", first[0], first[1], second[0], second[1])
                        .isBetween(SETTINGS.commitQuorum(), NODES);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"RAFT, 32", "RAFT, 512", "MULTI_PAXOS, 32", "MULTI_PAXOS, 512"})
    void shouldCatchUpFromASnapshotWhileClientsAreBusy(ConsensusProtocol protocol, int commandsPerStep) {
        ScriptedCluster cluster = new ScriptedCluster(protocol);
        int clients = 32;
        AtomicLong count = new AtomicLong();
        Runnable load = () -> {
            for (int i = 0;
                    i < commandsPerStep
                            && cluster.propose(count.get() % clients, count.get() / clients) == ProposalStatus.ACCEPTED;
                    i++) {
                count.incrementAndGet();
            }
        };
        cluster.run(TIMEOUT_NS, load);
        long commandsPerTimeout = count.get();
        cluster.setIsolated(2, true);
        cluster.run(TimeUnit.MILLISECONDS.toNanos(50), load);
        cluster.setIsolated(2, false);
        long countAfterFault = count.get();

        cluster.run(3 * TIMEOUT_NS, load);

        assertThat(cluster.nodes[0].commitIndex() - cluster.nodes[2].commitIndex())
                .as("lag")
                .isLessThanOrEqualTo(SETTINGS.window());
        // One snapshot: 32 sessions of 3,092 bytes, in chunks of 1,344 bytes.
        assertThat(cluster.snapshotChunks).isEqualTo(74);
        assertThat(count.get() - countAfterFault).as("commands during catch-up").isEqualTo(3 * commandsPerTimeout);
        assertThat(cluster.nodes[0].entries.contains(cluster.nodes[0].lastIndex - cluster.nodes[0].entries.capacity()))
                .as("whether the leader still retains entries")
                .isFalse();
    }

    @Test
    void shouldBoundTheEntriesRetainedForAFollower() {
        UnsafeBuffer content = new UnsafeBuffer(new byte[1 << 20]);
        long limit = LogEntryRing.MAX_RETAINED_BYTES / content.capacity();
        LogEntryRing entries = new LogEntryRing(4);

        for (long index = 1; index <= limit + 1; index++) {
            entries.retain(1, index - 1);
            entries.put(index, 1, 1, content, 0, content.capacity());
            assertThat(entries.contains(1)).isEqualTo(index <= limit);
        }

        assertThat(LongStream.rangeClosed(1, limit + 1).filter(entries::contains))
                .containsExactly(limit - 2, limit - 1, limit, limit + 1);
    }
}
