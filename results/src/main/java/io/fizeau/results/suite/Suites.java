package io.fizeau.results.suite;

import static io.fizeau.results.suite.Column.ALLOCATION;
import static io.fizeau.results.suite.Column.CPU;
import static io.fizeau.results.suite.Metric.descriptive;
import static io.fizeau.results.suite.Metrics.MEAN_RESPONSE_TIME;
import static io.fizeau.results.suite.Metrics.P50;
import static io.fizeau.results.suite.Metrics.P99;
import static io.fizeau.results.suite.Metrics.THROUGHPUT;
import static io.fizeau.results.suite.Metrics.TIME;
import static io.fizeau.results.suite.Metrics.duration;
import static io.fizeau.results.suite.Metrics.fraction;
import static io.fizeau.results.suite.Suite.DefaultBaseline.WITHOUT_LAYERS;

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

    /** The label of the suite about links on which compression pays. */
    public static final String COMPRESSION = "compression";

    private static final Metric[] LATENCY = {P50, P99};
    private static final Column MEDIAN = Column.of(P50);
    private static final Column BATCH = Column.of("batch", Metrics.BATCH_SIZE);
    private static final Column RETRANSMISSIONS = Column.of("retransmits", Metrics.RETRANSMISSIONS);
    private static final Column MODEL_RATIO = Column.of("/model", Metrics.MODEL_RATIO);
    private static final String[] TCP_SETTINGS = {"congestion", "rtoMin"};

    /** One message in flight; each round trip is timed. */
    public static final Suite ROUND_TRIP = Suite.builder(
                    "roundtrip", "RoundTripBenchmark.closed", "Round trip", Plan.LATENCY)
            .messageLatency()
            .primary(LATENCY)
            .table("Round trip: a closed loop with one message in flight.", CPU, ALLOCATION)
            .build();

    /** Messages in one direction, counted at the receiver. */
    public static final Suite ONE_WAY = Suite.builder(
                    "throughput", "ThroughputBenchmark.oneWay", "Throughput", Plan.THROUGHPUT)
            .primary(THROUGHPUT)
            .table(
                    "Throughput: one-way messages, counted at the receiver; MB: 10^6 bytes of payload.",
                    Column.of(Metrics.BANDWIDTH),
                    BATCH,
                    CPU,
                    ALLOCATION)
            .build();

    /** Messages on a schedule; latency is measured from the intended send time. */
    public static final Suite OPEN_LOOP = Suite.builder(
                    "openloop", "OpenLoopBenchmark.offered", "Open loop", Plan.LATENCY)
            .messageLatency()
            .loop(Suite.Loop.OPEN)
            .primary(P99, P50)
            .table(
                    "Open loop: latency from the intended send time, which avoids coordinated omission; lag: p99 of the"
                            + " schedule lag; missing: lost or never sent, counted as the deadline; -: the rate was not reached.",
                    Column.of("sent", Metrics.SEND_RATE),
                    MEDIAN,
                    Column.of(P99),
                    Column.of(Metrics.P999),
                    Column.of(Metrics.MAX),
                    Column.of("lag", Metrics.SCHEDULE_LAG),
                    Column.of(Metrics.MISSING))
            .build();

    private static final String SECURITY_LEGEND =
            "Security: each row is compared with the same transport without security; adds: time per message.";

    private static final String CONSENSUS_LEGEND =
            "Commit: from a client's command to the response, which is sent when a quorum has the command. The baseline is the"
                    + " same transport without a cluster. +copies: the same messages without a protocol; +microraft: the"
                    + " MicroRaft library, which has one message in flight to each node.";

    private static final List<Suite> BUILT_IN = List.of(
            ROUND_TRIP,
            Suite.builder("batch", "RoundTripBenchmark.closedBatch", "Batched round trips", Plan.SLICED)
                    .primary(TIME)
                    .table("Batched round trips: the clock is read once per batch.", CPU, ALLOCATION)
                    .build(),
            OPEN_LOOP,
            ONE_WAY,
            handWritten("clockCost", "Clock cost", TIME),
            handWritten("clockTick", "Clock tick", TIME),
            handWritten("closed", "Hand-written round trip", LATENCY),
            handWritten("closedBatch", "Hand-written batched round trips", TIME),
            handWritten("oneWay", "Hand-written throughput", THROUGHPUT),
            recovery("LossRecoveryBenchmark.offered", "Loss recovery, open loop", Suite.Loop.OPEN),
            recovery("LossRecoveryBenchmark.closed", "Loss recovery, closed loop", Suite.Loop.CLOSED),
            Suite.builder(GOODPUT, "GoodputBenchmark", "Goodput", Plan.GOODPUT)
                    .compares(Suite.TRANSPORT, TCP_SETTINGS)
                    .primary(Metrics.GOODPUT)
                    .table(
                            "Goodput: payload at the receiver; model: the formula for the row's congestion control (pftk for"
                                    + " reno); /model: measured over model; wire: bytes on the link per payload byte.",
                            Column.of("model", Metrics.MODEL_GOODPUT),
                            MODEL_RATIO,
                            Column.of("wire", Metrics.WIRE_BYTES),
                            RETRANSMISSIONS,
                            Column.of("spurious", descriptive("goodput:spurious", "#")))
                    .build(),
            Suite.builder(BLACKOUT, "BlackoutBenchmark", "Blackout", Plan.BLACKOUT)
                    .compares(Suite.TRANSPORT, TCP_SETTINGS)
                    .scenario("blackout")
                    .primary(Metrics.RECOVERY_TIME, Metrics.FIRST_DELIVERY)
                    .table(
                            "Blackout: times count from the link's return; recovery: until 90 % of the earlier rate.",
                            RETRANSMISSIONS)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.setUp", "New connection", Plan.CONNECTIONS)
                    .primary(LATENCY)
                    .table(
                            "New connection: from connect to the response to a first message; open: until the client's end is open.",
                            Column.of("open p50", Metrics.percentile("opened:p50")),
                            CPU,
                            ALLOCATION)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.handshakes", "Concurrent handshakes", Plan.CONNECTIONS)
                    .scenario("underWay")
                    .primary(THROUGHPUT, P50)
                    .table(
                            "Concurrent handshakes: new connections per second, with underWay of them in flight.",
                            Column.of(P99),
                            CPU,
                            ALLOCATION)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.echoed", "Echoing connections", Plan.CONNECTIONS)
                    .scenario("connections")
                    .primary(THROUGHPUT, P50)
                    .table(
                            "Echoing connections: one message in flight on each; memory: heap/off-heap per connection, from 500"
                                    + " connections on.",
                            Column.of(P99),
                            Column.of("client memory", Metrics.CLIENT_HEAP, Metrics.CLIENT_OFF_HEAP),
                            Column.of("server memory", Metrics.SERVER_HEAP, Metrics.SERVER_OFF_HEAP))
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.fannedOut", "Fan-out", Plan.FAN_OUT)
                    .scenario("receivers")
                    .primary(LATENCY)
                    .table(
                            "Fan-out: from the send until the last receiver has the message; any: until a given receiver has it.",
                            Column.of("any p50", Metrics.percentile("copy:p50")),
                            CPU,
                            ALLOCATION)
                    .build(),
            Suite.builder("security", "SecurityBenchmark.closed", "Security, round trip", Plan.SECURITY)
                    .messageLatency()
                    .baseline(WITHOUT_LAYERS)
                    .primary(LATENCY)
                    .table(SECURITY_LEGEND, ALLOCATION)
                    .build(),
            Suite.builder("security", "SecurityBenchmark.oneWay", "Security, throughput", Plan.SECURITY)
                    .baseline(WITHOUT_LAYERS)
                    .primary(THROUGHPUT)
                    .table(SECURITY_LEGEND, Column.of(Metrics.BANDWIDTH), BATCH, ALLOCATION)
                    .build(),
            Suite.builder("codecs", "CodecBenchmark", "Codecs", Plan.CODECS)
                    .compares("codec")
                    .primary(Metrics.CODEC_ROUND_TRIP, Metrics.ENCODE_TIME, Metrics.DECODE_TIME)
                    .table(
                            "Codecs: mean times for an order with seven fills; transport: the round trip of the encoded bytes;"
                                    + " total: all steps together.",
                            Column.of("transport", duration("codec:carry")),
                            Column.of("size", descriptive("codec:bytes", "B")),
                            ALLOCATION)
                    .build(),
            Suite.builder(COMPRESSION, "CompressionBenchmark", "Compression", Plan.COMPRESSION)
                    .scenario("data")
                    .primary(
                            Metrics.BREAK_EVEN,
                            Metrics.COMPRESSION_RATIO,
                            Metrics.COMPRESS_TIME,
                            Metrics.DECOMPRESS_TIME)
                    .table(
                            "Compression: break-even: the bandwidth below which it increases goodput, up to 10 Gbit/s; computed: the"
                                    + " same from the slower of both times; single: computed for one message in flight; data=4: compression"
                                    + " ratio 4.",
                            Column.of("break-even", Metrics.BREAK_EVEN),
                            Column.of("size ratio", Metrics.COMPRESSION_RATIO),
                            Column.of("compress", Metrics.COMPRESS_TIME),
                            Column.of("decompress", Metrics.DECOMPRESS_TIME),
                            Column.of("computed", descriptive("compression:computed", "Mbit/s")),
                            Column.of("single", descriptive("compression:single", "Mbit/s")))
                    .build(),
            Suite.builder("consensus", "ConsensusBenchmark.commit", "Commit", Plan.CONSENSUS)
                    .baseline(WITHOUT_LAYERS)
                    .primary(LATENCY)
                    .table(CONSENSUS_LEGEND, ALLOCATION)
                    .build(),
            Suite.builder("consensus", "ConsensusBenchmark.commits", "Pipelined commits", Plan.CONSENSUS)
                    .baseline(WITHOUT_LAYERS)
                    .primary(THROUGHPUT)
                    .table(CONSENSUS_LEGEND, BATCH, ALLOCATION)
                    .build(),
            Suite.builder("failover", "FailoverBenchmark", "Failover", Plan.FAILOVER)
                    .scenario("fault")
                    .primary(Metrics.FAILOVER_GAP)
                    .table(
                            "Failover: response gap: the longest time without a response. From a node's failure until another node"
                                    + " starts an election (detection), until it leads (election), and until it has committed a command"
                                    + " (commit).",
                            Column.of("longest", duration("failover:longest").withAggregation(Aggregation.MAX)),
                            Column.of("detection", duration("failover:detection")),
                            Column.of("election", duration("failover:election")),
                            Column.of("commit", duration("failover:commit")))
                    .build(),
            Suite.builder("balancing", "BalancingBenchmark", "Balancing", Plan.BALANCING)
                    .compares("policy")
                    .scenario("load")
                    .primary(MEAN_RESPONSE_TIME, P99)
                    .table(
                            "Balancing: times count from the intended send time; model: the mean for the same arrivals, choices and"
                                    + " service times; copies: requests that a second server received; moved: to another server after a"
                                    + " failure.",
                            Column.of("mean", MEAN_RESPONSE_TIME),
                            Column.of(
                                    "model",
                                    descriptive("balancing:expected", "ns")
                                            .withAggregation(Aggregation.GEOMETRIC_MEAN)),
                            MEDIAN,
                            Column.of(P99),
                            Column.of("copies", fraction("balancing:copies")),
                            Column.of("moved", descriptive("balancing:moved", "#")),
                            Column.of("lost", Metrics.total("balancing:lost")))
                    .build(),
            Suite.builder("caching", "CachingBenchmark", "Caching", Plan.BALANCING)
                    .compares("cache", "expiry")
                    .primary(MEAN_RESPONSE_TIME, P99)
                    .table(
                            "Caching: a row names the cache size in percent of the keys, and the expiry; stale: hits whose value had"
                                    + " changed; load: what remains for the servers.",
                            Column.of("mean", MEAN_RESPONSE_TIME),
                            MEDIAN,
                            Column.of(P99),
                            Column.of("hits", fraction("caching:hits")),
                            Column.of("stale", fraction("caching:stale")),
                            Column.of("load", fraction("caching:load")))
                    .build());

    private Suites() {}

    private static Suite handWritten(final String method, final String title, final Metric... primary) {
        return Suite.builder("baseline", "BaselineBenchmark." + method, title, Plan.BASELINE)
                .compares("loop")
                .primary(primary)
                .build();
    }

    private static Suite recovery(final String benchmark, final String title, final Suite.Loop loop) {
        return Suite.builder(
                        LOSSES,
                        benchmark,
                        title,
                        loop == Suite.Loop.OPEN ? Plan.OPEN_LOOP_LOSSES : Plan.CLOSED_LOOP_LOSSES)
                .messageLatency()
                .loop(loop)
                .compares(Suite.TRANSPORT, TCP_SETTINGS)
                .primary(P99, P50)
                .table(
                        "Loss recovery: hit: the fraction of messages that a loss delayed, estimated as those slower than the median by"
                                + " half a round trip (closed loop: half of the model); delay: how much longer they took; model: the"
                                + " delay of one loss that sack, nak, rto or tail recovers; /model: delay p50 over model.",
                        MEDIAN,
                        Column.of(P99),
                        Column.of(Metrics.MAX),
                        Column.of("hit", fraction("hit.estimated:share")),
                        Column.of(
                                "delay p50/p99",
                                Metrics.percentile("hit.estimated:p50"),
                                Metrics.percentile("hit.estimated:p99")),
                        Column.of("model", Metrics.MODEL_DELAY),
                        MODEL_RATIO,
                        RETRANSMISSIONS)
                .build();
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
