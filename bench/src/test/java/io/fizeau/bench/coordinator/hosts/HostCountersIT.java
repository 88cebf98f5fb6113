package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.core.host.ProtocolCounters;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the server's host reports, on hosts that are network namespaces. */
@Tag("hosts")
class HostCountersIT {
    /** The client's host drops every hundredth packet with a response. It spares acknowledgements and heartbeats. */
    private static final String DROP_RESPONSES = """
            nft 'add table ip loss; add chain ip loss in { type filter hook input priority 0; }
                add rule ip loss in ip saddr 10.77.0.2 ip length > 500 numgen inc mod 100 == 99 drop'
            """;

    @Test
    void shouldReportTheRetransmissionsAndStallsOfTheServersHost() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/sbin/nft")), "needs nft: install nftables");
        try (NamespaceHosts hosts = NamespaceHosts.start(2, DROP_RESPONSES)) {
            // A probe's flows would add to the kernels' counts.
            FizeauProcess run = hosts.fizeau(
                    "run --hosts box1,box2 --rounds 1 --transports tcp-nio,aeron-udp --suites roundtrip --skip-tck"
                            + " --path delay=10us",
                    List.of("--sizes", "1000", "--", "-wi", "1", "-w", "100ms", "-i", "1", "-r", "8s"));

            assertThat(run.exitStatus()).as(run.out()).isZero();
            Map<String, ForkResult> forks = RunReader.read(hosts.runFolder()).rows().stream()
                    .collect(Collectors.toMap(row -> row.key().transport(), HostCountersIT::onlyFork));
            ForkResult tcp = forks.get("tcp-nio");
            double ofServer = kernelRetransmissions(hosts, 2);
            double ofBoth = ofServer + kernelRetransmissions(hosts, 1);
            // The kernels' counts include the verification and the warm-up.
            assertThat(ForkMetrics.count(tcp, "tcpinfo.server:retrans"))
                    .isPositive()
                    .isBetween(ofServer / 2, ofServer);
            assertThat(ForkMetrics.count(tcp, Metrics.RETRANSMISSIONS.id())).isBetween(ofBoth / 2, ofBoth);
            assertThat(ForkMetrics.secondary(tcp, Counter.WIRE_BYTES.metric().id()))
                    .isBetween(2000.0, 2500.0);
            assertThat(tcp.note(Notes.TCP_CONGESTION_SERVER)).isEqualTo(tcp.note(Notes.TCP_CONGESTION));
            assertThat(Double.isNaN(RecordedStalls.fraction(tcp)))
                    .as("stalls are unknown only if a side does not spin")
                    .isEqualTo(!tcp.note(Notes.WAITS.client()).equals("spin")
                            || !tcp.note(Notes.WAITS.server()).equals("spin"));

            ForkResult aeron = forks.get("aeron-udp");
            assertThat(ForkMetrics.count(aeron, Metrics.ANSWERED_NAKS.id()))
                    .isPositive()
                    .isEqualTo(ForkMetrics.count(aeron, "aeron.server:naksAnswered")
                            + ForkMetrics.count(aeron, "aeron.client:naksAnswered"));
            assertThat(ForkMetrics.secondary(
                            aeron, Counter.SOCKET_DROPS.metric().id()))
                    .isNotNaN();
            assertThat(aeron.secondary(Counter.NETWORK_DROPS.metric().id())).isEmpty();
        }
    }

    private static ForkResult onlyFork(Row row) {
        assertThat(row.successfulForks()).hasSize(1);
        return row.successfulForks().get(0);
    }

    private static double kernelRetransmissions(NamespaceHosts hosts, int box) {
        return ProtocolCounters.parse(hosts.protocolCounters(box), "Tcp").get("RetransSegs");
    }
}
