package io.fizeau.transports.consensus;

import io.fizeau.core.cluster.StateMachine;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperation;
import io.fizeau.transports.consensus.LinearizabilityChecker.RegisterOperationKind;
import io.fizeau.transports.consensus.ReplicatedLog.ReplicaRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Deterministic single-threaded simulation of a cluster and its clients in virtual time. The network, the disks and the
 * crashes derive from a seed. Safety invariants are checked after each step.
 */
final class ClusterSimulation {
    static final long TIMEOUT_NS = 10_000_000;

    private static final long RETRANSMIT_TIMEOUT_NS = 500_000;
    private static final long TICK_NS = TIMEOUT_NS / 16;
    /** Late messages arrive after the next election. */
    private static final long[] ONE_WAY_NS = {100_000, 500_000, 2_000_000};

    private static final int CLIENTS = 3;
    private static final int KEYS = 2;
    private static final int COMMAND_BYTES = 10;
    private static final int MAX_IN_FLIGHT = 2;
    /** New commands of each client after the faults have ended. */
    private static final int COMMANDS_AFTER_FAULTS = 3;

    private static final long CLIENT_TIMEOUT_NS = 2 * TIMEOUT_NS;

    /** Liveness bound: this many election timeouts after the faults end, all commands are committed on every node. */
    private static final int RECOVERY_TIMEOUTS = 20;

    /** The protocol under test. */
    enum ConsensusProtocol {
        RAFT,
        MULTI_PAXOS;

        ReplicatedLog open(ClusterNode node, long nowNs) {
            return this == RAFT ? new Raft(node, nowNs) : new MultiPaxos(node, nowNs);
        }
    }

    /**
     * The faults to inject.
     *
     * @param loss the fraction of messages that are lost.
     * @param duplicates the fraction of messages that are duplicated.
     * @param reordered the fraction of messages that take up to ten times as long.
     * @param hasNodeFaults whether nodes crash, pause and are partitioned, also asymmetrically.
     */
    record FaultProfile(double loss, double duplicates, double reordered, boolean hasNodeFaults) {
        static final FaultProfile NONE = new FaultProfile(0, 0, 0, false);
    }

    private final ConsensusProtocol protocol;
    private final ClusterSettings settings;
    private final FaultProfile faults;
    private final PriorityQueue<ScheduledEvent> events = new PriorityQueue<>();
    private final SimulatedNode[] nodes;
    private final boolean[][] isCut;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Map<Long, Long> contentByIndexAndBallot = new HashMap<>();
    private final Map<Long, Integer> leaderByBallot = new HashMap<>();
    private final List<Long> chosen = new ArrayList<>(List.of(0L));
    private long random;
    private long order;
    private long traceHash;
    private long oneWayNs = 100_000;
    private long fsyncNs = 50_000;
    private final int recordsBeforeSnapshot;
    /** Whether leaders lose their outbound links in the middle of replication, which leaves divergent logs. */
    private final boolean hasLeaderChurn;

    private int faultIntervalNs;
    private boolean haveFaultsEnded;
    long nowNs;

    private record ScheduledEvent(long timeNs, long order, Runnable action) implements Comparable<ScheduledEvent> {
        @Override
        public int compareTo(ScheduledEvent other) {
            int byTime = Long.compare(timeNs, other.timeNs);
            return byTime == 0 ? Long.compare(order, other.order) : byTime;
        }
    }

    ClusterSimulation(ConsensusProtocol protocol, int nodeCount, FaultProfile faults, long seed) {
        this(protocol, ClusterSettings.majority(seed, nodeCount, TIMEOUT_NS, RETRANSMIT_TIMEOUT_NS, 512), faults, seed);
    }

    ClusterSimulation(ConsensusProtocol protocol, ClusterSettings settings, FaultProfile faults, long seed) {
        this.protocol = protocol;
        this.settings = new ClusterSettings(
                settings.clusterTag(),
                settings.nodeCount(),
                settings.electionQuorum(),
                settings.commitQuorum(),
                settings.electionTimeoutNs(),
                settings.retransmitTimeoutNs(),
                16,
                settings.maxMessageBytes(),
                (seed & 1) == 0 ? settings.batchBytes() : 1);
        this.faults = faults;
        // In half of the schedules the log outgrows the in-memory ring.
        this.recordsBeforeSnapshot = (seed & 2) == 0 ? 60 : 10_000;
        this.hasLeaderChurn = faults.hasNodeFaults() && seed % 7 == 6;
        this.random = SplitMix64.mix(seed);
        this.isCut = new boolean[settings.nodeCount()][settings.nodeCount()];
        this.nodes = new SimulatedNode[settings.nodeCount()];
        Arrays.setAll(nodes, SimulatedNode::new);
    }

    // Randomness

    private long nextRandom() {
        random = SplitMix64.mix(random);
        return random;
    }

    private boolean chance(double probability) {
        return probability > 0 && SplitMix64.uniform(nextRandom()) <= probability;
    }

    private int nextInt(int limit) {
        return (int) Math.floorMod(nextRandom(), (long) limit);
    }

    // Time

    private void schedule(long delayNs, Runnable action) {
        events.add(new ScheduledEvent(nowNs + delayNs, order++, action));
    }

    /** Runs for the given virtual time. */
    void run(long durationNs) {
        long endNs = nowNs + durationNs;
        while (!events.isEmpty() && events.peek().timeNs <= endNs) {
            ScheduledEvent event = events.remove();
            nowNs = event.timeNs;
            traceHash = SplitMix64.mix(traceHash ^ nowNs);
            event.action.run();
        }
        nowNs = endNs;
    }

    int leader() {
        for (SimulatedNode node : nodes) {
            if (node.log != null && node.log.role() == ReplicaRole.LEADER) {
                return node.nodeId;
            }
        }
        return -1;
    }

    /** Runs a phase with faults and then one without, in which all commands must complete. */
    void runSchedule() {
        for (int i = 0; i < CLIENTS; i++) {
            SimulatedClient client = new SimulatedClient(i + 1);
            clients.add(client);
            schedule(i, client::act);
        }
        if (faults.hasNodeFaults()) {
            oneWayNs = ONE_WAY_NS[nextInt(ONE_WAY_NS.length)];
            faultIntervalNs = (int) (TIMEOUT_NS / 2) << nextInt(3);
            schedule(TIMEOUT_NS + nextInt((int) TIMEOUT_NS), this::injectFault);
        }
        run(15 * TIMEOUT_NS);
        haveFaultsEnded = true;
        oneWayNs = ONE_WAY_NS[0];
        fsyncNs = ONE_WAY_NS[0];
        for (boolean[] row : isCut) {
            Arrays.fill(row, false);
        }
        for (SimulatedNode node : nodes) {
            node.restart();
        }
        for (int i = 0; i < RECOVERY_TIMEOUTS && !(areClientsDone() && haveAllCaughtUp()); i++) {
            run(TIMEOUT_NS);
        }
        require(areClientsDone(), "liveness: a command did not commit");
        require(haveAllCaughtUp(), "liveness: a node did not catch up");
        for (int key = 0; key < KEYS; key++) {
            List<RegisterOperation> history = new ArrayList<>();
            for (SimulatedClient client : clients) {
                history.addAll(client.history.get(key));
            }
            require(LinearizabilityChecker.isLinearizable(history), "the history of a register is not linearizable");
        }
    }

    private boolean areClientsDone() {
        return clients.stream().allMatch(SimulatedClient::isDone);
    }

    private boolean haveAllCaughtUp() {
        return Arrays.stream(nodes)
                .allMatch(node -> node.log.commitIndex() == committed()
                        && Arrays.equals(node.registers.values, nodes[0].registers.values));
    }

    private void injectFault() {
        if (haveFaultsEnded) {
            return;
        }
        int leader = leader();
        SimulatedNode node = nodes[leader >= 0 && chance(0.5) ? leader : nextInt(nodes.length)];
        int other = nextInt(nodes.length);
        switch (nextInt(8)) {
            case 0 -> node.crash();
            case 1 -> node.pausedUntilNs = nowNs + nextInt((int) (3 * TIMEOUT_NS));
            case 2 -> isCut[node.nodeId][other] = true; // one way
            case 3 -> {
                for (int nodeId = 0; nodeId < nodes.length; nodeId++) {
                    isCut[node.nodeId][nodeId] = true;
                    isCut[nodeId][node.nodeId] = true;
                }
            }
            case 4, 5 -> node.jumpClock(3);
            case 6 -> fsyncNs = nextInt((int) TIMEOUT_NS / 2);
            default -> {
                for (boolean[] row : isCut) {
                    Arrays.fill(row, false);
                }
            }
        }
        schedule(nextInt(faultIntervalNs), this::injectFault);
    }

    /** Runs until the condition holds and returns that time. */
    long runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            require(nowNs < 100_000 * TIMEOUT_NS, "the condition never became true");
            ScheduledEvent event = events.remove();
            nowNs = event.timeNs;
            event.action.run();
        }
        return nowNs;
    }

    boolean hasNodeInRole(ReplicaRole role) {
        return Arrays.stream(nodes).anyMatch(node -> node.log != null && node.log.role() == role);
    }

    long committedBy(int nodeId) {
        return nodes[nodeId].log.commitIndex();
    }

    /** Returns a hash of all event times so far. */
    long traceHash() {
        return traceHash;
    }

    int committed() {
        return chosen.size() - 1;
    }

    /** Sets the one-way delay of each link and the fsync time of each node. */
    void setTimes(LongBinaryOperator oneWay, LongUnaryOperator flush) {
        for (SimulatedNode node : nodes) {
            node.fsyncOverrideNs = flush.applyAsLong(node.nodeId);
            for (int to = 0; to < nodes.length; to++) {
                node.linkDelayNs[to] = oneWay.applyAsLong(node.nodeId, to);
            }
        }
    }

    /** Proposes one command to the leader and returns its commit latency. */
    long commitNs(long sequence) {
        long startNs = nowNs;
        SimulatedNode node = nodes[leader()];
        long before = node.replies;
        node.propose(99, sequence, command(RegisterOperationKind.ADD, 0, 1));
        return runUntil(() -> node.replies > before) - startNs;
    }

    // Invariants

    private void check(SimulatedNode node) {
        ReplicatedLog log = node.log;
        if (log == null) {
            return;
        }
        require(log.ballot >= node.ballot && log.ballot >= node.promisedBallot, "a ballot regressed");
        node.ballot = log.ballot;
        if (log.role() == ReplicaRole.LEADER) {
            Integer other = leaderByBallot.putIfAbsent(log.ballot, node.nodeId);
            require(other == null || other == node.nodeId, "two leaders in ballot " + log.ballot);
        }
        for (long index = node.checkedIndex + 1; index <= log.commitIndex; index++) {
            if (log.entries.contains(index)) {
                long content = hash(log.entries.content(index), log.entries.length(index));
                if (index == chosen.size()) {
                    chosen.add(content);
                } else if (index < chosen.size()) {
                    require(
                            chosen.get((int) index) == content,
                            "entry " + index + " has changed after it was committed");
                }
            }
        }
        node.checkedIndex = log.commitIndex;
    }

    private void onEntry(long index, long ballot, DirectBuffer content, int length) {
        long value = hash(content, length);
        Long other = contentByIndexAndBallot.putIfAbsent(index << 24 | ballot, value);
        require(other == null || other == value, "entry " + index + " has two values in ballot " + ballot);
    }

    private static long hash(DirectBuffer content, int length) {
        long hash = length;
        for (int i = 0; i + Long.BYTES <= length; i += Long.BYTES) {
            hash = SplitMix64.mix(hash ^ content.getLong(i));
        }
        return length % Long.BYTES == 0 ? hash : SplitMix64.mix(hash ^ content.getShort(length - Short.BYTES));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }

    static DirectBuffer command(RegisterOperationKind kind, int key, long argument) {
        UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_BYTES]);
        command.putByte(0, (byte) RegisterOperationKind.ALL.indexOf(kind));
        command.putByte(1, (byte) key);
        command.putLong(2, argument);
        return command;
    }

    /** A node and its disk, which survives crashes. */
    private final class SimulatedNode implements ClusterNodeOutput {
        private final int nodeId;
        private final SimulatedDisk disk;
        private ReplicatedLog log;
        private Registers registers;
        private int starts;
        private long ballot;
        private long promisedBallot; // as sent to other nodes
        private long checkedIndex;
        private long pausedUntilNs;
        private long clockOffsetNs;
        private long replies;
        private long fsyncOverrideNs = -1; // -1 uses the shared value
        private final long[] linkDelayNs = new long[settings.nodeCount()];

        SimulatedNode(int nodeId) {
            this.nodeId = nodeId;
            this.disk = new SimulatedDisk(recordsBeforeSnapshot, this::flush) {
                @Override
                public void writeEntry(long index, long entryBallot, DirectBuffer content, int length) {
                    onEntry(index, entryBallot, content, length);
                    super.writeEntry(index, entryBallot, content, length);
                }
            };
            start();
            schedule(nodeId, this::tick);
        }

        private void start() {
            starts++;
            checkedIndex = 0;
            ballot = 0;
            registers = new Registers();
            log = protocol.open(
                    new ClusterNode(settings, nodeId, disk, registers, this, starts * 1_000L), nowNs + clockOffsetNs);
        }

        private void flush(long position) {
            int start = starts;
            schedule(fsyncOverrideNs < 0 ? fsyncNs : fsyncOverrideNs, () -> {
                if (start == starts && log != null) {
                    disk.onFsyncComplete(position);
                    step();
                }
            });
        }

        void crash() {
            if (log != null) {
                log = null;
                starts++;
                disk.crash(nextInt(4));
                schedule(nextInt((int) (4 * TIMEOUT_NS)), this::restart);
            }
        }

        void restart() {
            if (log == null) {
                start();
            }
        }

        /** Jumps the clock, so that the node starts an election despite a leader, or together with another node. */
        void jumpClock(int jumps) {
            clockOffsetNs += 2 * TIMEOUT_NS / 5;
            if (jumps > 0) {
                schedule(TICK_NS, () -> jumpClock(jumps - 1));
            }
        }

        private void tick() {
            step();
            schedule(TICK_NS, this::tick);
        }

        private void step() {
            if (log != null && (haveFaultsEnded || nowNs >= pausedUntilNs)) {
                log.onTick(nowNs + clockOffsetNs);
                check(this);
            }
        }

        void propose(long client, long sequence, DirectBuffer command) {
            if (log != null && (haveFaultsEnded || nowNs >= pausedUntilNs)) {
                log.propose(client, sequence, command, 0, COMMAND_BYTES);
                step();
            }
        }

        @Override
        public boolean send(int to, DirectBuffer message, int length) {
            if (hasLeaderChurn
                    && !haveFaultsEnded
                    && !isCut[nodeId][to]
                    && message.getByte(0) == ConsensusPacket.APPEND
                    && chance(0.15)) {
                for (int from = 0; from < nodes.length; from++) {
                    Arrays.fill(isCut[from], from == nodeId);
                }
            }
            if (isCut[nodeId][to] || (!haveFaultsEnded && chance(faults.loss()))) {
                return true;
            }
            byte[] copy = new byte[length];
            message.getBytes(0, copy);
            ConsensusPacket packet = new ConsensusPacket(length);
            if (packet.read(message, 0, length, settings.clusterTag())) {
                promisedBallot = Math.max(
                        promisedBallot,
                        packet.type() == ConsensusPacket.ACK
                                ? packet.ballot()
                                : packet.type() == ConsensusPacket.VOTE ? packet.stamp() : 0);
            }
            int copies = !haveFaultsEnded && chance(faults.duplicates()) ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                long baseDelayNs = linkDelayNs[to] > 0 ? linkDelayNs[to] : oneWayNs;
                long delayNs =
                        !haveFaultsEnded && chance(faults.reordered()) ? baseDelayNs * (1 + nextInt(10)) : baseDelayNs;
                schedule(delayNs, () -> nodes[to].receive(copy));
            }
            return true;
        }

        private void receive(byte[] message) {
            if (log == null) {
                return;
            }
            if (!haveFaultsEnded && nowNs < pausedUntilNs) {
                schedule(pausedUntilNs - nowNs, () -> receive(message)); // it waits in a buffer
                return;
            }
            log.onMessage(new UnsafeBuffer(message), 0, message.length);
            step();
        }

        @Override
        public void sendResponse(long client, long sequence, DirectBuffer reply, int length) {
            replies++;
            if (client <= clients.size() && (haveFaultsEnded || !chance(faults.loss()))) {
                long result = reply.getLong(0);
                schedule(oneWayNs, () -> clients.get((int) client - 1).onReply(sequence, result));
            }
        }
    }

    /** A state machine of registers with read, write and add. */
    static final class Registers implements StateMachine {
        private final long[] values = new long[KEYS];

        @Override
        public int execute(
                long client, long sequence, DirectBuffer command, int offset, int length, MutableDirectBuffer reply) {
            int key = command.getByte(offset + 1);
            RegisterOperationKind kind = RegisterOperationKind.ALL.get(command.getByte(offset));
            values[key] = kind.apply.applyAsLong(values[key], command.getLong(offset + 2));
            reply.putLong(0, values[key]);
            return Long.BYTES;
        }

        @Override
        public int takeSnapshot(MutableDirectBuffer to, int offset) {
            for (int key = 0; key < KEYS; key++) {
                to.putLong(offset + key * Long.BYTES, values[key]);
            }
            return KEYS * Long.BYTES;
        }

        @Override
        public void loadSnapshot(DirectBuffer from, int offset, int length) {
            for (int key = 0; key < KEYS; key++) {
                values[key] = from.getLong(offset + key * Long.BYTES);
            }
        }
    }

    /** A client that pipelines commands and retries each until it gets a reply. */
    private final class SimulatedClient {
        private final long id;
        private final List<List<RegisterOperation>> history = new ArrayList<>();
        private final Map<Long, Request> inFlight = new HashMap<>();
        private long sequence;
        private int target;
        private int commandsAfterFaults;

        SimulatedClient(long id) {
            this.id = id;
            for (int key = 0; key < KEYS; key++) {
                history.add(new ArrayList<>());
            }
        }

        boolean isDone() {
            return commandsAfterFaults == COMMANDS_AFTER_FAULTS && inFlight.isEmpty();
        }

        void act() {
            boolean isActive = commandsAfterFaults < COMMANDS_AFTER_FAULTS;
            if (isActive && inFlight.size() < MAX_IN_FLIGHT) {
                commandsAfterFaults += haveFaultsEnded ? 1 : 0;
                RegisterOperationKind kind = RegisterOperationKind.ALL.get(nextInt(3));
                Request request = new Request(sequence++, kind, nextInt(KEYS), nextInt(1_000), nowNs);
                inFlight.put(request.sequence, request);
                send(request);
            }
            if (isActive) {
                schedule(TIMEOUT_NS / 8 + nextInt((int) TIMEOUT_NS / 4), this::act);
            }
        }

        private void send(Request request) {
            if (inFlight.containsKey(request.sequence)) {
                DirectBuffer command = command(request.kind, request.key, request.argument);
                for (int i = 0; i < nodes.length; i++) {
                    if (nodes[(target + i) % nodes.length].log != null
                            && nodes[(target + i) % nodes.length].log.role() == ReplicaRole.LEADER) {
                        target = (target + i) % nodes.length;
                        break;
                    }
                }
                SimulatedNode node = nodes[target];
                schedule(oneWayNs, () -> node.propose(id, request.sequence, command));
                schedule(CLIENT_TIMEOUT_NS / 2 + nextInt((int) CLIENT_TIMEOUT_NS), () -> {
                    target = nextInt(nodes.length);
                    send(request);
                });
            }
        }

        void onReply(long repliedSequence, long result) {
            Request request = inFlight.remove(repliedSequence);
            if (request != null) {
                history.get(request.key)
                        .add(new RegisterOperation(request.kind, request.argument, result, request.callNs, nowNs));
            }
        }

        private record Request(long sequence, RegisterOperationKind kind, int key, long argument, long callNs) {}
    }
}
