package io.fizeau.results.suite;

import static io.fizeau.results.suite.Format.BYTES;
import static io.fizeau.results.suite.Format.COUNT;
import static io.fizeau.results.suite.Format.COUNT_RANGE;
import static io.fizeau.results.suite.Format.FACTOR;
import static io.fizeau.results.suite.Format.INTERVAL;
import static io.fizeau.results.suite.Format.JOINED_NUMBER;
import static io.fizeau.results.suite.Format.MEMORY;
import static io.fizeau.results.suite.Format.NUMBER;
import static io.fizeau.results.suite.Format.NUMBER_RANGE;
import static io.fizeau.results.suite.Format.OPTIONAL_COUNT;
import static io.fizeau.results.suite.Format.PARAMETER;
import static io.fizeau.results.suite.Format.RATIO;
import static io.fizeau.results.suite.Format.SHARE;
import static io.fizeau.results.suite.Format.TEXT;
import static io.fizeau.results.suite.Format.THEORY;
import static io.fizeau.results.suite.Format.THEORY_TIME;
import static io.fizeau.results.suite.Format.TIME;
import static io.fizeau.results.suite.Format.TIMES;
import static io.fizeau.results.suite.Format.TIME_RANGE;

import io.fizeau.results.suite.Suite.Plan;
import io.fizeau.results.suite.Suite.Reference;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The suites. Those that a jar brings travel in the manifests of their runs, so that results can be read without the jar. */
public final class Suites {
    /** The label of the suites about many connections. */
    public static final String CONNECTIONS = "connections";

    /** The label of the suites about latency over a bad link. */
    public static final String LOSSES = "losses";

    /** The label of the suite about the rate over a bad link. */
    public static final String GOODPUT = "goodput";

    /** The label of the suite about a link that goes and comes back. */
    public static final String BLACKOUT = "blackout";

    /** One message in flight, each round trip timed. Its lines also show the rates of {@link #ONE_WAY}. */
    public static final Suite ROUND_TRIP = suite(
                    "roundtrip", "RoundTripBenchmark.closed", "Closed round trip", Plan.STANDARD, Reference.TCP)
            .with(
                    "p50, p99: closed round trip, one message in flight, median over forks; range: of p50.",
                    new Column("transport", TEXT, "transport"),
                    new Column("p50", TIME, "p50Ns"),
                    new Column("range", TIME_RANGE, "p50Ns"),
                    new Column("ratio", RATIO),
                    new Column("95 %", INTERVAL),
                    new Column("verdict", TEXT, "verdict"),
                    new Column("p99", TIME, "p99Ns"),
                    new Column("msg/s", COUNT, "gatheredPerSecond"),
                    new Column("batch", Format.OPTIONAL_SIZE, "batchBytes"),
                    new Column("each/s", OPTIONAL_COUNT, "eachPerSecond"),
                    new Column("MB/s", JOINED_NUMBER, "megabytesPerSecond"),
                    new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp"));

    /** One way, counted at the receiver. */
    public static final Suite ONE_WAY =
            suite("throughput", "ThroughputBenchmark.oneWay", "", Plan.STANDARD, Reference.NONE);

    /** Messages on a schedule; latency counts from when they were due. */
    public static final Suite OPEN_LOOP = suite(
                    "openloop", "OpenLoopBenchmark.offered", "Open loop", Plan.STANDARD, Reference.NONE)
            .with(
                    "open loop: latency from when a message was due, median over forks; max: of all forks; late: of the generator, p99;"
                            + " missing: lost or never sent, counted as at least the deadline; -: the rate was not reached.",
                    new Column("open loop", TEXT, "transport", "variant"),
                    new Column("offered/s", PARAMETER, "rate"),
                    new Column("sent/s", COUNT, "achievedPerSecond"),
                    new Column("p50", TIME, "p50Ns"),
                    new Column("range", TIME_RANGE, "p50Ns"),
                    new Column("p99", TIME, "p99Ns"),
                    new Column("p99.9", TIME, "p999Ns"),
                    new Column("max", TIME, "maxNs"),
                    new Column("late", TIME, "latenessP99Ns"),
                    new Column("missing", COUNT, "missing"),
                    new Column("", COUNT, "clientUsefulPolls", "due"));

    /** The label of the suite about links on which compression pays. */
    public static final String COMPRESSION = "compression";

    private static final String RECOVERY_LEGEND =
            "loss recovery: hit: the share of messages that a loss hit, estimated as those slower than the median by"
                    + " half a round trip (closed loop: half of the theory), and by how much longer they took (p50, p99);"
                    + " theory: one loss repaired by sack, nak, rto or tail, and extra p50 over it.";

    private static final String SECURITY_LEGEND =
            "security: each beside the same transport without, paired by round; adds: to the p50 of a round trip, or to the"
                    + " time for each message of many.";

    private static final String CONSENSUS_LEGEND =
            "commit: from a client's command to the answer, which comes when a majority of the group holds it; ratio: to a round trip"
                    + " or the rate of the same transport without a group; +copies: the same messages without a protocol;"
                    + " +microraft: the library MicroRaft, which has one message under way to each member.";

    private static final List<Suite> BUILT_IN = List.of(
            ROUND_TRIP,
            suite("batch", "RoundTripBenchmark.closedBatch", "", Plan.STANDARD, Reference.NONE),
            OPEN_LOOP,
            ONE_WAY,
            suite("baseline", "BaselineBenchmark", "", Plan.STANDARD, Reference.NONE),
            recovery("LossRecoveryBenchmark.offered", "Loss recovery, open loop"),
            recovery("LossRecoveryBenchmark.closed", "Loss recovery, closed loop"),
            suite(GOODPUT, "GoodputBenchmark", "Goodput", Plan.OVER_LINK, Reference.NONE)
                    .with(
                            "goodput: payload at the receiver; theory: the formula for the row's congestion control (pftk for reno),"
                                    + " and measured over it; wire: bytes on the link per byte of payload.",
                            new Column("goodput", TEXT, "transport"),
                            new Column("tcp", TEXT, "tcp"),
                            new Column("Mbit/s", NUMBER, "goodputMbit"),
                            new Column("range", NUMBER_RANGE, "goodputMbit"),
                            new Column("theory", THEORY, "theory"),
                            new Column("over", FACTOR, "overTheory"),
                            new Column("wire", NUMBER, "wireBytesPerPayloadByte"),
                            new Column("resent", COUNT, "retransmissions"),
                            new Column("spurious", COUNT, "spurious")),
            suite(BLACKOUT, "BlackoutBenchmark", "Blackout", Plan.OVER_LINK, Reference.NONE)
                    .with(
                            "blackout: from the link's return to the first delivery, and to 90 % of the earlier rate.",
                            new Column("blackout", TEXT, "transport"),
                            new Column("tcp", TEXT, "tcp"),
                            new Column("first", TIME, "firstDeliveryNs"),
                            new Column("range", TIME_RANGE, "firstDeliveryNs"),
                            new Column("recovered", TIME, "recoveredNs"),
                            new Column("range", TIME_RANGE, "recoveredNs"),
                            new Column("resent", COUNT, "retransmissions")),
            suite(CONNECTIONS, "ConnectionBenchmark.setUp", "New connection", Plan.CONNECTIONS, Reference.NONE)
                    .with(
                            "new connections: from connect to open at this end, and to the answer to a first message; many at once:"
                                    + " new ones, so many being made at any time; cpu, B/op: for each, client/server.",
                            new Column("new connections", TEXT, "transport"),
                            new Column("open p50", TIME, "openedP50Ns"),
                            new Column("answer p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("cpu", TIMES, "clientCpuNs", "serverCpuNs"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp")),
            suite(
                            CONNECTIONS,
                            "ConnectionBenchmark.handshakes",
                            "Many new connections",
                            Plan.CONNECTIONS,
                            Reference.NONE)
                    .with(
                            "",
                            new Column("many at once", TEXT, "transport"),
                            new Column("under way", PARAMETER, "underWay"),
                            new Column("new/s", COUNT, "perSecond"),
                            new Column("range", COUNT_RANGE, "perSecond"),
                            new Column("answer p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("cpu", TIMES, "clientCpuNs", "serverCpuNs"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp")),
            suite(CONNECTIONS, "ConnectionBenchmark.echoed", "Echoing connections", Plan.CONNECTIONS, Reference.NONE)
                    .with(
                            "echoing connections: one message under way on each; p50, p99: from its send to its answer; memory for"
                                    + " each connection: live on the heap + resident outside of it, from 500 connections on.",
                            new Column("echoing connections", TEXT, "transport"),
                            new Column("number", PARAMETER, "connections", "clientThreads"),
                            new Column("msg/s", COUNT, "perSecond"),
                            new Column("range", COUNT_RANGE, "perSecond"),
                            new Column("p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("client memory", MEMORY, "clientHeapBytes", "clientOutsideBytes"),
                            new Column("server memory", MEMORY, "serverHeapBytes", "serverOutsideBytes"),
                            new Column("", TIMES, "clientCpuNs", "serverCpuNs"),
                            new Column("", BYTES, "clientBytesPerOp", "serverBytesPerOp")),
            suite(CONNECTIONS, "ConnectionBenchmark.fannedOut", "One to many", Plan.CONNECTIONS, Reference.NONE)
                    .with(
                            "one to many: from the send of a message to the server until the last receiver has it, and until any has.",
                            new Column("one to many", TEXT, "transport"),
                            new Column("receivers", PARAMETER, "receivers"),
                            new Column("last p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("any p50", TIME, "copyP50Ns"),
                            new Column("cpu", TIMES, "clientCpuNs", "serverCpuNs"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp")),
            suite("security", "SecurityBenchmark.closed", "Security, round trip", Plan.SECURITY, Reference.BARE)
                    .with(
                            SECURITY_LEGEND,
                            new Column("security, round trip", TEXT, "transport"),
                            new Column("p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("adds", TIME, "addedNs"),
                            new Column("range", TIME_RANGE, "addedNs"),
                            new Column("ratio", RATIO),
                            new Column("95 %", INTERVAL),
                            new Column("to", TEXT, "reference"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp"),
                            new Column("", TIMES, "clientCpuNs", "serverCpuNs")),
            suite("security", "SecurityBenchmark.oneWay", "Security, one way", Plan.SECURITY, Reference.BARE)
                    .with(
                            SECURITY_LEGEND,
                            new Column("security, one way", TEXT, "transport"),
                            new Column("msg/s", COUNT, "perSecond"),
                            new Column("range", COUNT_RANGE, "perSecond"),
                            new Column("batch", Format.OPTIONAL_SIZE, "batchBytes"),
                            new Column("MB/s", NUMBER, "megabytesPerSecond"),
                            new Column("adds", TIME, "addedNs"),
                            new Column("range", TIME_RANGE, "addedNs"),
                            new Column("ratio", RATIO),
                            new Column("95 %", INTERVAL),
                            new Column("to", TEXT, "reference"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp"),
                            new Column("", TIMES, "clientCpuNs", "serverCpuNs")),
            suite("codecs", "CodecBenchmark", "Codecs", Plan.CODECS, Reference.NONE)
                    .with(
                            "codecs: mean times of an order with seven fills: encode, decode and the round trip of ready bytes by"
                                    + " themselves, and all together; bytes: the encoded length.",
                            new Column("codec", PARAMETER, "codec"),
                            new Column("over", TEXT, "transport"),
                            new Column("encode", TIME, "codec:encode"),
                            new Column("decode", TIME, "codec:decode"),
                            new Column("transport", TIME, "codec:carry"),
                            new Column("all", TIME, "codec:whole"),
                            new Column("range", TIME_RANGE, "codec:whole"),
                            new Column("bytes", COUNT, "codec:bytes"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp")),
            suite(COMPRESSION, "CompressionBenchmark", "Compression", Plan.COMPRESSION, Reference.NONE)
                    .with(
                            "compression: ratio: payload to bytes on the link; pays below: the bandwidth in Mbit/s at which a stream"
                                    + " carries as much without it, up to 10 Gbit/s; computed: the same from the slower of both times;"
                                    + " single: computed for one message at a time; data 4: shrinks to a quarter.",
                            new Column("compression", TEXT, "transport"),
                            new Column("data", PARAMETER, "data"),
                            new Column("ratio", NUMBER, "compression:ratio"),
                            new Column("compress", TIME, "compression:in"),
                            new Column("decompress", TIME, "compression:out"),
                            new Column("pays below", NUMBER, "compression:breakEven"),
                            new Column("range", NUMBER_RANGE, "compression:breakEven"),
                            new Column("computed", NUMBER, "compression:computed"),
                            new Column("single", NUMBER, "compression:single")),
            suite("consensus", "ConsensusBenchmark.commit", "Commit", Plan.CONSENSUS, Reference.BARE)
                    .with(
                            CONSENSUS_LEGEND,
                            new Column("commit", TEXT, "transport"),
                            new Column("p50", TIME, "p50Ns"),
                            new Column("range", TIME_RANGE, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("ratio", RATIO),
                            new Column("95 %", INTERVAL),
                            new Column("to", TEXT, "reference"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp"),
                            new Column("", TIMES, "clientCpuNs", "serverCpuNs")),
            suite("consensus", "ConsensusBenchmark.commits", "Commits per second", Plan.CONSENSUS, Reference.BARE)
                    .with(
                            CONSENSUS_LEGEND,
                            new Column("many commits", TEXT, "transport"),
                            new Column("commits/s", COUNT, "perSecond"),
                            new Column("range", COUNT_RANGE, "perSecond"),
                            new Column("batch", Format.OPTIONAL_SIZE, "batchBytes"),
                            new Column("ratio", RATIO),
                            new Column("95 %", INTERVAL),
                            new Column("to", TEXT, "reference"),
                            new Column("B/op", BYTES, "clientBytesPerOp", "serverBytesPerOp"),
                            new Column("", TIMES, "clientCpuNs", "serverCpuNs")),
            suite("failover", "FailoverBenchmark", "Failover", Plan.FAILOVER, Reference.NONE)
                    .with(
                            "failover: from a member's failure until another member wants to lead; until it leads; until it has committed a"
                                    + " command; gap: the longest time without an answer.",
                            new Column("failover", TEXT, "transport"),
                            new Column("fault", PARAMETER, "fault"),
                            new Column("detection", TIME, "failover:detection"),
                            new Column("election", TIME, "failover:election"),
                            new Column("commit", TIME, "failover:commit"),
                            new Column("gap", TIME, "failover:gap"),
                            new Column("range", TIME_RANGE, "failover:gap"),
                            new Column("longest", TIME, "failover:longest")),
            suite("balancing", "BalancingBenchmark", "Balancing", Plan.BALANCING, Reference.NONE)
                    .with(
                            "balancing: from when a request was due until its answer; queues: the mean that the servers' queues should"
                                    + " have, given the same arrivals, choices and service times; copies: requests that a second server"
                                    + " got; moved: to another server, because the first one died.",
                            new Column("balancing", PARAMETER, "policy"),
                            new Column("load", PARAMETER, "load"),
                            new Column("with", TEXT, "variant"),
                            new Column("mean", TIME, "balancing:mean"),
                            new Column("range", TIME_RANGE, "balancing:mean"),
                            new Column("queues", TIME, "balancing:expected"),
                            new Column("p50", TIME, "p50Ns"),
                            new Column("p99", TIME, "p99Ns"),
                            new Column("copies", SHARE, "balancing:copies"),
                            new Column("moved", COUNT, "balancing:moved"),
                            new Column("lost", COUNT, "balancing:lost")),
            suite("caching", "CachingBenchmark", "Caching", Plan.BALANCING, Reference.NONE)
                    .with(
                            "caching: cache: its size in per cent of the keys; stale: the hits whose value had changed at the servers;"
                                    + " load left: for the servers; mean: from when a request was due until its answer.",
                            new Column("cache", PARAMETER, "cache"),
                            new Column("expiry", PARAMETER, "expiry"),
                            new Column("with", TEXT, "variant"),
                            new Column("hits", SHARE, "caching:hits"),
                            new Column("stale", SHARE, "caching:stale"),
                            new Column("load left", SHARE, "caching:load"),
                            new Column("mean", TIME, "balancing:mean"),
                            new Column("range", TIME_RANGE, "balancing:mean"),
                            new Column("p50", TIME, "p50Ns"),
                            new Column("p99", TIME, "p99Ns")));

    private Suites() {}

    /** A suite without a table: its rows appear among the other rows. */
    private static Suite suite(
            final String label,
            final String benchmark,
            final String title,
            final Plan plan,
            final Reference reference) {
        return new Suite(label, benchmark, title, plan, reference, List.of(), "");
    }

    private static Suite recovery(final String benchmark, final String title) {
        return suite(LOSSES, benchmark, title, Plan.OVER_LINK, Reference.NONE)
                .with(
                        RECOVERY_LEGEND,
                        new Column("loss recovery", TEXT, "transport"),
                        new Column("tcp", TEXT, "tcp"),
                        new Column("p50", TIME, "p50Ns"),
                        new Column("p99", TIME, "p99Ns"),
                        new Column("max", TIME, "maxNs"),
                        new Column("hit", SHARE, "hitShare"),
                        new Column("extra p50", TIME, "hitExtraP50Ns"),
                        new Column("p99", TIME, "hitExtraP99Ns"),
                        new Column("theory", THEORY_TIME, "theory"),
                        new Column("over", FACTOR, "overTheory"),
                        new Column("resent", COUNT, "retransmissions"));
    }

    /** {@return the built-in suites, in the order in which their tables are shown} */
    public static List<Suite> builtIn() {
        return BUILT_IN;
    }

    /** {@return the suites that jars on the class path bring, found when this is first called} */
    public static List<Suite> plugged() {
        return Plugged.SUITES;
    }

    /** {@return the built-in suites, then those that jars bring} */
    public static List<Suite> installed() {
        return Stream.concat(BUILT_IN.stream(), Plugged.SUITES.stream()).toList();
    }

    /**
     * {@return the installed suite of a benchmark; empty if it belongs to none}
     *
     * @param benchmark package, class and method.
     */
    public static Optional<Suite> of(final String benchmark) {
        return installed().stream().filter(suite -> suite.holds(benchmark)).findFirst();
    }

    /** {@return the suite by whose plan a benchmark runs: its own, or the round trip's for a benchmark without a suite} */
    public static Suite plannedAs(final String benchmark) {
        return of(benchmark).orElse(ROUND_TRIP);
    }

    /** {@return the labels of the installed suites, joined by commas} */
    public static String labels() {
        return installed().stream().map(Suite::label).distinct().collect(Collectors.joining(", "));
    }

    /** Only a run looks for them: reading results needs no jar. */
    private static final class Plugged {
        static final List<Suite> SUITES = ServiceLoader.load(SuiteProvider.class).stream()
                .flatMap(provider -> provider.get().suites().stream())
                .toList();
    }
}
