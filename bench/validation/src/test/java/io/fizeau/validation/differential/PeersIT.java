package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.validation.peer.AeronIpcSample;
import io.fizeau.validation.peer.Alternation;
import io.fizeau.validation.peer.DirectLoop;
import io.fizeau.validation.peer.Iperf3Stream;
import io.fizeau.validation.peer.Peer;
import io.fizeau.validation.peer.PeerLoad;
import io.fizeau.validation.peer.PeerSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares each library's round trips, rate and CPU time in Fizeau with what its own tools or a direct loop give. Fizeau has the
 * spec that a user gets, and the reference has the library's defaults, so a setting of Fizeau that hurts the library fails a case.
 */
@Tag("peers")
class PeersIT extends DifferentialCases {
    private static final List<String> WITH_FIXED_CASES =
            List.of("tcp-nio", "aeron-udp", "aeron-ipc", "netty", "grpc", "kcp", "websocket");
    private static final List<String> TRANSPORTS =
            Stream.concat(WITH_FIXED_CASES.stream(), Stream.of("quic", "http2")).toList();
    private static final String TEMPLATE = PluginJars.TEMPLATE;
    private static final int SMALL_BYTES = 32;
    private static final int GRPC_BYTES = 12 << 10;
    private static final int LARGE_BYTES = 64 << 10;
    private static final int MAX_BYTES = 1 << 20;
    private static final int ROUNDS = 4;
    private static final Duration TIME_PER_ROUND = Duration.ofSeconds(1);
    private static final double LIMIT = 1.5;
    private static final double P99_LIMIT = 2;
    private static final double MAX_RATE_RATIO = 1.1;

    /** For the rate of messages of a few KiB. gRPC's own loop knows no batch size, so it also tests Fizeau's. */
    private static final double MIN_GRPC_RATE_RATIO = 0.85;

    /** Their windows or datagrams are larger than the library's default, which raises the rate of all but small messages. */
    private static final Set<String> WITH_LARGER_BUFFERS = Set.of("aeron-udp", "aeron-ipc", "quic", "http2");

    /** For the p50 of small messages over the kernel's network stack, where the harness is a small part. */
    private static final double TIGHT_LIMIT = 1.25;

    private static final Set<String> WITH_TIGHT_LIMIT = Set.of("tcp-nio", "tcp-blocking", "aeron-udp");

    /** They undo what a fork's small heap and a deep stack do to Netty. */
    private static final String NETTY_PROPERTIES =
            "-Dio.netty.allocator.lowMemory=false -Dio.netty.leakDetection.level=disabled";

    @Override
    Map<String, Executable> fixedCases() {
        Map<String, Executable> cases = new HashMap<>();
        for (String transport : WITH_FIXED_CASES) {
            cases.put(transport + "-p50", () -> check(transport, PeerLoad.ROUND_TRIP, SMALL_BYTES));
            cases.put(transport + "-rate", () -> check(transport, PeerLoad.BATCHED, SMALL_BYTES));
        }
        cases.put("tcp-blocking-p50", () -> check("tcp-blocking", PeerLoad.ROUND_TRIP, SMALL_BYTES));
        cases.put("tcp-nio-unbatched", () -> check("tcp-nio", PeerLoad.UNBATCHED, SMALL_BYTES));
        cases.put("aeron-udp-unbatched", () -> check("aeron-udp", PeerLoad.UNBATCHED, SMALL_BYTES));
        cases.put("template-rate", () -> check(TEMPLATE, PeerLoad.BATCHED, SMALL_BYTES));
        cases.put("iperf3", () -> check("tcp-nio", PeerLoad.BATCHED, LARGE_BYTES, new Iperf3Stream()));
        cases.put("aeron-ipc-64k", () -> checkIpcRoundTrips(LARGE_BYTES));
        cases.put("grpc-12k", () -> check("grpc", PeerLoad.BATCHED, GRPC_BYTES));
        return cases;
    }

    @Override
    int drawnCaseCount() {
        return TRANSPORTS.size() + 2;
    }

    /** Draws a load and a size for each transport, and then a neighbour of each of the two cases that Fizeau's settings once slowed down. */
    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        int index = (number - 1) % drawnCaseCount();
        if (index < TRANSPORTS.size()) {
            String transport = TRANSPORTS.get(index);
            int maxBytes = Files.exists(example(transport)) ? LARGE_BYTES : MAX_BYTES;
            int bytes = (int) logUniform(random, SMALL_BYTES, maxBytes);
            check(transport, random.nextBoolean() ? PeerLoad.ROUND_TRIP : PeerLoad.BATCHED, bytes);
        } else if (index == TRANSPORTS.size()) {
            checkIpcRoundTrips((int) logUniform(random, LARGE_BYTES / 4.0, 2 * LARGE_BYTES));
        } else {
            check("grpc", PeerLoad.BATCHED, (int) logUniform(random, GRPC_BYTES / 3.0, 3 * GRPC_BYTES));
        }
    }

    /** Unlike Aeron's sample, the loop is pinned as a fork is, so its tail is comparable. */
    private void checkIpcRoundTrips(int bytes) throws Exception {
        check("aeron-ipc", PeerLoad.ROUND_TRIP, bytes, new DirectLoop(home, "AeronIpcLoop", aeron(), "", 5));
    }

    private void check(String transport, PeerLoad load, int bytes) throws Exception {
        check(
                transport,
                load,
                bytes,
                switch (transport) {
                    case "tcp-nio", TEMPLATE -> new DirectLoop(home, "NioLoop", "", "", 3);
                    case "tcp-blocking" -> new DirectLoop(home, "SocketLoop", "", "", 3);
                    case "aeron-udp" ->
                        new DirectLoop(home, "AeronUdpLoop", aeron(), aeronUdpProperties(load, bytes), 8);
                    // The samples run on Fizeau's version of the library, which comes first on the class path.
                    case "aeron-ipc" ->
                        load == PeerLoad.ROUND_TRIP && bytes > SMALL_BYTES
                                ? new AeronIpcSample(aeron()
                                        + ':'
                                        + JmhProject.ofArtifacts(home, "io.aeron:aeron-all:1.47.4")
                                                .classPath())
                                : new DirectLoop(home, "AeronIpcLoop", aeron(), "", 5);
                    case "netty" -> new DirectLoop(home, "NettyLoop", netty(), NETTY_PROPERTIES, 8);
                    case "grpc" -> new DirectLoop(home, "GrpcLoop", netty(), NETTY_PROPERTIES, 20);
                    case "quic" ->
                        new DirectLoop(home, "QuicLoop", netty(), NETTY_PROPERTIES + ' ' + StudiesIT.keysProperty(), 8);
                    case "http2" -> new DirectLoop(home, "Http2Loop", netty(), NETTY_PROPERTIES, 12);
                    case "kcp" -> new DirectLoop(home, "KcpLoop", librariesOfExample(transport), "", 10);
                    case "websocket" -> new DirectLoop(home, "WebSocketLoop", librariesOfExample(transport), "", 8);
                    default -> throw new IllegalArgumentException(transport);
                });
    }

    private void check(String transport, PeerLoad load, int bytes, Peer peer) throws Exception {
        boolean isRoundTrip = load == PeerLoad.ROUND_TRIP;
        CommandResult result;
        List<List<PeerSample>> rounds;
        try (peer;
                Alternation alternation = new Alternation(peer, load, bytes)) {
            result = CommandResult.of(
                    home,
                    "run --rounds %d --suites %s --transports %s --sizes %d%s -- -i %d -r %dms %s%s"
                            .formatted(
                                    ROUNDS,
                                    isRoundTrip ? "roundtrip" : "throughput",
                                    transport,
                                    bytes,
                                    pluginOption(transport),
                                    Math.max(2, TIME_PER_ROUND.dividedBy(peer.sampleTime())),
                                    peer.sampleTime().toMillis(),
                                    alternation.jmhOption(),
                                    load == PeerLoad.UNBATCHED ? " -p sends=each" : ""));
            rounds = alternation.finish();
        }
        Row row = result.row();
        Metric metric = isRoundTrip ? Metrics.P50 : Metrics.THROUGHPUT;
        assertThat(result.value(metric.id())).isPositive();
        assertThat(rounds).as(result.text()).hasSize(ROUNDS).hasSameSizeAs(row.successfulForks());
        System.out.println("  against " + peer + "; " + result.diagnosis().text());

        double[] measured = perFork(row, metric);
        double[] expected = perRound(rounds, PeerSample::value, isRoundTrip ? PeersIT::median : PeersIT::mean);
        double[] measuredCpu = perFork(row, Metrics.CLIENT_CPU, Metrics.SERVER_CPU);
        double[] expectedCpu = perRound(rounds, PeerSample::cpuNs, PeersIT::mean);
        RatioEstimate ratio = compare(metric.id(), expected, measured);
        printMessagesPerPacket(row, rounds);
        System.out.println("  core-to-core latency in ns: "
                + row.successfulForks().stream()
                        .map(fork -> fork.note(Notes.CORE_TO_CORE_NS))
                        .collect(Collectors.joining(" ")));
        // The stream of the callback library includes its own spinning, which Fizeau excludes.
        if (Double.isFinite(expectedCpu[0]) && (isRoundTrip || !transport.equals("websocket"))) {
            assertAtMost(compare("CPU time", expectedCpu, measuredCpu), LIMIT);
        }
        if (isRoundTrip) {
            RatioEstimate mean =
                    compare("mean", perRound(rounds, PeerSample::meanNs, PeersIT::mean), perFork(row, Metrics.MEAN));
            RatioEstimate p99 =
                    compare("p99", perRound(rounds, PeerSample::p99Ns, PeersIT::median), perFork(row, Metrics.P99));
            assertAtMost(ratio, bytes == SMALL_BYTES && WITH_TIGHT_LIMIT.contains(transport) ? TIGHT_LIMIT : LIMIT);
            assertAtMost(mean, LIMIT);
            // Four rounds rarely give a tail a narrow interval, so a wide one does not leave the case undecided.
            assertThat(p99.low())
                    .as("the lower confidence limit of p99, relative to the reference")
                    .isLessThanOrEqualTo(P99_LIMIT);
            return;
        }
        boolean isNearGrpcCase = transport.equals("grpc") && bytes >= GRPC_BYTES / 3 && bytes <= 3 * GRPC_BYTES;
        assertAtMost(RatioEstimate.paired(measured, expected), isNearGrpcCase ? 1 / MIN_GRPC_RATE_RATIO : LIMIT);
        if (bytes == SMALL_BYTES || !WITH_LARGER_BUFFERS.contains(transport)) {
            assertThat(ratio.low())
                    .as("Fizeau skips work that an application must do, or the reference is poor")
                    .isLessThanOrEqualTo(MAX_RATE_RATIO);
        }
    }

    /** A side that merges more messages into a packet makes fewer trips through the network stack. */
    private static void printMessagesPerPacket(Row row, List<List<PeerSample>> rounds) {
        double measured = mean(perFork(row, Counter.PACKETS.metric()));
        double expected = mean(perRound(rounds, PeerSample::packets, PeersIT::mean));
        if (measured > 0 && expected > 0) {
            System.out.printf(
                    "  messages per packet, with ACKs: %.3g; the reference: %.3g%n", 1 / measured, 1 / expected);
        }
    }

    private static RatioEstimate compare(String name, double[] expected, double[] measured) {
        RatioEstimate ratio = RatioEstimate.paired(expected, measured);
        System.out.printf(
                "  %s: %.2f (%.2f to %.2f) of the reference; rounds:%s%n",
                name,
                ratio.ratio(),
                ratio.low(),
                ratio.high(),
                IntStream.range(0, expected.length)
                        .mapToObj(round -> " %.0f/%.0f".formatted(measured[round], expected[round]))
                        .collect(Collectors.joining()));
        return ratio;
    }

    private static double[] perFork(Row row, Metric... terms) {
        return row.successfulForks().stream()
                .mapToDouble(fork -> Stream.of(terms)
                        .mapToDouble(term -> RowMetrics.read(row, term).valueIn(fork))
                        .sum())
                .toArray();
    }

    private static double[] perRound(
            List<List<PeerSample>> rounds, ToDoubleFunction<PeerSample> field, ToDoubleFunction<double[]> aggregate) {
        return rounds.stream()
                .map(samples -> samples.stream().mapToDouble(field).toArray())
                .mapToDouble(aggregate)
                .toArray();
    }

    private static double median(double[] values) {
        return Summary.of(values).median();
    }

    private static double mean(double[] values) {
        return DoubleStream.of(values).average().orElseThrow();
    }

    /** Returns Aeron's defaults, except that a datagram of a stream holds one batch or one message, as in Fizeau. */
    private static String aeronUdpProperties(PeerLoad load, int bytes) {
        return load == PeerLoad.BATCHED ? "-Daeron.mtu.length=" + Math.min(65_504, load.batchBytes(bytes)) : "";
    }

    private static String aeron() {
        return Stream.of(Aeron.class, MediaDriver.class, BitUtil.class)
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .collect(Collectors.joining(":"));
    }

    static String netty() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of("../transports/plugins/netty/target/plugin"))) {
            return jars.filter(jar -> !jar.getFileName().toString().startsWith("fizeau"))
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
        }
    }

    private String pluginOption(String transport) throws IOException {
        if (transport.equals(TEMPLATE)) {
            return " --plugin " + PluginJars.template(home);
        }
        return Files.exists(example(transport)) ? " --plugin " + example(transport) : "";
    }

    private static Path example(String name) {
        return Path.of("../transports/examples", name).toAbsolutePath().normalize();
    }

    private static String librariesOfExample(String name) throws IOException {
        return Files.readString(example(name).resolve("target/fizeau.classpath"))
                .strip();
    }
}
