package io.fizeau.transports.consensus;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.consensus.Linearizability.Kind;
import io.fizeau.transports.consensus.Linearizability.Operation;
import io.fizeau.transports.consensus.ReplicatedLog.Role;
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
 * A whole group and its clients on one thread, in virtual time. The network, the disks and the crashes follow from a seed, and so does
 * everything else. After each step the rules of consensus are checked.
 */
final class GroupSimulation {
    static final long TIMEOUT_NS = 10_000_000;

    private static final long RESEND_NS = 500_000;
    private static final long TICK_NS = TIMEOUT_NS / 16;
    /** Late messages arrive after the next election. */
    private static final long[] ONE_WAY_NS = {100_000, 500_000, 2_000_000};

    private static final int CLIENTS = 3;
    private static final int KEYS = 2;
    private static final int COMMAND_BYTES = 10;
    private static final int MAX_IN_FLIGHT = 2;
    /** New commands of each client after the faults have ended. */
    private static final int COMMANDS_AFTER_FAULTS = 3;

    private static final long PATIENCE_OF_CLIENT_NS = 2 * TIMEOUT_NS;

    /** Liveness bound: this many election timeouts after the faults end, all commands are committed on every node. */
    private static final int RECOVERY_TIMEOUTS = 20;

    /** Who elects the leader. */
    enum Protocol {
        RAFT,
        MULTI_PAXOS;

        ReplicatedLog open(Member member, long nowNs) {
            return this == RAFT ? new Raft(member, nowNs) : new MultiPaxos(member, nowNs);
        }
    }

    /**
     * What goes wrong.
     *
     * @param loss share of the messages.
     * @param duplicates share of the messages.
     * @param reordered share of the messages that take up to ten times as long.
     * @param hasTrouble whether members crash, stand still, and are cut off, also one way.
     */
    record Faults(double loss, double duplicates, double reordered, boolean hasTrouble) {
        static final Faults NONE = new Faults(0, 0, 0, false);
    }

    private final Protocol protocol;
    private final GroupSettings settings;
    private final Faults faults;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Site[] sites;
    private final boolean[][] isCut;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Map<Long, Long> contentOf = new HashMap<>(); // by index and ballot
    private final Map<Long, Integer> leaderOf = new HashMap<>(); // by ballot
    private final List<Long> chosen = new ArrayList<>(List.of(0L));
    private long random;
    private long order;
    private long trace;
    private long oneWayNs = 100_000;
    private long flushNs = 50_000;
    private final int notesBeforeSnapshot;
    /** Whether leaders lose their outbound links in the middle of replication, which leaves divergent logs. */
    private final boolean hasLeaderChurn;

    private int troubleEveryNs;
    private boolean isCalm;
    long nowNs;

    private record Event(long timeNs, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(timeNs, other.timeNs);
            return byTime == 0 ? Long.compare(order, other.order) : byTime;
        }
    }

    GroupSimulation(Protocol protocol, int members, Faults faults, long seed) {
        this(protocol, GroupSettings.majority(seed, members, TIMEOUT_NS, RESEND_NS, 512), faults, seed);
    }

    GroupSimulation(Protocol protocol, GroupSettings settings, Faults faults, long seed) {
        this.protocol = protocol;
        this.settings = new GroupSettings(
                settings.group(),
                settings.members(),
                settings.electionQuorum(),
                settings.commitQuorum(),
                settings.timeoutNs(),
                settings.resendNs(),
                16,
                settings.maxMessageBytes(),
                (seed & 1) == 0 ? settings.batchBytes() : 1);
        this.faults = faults;
        // In half of the schedules the log grows beyond what a member keeps in memory.
        this.notesBeforeSnapshot = (seed & 2) == 0 ? 60 : 10_000;
        this.hasLeaderChurn = faults.hasTrouble() && seed % 7 == 6;
        this.random = SplitMix64.mix(seed);
        this.isCut = new boolean[settings.members()][settings.members()];
        this.sites = new Site[settings.members()];
        Arrays.setAll(sites, Site::new);
    }

    // Chance

    private long draw() {
        random = SplitMix64.mix(random);
        return random;
    }

    private boolean happens(double share) {
        return share > 0 && SplitMix64.unit(draw()) <= share;
    }

    private int below(int limit) {
        return (int) Math.floorMod(draw(), (long) limit);
    }

    // Time

    private void after(long delayNs, Runnable action) {
        events.add(new Event(nowNs + delayNs, order++, action));
    }

    /** Goes on for so long. */
    void run(long durationNs) {
        long endNs = nowNs + durationNs;
        while (!events.isEmpty() && events.peek().timeNs <= endNs) {
            Event event = events.remove();
            nowNs = event.timeNs;
            trace = SplitMix64.mix(trace ^ nowNs);
            event.action.run();
        }
        nowNs = endNs;
    }

    int leader() {
        for (Site site : sites) {
            if (site.log != null && site.log.role() == Role.LEADER) {
                return site.member;
            }
        }
        return -1;
    }

    /** A whole schedule: trouble for a while, then calm, in which all clients must get their answers. */
    void runSchedule() {
        for (int i = 0; i < CLIENTS; i++) {
            SimulatedClient client = new SimulatedClient(i + 1);
            clients.add(client);
            after(i, client::act);
        }
        if (faults.hasTrouble()) {
            oneWayNs = ONE_WAY_NS[below(ONE_WAY_NS.length)];
            troubleEveryNs = (int) (TIMEOUT_NS / 2) << below(3);
            after(TIMEOUT_NS + below((int) TIMEOUT_NS), this::trouble);
        }
        run(15 * TIMEOUT_NS);
        isCalm = true;
        oneWayNs = ONE_WAY_NS[0];
        flushNs = ONE_WAY_NS[0];
        for (boolean[] row : isCut) {
            Arrays.fill(row, false);
        }
        for (Site site : sites) {
            site.restart();
        }
        for (int i = 0; i < RECOVERY_TIMEOUTS && !(areClientsDone() && haveAllCaughtUp()); i++) {
            run(TIMEOUT_NS);
        }
        require(areClientsDone(), "liveness: a command did not commit");
        require(haveAllCaughtUp(), "liveness: a node did not catch up");
        for (int key = 0; key < KEYS; key++) {
            List<Operation> history = new ArrayList<>();
            for (SimulatedClient client : clients) {
                history.addAll(client.history.get(key));
            }
            require(Linearizability.isLinearizable(history), "the history of a register is not linearizable");
        }
    }

    private boolean areClientsDone() {
        return clients.stream().allMatch(SimulatedClient::isDone);
    }

    private boolean haveAllCaughtUp() {
        return Arrays.stream(sites)
                .allMatch(site -> site.log.committed() == committed()
                        && Arrays.equals(site.registers.values, sites[0].registers.values));
    }

    private void trouble() {
        if (isCalm) {
            return;
        }
        int leader = leader();
        Site site = sites[leader >= 0 && happens(0.5) ? leader : below(sites.length)];
        int other = below(sites.length);
        switch (below(8)) {
            case 0 -> site.crash();
            case 1 -> site.pausedUntilNs = nowNs + below((int) (3 * TIMEOUT_NS));
            case 2 -> isCut[site.member][other] = true; // one way
            case 3 -> {
                for (int member = 0; member < sites.length; member++) {
                    isCut[site.member][member] = true;
                    isCut[member][site.member] = true;
                }
            }
            case 4, 5 -> site.hurry(3);
            case 6 -> flushNs = below((int) TIMEOUT_NS / 2);
            default -> {
                for (boolean[] row : isCut) {
                    Arrays.fill(row, false);
                }
            }
        }
        after(below(troubleEveryNs), this::trouble);
    }

    /** Goes on, one event after the other, until something is true. {@return when that was} */
    long runUntil(BooleanSupplier isTrue) {
        while (!isTrue.getAsBoolean()) {
            require(nowNs < 100_000 * TIMEOUT_NS, "it does not happen");
            Event event = events.remove();
            nowNs = event.timeNs;
            event.action.run();
        }
        return nowNs;
    }

    boolean isAnyone(Role role) {
        return Arrays.stream(sites).anyMatch(site -> site.log != null && site.log.role() == role);
    }

    long committedBy(int member) {
        return sites[member].log.committed();
    }

    /** {@return a number that depends on everything that has happened} */
    long trace() {
        return trace;
    }

    int committed() {
        return chosen.size() - 1;
    }

    /** Sets how long a message takes from each member to each other one, and each member's flush. */
    void setTimes(LongBinaryOperator oneWay, LongUnaryOperator flush) {
        for (Site site : sites) {
            site.ownFlushNs = flush.applyAsLong(site.member);
            for (int to = 0; to < sites.length; to++) {
                site.toNs[to] = oneWay.applyAsLong(site.member, to);
            }
        }
    }

    /** Gives the leader one command. {@return how long it takes until the leader has executed it} */
    long commitNs(long sequence) {
        long startNs = nowNs;
        Site site = sites[leader()];
        long before = site.replies;
        site.propose(99, sequence, command(Kind.ADD, 0, 1));
        return runUntil(() -> site.replies > before) - startNs;
    }

    // Rules

    private void check(Site site) {
        ReplicatedLog log = site.log;
        if (log == null) {
            return;
        }
        require(log.ballot >= site.ballot && log.ballot >= site.promised, "a promise was taken back");
        site.ballot = log.ballot;
        if (log.role() == Role.LEADER) {
            Integer other = leaderOf.putIfAbsent(log.ballot, site.member);
            require(other == null || other == site.member, "two members lead in ballot " + log.ballot);
        }
        for (long index = site.checked + 1; index <= log.commit; index++) {
            if (log.entries.has(index)) {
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
        site.checked = log.commit;
    }

    private void onEntry(long index, long ballot, DirectBuffer content, int length) {
        long value = hash(content, length);
        Long other = contentOf.putIfAbsent(index << 24 | ballot, value);
        require(other == null || other == value, "entry " + index + " has two values in ballot " + ballot);
    }

    private static long hash(DirectBuffer content, int length) {
        long hash = length;
        for (int i = 0; i + Long.BYTES <= length; i += Long.BYTES) {
            hash = SplitMix64.mix(hash ^ content.getLong(i));
        }
        return length % Long.BYTES == 0 ? hash : SplitMix64.mix(hash ^ content.getShort(length - Short.BYTES));
    }

    private static void require(boolean isMet, String otherwise) {
        if (!isMet) {
            throw new AssertionError(otherwise);
        }
    }

    static DirectBuffer command(Kind kind, int key, long argument) {
        UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_BYTES]);
        command.putByte(0, (byte) Kind.ALL.indexOf(kind));
        command.putByte(1, (byte) key);
        command.putLong(2, argument);
        return command;
    }

    /** A place for a member, with its disk, which survives the member. */
    private final class Site implements Member.Output {
        private final int member;
        private final SimulatedDisk disk;
        private ReplicatedLog log;
        private Registers registers;
        private int starts;
        private long ballot;
        private long promised; // as others have heard
        private long checked;
        private long pausedUntilNs;
        private long aheadNs;
        private long replies;
        private long ownFlushNs = -1; // as all
        private final long[] toNs = new long[settings.members()];

        Site(int member) {
            this.member = member;
            this.disk = new SimulatedDisk(notesBeforeSnapshot, this::flush) {
                @Override
                public void entry(long index, long entryBallot, DirectBuffer content, int length) {
                    onEntry(index, entryBallot, content, length);
                    super.entry(index, entryBallot, content, length);
                }
            };
            start();
            after(member, this::tick);
        }

        private void start() {
            starts++;
            checked = 0;
            ballot = 0;
            registers = new Registers();
            log = protocol.open(new Member(settings, member, disk, registers, this, starts * 1_000L), nowNs + aheadNs);
        }

        private void flush(long position) {
            int start = starts;
            after(ownFlushNs < 0 ? flushNs : ownFlushNs, () -> {
                if (start == starts && log != null) {
                    disk.onFlushed(position);
                    step();
                }
            });
        }

        void crash() {
            if (log != null) {
                log = null;
                starts++;
                disk.crash(below(4));
                after(below((int) (4 * TIMEOUT_NS)), this::restart);
            }
        }

        void restart() {
            if (log == null) {
                start();
            }
        }

        /** Its clock jumps, so that it runs although there is a leader, or at the same time as another member. */
        void hurry(int jumps) {
            aheadNs += 2 * TIMEOUT_NS / 5;
            if (jumps > 0) {
                after(TICK_NS, () -> hurry(jumps - 1));
            }
        }

        private void tick() {
            step();
            after(TICK_NS, this::tick);
        }

        private void step() {
            if (log != null && (isCalm || nowNs >= pausedUntilNs)) {
                log.onTick(nowNs + aheadNs);
                check(this);
            }
        }

        void propose(long client, long sequence, DirectBuffer command) {
            if (log != null && (isCalm || nowNs >= pausedUntilNs)) {
                log.propose(client, sequence, command, 0, COMMAND_BYTES);
                step();
            }
        }

        @Override
        public boolean send(int to, DirectBuffer message, int length) {
            if (hasLeaderChurn
                    && !isCalm
                    && !isCut[member][to]
                    && message.getByte(0) == Packet.APPEND
                    && happens(0.15)) {
                for (int from = 0; from < sites.length; from++) {
                    Arrays.fill(isCut[from], from == member);
                }
            }
            if (isCut[member][to] || (!isCalm && happens(faults.loss()))) {
                return true;
            }
            byte[] copy = new byte[length];
            message.getBytes(0, copy);
            Packet packet = new Packet(length);
            if (packet.read(message, 0, length, settings.group())) {
                promised = Math.max(
                        promised,
                        packet.type() == Packet.ACK
                                ? packet.ballot()
                                : packet.type() == Packet.VOTE ? packet.stamp() : 0);
            }
            int copies = !isCalm && happens(faults.duplicates()) ? 2 : 1;
            for (int i = 0; i < copies; i++) {
                long usualNs = toNs[to] > 0 ? toNs[to] : oneWayNs;
                long delayNs = !isCalm && happens(faults.reordered()) ? usualNs * (1 + below(10)) : usualNs;
                after(delayNs, () -> sites[to].receive(copy));
            }
            return true;
        }

        private void receive(byte[] message) {
            if (log == null) {
                return;
            }
            if (!isCalm && nowNs < pausedUntilNs) {
                after(pausedUntilNs - nowNs, () -> receive(message)); // it waits in a buffer
                return;
            }
            log.onMessage(new UnsafeBuffer(message), 0, message.length);
            step();
        }

        @Override
        public void reply(long client, long sequence, DirectBuffer reply, int length) {
            replies++;
            if (client <= clients.size() && (isCalm || !happens(faults.loss()))) {
                long result = reply.getLong(0);
                after(oneWayNs, () -> clients.get((int) client - 1).onReply(sequence, result));
            }
        }
    }

    /** Some numbers that can be read, written and added to. */
    static final class Registers implements StateMachine {
        private final long[] values = new long[KEYS];

        @Override
        public int execute(
                long client, long sequence, DirectBuffer command, int offset, int length, MutableDirectBuffer reply) {
            int key = command.getByte(offset + 1);
            Kind kind = Kind.ALL.get(command.getByte(offset));
            values[key] = kind.apply.applyAsLong(values[key], command.getLong(offset + 2));
            reply.putLong(0, values[key]);
            return Long.BYTES;
        }

        @Override
        public int save(MutableDirectBuffer to, int offset) {
            for (int key = 0; key < KEYS; key++) {
                to.putLong(offset + key * Long.BYTES, values[key]);
            }
            return KEYS * Long.BYTES;
        }

        @Override
        public void load(DirectBuffer from, int offset, int length) {
            for (int key = 0; key < KEYS; key++) {
                values[key] = from.getLong(offset + key * Long.BYTES);
            }
        }
    }

    /** Sends commands, some at a time, again and again until each is answered. */
    private final class SimulatedClient {
        private final long id;
        private final List<List<Operation>> history = new ArrayList<>();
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
                commandsAfterFaults += isCalm ? 1 : 0;
                Kind kind = Kind.ALL.get(below(3));
                Request request = new Request(sequence++, kind, below(KEYS), below(1_000), nowNs);
                inFlight.put(request.sequence, request);
                send(request);
            }
            if (isActive) {
                after(TIMEOUT_NS / 8 + below((int) TIMEOUT_NS / 4), this::act);
            }
        }

        private void send(Request request) {
            if (inFlight.containsKey(request.sequence)) {
                DirectBuffer command = command(request.kind, request.key, request.argument);
                for (int i = 0; i < sites.length; i++) {
                    if (sites[(target + i) % sites.length].log != null
                            && sites[(target + i) % sites.length].log.role() == Role.LEADER) {
                        target = (target + i) % sites.length;
                        break;
                    }
                }
                Site site = sites[target];
                after(oneWayNs, () -> site.propose(id, request.sequence, command));
                after(PATIENCE_OF_CLIENT_NS / 2 + below((int) PATIENCE_OF_CLIENT_NS), () -> {
                    target = below(sites.length);
                    send(request);
                });
            }
        }

        void onReply(long answered, long result) {
            Request request = inFlight.remove(answered);
            if (request != null) {
                history.get(request.key)
                        .add(new Operation(request.kind, request.argument, result, request.callNs, nowNs));
            }
        }

        private record Request(long sequence, Kind kind, int key, long argument, long callNs) {}
    }
}
