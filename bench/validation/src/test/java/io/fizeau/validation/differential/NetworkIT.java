package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RunReader;
import io.fizeau.transports.link.impair.LinkDirection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Measures between two hosts, over a path of tbf, nftables and wirefilter that has nothing of Fizeau's emulators. */
@Tag("network")
class NetworkIT extends DifferentialCases {
    private static final String RUN = "run --rounds 1 --hosts box1=10.79.0.1,box2=10.79.0.2 --sizes 1KiB ";
    private static final int MESSAGE_BYTES = 1024;
    private static final DrawnLink LONG_LINK = new DrawnLink(10_000, 100_000, 500 << 10, 0);

    private int plantedCount;
    private int namedCount;

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "long-link", () -> check(LONG_LINK, "cubic"),
                "unknown-queue", this::checkUnknownQueue,
                "veth", this::checkVeth,
                "policer", this::checkPolicer,
                "external-server", this::checkExternalServer);
    }

    @Override
    int drawnCaseCount() {
        return 4;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        long delayMs = Math.round(logUniform(random, 1, 30)); // the resolution of wirefilter
        long kbit = Math.round(1000 * logUniform(random, 20, 100));
        long queueBytes = Math.max(32 << 10, Math.round(kbit * delayMs / 4.0 * logUniform(random, 0.5, 4)));
        boolean hasLoss = number % 2 == 0;
        // Only CUBIC has a model that says when loss limits it.
        check(
                new DrawnLink(1000 * delayMs, kbit, queueBytes, hasLoss ? 1 : 0),
                hasLoss ? "cubic" : oneOf(random, "cubic", ""));
    }

    @AfterEach
    void checkNamedFraction() {
        System.out.println("limited by: " + namedCount + " of " + plantedCount + " planted limits named");
        assertThat(plantedCount - namedCount).as("unnamed limits").isLessThanOrEqualTo(Math.max(1, plantedCount / 10));
    }

    private static NamespaceHosts connect(DrawnLink link, String congestion) throws IOException {
        System.out.println(
                "  path " + link + ", congestion control " + (congestion.isEmpty() ? "of the host" : congestion));
        NamespaceHosts hosts = NamespaceHosts.start(2, "");
        try {
            hosts.link(link.delayUs() / 1000, link.kbit(), link.queueBytes(), (int) link.lossPercent());
            for (int box = 1; box <= 2 && !congestion.isEmpty(); box++) {
                hosts.on(box, "ip route replace 10.79.0.0/24 dev eth1 congctl " + congestion);
            }
        } catch (RuntimeException e) {
            hosts.close();
            throw e;
        }
        return hosts;
    }

    /** Each protocol has a run of its own, so that both kinds of probe are checked. */
    private void check(DrawnLink link, String congestion) throws Exception {
        try (NamespaceHosts hosts = connect(link, congestion)) {
            double pingMs = pingMs(hosts);
            checkTcp(hosts, link, pingMs);
            checkUdp(hosts, link, pingMs);
        }
    }

    private void checkTcp(NamespaceHosts hosts, DrawnLink link, double pingMs) throws Exception {
        CommandResult latency =
                CommandResult.of(hosts, RUN + "--suites roundtrip --transports tcp-nio -- -r 2s -p maxExtension=0s");
        checkProbe(latency, link, pingMs);
        checkLimit(latency, Bottleneck.LINK_DELAY);

        CommandResult rate = CommandResult.of(hosts, RUN + "--suites throughput --transports tcp-nio");
        checkProbe(rate, link, pingMs);
        if (link.lossPercent() > 0) {
            // Mathis et al., 1997.
            double modelMbit = 1.22 * 1448 * 8 / (pingMs * 1e3) / Math.sqrt(link.lossPercent() / 100);
            if (modelMbit < 0.6 * link.mbit() || modelMbit > 2 * link.mbit()) {
                checkLimit(rate, modelMbit < link.mbit() ? Bottleneck.LOSS : Bottleneck.LINK_RATE);
            }
            return;
        }
        checkLimit(rate, Bottleneck.LINK_RATE);
        double reference = iperf3Mbit(hosts, 2 * rate.seconds("warmupTime"), rate.seconds("measurementTime"))
                * MESSAGE_BYTES
                / (MESSAGE_BYTES + 4);
        assertBetween(rate.value("goodput"), 0.95 * reference, 1.05 * reference);
    }

    private void checkUdp(NamespaceHosts hosts, DrawnLink link, double pingMs) throws Exception {
        if (link.lossPercent() > 0) {
            CommandResult latency = CommandResult.of(
                    hosts, RUN + "--suites roundtrip --transports aeron-udp -- -r 2s -p maxExtension=0s");
            checkProbe(latency, link, pingMs);
            checkLimit(latency, Bottleneck.LINK_DELAY);
            return;
        }
        String smallWindow = "aeron-udp?windowBytes=" + Math.max(3 << 10, Math.round(link.bdpBytes() / 4));
        CommandResult real =
                CommandResult.of(hosts, RUN + "--suites throughput --transports aeron-udp,quic," + smallWindow);
        checkProbe(real, link, pingMs);
        checkLimit(real.where("transport", smallWindow), Bottleneck.WINDOW);
        assertThat(real.where("transport", smallWindow).finding("DEFAULT_WINDOW"))
                .isEmpty();

        CommandResult emulated =
                fizeau("run --suites throughput --sizes 1KiB --transports aeron-udp,quic --impair %s", link);
        for (String transport : List.of("aeron-udp", "quic")) {
            CommandResult row = real.where("transport", transport);
            double reference = emulated.where("transport", transport).value("goodput");
            System.out.println("  " + transport);
            if (link.queueBytes() < 1.5 * link.bdpBytes() + (128 << 10)
                    && row.finding("DEFAULT_WINDOW").isPresent()) {
                System.out.println("  no verdict with " + row.value("goodput") + " Mbit/s, emulated " + reference);
                checkLimit(row, Bottleneck.WINDOW);
            } else {
                assertBetween(row.value("goodput"), 0.9 * reference, 1.1 * reference);
                if (reference > 0.85 * link.mbit()) {
                    checkLimit(row, Bottleneck.LINK_RATE);
                }
            }
        }
    }

    /** Without the queue, the derived window overflows it. Aeron must then fill the link anyway, or get no verdict. */
    private void checkUnknownQueue() throws Exception {
        try (NamespaceHosts hosts = connect(new DrawnLink(10_000, 50_000, 64 << 10, 0), "")) {
            CommandResult result = CommandResult.of(
                    hosts, RUN + "--suites throughput --transports aeron-udp --path delay=10ms:rate=50mbit");

            if (result.value("goodput") < 0.85 * 50) {
                checkLimit(result, Bottleneck.LOSS);
                assertThat(result.finding("DEFAULT_WINDOW")).get().asString().contains("queue");
            }
        }
    }

    /** Nothing but the hosts limits a veth pair, so the rows keep the settings that they have without a probe. */
    private void checkVeth() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            List<String> transports = List.of("tcp-nio", "aeron-udp", "arq-selective");
            CommandResult result = CommandResult.of(
                    hosts,
                    "run --rounds 1 --hosts box1,box2 --sizes 1KiB --suites throughput --transports "
                            + String.join(",", transports));

            assertThat(path(result).isNegligible()).as(result.text()).isTrue();
            for (String transport : transports) {
                CommandResult row = result.where("transport", transport);
                assertThat(row.diagnosis().bottleneck()).isNotEqualTo(Bottleneck.LINK_RATE);
                assertThat(row.row().forks().get(0).note(Notes.SETTINGS.client()))
                        .contains("pathBytes=0");
            }
        }
    }

    /** The bucket lets the start of a flow exceed the policer's 20 Mbit/s. */
    private void checkPolicer() throws Exception {
        try (NamespaceHosts hosts = connect(new DrawnLink(5_000, 1_000_000, 1 << 20, 0), "cubic")) {
            hosts.drop(2, "iifname eth1 limit rate over 2500000 bytes/second burst 1500000 bytes");
            for (String transport : List.of("tcp-nio", "arq-selective")) {
                CommandResult result = CommandResult.of(hosts, RUN + "--suites throughput --transports " + transport);
                double mbit = path(result).certainBitsPerSecond(LinkDirection.TO_SERVER) / 1e6;

                if (mbit > 0) {
                    assertBetween(mbit, 0.85 * 20, 1.15 * 20);
                } else {
                    assertThat(result.diagnosis().bottleneck()).isNotEqualTo(Bottleneck.LINK_RATE);
                }
            }
        }
    }

    private void checkExternalServer() throws Exception {
        try (NamespaceHosts hosts = connect(LONG_LINK, "")) {
            hosts.serveUdp(2, "aeron-udp", "10.79.0.2:9000");
            CommandResult result = CommandResult.of(
                    hosts.from(1),
                    "run --rounds 1 --sizes 1KiB --suites throughput --transports aeron-udp --server 10.79.0.2:9000");

            assertThat(result.diagnosis().bottleneck()).as(result.text()).isEqualTo(Bottleneck.WINDOW);
            assertThat(result.finding("DEFAULT_WINDOW")).isPresent();
        }
    }

    private static NetworkPath path(CommandResult result) {
        String spec = RunReader.read(result.folder())
                .manifest()
                .networkPath()
                .orElseThrow()
                .spec();
        System.out.println("  probed " + spec);
        return PathSyntax.parse(spec);
    }

    private static void checkProbe(CommandResult result, DrawnLink link, double pingMs) {
        NetworkPath path = path(result);
        assertBetween(path.roundTrip().toNanos() / 1e6, 0.85 * pingMs, 1.15 * pingMs);
        for (LinkDirection direction : LinkDirection.values()) {
            assertBetween(
                    path.impairment().direction(direction).meanBitsPerSecond() / 1e6,
                    0.85 * link.mbit(),
                    1.15 * link.mbit());
        }
    }

    private void checkLimit(CommandResult row, Bottleneck planted) {
        System.out.println(
                "  planted " + planted.label() + "; " + row.diagnosis().text());
        assertThat(row.diagnosis().bottleneck()).as(row.text()).isIn(planted, Bottleneck.UNKNOWN);
        plantedCount++;
        namedCount += row.diagnosis().bottleneck() == planted ? 1 : 0;
    }

    /** Returns the median, because the first ping also waits for ARP. */
    private static double pingMs(NamespaceHosts hosts) {
        double[] times = hosts.on(1, "ping -n -c 21 -i 0.07 10.79.0.2")
                .lines()
                .filter(line -> line.contains("time="))
                .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".*time=(\\S+).*", "$1")))
                .sorted()
                .toArray();
        return times[times.length / 2];
    }

    private static double iperf3Mbit(NamespaceHosts hosts, int warmUpSeconds, int seconds) {
        hosts.on(2, "iperf3 --server --one-off --daemon; until ss -ltn | grep -q :5201; do sleep 0.1; done");
        JsonNode report = new ObjectMapper()
                .readTree(hosts.on(1, "iperf3 --json -c 10.79.0.2 --omit " + warmUpSeconds + " -t " + seconds));
        return report.at("/end/sum_received/bits_per_second").asDouble() / 1e6;
    }
}
