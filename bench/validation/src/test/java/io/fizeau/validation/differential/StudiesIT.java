package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.stats.Summary;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.validation.peer.Alternation;
import io.fizeau.validation.peer.DirectLoop;
import io.fizeau.validation.peer.PeerLoad;
import io.fizeau.validation.peer.PeerSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares the studies with queueing theory, simulations and bare libraries. */
@Tag("studies")
class StudiesIT extends DifferentialCases {
    private static final List<String> POLICIES =
            List.of("random", "round-robin", "least-outstanding", "two-choices", "hedged", "tied");
    private static final List<String> CLUSTERS =
            List.of("tcp-nio+raft", "udp+multi-paxos", "udp+microraft", "aeron-udp+aeron-cluster");

    /** The arguments of {@code FirstResponse} for each spec. */
    private static final Map<String, String> BARE_LIBRARIES = Map.ofEntries(
            Map.entry("tcp-nio", "socket false"),
            Map.entry("tcp-blocking", "socket false"),
            Map.entry("tls-nio", "socket true"),
            Map.entry("tls-blocking", "socket true"),
            Map.entry("netty", "netty false"),
            Map.entry("http1", "http1 false"),
            Map.entry("http1?tls=true", "http1 true"),
            Map.entry("http2", "http2 false"),
            Map.entry("http2?tls=true", "http2 true"),
            Map.entry("grpc", "grpc false"),
            Map.entry("grpc?rpc=unary", "grpc false"),
            Map.entry("quic", "quic false"));

    @Override
    Map<String, Executable> fixedCases() {
        Map<String, Executable> cases = new HashMap<>();
        cases.put("large-cache", () -> checkCache(1_000_000, 0.8, 10, 0));
        cases.put("full-cache", () -> checkCache(1_000_000, 0.8, 100, 0));
        cases.put("slow-queue", () -> checkPolicy("random", 0.9, 100_000, 1));
        cases.put("hedging", () -> checkPolicy("hedged", 0.9, 1_000, 10_000));
        cases.put("slow-server", this::checkSlowServer);
        cases.put("lossy-open-loop", this::checkLossyOpenLoop);
        cases.put("prompt-accept", this::checkPromptAccept);
        cases.put("littles-law", this::checkLittlesLaw);
        cases.put("client-window", this::checkClientWindow);
        BARE_LIBRARIES.keySet().forEach(spec -> cases.put(spec, () -> checkRoundTrips(spec)));
        return cases;
    }

    @Override
    int drawnCaseCount() {
        return 15;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        switch (number % drawnCaseCount()) {
            case 1, 2, 3, 4, 5, 6 -> checkDrawnQueue(random, POLICIES.get(number % POLICIES.size()));
            case 7, 8, 9, 10 -> checkCommit(random, CLUSTERS.get(number % CLUSTERS.size()));
            case 11, 12, 13, 14 ->
                checkCache(
                        (int) logUniform(random, 1e3, 1e6),
                        random.nextInt(16) / 10.0,
                        (int) logUniform(random, 1, 101),
                        number % 2 * Math.round(logUniform(random, 100, 100_000)));
            default -> checkHandshake(oneOf(random, "tls-nio", "tls-blocking"), (int) logUniform(random, 32, 8_192));
        }
    }

    /** By default, ten servers with a service time of 1 ms get 9,000 requests per second. A TTL of 0 is none. */
    private void checkCache(int keys, double zipf, int percent, long ttlMs) throws Exception {
        double hitRatio = fizeau(
                        "run --suites caching -- -p keys=%s -p zipf=%s -p cache=%s%% -p expiry=%sms",
                        keys, zipf, percent, ttlMs)
                .value("caching:hits");
        double[] weights = IntStream.rangeClosed(1, keys)
                .mapToDouble(rank -> Math.pow(rank, -zipf))
                .toArray();
        Arrays.parallelPrefix(weights, Double::sum);
        AtomicLong nowNs = new AtomicLong();
        Cache<Integer, Boolean> cache = Caffeine.newBuilder()
                .ticker(nowNs::get)
                .expireAfterWrite(ttlMs == 0 ? Duration.ofDays(365) : Duration.ofMillis(ttlMs))
                .executor(Runnable::run)
                .maximumSize((long) keys * percent / 100)
                .build();
        SplittableRandom random = new SplittableRandom(1);
        int counted = 2_000_000;
        int hits = 0;
        for (int remaining = 5 * counted + 50 * keys; remaining > 0; remaining--) {
            nowNs.addAndGet((long) (1e9 / 9_000 * random.nextExponential()));
            int key = Arrays.binarySearch(weights, random.nextDouble(weights[keys - 1]));
            if (cache.getIfPresent(key) == null) {
                cache.put(key, true);
            } else if (remaining <= counted) {
                hits++;
            }
        }
        assertBetween(100 * hitRatio, 100.0 * hits / counted - 3, 100.0 * hits / counted + 3);
    }

    /** Draws M/M/1 queues whose mean reaches a standard error of 7% within two minutes. */
    private void checkDrawnQueue(SplittableRandom random, String policy) throws Exception {
        double load;
        long serviceUs;
        do {
            load = random.nextInt(30, 91) / 100.0;
            serviceUs = Math.round(logUniform(random, 1e3, 1e5));
        } while (2 * (1 + load) / load / Math.pow(0.07 * (1 - load), 2) * serviceUs / QueueSimulation.SERVERS > 120e6);
        // The references have one client, which is the same as many if the policy keeps no state about the servers.
        boolean isStateless = List.of("random", "hedged", "tied").contains(policy);
        checkPolicy(policy, load, serviceUs, isStateless ? (int) logUniform(random, 1, 10_000) : 1);
    }

    private void checkPolicy(String policy, double load, long serviceUs, int clients) throws Exception {
        CommandResult result = fizeau(
                "run --suites balancing -- -p policy=%s -p load=%s -p service=exponential:%sus -p clients=%s",
                policy, load, serviceUs, clients);
        double expectedUs = serviceUs
                * (policy.equals("random") ? 1 / (1 - load) : new QueueSimulation(policy, load).meanLatency());
        assertBetween(result.value("balancing:mean") / 1e3 / expectedUs, 0.8, 1.2);
        result.assertEstimate();
    }

    private void checkSlowServer() throws Exception {
        CommandResult result =
                fizeau("run --suites balancing -- -p policy=random,least-outstanding -p load=0.5 -p fault=slow");
        assertThat(result.where("policy", "random").finding("SATURATED"))
                .as(result.text())
                .isPresent();
        assertThat(result.where("policy", "least-outstanding").value("balancing:mean"))
                .isPositive();
        assertThat(result.secondary("balancing:expected")).isNaN();
    }

    private void checkLossyOpenLoop() throws Exception {
        String command =
                "run --suites openloop --transports tcp-nio --rates 20 --impair loss=10%%:delay=150ms -- -wi 0 -i 4 -r 4s -p maxExtension=0s%s";
        CommandResult result = fizeau(command, "");
        assertThat(result.value("p50")).isPositive();
        assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.LOSS);
        assertThat(fizeau(command, " -p service=constant:100ms").finding("SATURATED"))
                .isPresent();
    }

    private void checkLittlesLaw() throws Exception {
        CommandResult result =
                fizeau("run --suites ConnectionBenchmark.echoed --transports tcp-nio -- -p connections=10000");
        assertBetween(result.value("throughput") * result.secondary("service") / 1e9, 9_500, 10_500);
        for (int connections : List.of(1, 500)) { // over a link, responses come in bursts
            result = fizeau(
                    "run --suites ConnectionBenchmark.echoed --transports tcp-nio --impair delay=150ms -- -p connections=%s -r 1s",
                    connections);
            assertBetween(
                    result.value("throughput") * result.secondary("service") / 1e9,
                    0.95 * connections,
                    1.05 * connections);
        }
        for (String transport : List.of("tcp-nio", "tcp-blocking")) {
            result = fizeau("run --suites ConnectionBenchmark.handshakes --transports %s -- -p inFlight=64", transport);
            assertBetween(result.value("throughput") * result.secondary("service") / 1e9, 0.9 * 64, 1.1 * 64);
        }
    }

    private void checkClientWindow() throws Exception {
        String command =
                "run --suites ConsensusBenchmark.commits --transports tcp-nio+raft --impair delay=10ms%s -- -p window=64";
        CommandResult result = fizeau(command, "");
        assertBetween(result.value("throughput") * 0.04 / 64, 0.9, 1.02);
        assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.CLIENT_WINDOW);
        assertThat(fizeau(command, ":rate=1mbit:queue=1m").diagnosis().bottleneck())
                .isNotEqualTo(Bottleneck.CLIENT_WINDOW);
    }

    /** A QUIC server notices a close late, and must not delay the next connection until then. */
    private void checkPromptAccept() throws Exception {
        CommandResult result = fizeau("run --suites ConnectionBenchmark.setUp --transports quic --impair delay=20ms");
        assertBetween(result.value("p50") / 40e6 - result.value("connection:roundTrips"), 0, 0.5);
    }

    private void checkRoundTrips(String spec) throws Exception {
        CommandResult result = fizeau(
                "run --suites ConnectionBenchmark.setUp --transports %s --sizes 1000 --impair delay=50ms --pcap -- -wi 0 -r 2s",
                spec);
        double roundTrips = result.secondary("connection:roundTrips");
        try (DirectLoop library = new DirectLoop(home, "FirstResponse", PeersIT.netty(), keysProperty(), 0)) {
            double expected = library.runOnce(BARE_LIBRARIES.get(spec), "round trips");
            assertBetween(roundTrips, expected, expected);
        }
        // The response is the last large packet. The capture has it as it enters the link, half a round trip before it
        // arrives.
        List<CapturedPacket> packets = CapturedPacket.read(result.folder());
        CapturedPacket response = packets.stream()
                .filter(packet -> packet.payloadBytes() >= 1000)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        CapturedPacket first = packets.stream()
                .filter(packet -> packet.flow().equals(response.flow()))
                .findFirst()
                .orElseThrow();
        assertThat(response.destination()).isEqualTo(first.source());
        double captured = (response.timeMs() - first.timeMs()) / 100 + 0.5;
        assertBetween(roundTrips, Math.floor(captured), Math.floor(captured));
    }

    static String keysProperty() {
        return "-Dkeys="
                + KeyDirectory.openOrCreate(
                                Transports.installed().resolve("tls-nio").settings())
                        .path();
    }

    private void checkHandshake(String transport, int bytes) throws Exception {
        try (DirectLoop loop = new DirectLoop(home, "HandshakeLoop", "", keysProperty(), 60);
                Alternation alternation = new Alternation(loop, PeerLoad.ROUND_TRIP, bytes)) {
            CommandResult result = fizeau(
                    "run --suites ConnectionBenchmark.setUp --transports %s --sizes %s -- -i 10 -r 200ms %s",
                    transport, bytes, alternation.jmhOption());
            double expectedNs = Summary.of(alternation.finish().get(0).stream()
                            .mapToDouble(PeerSample::value)
                            .toArray())
                    .median();
            assertBetween(result.value("p50") / expectedNs, 0.75, 1.25);
        }
    }

    /** A commit takes a round trip to the leader, and one from there to the farthest node of its nearest quorum. */
    private void checkCommit(SplittableRandom random, String spec) throws Exception {
        // Each node of Aeron Cluster has four polling threads.
        int nodes = spec.endsWith("aeron-cluster") ? 3 : random.nextInt(3, 6);
        int leader = random.nextInt(nodes);
        int clientMs = random.nextInt(5, 31);
        StringJoiner pairs = new StringJoiner(";");
        List<Integer> followersMs = new ArrayList<>();
        for (int from = 0; from < nodes; from++) {
            for (int to = from + 1; to < nodes; to++) {
                int delayMs = random.nextInt(5, 61);
                pairs.add(from + "-" + to + '/' + delayMs + "ms");
                if (from == leader || to == leader) {
                    followersMs.add(delayMs);
                }
            }
        }
        followersMs.sort(null);
        CommandResult result = fizeau(
                "run --suites ConsensusBenchmark.commit --transports %s --impair delay=%sms:pairs=%s -- -p nodes=%s -p leader=%s",
                spec, clientMs, pairs, nodes, leader);
        // With an even number of nodes, MicroRaft commits on half of them: see its RaftState.logReplicationQuorumSize.
        int quorum = spec.endsWith("microraft") && nodes % 2 == 0 ? nodes / 2 : nodes / 2 + 1;
        assertBetween(result.value("p50") / 2e6 / (clientMs + followersMs.get(quorum - 2)), 0.9, 1.1);
    }
}
