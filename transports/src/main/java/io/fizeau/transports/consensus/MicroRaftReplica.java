package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.ClientSessions;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftRole;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.model.message.PreVoteRequest;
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
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A replica backed by the MicroRaft library, with the same event loop, log file and client sessions as {@link Raft}.
 *
 * <p>MicroRaft keeps only one AppendEntries request in flight per follower and allocates for each command. Its clock is
 * scaled, because it configures heartbeats in whole seconds. Not thread-safe.
 */
final class MicroRaftReplica implements Replica {
    /** The leader heartbeat timeout, which is the election timeout on the scaled clock. The next two also use that clock. */
    private static final int HEARTBEAT_TIMEOUT_SECONDS = 10;

    private static final int HEARTBEAT_PERIOD_SECONDS = 2;
    /** The duration of a voting round, which must cover two fsyncs. */
    private static final int VOTING_ROUND_MS = 2_500;
    /** The entries since the last snapshot are on the heap, which MicroRaft's own interval would exceed with long commands. */
    private static final long MAX_BYTES_SINCE_SNAPSHOT = 128 << 20;

    private final ClusterNode node;
    private final double clockSpeed; // scaled time per real time
    private final MicroRaftCodec codec;
    private final ClientSessions sessions;
    private final UnsafeBuffer sendBuffer;
    private final TaskExecutor executor = new TaskExecutor();
    private final RaftNode raftNode;
    private final long startNs;

    private long nowNs;
    private long bytesSinceSnapshot;
    private boolean mayCampaign = true;
    private long leaderBallot = -1;
    private int leaderId = ReplicatedLog.NONE;

    MicroRaftReplica(final ClusterNode node, final long nowNs) {
        final ClusterSettings settings = node.settings();
        this.node = node;
        this.startNs = nowNs;
        this.nowNs = nowNs;
        this.clockSpeed = (double) TimeUnit.SECONDS.toNanos(HEARTBEAT_TIMEOUT_SECONDS) / settings.electionTimeoutNs();
        this.codec = new MicroRaftCodec(settings);
        this.sessions = new ClientSessions(node.stateMachine());
        this.sendBuffer = new UnsafeBuffer(new byte[settings.maxMessageBytes()]);
        final MicroRaftStore store = new MicroRaftStore(node, codec);
        this.raftNode = RaftNode.newBuilder()
                .setGroupId(MicroRaftCodec.GROUP_ID)
                .setRestoredState(store.restore())
                .setStore(store)
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatTimeoutSecs(HEARTBEAT_TIMEOUT_SECONDS)
                        .setLeaderHeartbeatPeriodSecs(HEARTBEAT_PERIOD_SECONDS)
                        .setLeaderElectionTimeoutMillis(VOTING_ROUND_MS)
                        .setMaxPendingLogEntryCount(settings.window())
                        .build())
                .setExecutor(executor)
                .setTransport(new TransportAdapter())
                .setStateMachine(new StateMachineAdapter())
                .setRaftNodeReportListener(this::onReport)
                .setRandom(new VotingJitter(node.seed() + node.nodeId()))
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
        raftNode.handle(codec.read(buffer, offset, length));
    }

    /** Queues a command for the next tick, so that one fsync covers all commands of a duty cycle. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the state machine responds, and the client retries a failed command
    public ProposalStatus propose(
            final long clientId, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (leaderBallot < 0) {
            return ProposalStatus.NOT_LEADER;
        }
        if (length > node.settings().maxCommandBytes()) {
            return ProposalStatus.TOO_LONG;
        }
        if (sessions.isExecuted(clientId, sequence)) {
            sendResponse(clientId, sequence);
            return ProposalStatus.ACCEPTED;
        }
        if (sessions.isExpired(clientId)) {
            return ProposalStatus.SESSION_EXPIRED;
        }
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[LogEntryRing.COMMAND_OFFSET + length]);
        entry.putLong(0, clientId);
        entry.putLong(Long.BYTES, sequence);
        entry.putBytes(LogEntryRing.COMMAND_OFFSET, command, offset, length);
        raftNode.replicate(entry.byteArray());
        return ProposalStatus.ACCEPTED;
    }

    @Override
    public void onTick(final long timeNs) {
        nowNs = Math.max(nowNs, timeNs);
        if (bytesSinceSnapshot > MAX_BYTES_SINCE_SNAPSHOT) {
            final CompletableFuture<?> unused = raftNode.takeSnapshot(); // the next tick retries one that failed
        }
        executor.run();
        endObsoletePreVote();
    }

    /**
     * Works around a liveness bug of MicroRaft 0.7. A follower that starts a pre-vote and then finds a leader in its own term
     * stays a pre-candidate, and never suspects that leader. If it has the longest log, no node can be elected. A restart
     * always leads to this state, and the scaled clock makes it likely after an election.
     */
    private void endObsoletePreVote() {
        final RaftNodeImpl internals = (RaftNodeImpl) raftNode;
        final RaftEndpoint leader = internals.state().leader();
        if (leader != null && internals.state().preCandidateState() != null) {
            internals.toFollower(internals.state().term());
            internals.leader(leader);
        }
    }

    @Override
    public long leaderBallot() {
        return leaderBallot;
    }

    @Override
    public int leader() {
        return leaderId;
    }

    /** MicroRaft has no such setting, but no election starts without a successful pre-vote. */
    @Override
    public void disableCampaigns() {
        mayCampaign = false;
    }

    private void onReport(final RaftNodeReport report) {
        leaderBallot = report.getRole() == RaftRole.LEADER ? report.getTerm().getTerm() : -1;
        leaderId = report.getTerm().getLeaderEndpoint() instanceof MicroRaftEndpoint leader
                ? leader.nodeId()
                : ReplicatedLog.NONE;
    }

    private void sendResponse(final long clientId, final long sequence) {
        node.output()
                .sendResponse(
                        clientId,
                        sequence,
                        sessions.response(clientId, sequence),
                        sessions.responseBytes(clientId, sequence));
    }

    /** Runs MicroRaft's tasks on the node's thread. */
    private final class TaskExecutor implements RaftNodeExecutor {
        private final Queue<Runnable> readyTasks = new ArrayDeque<>();
        private final PriorityQueue<ScheduledTask> scheduledTasks =
                new PriorityQueue<>(Comparator.comparingLong(ScheduledTask::timeNs));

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
            while (!scheduledTasks.isEmpty() && scheduledTasks.peek().timeNs <= nowNs) {
                readyTasks.add(scheduledTasks.remove().task);
            }
            for (Runnable task = readyTasks.poll(); task != null; task = readyTasks.poll()) {
                task.run();
                node.storage().throwIfFailed(); // MicroRaft only logs the exceptions of its store
            }
        }
    }

    private final class TransportAdapter implements Transport {
        /** Sends a message, or drops it on back pressure. MicroRaft retransmits, also the entries that do not fit. */
        @Override
        public void send(final RaftEndpoint target, final RaftMessage message) {
            if (mayCampaign || !(message instanceof PreVoteRequest)) {
                node.output().send(((MicroRaftEndpoint) target).nodeId(), sendBuffer, codec.write(message, sendBuffer));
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
            if (operation instanceof byte[] bytes && bytes.length >= LogEntryRing.COMMAND_OFFSET) {
                bytesSinceSnapshot += bytes.length;
                final DirectBuffer entry = new UnsafeBuffer(bytes);
                final long clientId = entry.getLong(0);
                final long sequence = entry.getLong(Long.BYTES);
                final int length = bytes.length - LogEntryRing.COMMAND_OFFSET;
                if (sessions.execute(clientId, sequence, entry, LogEntryRing.COMMAND_OFFSET, length)
                        && leaderBallot >= 0) {
                    sendResponse(clientId, sequence);
                }
            }
            return MicroRaftCodec.GROUP_ID;
        }

        @Override
        public void takeSnapshot(final long commitIndex, final Consumer<Object> chunks) {
            bytesSinceSnapshot = 0;
            final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
            codec.split(state, sessions.takeSnapshot(state)).forEach(chunks);
        }

        @Override
        public void installSnapshot(final long commitIndex, final List<Object> chunks) {
            final DirectBuffer state =
                    MicroRaftCodec.join(chunks.stream().map(byte[].class::cast).toList());
            sessions.loadSnapshot(state, state.capacity());
            bytesSinceSnapshot = 0;
        }

        @Override
        public Object getNewTermOperation() {
            return new byte[0];
        }
    }

    /**
     * Widens the random part of a voting round. MicroRaft adds up to 100 ms, which the scaled clock would shrink to less than
     * an fsync, so that two candidates would split the vote again and again.
     */
    private static final class VotingJitter extends Random {
        private static final long serialVersionUID = 1;

        VotingJitter(final long seed) {
            super(seed);
        }

        @Override
        public int nextInt(final int boundMs) {
            return super.nextInt(Math.max(boundMs, VOTING_ROUND_MS));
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

        /** Starts after one heartbeat timeout, as a wall clock does: MicroRaft's initial heartbeat has the time 0. */
        @Override
        public long millis() {
            return TimeUnit.SECONDS.toMillis(HEARTBEAT_TIMEOUT_SECONDS)
                    + (long) ((nowNs - startNs) * clockSpeed / TimeUnit.MILLISECONDS.toNanos(1));
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }
    }
}
