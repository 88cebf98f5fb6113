package io.fizeau.transports.consensus;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.DrivingSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The listening end is a group of members. A message reaches its handler when a majority of them holds it, so it outlives the loss of the
 * others. The members speak with each other over the same transport, and share the thread that polls the node. The connecting end is an
 * ordinary client.
 *
 * <p>So {@code tcp-nio+raft} beside {@code tcp-nio} shows what agreement costs.
 */
public abstract class ReplicationLayer implements Layer {
    static final Option<String> MEMBERS = Option.text(
            "members",
            "3",
            "how many members the listening end has, 1 to 9; a majority decides. With process or 5:process, each has a process of its own");
    static final Option<Storage> STORAGE = Option.choice(
            "storage", Storage.class, Storage.MEMORY, "where members keep the log: memory, or a file that is flushed");
    static final Option<Duration> TIMEOUT = Option.duration(
            "timeout",
            Duration.ofSeconds(1),
            Duration.ofMillis(1),
            Duration.ofMinutes(1),
            "a member that hears no leader for so long runs for leader");

    static final Option<Integer> ELECTION =
            Option.integer("election", 0, 0, 9, "how many members must vote for a leader; 0 for a majority");
    static final Option<Integer> COMMIT =
            Option.integer("commit", 0, 0, 9, "how many members must hold a message; 0 for a majority");

    private static final List<Option<?>> OPTIONS = List.of(MEMBERS, STORAGE, TIMEOUT, ELECTION, COMMIT);
    private static final String PROCESS = "process";
    private static final Pattern MEMBERS_TEXT = Pattern.compile("([1-9])(:" + PROCESS + ")?");
    private static final Set<String> NAMES = Set.of("raft", "multi-paxos", "copies", "microraft");
    /** Each member keeps some thousand messages. */
    private static final int LONGEST_BYTES = 16 << 10;

    /** Where a member keeps its log. */
    enum Storage {
        MEMORY,
        FILE
    }

    private final String name;
    private final String description;
    private final Opener opener;

    /** Starts a member, or starts it again with what its storage has kept. */
    interface Opener {
        Replica open(Member member, long nowNs);
    }

    /** For the layers of this package. */
    ReplicationLayer(final String name, final String description, final Opener opener) {
        this.name = name;
        this.description = description;
        this.opener = opener;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final String description() {
        return description;
    }

    final Replica open(final Member member, final long nowNs) {
        return opener.open(member, nowNs);
    }

    /** {@return what is promised besides the longest message} */
    Guarantees adapt(final Guarantees below) {
        return below;
    }

    /** Creates the memory reservation for the logs of one cluster. */
    LogMemory newLogMemory(final GroupSettings settings) {
        return new LogMemory.Ring(ReplicatedLog.KEPT_WINDOWS * settings.window());
    }

    /** {@return whether members keep a log that can be in a file, and have quorums that can be chosen} */
    boolean isOwnProtocol() {
        return true;
    }

    @Override
    public final List<Option<?>> options() {
        return OPTIONS;
    }

    @Override
    public final Guarantees guarantees(final Settings settings, final Guarantees below) {
        if (!isOwnProtocol()
                && (settings.get(STORAGE) != Storage.MEMORY || settings.get(ELECTION) + settings.get(COMMIT) > 0)) {
            throw TransportException.badRequest("layer " + name()
                    + " has neither storage=file nor election and commit: raft and multi-paxos have them");
        }
        for (final Guarantee needed : List.of(Guarantee.KEEPS_BOUNDARIES, Guarantee.DUPLEX)) {
            if (!below.has(needed)) {
                throw TransportException.badRequest(
                        "layer " + name() + " needs a transport that promises " + needed.label());
            }
        }
        if (isEachInAProcess(settings) && !isOwnProtocol()) {
            throw TransportException.badRequest(
                    "layer " + name() + " has no members=process: raft and multi-paxos have it");
        }
        if (isEachInAProcess(settings) && !below.has(Guarantee.CROSSES_PROCESSES)) {
            throw TransportException.badRequest(
                    "members=process needs a transport that promises " + Guarantee.CROSSES_PROCESSES.label());
        }
        return adapt(below).withMaxMessageBytes(group(settings, below).maxCommandBytes());
    }

    @Override
    public final DrivingSupport driving(final Settings settings, final DrivingSupport below) {
        return below.listening().contains(Driving.CALLER)
                ? new DrivingSupport(EnumSet.of(Driving.CALLER), below.connecting())
                : below;
    }

    @Override
    public final Node wrap(
            final Settings settings, final Guarantees promised, final Node below, final NodeContext context) {
        return new ReplicatedNode(this, settings, group(settings, promised), promised, below, context);
    }

    /** {@return whether a layer of this name makes a group} */
    static boolean isNamed(final String name) {
        return NAMES.contains(name);
    }

    /** {@return whether the members but the first have processes of their own} */
    static boolean isEachInAProcess(final Settings settings) {
        return settings.get(MEMBERS).endsWith(PROCESS);
    }

    private static int members(final Settings settings) {
        final String text = settings.get(MEMBERS);
        final Matcher matcher = MEMBERS_TEXT.matcher(text.equals(PROCESS) ? MEMBERS.defaultValue() : text);
        if (!matcher.matches()) {
            throw TransportException.badRequest(
                    "option members=" + text + " is not allowed: it takes 1 to 9, process, or both, as 5:process");
        }
        return Integer.parseInt(matcher.group(1));
    }

    private static GroupSettings group(final Settings settings, final Guarantees below) {
        final long timeoutNs = settings.get(TIMEOUT).toNanos();
        return GroupSettings.majority(
                        1,
                        members(settings),
                        timeoutNs,
                        // Where nothing is lost, nothing needs to be sent again.
                        below.has(Guarantee.RELIABLE)
                                ? timeoutNs
                                : Duration.ofMillis(1).toNanos(),
                        Math.min(LONGEST_BYTES, below.maxMessageBytes()))
                .withQuorums(settings.get(ELECTION), settings.get(COMMIT));
    }

    /** {@link Raft}. */
    public static final class OfRaft extends ReplicationLayer {
        /** Found by the service loader. */
        public OfRaft() {
            super(
                    "raft",
                    "a group listens, and delivers what a majority holds; the leader is elected by Raft",
                    Raft::new);
        }
    }

    /** {@link MultiPaxos}. */
    public static final class OfMultiPaxos extends ReplicationLayer {
        /** Found by the service loader. */
        public OfMultiPaxos() {
            super(
                    "multi-paxos",
                    "a group listens, and delivers what a majority holds; the leader is elected by Multi-Paxos",
                    MultiPaxos::new);
        }
    }

    /** {@link PlainCopies}. */
    public static final class OfPlainCopies extends ReplicationLayer {
        /** Found by the service loader. */
        public OfPlainCopies() {
            super(
                    "copies",
                    "the messages of a group without its protocol: the baseline for raft and multi-paxos",
                    (member, nowNs) -> new PlainCopies(member));
        }

        @Override
        LogMemory newLogMemory(final GroupSettings settings) {
            return new LogMemory.Ring(settings.window());
        }

        @Override
        boolean isOwnProtocol() {
            return false;
        }
    }

    /** {@link MicroRaft}. */
    public static final class OfMicroRaft extends ReplicationLayer {
        /** Found by the service loader. */
        public OfMicroRaft() {
            super(
                    "microraft",
                    "a group listens, which is run by the library MicroRaft, for comparison with raft",
                    MicroRaft::new);
        }

        @Override
        LogMemory newLogMemory(final GroupSettings settings) {
            return new LogMemory.Compacted();
        }

        @Override
        Guarantees adapt(final Guarantees below) {
            return below.with(Guarantee.ALLOCATES);
        }

        @Override
        boolean isOwnProtocol() {
            return false;
        }
    }
}
