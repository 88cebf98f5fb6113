package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RunReader;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the suite {@code recovery} from the command line. */
@Tag("release")
@Tag("alone")
class RecoveryRunIT {
    @TempDir
    Path home;

    private String output = "";

    @BeforeEach
    void installThePlugin() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(home.resolve("lib/plugins")).resolve("netty"),
                Path.of("../transports/plugins/netty/target/plugin").toRealPath());
    }

    @Test
    void shouldShowThatIndependentStreamsAvoidHeadOfLineBlocking() throws Exception {
        assertThat(run("--link udp-proxy --transports quic,quic?streams=32 -- -p pattern=gap,tail"))
                .as(output)
                .isZero();

        assertThat(value("quic", "gap", "recovery:delayed")).isGreaterThan(15);
        assertThat(value("quic?streams=32", "gap", "recovery:delayed")).isLessThan(3);
        // RFC 9002: the time threshold of 9/8 RTT, and the PTO of RTT + 1 ms + the max_ack_delay of 25 ms.
        assertThat(value("quic", "gap", "recovery:time")).isCloseTo(22.5e6, withinPercentage(10));
        assertThat(value("quic", "tail", "recovery:time")).isCloseTo(46e6, withinPercentage(10));
        assertThat(value("quic?streams=32", "tail", "recovery:model"))
                .isEqualTo(value("quic?streams=32", "tail", "recovery:rtt") + 26e6);
        assertThat(folder().resolve("report.html")).content().contains("Recovery from one loss", "response delivered");
        assertThat(fork("quic", "gap").secondary("warmup:speedUp"))
                .as("JMH's score counts planted losses, and differs between the patterns of a fork")
                .isEmpty();
        assertThat(fork("quic", "gap").note(Notes.SHARED_FORK)).isIn("gap,tail", "tail,gap");
        assertThat(fork("quic", "gap").latencies().sequence()).hasSizeGreaterThan(30);
        assertThat(fork("quic", "tail").latencies().sequence()).hasSizeBetween(3, 10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gap,tail", "tail,gap"})
    void shouldFailOnlyThePatternWhoseRateATransportCannotSustain(String patterns) throws Exception {
        assertThat(run("--link udp-proxy --seed 1 --transports arq-stop-and-wait -- -p deadline=4s -p pattern="
                        + patterns))
                .as(output)
                .isOne();

        assertThat(fork("arq-stop-and-wait", "gap").entry().reason()).contains("even without loss");
        assertThat(value("arq-stop-and-wait", "tail", "recovery:time")).isPositive();
    }

    @Test
    void shouldFailTheRowOfATransportThatDoesNotRecover() throws Exception {
        String spec = "arq-go-back-n?rtoMin=10s&rtoMax=10s";
        assertThat(run("--link udp-proxy --transports " + spec + " -- -p pattern=gap,tail -p deadline=1s"))
                .as(output)
                .isOne();

        assertThat(RunReader.read(folder()).rows())
                .hasSize(2)
                .allSatisfy(
                        row -> assertThat(row.forks().get(0).entry().reason()).contains("no recovery"));
    }

    @Test
    void shouldSayInOneLineThatQuicLacksItsNativeLibrary() throws Exception {
        Path plugin = home.resolve("lib/plugins/netty");
        List<Path> jars = list(plugin.toRealPath());
        Files.delete(plugin);
        Files.createDirectory(plugin);
        for (Path jar : jars) {
            if (!jar.toString().contains("native-quic")) {
                Files.copy(jar, plugin.resolve(jar.getFileName()));
            }
        }

        assertThat(run("--link udp-proxy --transports quic")).isEqualTo(2);
        assertThat(output.strip()).hasLineCount(1).contains("native QUIC library is unavailable");
    }

    @Test
    void shouldWriteACaptureInWhichWiresharkFindsTheLossesAndTheirRetransmissions() throws Exception {
        assumeTun();
        assumeTrue(SystemCommand.find("tshark").isPresent(), "needs tshark");
        assertThat(run("--pcap --transports tcp-nio -- -p pattern=gap"))
                .as(output)
                .isZero();
        Path capture = list(folder().resolve("pcap")).get(0);

        List<String> dropped = tshark(capture, "frame.comment == \"dropped: planted\"");

        assertThat(dropped)
                .hasSize(Integer.parseInt(fork("tcp-nio", "gap").note(new Note("link.toServer.lostByDropList"))))
                .isNotEmpty();
        assertThat(tshark(capture, "tcp.analysis.retransmission || tcp.analysis.out_of_order"))
                .containsAll(dropped);
        assertThat(tshark(capture, "_ws.malformed || ip.checksum.status != 1 || !(ip.addr == 10.88.0.1)"))
                .isEmpty();
    }

    /** Returns the sequence numbers of the matching packets. */
    private static List<String> tshark(Path capture, String filter) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        "tshark",
                        "-r",
                        capture.toString(),
                        "-o",
                        "ip.check_checksum:TRUE",
                        "-Y",
                        filter,
                        "-T",
                        "fields",
                        "-e",
                        "tcp.seq_raw")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor()).isZero();
        return lines;
    }

    private int run(String arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, ("run --suites recovery --rounds 1 " + arguments).split(" "))) {
            int status = fizeau.exitStatus();
            output = fizeau.out() + fizeau.err();
            return status;
        }
    }

    private double value(String transport, String pattern, String metric) throws IOException {
        return ForkMetrics.secondary(fork(transport, pattern), metric);
    }

    private ForkResult fork(String transport, String pattern) throws IOException {
        return RunReader.read(folder()).rows().stream()
                .filter(row -> row.key().transport().equals(transport)
                        && row.key().param("pattern").equals(pattern))
                .findFirst()
                .orElseThrow()
                .forks()
                .get(0);
    }

    private Path folder() throws IOException {
        return list(home.resolve("results/runs")).get(0);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
