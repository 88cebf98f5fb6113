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
 * A member that runs MicroRaft, a library that people use, for comparison with {@link Raft}. Its messages, its tasks and its clock go through
 * the same thread and the same transport.
 *
 * <p>Its limits are its own: one message with entries under way to each follower, and garbage for each command. It is told that time passes
 * faster, because it counts heartbeats in whole seconds. Used by one thread.
 */
final class MicroRaft implements Replica {
    /** Of its own clock. */
    private static final int TIMEOUT_S = 10;

    private static final int HEARTBEAT_S = 2;
    private static final int ELECTION_MS = 1_000;
    static final int COMMITS_BEFORE_SNAPSHOT = 50_000;
    private static final String GROUP = "fizeau";

    private final Member member;
    private final double pace; // of its clock
    private final List<Place> places;
    private final MicroRaftMessages messages;
    private final UnsafeBuffer out;
    private final Tasks tasks = new Tasks();
    private final RaftNode node;
    private final ExpandableArrayBuffer noReply = new ExpandableArrayBuffer();
    private final long startedNs;
    private long nowNs;
    private long aheadNs;
    private long ballotLed = -1;
    private int underWay;

    /** Another member. */
    record Place(int member) implements RaftEndpoint {
        @Override
        public Object getId() {
            return member;
        }
    }

    MicroRaft(final Member member, final long nowNs) {
        this.member = member;
        this.startedNs = nowNs;
        this.nowNs = nowNs;
        final GroupSettings settings = member.settings();
        this.pace = (double) TimeUnit.SECONDS.toNanos(TIMEOUT_S) / settings.timeoutNs();
        this.places =
                IntStream.range(0, settings.members()).mapToObj(Place::new).toList();
        this.messages = new MicroRaftMessages(GROUP, places);
        this.out = new UnsafeBuffer(new byte[settings.maxMessageBytes()]);
        this.node = RaftNode.newBuilder()
                .setGroupId(GROUP)
                .setLocalEndpoint(places.get(member.self()))
                .setInitialGroupMembers(List.copyOf(places))
                .setConfig(RaftConfig.newBuilder()
                        .setLeaderHeartbeatTimeoutSecs(TIMEOUT_S)
                        .setLeaderHeartbeatPeriodSecs(HEARTBEAT_S)
                        .setLeaderElectionTimeoutMillis(ELECTION_MS)
                        .setMaxPendingLogEntryCount(settings.window())
                        .setAppendEntriesRequestBatchSize(settings.window())
                        .setCommitCountToTakeSnapshot(COMMITS_BEFORE_SNAPSHOT)
                        .build())
                .setExecutor(tasks)
                .setTransport(new Sending())
                .setStateMachine(new Executing())
                .setRaftNodeReportListener(this::onReport)
                .setRandom(new Random(member.seed() + member.self()))
                .setClock(new PacedClock())
                .build();
        final CompletableFuture<?> started = node.start();
        tasks.run();
        if (started.isCompletedExceptionally()) {
            started.join();
        }
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        final RaftMessage message = messages.read(buffer, offset, length);
        node.handle(message);
        tasks.run();
    }

    @Override
    public Proposal propose(
            final long client, final long sequence, final DirectBuffer command, final int offset, final int length) {
        if (ballotLed < 0) {
            return Proposal.NOT_LEADER;
        }
        if (underWay >= member.settings().window()) {
            return Proposal.BUSY;
        }
        final byte[] entry = new byte[Entries.COMMAND + length];
        final UnsafeBuffer content = new UnsafeBuffer(entry);
        content.putLong(0, client);
        content.putLong(Long.BYTES, sequence);
        command.getBytes(offset, entry, Entries.COMMAND, length);
        final CompletableFuture<?> done = node.replicate(entry);
        tasks.run();
        if (done.isCompletedExceptionally()) {
            return done.handle((result, thrown) ->
                            isOf(thrown, CannotReplicateException.class) ? Proposal.BUSY : Proposal.NOT_LEADER)
                    .join();
        }
        underWay++;
        // Whether it was committed or given up, the next one may come. A new leader is given it again.
        final CompletableFuture<?> counted = done.whenComplete((result, thrown) -> {
            underWay--;
            if (isOf(thrown, NotLeaderException.class)) {
                ballotLed = -1;
            }
        });
        assert counted != done;
        return Proposal.TAKEN;
    }

    private static boolean isOf(final @Nullable Throwable thrown, final Class<?> kind) {
        return kind.isInstance(thrown) || (thrown != null && kind.isInstance(thrown.getCause()));
    }

    @Override
    public void onTick(final long timeNs) {
        nowNs = Math.max(nowNs, timeNs + aheadNs);
        tasks.run();
    }

    /** Its clock jumps beyond the time for which it waits for a leader. */
    @Override
    public void runAtOnce() {
        aheadNs = 2 * member.settings().timeoutNs();
    }

    @Override
    public long ballotLed() {
        return ballotLed;
    }

    private void onReport(final RaftNodeReport report) {
        ballotLed = report.getRole() == RaftRole.LEADER ? report.getTerm().getTerm() : -1;
    }

    /** Everything that MicroRaft wants to do, on the member's thread. */
    private final class Tasks implements RaftNodeExecutor {
        private final Queue<Runnable> ready = new ArrayDeque<>();
        private final PriorityQueue<Later> later = new PriorityQueue<>(Comparator.comparingLong(Later::timeNs));
        private boolean isRunning;

        /**
         * Something to be done later.
         *
         * @param timeNs when.
         */
        private record Later(long timeNs, Runnable task) {}

        @Override
        public void execute(final Runnable task) {
            ready.add(task);
        }

        @Override
        public void submit(final Runnable task) {
            ready.add(task);
        }

        @Override
        public void schedule(final Runnable task, final long delay, final TimeUnit unit) {
            later.add(new Later(nowNs + (long) (unit.toNanos(delay) / pace), task));
        }

        void run() {
            if (isRunning) {
                return; // one of them has sent something to this member
            }
            isRunning = true;
            while (!later.isEmpty() && later.peek().timeNs <= nowNs) {
                ready.add(later.remove().task);
            }
            for (Runnable task = ready.poll(); task != null; task = ready.poll()) {
                task.run();
            }
            isRunning = false;
        }
    }

    private final class Sending implements Transport {
        /** What does not fit into a message, or is not taken now, is sent again by MicroRaft's own timers. */
        @Override
        public void send(final RaftEndpoint target, final RaftMessage message) {
            final int length = messages.write(message, out);
            final boolean isTaken = member.output().send(((Place) target).member(), out, length);
            if (!isTaken) {
                tasks.schedule(() -> send(target, message), 1, TimeUnit.MILLISECONDS);
            }
        }

        @Override
        public boolean isReachable(final RaftEndpoint endpoint) {
            return true;
        }
    }

    private final class Executing implements StateMachine {
        @Override
        public Object runOperation(final long commitIndex, final @Nullable Object operation) {
            if (operation instanceof byte[] entry && entry.length >= Entries.COMMAND) {
                Entries.execute(member.machine(), new UnsafeBuffer(entry), entry.length, noReply);
            }
            return GROUP;
        }

        /** Clients are told of each message once, so there is no state. */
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

    private final class PacedClock extends Clock {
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
            return (long) ((nowNs - startedNs) * pace / TimeUnit.MILLISECONDS.toNanos(1));
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }
    }

    @Override
    public String toString() {
        return Objects.toString(node.getLocalEndpoint());
    }
}
