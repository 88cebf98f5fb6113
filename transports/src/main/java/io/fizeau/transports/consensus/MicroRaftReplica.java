package io.fizeau.transports.consensus;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftNodeReport;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A replica backed by the MicroRaft library, for comparison with {@link Raft}. It uses the same thread and transport.
 *
 * <p>MicroRaft keeps only one AppendEntries request in flight per follower and allocates for each command. Its clock is
 * scaled, because it configures heartbeats in whole seconds. Not thread-safe.
 */
final class MicroRaftReplica implements Replica {
    /** The leader heartbeat timeout, on the scaled clock. The next two constants also use the scaled clock. */
    private static final int HEARTBEAT_TIMEOUT_SECONDS = 10;

    private static final int HEARTBEAT_PERIOD_SECONDS = 2;
    private static final int ELECTION_TIMEOUT_MS = 1_000;
    static final int COMMITS_BEFORE_SNAPSHOT = 50_000;
    private static final String GROUP_ID = "fizeau";

    private final ClusterNode clusterNode;
    private final double clockSpeed; // scaled time per real time
    private final List<MicroRaftEndpoint> endpoints;
    private final MicroRaftCodec codec;
    private final UnsafeBuffer sendBuffer;
    private final TaskExecutor executor = new TaskExecutor();
    private final RaftNode raftNode;
    private final ExpandableArrayBuffer discardedResponse = new ExpandableArrayBuffer();
    private final long startNs;
    private long nowNs;
    private long clockOffsetNs;
    private long leaderBallot = -1;
    private int inFlightCount;

    /** The endpoint of a cluster node. */
    record MicroRaftEndpoint(int nodeId) implements RaftEndpoint {
        @Override
        public Object getId() {
            return nodeId;
        }
    }

    MicroRaftReplica(final ClusterNode clusterNode, final long nowNs) {
        this.clusterNode = clusterNode;
        this.startNs = nowNs;
        this.nowNs = nowNs;
        final ClusterSettings settings = clusterNode.settings();
        this.clockSpeed = (double) TimeUnit.SECONDS.toNanos(HEARTBEAT_TIMEOUT_SECONDS) / settings.electionTimeoutNs();
        this.endpoints = IntStream.range(0, settings.nodeCount())
                .mapToObj(MicroRaftEndpoint::new)
                .toList();
        this.codec = new MicroRaftCodec(GROUP_ID, endpoints);
        this.sendBuffer = new UnsafeBuffer(new byte[settings.maxMessageBytes()]);
        this.raftNode = RaftNode.newBuilder()
                .setGroupId(GROUP_ID)
                .setLocalEndpoint(endpoints.get(clusterNode.nodeId()))
                .setInitialGroupMembers(List.copyOf(endpoints))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatTimeoutSecs(HEARTBEAT_TIMEOUT_SECONDS)
                        .setLeaderHeartbeatPeriodSecs(HEARTBEAT_PERIOD_SECONDS)
                        .setLeaderElectionTimeoutMillis(ELECTION_TIMEOUT_MS)
                        .setMaxPendingLogEntryCount(settings.window())
                        .setAppendEntriesRequestBatchSize(settings.window())
                        .setCommitCountToTakeSnapshot(COMMITS_BEFORE_SNAPSHOT)
                        .build())
                .setExecutor(executor)
                .setTransport(new TransportAdapter())
                .setStateMachine(new StateMachineAdapter())
                .setRaftNodeReportListener(this::onReport)
                .setRandom(new Random(clusterNode.seed() + clusterNode.nodeId()))
                .setClock(new ScaledClock())
                .build();
        final CompletableFuture<?> startFuture = raftNode.start();
        executor.run();
        if (startFuture.isCompletedExceptionally()) {
            startFuture.join();
        }
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final RaftMessage message = codec.read(buffer, offset, length);
        raftNode.handle(message);
        executor.run();
    }

    @Override
    public ProposalStatus propose(
            final long clientId, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (leaderBallot < 0) {
            return ProposalStatus.NOT_LEADER;
        }
        if (inFlightCount >= clusterNode.settings().window()) {
            return ProposalStatus.BUSY;
        }
        final byte[] entry = new byte[LogEntryRing.COMMAND_OFFSET + length];
        final UnsafeBuffer content = new UnsafeBuffer(entry);
        content.putLong(0, clientId);
        content.putLong(Long.BYTES, sequence);
        command.getBytes(offset, entry, LogEntryRing.COMMAND_OFFSET, length);
        final CompletableFuture<?> replicationFuture = raftNode.replicate(entry);
        executor.run();
        if (replicationFuture.isCompletedExceptionally()) {
            return replicationFuture
                    .handle((result, thrown) -> isCausedBy(thrown, CannotReplicateException.class)
                            ? ProposalStatus.BUSY
                            : ProposalStatus.NOT_LEADER)
                    .join();
        }
        inFlightCount++;
        // Free the window slot on commit or failure. A failed command is proposed again to the new leader.
        final CompletableFuture<?> completionFuture = replicationFuture.whenComplete((result, thrown) -> {
            inFlightCount--;
            if (isCausedBy(thrown, NotLeaderException.class)) {
                leaderBallot = -1;
            }
        });
        assert completionFuture != replicationFuture;
        return ProposalStatus.ACCEPTED;
    }

    private static boolean isCausedBy(final @Nullable Throwable thrown, final Class<?> exceptionType) {
        return exceptionType.isInstance(thrown) || (thrown != null && exceptionType.isInstance(thrown.getCause()));
    }

    @Override
    public void onTick(final long timeNs) {
        nowNs = Math.max(nowNs, timeNs + clockOffsetNs);
        executor.run();
    }

    /** Advances the clock beyond the election timeout. */
    @Override
    public void startElectionNow() {
        clockOffsetNs = 2 * clusterNode.settings().electionTimeoutNs();
    }

    @Override
    public long leaderBallot() {
        return leaderBallot;
    }

    private void onReport(final RaftNodeReport report) {
        leaderBallot = report.getRole() == RaftRole.LEADER ? report.getTerm().getTerm() : -1;
    }

    /** Runs MicroRaft's tasks on the node's thread. */
    private final class TaskExecutor implements RaftNodeExecutor {
        private final Queue<Runnable> readyTasks = new ArrayDeque<>();
        private final PriorityQueue<ScheduledTask> scheduledTasks =
                new PriorityQueue<>(Comparator.comparingLong(ScheduledTask::timeNs));
        private boolean isRunning;

        /** A task with its deadline. */
        private record ScheduledTask(long timeNs, Runnable task) {}

        @Override
        public void execute(final Runnable task) {
            readyTasks.add(task);
        }

        @Override
        public void submit(final Runnable task) {
            readyTasks.add(task);
        }

        @Override
        public void schedule(final Runnable task, final long delay, final TimeUnit unit) {
            scheduledTasks.add(new ScheduledTask(nowNs + (long) (unit.toNanos(delay) / clockSpeed), task));
        }

        void run() {
            if (isRunning) {
                return; // re-entered by a task that sent to this node
            }
            isRunning = true;
            while (!scheduledTasks.isEmpty() && scheduledTasks.peek().timeNs <= nowNs) {
                readyTasks.add(scheduledTasks.remove().task);
            }
            for (Runnable task = readyTasks.poll(); task != null; task = readyTasks.poll()) {
                task.run();
            }
            isRunning = false;
        }
    }

    private final class TransportAdapter implements Transport {
        /** Sends a message, retrying on back pressure. MicroRaft retransmits the entries that do not fit. */
        @Override
        public void send(final RaftEndpoint target, final RaftMessage message) {
            final int length = codec.write(message, sendBuffer);
            final boolean isAccepted =
                    clusterNode.output().send(((MicroRaftEndpoint) target).nodeId(), sendBuffer, length);
            if (!isAccepted) {
                executor.schedule(() -> send(target, message), 1, TimeUnit.MILLISECONDS);
            }
        }

        @Override
        public boolean isReachable(final RaftEndpoint endpoint) {
            return true;
        }
    }

    private final class StateMachineAdapter implements StateMachine {
        @Override
        public Object runOperation(final long commitIndex, final @Nullable Object operation) {
            if (operation instanceof byte[] entry && entry.length >= LogEntryRing.COMMAND_OFFSET) {
                LogEntryRing.execute(
                        clusterNode.stateMachine(), new UnsafeBuffer(entry), entry.length, discardedResponse);
            }
            return GROUP_ID;
        }

        /** Takes an empty snapshot, because the state machine has no state. */
        @Override
        public void takeSnapshot(final long commitIndex, final Consumer<Object> chunks) {
            chunks.accept(new byte[0]);
        }

        @Override
        public void installSnapshot(final long commitIndex, final List<Object> chunks) {
            // There is no state.
        }

        @Override
        public Object getNewTermOperation() {
            return new byte[0];
        }
    }

    private final class ScaledClock extends Clock {
        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(final ZoneId zone) {
            return this;
        }

        @Override
        public long millis() {
            return (long) ((nowNs - startNs) * clockSpeed / TimeUnit.MILLISECONDS.toNanos(1));
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }
    }

    @Override
    public String toString() {
        return Objects.toString(raftNode.getLocalEndpoint());
    }
}
