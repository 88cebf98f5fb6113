package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.consensus.ClusterSimulation.ConsensusProtocol;
import io.fizeau.transports.mutation.MutatedSource;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random schedules with loss, duplication, reordering, partitions, crashes, slow nodes and clock jumps. A
 * failure prints its seed; {@code -Dtest=ClusterSchedulesTest -Dconsensus.seed=N} replays it.
 */
@Tag("ci")
class ClusterSchedulesTest {
    private static final String CONSENSUS_PACKAGE = "io.fizeau.transports.consensus.";
    private static final int SCHEDULES = 1_000; // of each protocol
    private static final int FULL_SCHEDULES = 5_000;
    private static final int MAX_TRIES = 40_000;

    @ParameterizedTest
    @EnumSource(ConsensusProtocol.class)
    void shouldBeSafeAndLiveUnderEverySchedule(ConsensusProtocol protocol) {
        Long fixedSeed = Long.getLong("consensus.seed");
        assertSafeAndLive(protocol, fixedSeed == null ? LongStream.range(0, SCHEDULES) : LongStream.of(fixedSeed));
    }

    @ParameterizedTest
    @EnumSource(ConsensusProtocol.class)
    @Tag("release")
    void shouldBeSafeAndLiveUnderFurtherSchedules(ConsensusProtocol protocol) {
        assertSafeAndLive(protocol, LongStream.range(SCHEDULES, FULL_SCHEDULES));
    }

    private static void assertSafeAndLive(ConsensusProtocol protocol, LongStream seeds) {
        BiFunction<String, Long, String> runner = new ConsensusScheduleRunner();

        assertThat(seeds.mapToObj(seed -> failure(runner, protocol, seed)).filter(failure -> !failure.isEmpty()))
                .isEmpty();
    }

    private static String failure(BiFunction<String, Long, String> runner, ConsensusProtocol protocol, long seed) {
        String failure = runner.apply(protocol.name(), seed);
        return failure.isEmpty()
                ? ""
                : failure + ": ./mvnw -pl transports -am test -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dtest=ClusterSchedulesTest -Dconsensus.seed=" + seed;
    }

    @ParameterizedTest
    @EnumSource(ConsensusProtocol.class)
    void shouldRepeatAScheduleExactly(ConsensusProtocol protocol) {
        ClusterSimulation first = ConsensusScheduleRunner.simulation(protocol, 7);
        ClusterSimulation second = ConsensusScheduleRunner.simulation(protocol, 7);
        first.runSchedule();
        second.runSchedule();

        assertThat(second.traceHash()).isEqualTo(first.traceHash());
        assertThat(second.committed()).isEqualTo(first.committed());
    }

    /**
     * An injected bug of a kind that real implementations have had.
     *
     * @param seed the first schedule that detects it. Others are tried if the code changes.
     */
    record ConsensusMutant(String name, ConsensusProtocol protocol, long seed, MutatedSource source) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<ConsensusMutant> mutants() {
        return Stream.of(
                mutant(
                        "the next index stays behind the match index of a restarted follower",
                        ConsensusProtocol.RAFT,
                        11,
                        "LeaderReplicator",
                        "peer.nextIndex = matchIndex + 1;",
                        "peer.nextIndex = Math.min(peer.nextIndex, matchIndex + 1);"),
                mutant(
                        "a promise is not persisted when an entry is accepted",
                        ConsensusProtocol.MULTI_PAXOS,
                        9,
                        "ReplicatedLog",
                        "            votedFor = NONE;\n            storage.writePromise(ballot, votedFor);",
                        "            votedFor = NONE;\n            if (newLeader == NONE) storage.writePromise(ballot, votedFor);"),
                mutant(
                        "late promises count for a newer ballot",
                        ConsensusProtocol.MULTI_PAXOS,
                        365,
                        "ReplicatedLog",
                        "                || received.ballot() != electionBallot\n",
                        ""),
                mutant(
                        "a ballot is used again after a restart",
                        ConsensusProtocol.RAFT,
                        0,
                        "ReplicatedLog",
                        "        votedFor = self;\n        storage.writePromise(ballot, votedFor);",
                        "        votedFor = self;"),
                mutant(
                        "a response is sent before the fsync",
                        ConsensusProtocol.RAFT,
                        35,
                        "ReplicatedLog",
                        "outbox.add(nodeId, out, storage.writePosition());",
                        "outbox.add(nodeId, out, 0);"),
                mutant(
                        "the adopted value is not the one with the highest ballot",
                        ConsensusProtocol.MULTI_PAXOS,
                        4,
                        "MultiPaxos",
                        "received.entryBallot(position) > entries.ballot(index)",
                        "entries.ballot(index) == 0"),
                mutant(
                        "a repeated reply counts as a second vote",
                        ConsensusProtocol.RAFT,
                        0,
                        "ReplicatedLog",
                        "voteMask |= 1 << voterId;",
                        "voteMask = voteMask << 1 | 1;"),
                mutant(
                        "an entry of an older term is committed by counting (Raft paper, figure 8)",
                        ConsensusProtocol.RAFT,
                        139,
                        "Raft",
                        "if (entries.ballot(index) == ballot) {",
                        "if (entries.ballot(index) <= ballot) {"),
                mutant(
                        "old entries do not get the new ballot (required in Multi-Paxos)",
                        ConsensusProtocol.MULTI_PAXOS,
                        478,
                        "MultiPaxos",
                        "entries.setBallot(index, ballot);",
                        "continue;"),
                mutant(
                        "a vote is forgotten when a node steps down",
                        ConsensusProtocol.RAFT,
                        35287,
                        "ReplicatedLog",
                        "role = ReplicaRole.FOLLOWER; resetElectionTimer();",
                        "role = ReplicaRole.FOLLOWER; votedFor = NONE; resetElectionTimer();"),
                mutant(
                        "the match index survives a change of ballot",
                        ConsensusProtocol.RAFT,
                        25,
                        "ReplicatedLog",
                        "            matchIndex = commitIndex; // it referred to the previous leader's log\n",
                        ""),
                mutant(
                        "ballots are compared by node ID only",
                        ConsensusProtocol.MULTI_PAXOS,
                        0,
                        "MultiPaxos",
                        "received.entryBallot(position) > entries.ballot(index)",
                        "received.entryBallot(position) % settings.nodeCount() > entries.ballot(index) % settings.nodeCount()"));
    }

    private static ConsensusMutant mutant(
            String name, ConsensusProtocol protocol, long seed, String file, String original, String replacement) {
        return new ConsensusMutant(
                name, protocol, seed, new MutatedSource(CONSENSUS_PACKAGE + file, original, replacement));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("release")
    void shouldDetectMutant(ConsensusMutant mutant) throws ReflectiveOperationException {
        BiFunction<String, Long, String> runner = load(mutant.source());

        assertThat(LongStream.concat(LongStream.of(mutant.seed()), LongStream.range(0, MAX_TRIES))
                        .mapToObj(seed -> runner.apply(mutant.protocol().name(), seed))
                        .anyMatch(failure -> !failure.isEmpty()))
                .isTrue();
    }

    /** A fault of the mutants' class loader would count as a detection of every mutant. */
    @ParameterizedTest
    @EnumSource(ConsensusProtocol.class)
    @Tag("release")
    void shouldPassAMutantThatChangesNothing(ConsensusProtocol protocol) throws ReflectiveOperationException {
        String text = "class ReplicatedLog";
        BiFunction<String, Long, String> runner =
                load(new MutatedSource(CONSENSUS_PACKAGE + "ReplicatedLog", text, text));

        assertThat(LongStream.range(0, 20).mapToObj(seed -> runner.apply(protocol.name(), seed)))
                .containsOnly("");
    }

    @SuppressWarnings("unchecked")
    private static BiFunction<String, Long, String> load(MutatedSource source) throws ReflectiveOperationException {
        return (BiFunction<String, Long, String>) source.load(name -> name.startsWith(CONSENSUS_PACKAGE))
                .loadClass(ConsensusScheduleRunner.class.getName())
                .getConstructor()
                .newInstance();
    }
}
