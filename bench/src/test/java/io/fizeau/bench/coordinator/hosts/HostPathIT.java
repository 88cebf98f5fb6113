package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests what a run does with the path between its hosts. The step {@code network} checks the values. */
@Tag("hosts")
class HostPathIT {
    private static final List<String> SHORT_FORKS = List.of("--", "-wi", "1", "-w", "100ms", "-i", "1", "-r", "100ms");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | tcp dport != 22 tcp flags syn | tcp-nio | TCP from box1 to box2 .10.77.0.2. port 9000 is blocked: allow inbound TCP on ports 9000-9009 of box2
            1 | udp dport 9000-9009 ct state new | aeron-udp | UDP from box2 to box1 .10.77.0.1. port 9000 is blocked: allow inbound UDP on ports 9000-9009 of box1
            1 | udp dport != 9000-9009 | aeron-udp | UDP responses from box2 port 9000 to box1 .* are blocked
            """)
    void shouldNameWhatAFirewallBlocksBeforeTheFirstFork(int box, String match, String transport, String message)
            throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            hosts.drop(box, match);

            FizeauProcess run =
                    hosts.fizeau("run --hosts box1,box2 --ports 9000-9009 --transports " + transport, SHORT_FORKS);

            assertThat(run.exitStatus()).as(run.out()).isEqualTo(2);
            assertThat(run.out()).containsPattern(message).containsOnlyOnce("blocked");
            assertThat(hosts.out()).doesNotExist();
            hosts.awaitNoProcesses();
        }
    }

    @Test
    void shouldProbeWithTheProtocolsOfTheRunAndStoreThePath() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            hosts.drop(2, "meta l4proto udp");

            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --suites roundtrip --transports tcp-nio", SHORT_FORKS);

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(run.out())
                    .contains("Probing the path with TCP for", "The hosts share one kernel")
                    .containsPattern("(?m)^path +\\S+ .s RTT, .*bit/s.* \\(probed\\)");
            assertThat(hosts.on(2, "nft list ruleset")).contains("counter packets 0 ");
            assertThat(networkPath(hosts).path("probed").asBoolean()).isTrue();
            assertThat(hosts.runFolder().resolve("experiment.yaml")).content().doesNotContain("path:");
            hosts.awaitNoProcesses();
        }
    }

    @Test
    void shouldSizeTheWindowsOfBothSidesFromAStatedPathUnlessTheUserSetsThem() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            String path = "delay=50ms:rate=200mbit:queue=100k";

            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --suites roundtrip --transports aeron-udp,aeron-udp?windowBytes=64k --path "
                            + path,
                    SHORT_FORKS);

            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(run.out()).doesNotContain("Probing").contains("100 ms RTT, 200 Mbit/s (from --path)");
            assertThat(run.out().replaceAll("\\s+", " "))
                    .as("the path is a veth pair")
                    .contains("p50 is far below the path's RTT");
            assertThat(networkPath(hosts).path("spec").asString()).isEqualTo(path);
            for (String side : List.of("clientSettings", "serverSettings")) {
                assertThat(hosts.forkNotes())
                        .map(notes -> notes.path(side).asString().replaceFirst(".*windowBytes=(\\d+).*", "$1"))
                        .containsExactlyInAnyOrder("96256", "65536");
            }
        }
    }

    @Test
    void shouldInvalidateTwoSpinningThreadsOnOneCpuOfASharedKernel() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            int cpu = CpuAffinity.allowed().toArray()[0];

            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --suites roundtrip --transports tcp-nio --path delay=10us",
                    Stream.concat(SHORT_FORKS.stream(), Stream.of("-p", "clientCpu=" + cpu, "-p", "serverCpu=" + cpu))
                            .toList());

            run.exitStatus();
            assertThat(run.out()).contains("oversubscribed");
        }
    }

    @Test
    void shouldPrintCommandsThatEmulateThePath() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
            FizeauProcess doctor = hosts.fizeau("doctor --hosts box1,box2", List.of());
            doctor.exitStatus();
            assertThat(doctor.out())
                    .contains("UDP reaches the client", "--impair delay=")
                    .doesNotContain("link tun");

            FizeauProcess run = hosts.fizeau("run --hosts box1,box2 --rounds 1", SHORT_FORKS);
            assertThat(run.exitStatus()).as(run.out()).isZero();
            assertThat(run.out())
                    .contains("Preset overview", "Round trip, 32 B", "Throughput, 32 B")
                    .containsPattern("--suites recovery --impair \\S+");
        }
    }

    private static JsonNode networkPath(NamespaceHosts hosts) throws Exception {
        return new ObjectMapper()
                .readTree(hosts.runFolder().resolve("manifest.json").toFile())
                .path("networkPath");
    }
}
