package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.consensus.GroupSimulation.Protocol;
import io.fizeau.transports.mutation.MutatedSource;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ten thousand schedules with losses, duplicates, reordering, partitions, crashes, slow members and jumping clocks. A failure names its seed:
 * {@code -Dtest=GroupSchedulesTest -Dconsensus.seed=N} repeats only this one.
 */
class GroupSchedulesTest {
    private static final String CONSENSUS = "io.fizeau.transports.consensus.";
    private static final int SCHEDULES = 5_000; // of each protocol
    private static final int MOST_TRIES = 40_000;

    @ParameterizedTest
    @EnumSource(Protocol.class)
    void shouldKeepWhatWasCommittedAndAnswerAll(Protocol protocol) {
        Long only = Long.getLong("consensus.seed");
        LongStream seeds = only == null ? LongStream.range(0, SCHEDULES) : LongStream.of(only);
        BiFunction<String, Long, String> runner = new ScheduleRunner();

        assertThat(seeds.mapToObj(seed -> failure(runner, protocol, seed)).filter(failure -> !failure.isEmpty()))
                .isEmpty();
    }

    private static String failure(BiFunction<String, Long, String> runner, Protocol protocol, long seed) {
        String failure = runner.apply(protocol.name(), seed);
        return failure.isEmpty()
                ? ""
                : failure + ": ./mvnw -pl transports -am test -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dtest=GroupSchedulesTest -Dconsensus.seed=" + seed;
    }

    @ParameterizedTest
    @EnumSource(Protocol.class)
    void shouldRepeatAScheduleExactly(Protocol protocol) {
        GroupSimulation first = ScheduleRunner.simulation(protocol, 7);
        GroupSimulation second = ScheduleRunner.simulation(protocol, 7);
        first.runSchedule();
        second.runSchedule();

        assertThat(second.trace()).isEqualTo(first.trace());
        assertThat(second.committed()).isEqualTo(first.committed());
    }

    /**
     * A mistake that implementations have made.
     *
     * @param seed the first schedule that finds it. If the code changes, others are tried.
     */
    record Mistake(String name, Protocol protocol, long seed, MutatedSource source) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Mistake> mistakes() {
        return Stream.of(
                mistake(
                        "the next index stays behind the match index of a restarted follower",
                        Protocol.RAFT,
                        11,
                        "Leadership",
                        "peer.next = matched + 1;",
                        "peer.next = Math.min(peer.next, matched + 1);"),
                mistake(
                        "a promise is not kept when an entry is accepted",
                        Protocol.MULTI_PAXOS,
                        9,
                        "ReplicatedLog",
                        "            vote = NONE;\n            storage.promise(ballot, vote);",
                        "            vote = NONE;\n            if (newLeader == NONE) storage.promise(ballot, vote);"),
                mistake(
                        "late promises count for a newer ballot",
                        Protocol.MULTI_PAXOS,
                        365,
                        "ReplicatedLog",
                        "                || received.ballot() != asked\n",
                        ""),
                mistake(
                        "a ballot is used again after a restart",
                        Protocol.RAFT,
                        0,
                        "ReplicatedLog",
                        "        vote = self;\n        storage.promise(ballot, vote);",
                        "        vote = self;"),
                mistake(
                        "a reply leaves before the flush",
                        Protocol.RAFT,
                        35,
                        "ReplicatedLog",
                        "outbox.add(member, out, storage.written());",
                        "outbox.add(member, out, 0);"),
                mistake(
                        "another value than the one of the highest ballot is adopted",
                        Protocol.MULTI_PAXOS,
                        4,
                        "MultiPaxos",
                        "received.entryBallot(at) > entries.ballot(index)",
                        "entries.ballot(index) == 0"),
                mistake(
                        "a repeated reply counts as a second vote",
                        Protocol.RAFT,
                        0,
                        "ReplicatedLog",
                        "votes |= 1 << voter;",
                        "votes = votes << 1 | 1;"),
                mistake(
                        "an entry of an older term is committed by counting (Raft paper, figure 8)",
                        Protocol.RAFT,
                        139,
                        "Raft",
                        "if (entries.ballot(index) == ballot) {",
                        "if (entries.ballot(index) <= ballot) {"),
                mistake(
                        "old entries do not get the new ballot (required in Multi-Paxos)",
                        Protocol.MULTI_PAXOS,
                        478,
                        "MultiPaxos",
                        "entries.stamp(index, ballot);",
                        "continue;"),
                mistake(
                        "a vote is forgotten when a member steps down",
                        Protocol.RAFT,
                        35287,
                        "ReplicatedLog",
                        "            role = Role.FOLLOWER;\n",
                        "            role = Role.FOLLOWER;\n            vote = NONE;\n"),
                mistake(
                        "a new leader takes an answer to an earlier one for its own",
                        Protocol.RAFT,
                        25,
                        "ReplicatedLog",
                        "            matched = commit; // it described the log of another leader\n",
                        ""),
                mistake(
                        "ballots are compared by the member only",
                        Protocol.MULTI_PAXOS,
                        0,
                        "MultiPaxos",
                        "received.entryBallot(at) > entries.ballot(index)",
                        "received.entryBallot(at) % settings.members() > entries.ballot(index) % settings.members()"));
    }

    private static Mistake mistake(
            String name, Protocol protocol, long seed, String file, String original, String replacement) {
        return new Mistake(name, protocol, seed, new MutatedSource(CONSENSUS + file, original, replacement));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @SuppressWarnings("unchecked")
    void shouldFind(Mistake mistake) throws ReflectiveOperationException {
        BiFunction<String, Long, String> runner = (BiFunction<String, Long, String>) mistake.source()
                .load(name -> name.startsWith(CONSENSUS))
                .loadClass(ScheduleRunner.class.getName())
                .getConstructor()
                .newInstance();

        assertThat(LongStream.concat(LongStream.of(mistake.seed()), LongStream.range(0, MOST_TRIES))
                        .mapToObj(seed -> runner.apply(mistake.protocol().name(), seed))
                        .anyMatch(failure -> !failure.isEmpty()))
                .isTrue();
    }
}
