package io.fizeau.results.suite;

import static io.fizeau.results.suite.DefaultBaseline.WITHOUT_LAYERS;
import static io.fizeau.results.suite.Metric.descriptive;
import static io.fizeau.results.suite.Metrics.MEAN_RESPONSE_TIME;
import static io.fizeau.results.suite.Metrics.P50;
import static io.fizeau.results.suite.Metrics.P99;
import static io.fizeau.results.suite.Metrics.THROUGHPUT;
import static io.fizeau.results.suite.Metrics.TIME;
import static io.fizeau.results.suite.Metrics.duration;
import static io.fizeau.results.suite.Metrics.fraction;
import static io.fizeau.results.suite.SuiteColumn.ALLOCATION;
import static io.fizeau.results.suite.SuiteColumn.CPU;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The registry of suites. Plug-in suites are stored in the manifests of their runs, so results can be read without the
 * plug-in.
 */
public final class Suites {
    /** The label of the connection scaling suites. */
    public static final String CONNECTIONS = "connections";

    /** The label of the suites that measure latency over a lossy link. */
    public static final String LOSSES = "losses";

    /** The label of the suite that measures goodput over an impaired link. */
    public static final String GOODPUT = "goodput";

    /** The label of the suite that measures recovery from a link blackout. */
    public static final String BLACKOUT = "blackout";

    /** The label of the suite that finds the break-even bandwidth of compression. */
    public static final String COMPRESSION = "compression";

    private static final Metric[] LATENCY = {P50, P99};
    private static final SuiteColumn MEDIAN = SuiteColumn.of(P50);
    private static final SuiteColumn BATCH = SuiteColumn.of("batch", Metrics.BATCH_SIZE);
    private static final SuiteColumn RETRANSMISSIONS = SuiteColumn.of("retransmits", Metrics.RETRANSMISSIONS);
    private static final SuiteColumn MODEL_RATIO = SuiteColumn.of("/model", Metrics.MODEL_RATIO);
    private static final String[] TCP_SETTINGS = {"congestion", "rtoMin"};

    private static final SuitePlan SLICED = SuitePlan.of(SuiteTrait.SLICEABLE);
    private static final SuitePlan LINK = SuitePlan.of(SuiteTrait.NEEDS_LINK);
    private static final SuitePlan RELIABLE = SuitePlan.of(SuiteTrait.NEEDS_RELIABLE);
    private static final SuitePlan SERVER_POOL = SuitePlan.of(SuiteTrait.PLACES_SERVERS);
    private static final SuitePlan CLUSTER =
            new SuitePlan(List.of(SuiteTrait.CLUSTER, SuiteTrait.PLACES_SERVERS), List.of("raft", "multi-paxos"));
    private static final SuitePlan COMPRESSED_LINK = new SuitePlan(
            List.of(
                    SuiteTrait.NEEDS_LINK,
                    SuiteTrait.CONTROLS_LINK,
                    SuiteTrait.REPLACES_IMPAIRMENT,
                    SuiteTrait.NEEDS_KERNEL_PROTOCOL),
            List.of("lz4", "zstd"));

    /** One message in flight; each round trip is timed. */
    public static final Suite ROUND_TRIP = Suite.builder("roundtrip", "RoundTripBenchmark.closed", "Round trip", SLICED)
            .messageLatency()
            .primary(LATENCY)
            .table("Round trip: a closed loop with one message in flight.", CPU, ALLOCATION)
            .build();

    /** Messages in one direction, counted at the receiver. */
    public static final Suite ONE_WAY = Suite.builder("throughput", "ThroughputBenchmark.oneWay", "Throughput", SLICED)
            .primary(THROUGHPUT)
            .table(
                    "Throughput: one-way messages, counted at the receiver; MB: 10^6 bytes of payload.",
                    SuiteColumn.of(Metrics.BANDWIDTH),
                    BATCH,
                    CPU,
                    ALLOCATION)
            .build();

    /** Messages on a schedule; latency is measured from the intended send time. */
    public static final Suite OPEN_LOOP = Suite.builder("openloop", "OpenLoopBenchmark.offered", "Open loop", SLICED)
            .messageLatency()
            .loop(LoadModel.OPEN)
            .primary(P99, P50)
            .table(
                    "Open loop: latency from the intended send time, which avoids coordinated omission; lag: p99 of the"
                            + " schedule lag; missing: lost or never sent, counted as the deadline; >=: a lower bound, as after overload.",
                    SuiteColumn.of("sent", Metrics.SEND_RATE),
                    MEDIAN,
                    SuiteColumn.of(P99),
                    SuiteColumn.of(Metrics.P999),
                    SuiteColumn.of(Metrics.MAX),
                    SuiteColumn.of("lag", Metrics.SCHEDULE_LAG),
                    SuiteColumn.of(Metrics.MISSING))
            .build();

    private static final String SECURITY_LEGEND =
            "Security: each row is compared with the same transport without security; overhead: added time per message.";

    private static final String[] CLUSTER_SETTINGS = {"nodes", "fsync", "idle"};

    private static final List<Suite> BUILT_IN = List.of(
            ROUND_TRIP,
            Suite.builder("batch", "RoundTripBenchmark.closedBatch", "Batched round trips", SLICED)
                    .primary(TIME)
                    .table("Batched round trips: the clock is read once per batch.", CPU, ALLOCATION)
                    .build(),
            OPEN_LOOP,
            ONE_WAY,
            handWrittenSuite("clockCost", "Clock cost", TIME),
            handWrittenSuite("clockTick", "Clock tick", TIME),
            handWrittenSuite("closed", "Hand-written round trip", LATENCY),
            handWrittenSuite("closedBatch", "Hand-written batched round trips", TIME),
            handWrittenSuite("oneWay", "Hand-written throughput", THROUGHPUT),
            lossRecoverySuite("LossRecoveryBenchmark.offered", "Loss recovery, open loop", LoadModel.OPEN),
            lossRecoverySuite("LossRecoveryBenchmark.closed", "Loss recovery, closed loop", LoadModel.CLOSED),
            Suite.builder(GOODPUT, "GoodputBenchmark", "Goodput", LINK)
                    .compares(Suite.TRANSPORT, TCP_SETTINGS)
                    .primary(Metrics.GOODPUT)
                    .table(
                            "Goodput: payload at the receiver; model: the formula for the row's congestion control (pftk for"
                                    + " reno); /model: measured over model; wire: bytes on the link per payload byte.",
                            SuiteColumn.of("model", Metrics.MODEL_GOODPUT),
                            MODEL_RATIO,
                            SuiteColumn.of("wire", Metrics.WIRE_BYTES),
                            RETRANSMISSIONS,
                            SuiteColumn.of("spurious", descriptive("goodput:spurious", "#")))
                    .build(),
            Suite.builder(
                            BLACKOUT,
                            "BlackoutBenchmark",
                            "Blackout",
                            SuitePlan.of(SuiteTrait.NEEDS_LINK, SuiteTrait.CONTROLS_LINK))
                    .compares(Suite.TRANSPORT, TCP_SETTINGS)
                    .scenario("blackout")
                    .primary(Metrics.RECOVERY_TIME, Metrics.FIRST_DELIVERY)
                    .table(
                            "Blackout: times are measured from the end of the blackout; recovery: until 90 % of the earlier rate.",
                            RETRANSMISSIONS)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.setUp", "New connection", RELIABLE)
                    .primary(LATENCY)
                    .table(
                            "New connection: from connect to the response to a first message; open: until the client side is open.",
                            SuiteColumn.of("open p50", Metrics.percentile("opened:p50")),
                            CPU,
                            ALLOCATION)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.handshakes", "Concurrent handshakes", RELIABLE)
                    .scenario("inFlight")
                    .primary(THROUGHPUT, P50)
                    .table(
                            "Concurrent handshakes: new connections per second; inFlight: the number of concurrent handshakes.",
                            SuiteColumn.of(P99),
                            CPU,
                            ALLOCATION)
                    .build(),
            Suite.builder(CONNECTIONS, "ConnectionBenchmark.echoed", "Echoing connections", RELIABLE)
                    .scenario("connections")
                    .primary(THROUGHPUT, P50)
                    .table(
                            "Echoing connections: one message in flight on each; memory: heap/off-heap per connection, for 500"
                                    + " or more connections.",
                            SuiteColumn.of(P99),
                            SuiteColumn.of("client memory", Metrics.CLIENT_HEAP, Metrics.CLIENT_OFF_HEAP),
                            SuiteColumn.of("server memory", Metrics.SERVER_HEAP, Metrics.SERVER_OFF_HEAP))
                    .build(),
            Suite.builder("fanout", "FanOutBenchmark.published", "Fan-out", SuitePlan.of(SuiteTrait.NEEDS_DUPLEX))
                    .messageLatency()
                    .loop(LoadModel.OPEN)
                    .compares(Suite.TRANSPORT, "slowSubscriber")
                    .baseline(DefaultBaseline.WITHOUT_QUALIFIERS)
                    .scenario("subscribers", "slowSubscriber")
                    .primary(P50, P99, FanOutMetrics.DELIVERY_RATE)
                    .table(
                            "Fan-out: latency from the intended send time to the last subscriber, excluding the slow one; any:"
                                    + " to a given subscriber; delivered: messages that reached all of them; missing: messages/copies"
                                    + " that did not, counted as the deadline; slow: the slow subscriber's rate, and its"
                                    + " backlog/lost copies per fork.",
                            SuiteColumn.of("delivered", FanOutMetrics.DELIVERY_RATE),
                            SuiteColumn.of("any p50", Metrics.percentile(FanOutMetrics.ANY_SUBSCRIBER + ":p50")),
                            SuiteColumn.of("missing", Metrics.MISSING, FanOutMetrics.MISSING_COPIES),
                            SuiteColumn.of("slow", FanOutMetrics.SLOW_RATE),
                            SuiteColumn.of("backlog/lost", FanOutMetrics.SLOW_BACKLOG, FanOutMetrics.SLOW_LOST))
                    .build(),
            Suite.builder("security", "SecurityBenchmark.closed", "Security, round trip", SLICED)
                    .messageLatency()
                    .baseline(WITHOUT_LAYERS)
                    .primary(LATENCY)
                    .table(SECURITY_LEGEND, ALLOCATION)
                    .build(),
            Suite.builder("security", "SecurityBenchmark.oneWay", "Security, throughput", SLICED)
                    .baseline(WITHOUT_LAYERS)
                    .primary(THROUGHPUT)
                    .table(SECURITY_LEGEND, SuiteColumn.of(Metrics.BANDWIDTH), BATCH, ALLOCATION)
                    .build(),
            Suite.builder("codecs", "CodecBenchmark", "Codecs", SuitePlan.STANDARD)
                    .compares("codec")
                    .primary(Metrics.CODEC_ROUND_TRIP, Metrics.ENCODE_TIME, Metrics.DECODE_TIME)
                    .table(
                            "Codecs: mean times for an order with seven fills; transport: the round trip of the encoded bytes;"
                                    + " total: all steps together.",
                            SuiteColumn.of("transport", duration("codec:transport")),
                            SuiteColumn.of("size", descriptive("codec:bytes", "B")),
                            ALLOCATION)
                    .build(),
            Suite.builder(COMPRESSION, "CompressionBenchmark", "Compression", COMPRESSED_LINK)
                    .scenario("data")
                    .primary(
                            Metrics.BREAK_EVEN,
                            Metrics.COMPRESSION_RATIO,
                            Metrics.COMPRESS_TIME,
                            Metrics.DECOMPRESS_TIME)
                    .table(
                            "Compression: break-even: the bandwidth below which it increases goodput, up to 10 Gbit/s; model (stream): the"
                                    + " break-even derived from the slower of compression and decompression; model (latency): the same for one message in flight; data=4: compression"
                                    + " ratio 4.",
                            SuiteColumn.of("break-even", Metrics.BREAK_EVEN),
                            SuiteColumn.of("size ratio", Metrics.COMPRESSION_RATIO),
                            SuiteColumn.of("compress", Metrics.COMPRESS_TIME),
                            SuiteColumn.of("decompress", Metrics.DECOMPRESS_TIME),
                            SuiteColumn.of("model (stream)", descriptive("compression:predictedBreakEven", "Mbit/s")),
                            SuiteColumn.of("model (latency)", descriptive("compression:latencyBreakEven", "Mbit/s")))
                    .build(),
            Suite.builder("consensus", "ConsensusBenchmark.commit", "Commit", CLUSTER)
                    .scenario(CLUSTER_SETTINGS)
                    .primary(P50, ClusterMetrics.MEAN_COMMIT_TIME, P99)
                    .table(
                            "Commit: one write in flight, from the client's send to the leader's response, after a quorum has logged"
                                    + " it; retries: the client's retransmissions per command.",
                            MEDIAN,
                            SuiteColumn.of("mean", ClusterMetrics.MEAN_COMMIT_TIME),
                            SuiteColumn.of(P99),
                            SuiteColumn.of("retries", ClusterMetrics.RETRIES))
                    .build(),
            Suite.builder("consensus", "ConsensusBenchmark.commits", "Pipelined commits", CLUSTER)
                    .scenario(CLUSTER_SETTINGS)
                    .primary(THROUGHPUT, ClusterMetrics.SLOWEST_COMMIT)
                    .table(
                            "Pipelined commits: 128 writes in flight, or 32 over an emulated link; slowest commit: per fork, including"
                                    + " log compaction.",
                            SuiteColumn.of("p50", Metrics.percentile("service:p50")),
                            SuiteColumn.of(ClusterMetrics.SLOWEST_COMMIT),
                            SuiteColumn.of("retries", ClusterMetrics.RETRIES))
                    .build(),
            Suite.builder("failover", "FailoverBenchmark", "Failover", CLUSTER)
                    .scenario("fault", "nodes", "electionTimeout", "fsync")
                    .primary(ClusterMetrics.UNAVAILABILITY, ClusterMetrics.AVAILABILITY, ClusterMetrics.CATCH_UP)
                    .table(
                            "Failover: unavailability: the longest interval without a response during a fault and its recovery; max: of"
                                    + " all faults; availability: the fraction of the commands scheduled during the fault that took at most"
                                    + " half an election timeout; timeouts: commands without a response after five election timeouts;"
                                    + " catch-up: from the end of the fault until every node has applied a new command; restart: the part"
                                    + " of it in which a JVM starts; linearizable: the commands whose history passed the check.",
                            SuiteColumn.of(ClusterMetrics.UNAVAILABILITY),
                            SuiteColumn.of("max", ClusterMetrics.MAX_UNAVAILABILITY),
                            SuiteColumn.of("availability", ClusterMetrics.AVAILABILITY),
                            SuiteColumn.of("timeouts", ClusterMetrics.TIMEOUTS),
                            SuiteColumn.of("catch-up", ClusterMetrics.CATCH_UP),
                            SuiteColumn.of("restart", ClusterMetrics.RESTART),
                            SuiteColumn.of("faults", ClusterMetrics.FAULTS),
                            SuiteColumn.of("linearizable", ClusterMetrics.CHECKED_COMMANDS))
                    .build(),
            Suite.builder("balancing", "BalancingBenchmark", "Balancing", SERVER_POOL)
                    .compares("policy")
                    .scenario("load")
                    .primary(MEAN_RESPONSE_TIME, P99)
                    .table(
                            "Balancing: times are measured from the intended send time; model: the mean for the same arrivals, choices and"
                                    + " service times; copies: requests that a second server received; moved: requests sent to another"
                                    + " server after a failure.",
                            SuiteColumn.of("mean", MEAN_RESPONSE_TIME),
                            SuiteColumn.of(
                                    "model",
                                    descriptive("balancing:expected", "ns")
                                            .withAggregation(Aggregation.GEOMETRIC_MEAN)),
                            MEDIAN,
                            SuiteColumn.of(P99),
                            SuiteColumn.of("copies", fraction("balancing:copies")),
                            SuiteColumn.of("moved", descriptive("balancing:moved", "#")),
                            SuiteColumn.of("lost", Metrics.total("balancing:lost")))
                    .build(),
            Suite.builder("caching", "CachingBenchmark", "Caching", SERVER_POOL)
                    .compares("cache", "expiry")
                    .primary(MEAN_RESPONSE_TIME, P99)
                    .table(
                            "Caching: a row names the cache size in percent of the keys, and the expiry; stale: hits whose value had"
                                    + " changed; load: the fraction that reaches the servers.",
                            SuiteColumn.of("mean", MEAN_RESPONSE_TIME),
                            MEDIAN,
                            SuiteColumn.of(P99),
                            SuiteColumn.of("hits", fraction("caching:hits")),
                            SuiteColumn.of("stale", fraction("caching:stale")),
                            SuiteColumn.of("load", fraction("caching:load")))
                    .build());

    private Suites() {}

    private static Suite handWrittenSuite(final String method, final String title, final Metric... primary) {
        return Suite.builder("baseline", "BaselineBenchmark." + method, title, SuitePlan.STANDARD)
                .compares("loop")
                .primary(primary)
                .build();
    }

    private static Suite lossRecoverySuite(final String benchmark, final String title, final LoadModel loadModel) {
        return Suite.builder(
                        LOSSES,
                        benchmark,
                        title,
                        loadModel == LoadModel.OPEN
                                ? LINK
                                : SuitePlan.of(SuiteTrait.NEEDS_LINK, SuiteTrait.NEEDS_RELIABLE))
                .messageLatency()
                .loop(loadModel)
                .compares(Suite.TRANSPORT, TCP_SETTINGS)
                .primary(P99, P50)
                .table(
                        "Loss recovery: affected: the fraction of loss-affected messages, estimated as those slower than the median by"
                                + " half an RTT (closed loop: half of the model); delay: their extra latency; model: the"
                                + " delay of one loss that sack, nak, rto or tail recovers; /model: delay p50 over model.",
                        MEDIAN,
                        SuiteColumn.of(P99),
                        SuiteColumn.of(Metrics.MAX),
                        SuiteColumn.of("affected", fraction("affected.estimated:fraction")),
                        SuiteColumn.of(
                                "delay p50/p99",
                                Metrics.percentile("affected.estimated:p50"),
                                Metrics.percentile("affected.estimated:p99")),
                        SuiteColumn.of("model", Metrics.MODEL_DELAY),
                        MODEL_RATIO,
                        RETRANSMISSIONS)
                .build();
    }

    /** Returns the built-in suites in display order. */
    public static List<Suite> builtIn() {
        return BUILT_IN;
    }

    /** Returns the suites of the plug-ins on the class path, which are loaded on the first call. */
    public static List<Suite> fromPlugins() {
        return PluginSuitesHolder.SUITES;
    }

    /** Returns the built-in suites, followed by those of plug-ins. */
    public static List<Suite> installed() {
        return Stream.concat(BUILT_IN.stream(), PluginSuitesHolder.SUITES.stream())
                .toList();
    }

    /**
     * Returns the installed suite of a benchmark, if any.
     *
     * @param benchmark the fully qualified method name.
     */
    public static Optional<Suite> of(final String benchmark) {
        return installed().stream()
                .filter(suite -> suite.containsBenchmark(benchmark))
                .findFirst();
    }

    /** Returns the suite whose plan applies to a benchmark: its own, or {@link #ROUND_TRIP} if it has none. */
    public static Suite forPlanning(final String benchmark) {
        return of(benchmark).orElse(ROUND_TRIP);
    }

    /** Returns the comma-separated labels of the installed suites. */
    public static String labels() {
        return installed().stream().map(Suite::label).distinct().collect(Collectors.joining(", "));
    }

    /** Loads plug-ins lazily, because reading results does not need them. */
    private static final class PluginSuitesHolder {
        static final List<Suite> SUITES = ServiceLoader.load(SuiteProvider.class).stream()
                .flatMap(provider -> provider.get().suites().stream())
                .toList();
    }
}
