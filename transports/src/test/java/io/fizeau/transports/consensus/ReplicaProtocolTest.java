package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.cluster.FsyncPolicy;
import io.fizeau.core.cluster.StateMachine;
import io.fizeau.core.registry.Transports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every built-in protocol in virtual time, with its real log file and the message size of UDP. */
class ReplicaProtocolTest {
    private static final int NODES = 3;
    private static final long STEP_NS = 500_000;
    private static final long TIMEOUT_NS = 100_000_000;
    private static final ClusterSettings SETTINGS = ClusterSettings.majority(1, NODES, TIMEOUT_NS, 1_000_000, 1_400);
    private static final DirectBuffer COMMAND = new UnsafeBuffer(new byte[8]);

    private final Replica[] replicas = new Replica[NODES];
    private final LogStorage[] storages = new LogStorage[NODES];
    private final Counter[] counters = new Counter[NODES];
    private final boolean[] isCut = new boolean[NODES];
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private ReplicaProtocol protocol;
    private long nowNs;
    private long sequence;

    @TempDir
    private Path directory;

    static Stream<ReplicaProtocol> protocols() {
        return Transports.installed().layers().values().stream()
                .filter(ReplicaProtocol.class::isInstance)
                .map(ReplicaProtocol.class::cast);
    }

    @AfterEach
    void closeLogs() {
        CloseHelper.closeAll(storages);
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void shouldRestoreALaggingNodeFromASnapshotAndAllNodesFromTheirLogs(ReplicaProtocol tested) {
        startCluster(tested);
        int follower = (leader() + 1) % NODES;
        kill(follower);
        commit(52_000); // beyond the interval between the snapshots of MicroRaft
        start(follower);
        run(5 * TIMEOUT_NS);
        assertThat(counters[follower].snapshotCount).isPositive();

        IntStream.range(0, NODES).forEach(this::kill);
        IntStream.range(0, NODES).forEach(this::start);
        run(10 * TIMEOUT_NS);
        commit(1);

        assertThat(counters).allSatisfy(counter -> assertThat(counter.value).isEqualTo(52_001));
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void shouldElectARestartedNodeThatAloneHasTheLastEntry(ReplicaProtocol tested) {
        startCluster(tested);
        int leader = leader();
        int restarted = (leader + 1) % NODES;
        int lagging = (leader + 2) % NODES;
        commit(1);
        kill(restarted);
        start(restarted);
        run(TIMEOUT_NS / 2);
        isCut[lagging] = true;
        commit(1);

        kill(leader);
        isCut[lagging] = false;
        run(6 * TIMEOUT_NS);
        commit(1);

        assertThat(counters[lagging].value).isEqualTo(3);
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void shouldTransmitAnEntryBeforeTheLeadersFsync(ReplicaProtocol tested) {
        startCluster(tested);
        commit(1);
        Replica leader = replicas[leader()];
        events.clear();

        leader.propose(1, sequence, COMMAND, 0, 8);
        leader.onTick(nowNs);

        assertThat(events).startsWith("send", "send", "flush before fsync");
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void shouldExecuteARetryOnce(ReplicaProtocol tested) {
        startCluster(tested);

        for (int attempt = 0; attempt < 4; attempt++) {
            replicas[leader()].propose(1, 0, COMMAND, 0, 8);
            run(attempt * TIMEOUT_NS);
        }

        assertThat(counters).allSatisfy(counter -> assertThat(counter.value).isEqualTo(1));
    }

    private void startCluster(ReplicaProtocol tested) {
        protocol = tested;
        IntStream.range(0, NODES).forEach(this::start);
        run(5 * TIMEOUT_NS);
    }

    private void start(int node) {
        Path file = directory.resolve("log" + node);
        storages[node] = Files.exists(file)
                ? FileStorage.open(file, 1, node, FsyncPolicy.OFF)
                : FileStorage.create(file, 1, node, FsyncPolicy.OFF);
        counters[node] = new Counter();
        ClusterNodeOutput output = new ClusterNodeOutput() {
            @Override
            public boolean send(int to, DirectBuffer message, int length) {
                DirectBuffer copy = new UnsafeBuffer(MicroRaftCodec.copy(message, 0, length));
                events.add("send");
                inFlight.add(() -> {
                    if (replicas[to] != null && !isCut[node] && !isCut[to]) {
                        replicas[to].onMessage(copy, 0, length);
                    }
                });
                return true;
            }

            @Override
            public void flush() {
                boolean isDurable = storages[node].durablePosition() == storages[node].writePosition();
                events.add(isDurable ? "flush" : "flush before fsync");
            }
        };
        replicas[node] =
                protocol.open(new ClusterNode(SETTINGS, node, storages[node], counters[node], output, nowNs), nowNs);
    }

    private void kill(int node) {
        replicas[node] = null;
        storages[node].close();
    }

    private int leader() {
        return IntStream.range(0, NODES)
                .filter(node -> replicas[node] != null && replicas[node].leaderBallot() >= 0)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader"));
    }

    private void commit(int count) {
        for (int i = 1; i <= count; i++) {
            assertThat(replicas[leader()].propose(1, sequence++, COMMAND, 0, 8)).isEqualTo(ProposalStatus.ACCEPTED);
            run(i % 20 == 0 ? 4 * STEP_NS : 0);
        }
        run(TIMEOUT_NS / 2);
    }

    private void run(long durationNs) {
        for (long endNs = nowNs + durationNs; nowNs < endNs; nowNs += STEP_NS) {
            for (int i = inFlight.size(); i > 0; i--) {
                inFlight.remove().run();
            }
            Stream.of(replicas).filter(Objects::nonNull).forEach(replica -> replica.onTick(nowNs));
        }
    }

    private static final class Counter implements StateMachine {
        private long value;
        private int snapshotCount;

        @Override
        public int execute(
                long client,
                long sequence,
                DirectBuffer command,
                int offset,
                int length,
                MutableDirectBuffer response) {
            response.putLong(0, ++value);
            return Long.BYTES;
        }

        @Override
        public int takeSnapshot(MutableDirectBuffer buffer, int offset) {
            buffer.putLong(offset, value);
            return Long.BYTES;
        }

        @Override
        public void loadSnapshot(DirectBuffer buffer, int offset, int length) {
            value = buffer.getLong(offset);
            snapshotCount++;
        }
    }
}
