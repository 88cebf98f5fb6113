package io.fizeau.studies.consensus;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.core.cluster.ClusterProtocol;
import io.fizeau.core.host.Cgroups;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Layer;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.transports.consensus.LocalReadRaft;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Black-box tests of the cluster suites. Every fork also checks its history, or the number of applied writes. */
@Tag("alone")
@Tag("release")
class ClusterSuitesIT {
    private static final Path PLUGIN = Path.of("../transports/plugins/aeron-cluster/target/plugin");
    private static final String ONE_FAULT = " -- -wi 1 -w 200ms -i 1 -r 100ms";

    @TempDir
    Path home;

    @BeforeEach
    void installAsInARelease() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(home.resolve("lib/plugins")).resolve("aeron-cluster"), PLUGIN.toRealPath());
    }

    static Stream<String> allProtocols() {
        return Stream.concat(
                Transports.installed().layers().values().stream()
                        .filter(ClusterProtocol.class::isInstance)
                        .map(protocol -> "udp+" + protocol.name()),
                Stream.of("aeron-udp+aeron-cluster"));
    }

    private List<Row> run(String arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, ("run --skip-tck --rounds 1 " + arguments).split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
                List<Row> rows = RunReader.read(
                                runs.filter(Files::isDirectory).findFirst().orElseThrow())
                        .rows();
                assertThat(rows)
                        .isNotEmpty()
                        .allSatisfy(row -> assertThat(row.successfulForks())
                                .as(fizeau.err())
                                .hasSize(1));
                return rows;
            }
        }
    }

    private static double value(Row row, Metric metric) {
        return RowMetrics.read(row, metric).valueIn(row.successfulForks().get(0));
    }

    @ParameterizedTest
    @MethodSource("allProtocols")
    void shouldFailOverAndRestartTheLeader(String spec) throws Exception {
        int electionTimeoutMs = 200;
        List<Row> rows = run("--suites failover --transports " + spec + ONE_FAULT + " -p fault=leader-killed"
                + " -p electionTimeout=" + electionTimeoutMs + "ms -p faultTime=" + (2_000 + 2 * electionTimeoutMs)
                + "ms");

        assertThat(rows).hasSize(1).allSatisfy(row -> {
            assertThat(value(row, ClusterMetrics.UNAVAILABILITY)).isGreaterThan(0.75e6 * electionTimeoutMs);
            assertThat(value(row, ClusterMetrics.AVAILABILITY))
                    .as("service resumes before the restart")
                    .isStrictlyBetween(0.0, 1.0);
            assertThat(value(row, ClusterMetrics.CATCH_UP)).isGreaterThanOrEqualTo(value(row, ClusterMetrics.RESTART));
        });
    }

    @Test
    void shouldTimeOutAndThenResumeWithoutAQuorumOrWithFullDisks() throws Exception {
        List<Row> rows =
                run("--suites failover --transports tcp-nio+raft" + ONE_FAULT + " -p fault=majority-killed,disks-full");

        assertThat(rows).hasSize(2).allSatisfy(row -> {
            assertThat(value(row, ClusterMetrics.TIMEOUTS)).isPositive();
            assertThat(value(row, ClusterMetrics.AVAILABILITY)).isLessThan(0.05);
            assertThat(value(row, ClusterMetrics.UNAVAILABILITY)).isGreaterThan(value(row, ClusterMetrics.FAULT_TIME));
        });
    }

    /** Only Multi-Paxos lacks pre-vote. The partition must be one-way, or the follower could not disturb the others. */
    @Test
    void shouldShowThatAFollowerWithoutInboundPacketsDisruptsMultiPaxos() throws Exception {
        assumeTun();

        List<Row> rows = run(
                "--suites failover --transports udp --impair loss=1%" + ONE_FAULT + " -p fault=follower-inbound-cut");

        Map<String, Double> availability = rows.stream()
                .collect(
                        Collectors.toMap(row -> row.key().transport(), row -> value(row, ClusterMetrics.AVAILABILITY)));
        assertThat(availability.get("udp+multi-paxos")).isLessThan(0.8 * availability.get("udp+raft"));
    }

    private FizeauProcess startWithMutant(String arguments) throws IOException {
        Path classPath = home.resolve("mutant");
        Files.writeString(
                Files.createDirectories(classPath.resolve("META-INF/services")).resolve(Layer.class.getName()),
                LocalReadRaft.class.getName());
        return FizeauProcess.start(
                home,
                command -> {
                    int index = command.indexOf("-cp") + 1;
                    command.set(index, command.get(index) + File.pathSeparator + classPath);
                    return new ProcessBuilder(command);
                },
                ("run --skip-tck --rounds 1 --transports tcp-nio+local-read-raft " + arguments).split(" "));
    }

    @Test
    void shouldMeasureTheSelectedLeaderOfAProtocolThatCannotAppointIt() throws Exception {
        assumeTun();
        try (FizeauProcess fizeau = startWithMutant("--suites ConsensusBenchmark.commit"
                + " --impair delay=1ms:pairs=0-1/1ms;0-2/20ms;1-2/20ms -- -wi 0 -i 1 -r 1s -p leader=2")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
                Row row = RunReader.read(
                                runs.filter(Files::isDirectory).findFirst().orElseThrow())
                        .rows()
                        .get(0);
                assertThat(RowMetrics.value(row, Metrics.P50).value())
                        .as("only node 2 has no near follower")
                        .isGreaterThan(2 * 20e6);
            }
        }
    }

    @Test
    void shouldExposeALeaderThatAnswersReadsWithoutAQuorum() throws Exception {
        assumeTun();
        try (FizeauProcess fizeau =
                startWithMutant("--suites failover -- -wi 1 -w 200ms -i 1 -r 4s -p fault=leader-isolated")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(1);
            assertThat(fizeau.out()).containsIgnoringWhitespaces("invalid: not linearizable", "an older version");
        }
    }

    @Test
    void shouldNotSleepDuringACommitByDefault() throws Exception {
        Map<String, Double> medians = run("--suites ConsensusBenchmark.commit --transports tcp-nio+raft"
                        + " -- -i 1 -r 500ms -p idle=auto,sleep")
                .stream()
                .collect(Collectors.toMap(row -> row.key().params().get("idle"), row -> value(row, Metrics.P50)));

        assumingThat(
                Cgroups.ofThisProcess().quotaCpus() >= CpuAffinity.allowed().size(),
                () -> assertThat(medians)
                        .hasEntrySatisfying(
                                "sleep",
                                sleepNs -> assertThat(medians.get("auto")).isLessThan(sleepNs / 2)));
    }

    @Test
    void shouldCommitInOneFsyncTimeWithEveryReplica() throws Exception {
        List<Row> rows =
                run("--suites ConsensusBenchmark.commit --transports tcp-nio+raft,tcp-nio+multi-paxos,tcp-nio+microraft"
                        + " -- -wi 0 -i 1 -r 700ms -p fsync=50ms");

        assertThat(rows)
                .hasSize(3)
                .allSatisfy(row -> assertThat(value(row, Metrics.MEAN) / 50e6).isBetween(1.0, 1.9));
    }

    /** A commit takes one round trip to the leader, and one from the leader to a follower. */
    @Test
    void shouldDelayTheClientsAndTheNodesPackets() throws Exception {
        assumeTun();

        List<Row> rows = run("--suites ConsensusBenchmark.commit --transports tcp-nio+raft"
                + " --impair delay=5ms:pairs=0-1/20ms;0-2/20ms;1-2/20ms -- -wi 0 -i 1 -r 700ms");

        assertThat(value(rows.get(0), Metrics.MEAN) / 50e6).isBetween(1.0, 1.6);
    }

    @Test
    void shouldLeaveNoProcessAndNoLogWhenTheForkIsKilledWhileANodeIsStopped() throws Exception {
        String arguments = "run --skip-tck --rounds 1 --suites failover --transports udp+raft" + ONE_FAULT
                + " -p fault=leader-paused";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            awaitFault(fizeau);
            List<ProcessHandle> processes = fizeau.handle().descendants().toList();
            List<Path> logs = processes.stream()
                    .flatMap(process -> NodeDirectories.of(process.pid()).stream())
                    .toList();
            assertThat(logs).hasSize(3).allMatch(Files::isDirectory);

            fizeau.handle().children().forEach(ProcessHandle::destroyForcibly);

            FizeauProcess.assertExited(processes);
            assertThat(logs).noneMatch(Files::exists);
        }
    }

    @Test
    void shouldNotBlameAFaultForTheCrashOfAnotherNode() throws Exception {
        String arguments = "run --skip-tck --rounds 1 --suites failover --transports udp+raft" + ONE_FAULT
                + " -p fault=leader-paused";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            awaitFault(fizeau);

            fizeau.handle()
                    .descendants()
                    .filter(process -> NodeDirectories.of(process.pid()).isPresent())
                    .limit(1)
                    .forEach(ProcessHandle::destroyForcibly);

            assertThat(fizeau.exitStatus()).isEqualTo(1);
            assertThat(fizeau.out() + fizeau.err()).contains("a cluster node exited", "exit status 137");
        }
    }

    /** Waits for the script that sleeps during a fault. */
    private static void awaitFault(FizeauProcess fizeau) {
        fizeau.whileRunning()
                .pollInterval(Duration.ofMillis(50))
                .until(() -> fizeau.handle()
                        .descendants()
                        .anyMatch(process -> arguments(process).contains("1.400")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--suites roundtrip --transports tcp-nio+raft | needs --suites consensus or failover",
                "--suites consensus --transports tcp-nio+raft+crc32c | must be the last layer",
                "--suites consensus --transports aeron-ipc+raft | need a network transport",
                "--suites consensus --transports tcp-blocking+raft | non-blocking",
                "--suites consensus --transports udp+raft?electionQuorum=1&commitQuorum=3 | too small for Raft",
                "--suites consensus --transports tcp-nio+aeron-cluster | write aeron-udp+aeron-cluster",
                "--suites consensus --transports aeron-udp+aeron-cluster -- -p fsync=20ms | cannot inject an fsync time",
                "--suites consensus -- -p fsync=file | use off, on, or an injected delay",
                "--suites consensus --transports udp+raft --impair loss=1% --link udp-proxy | cannot connect the nodes",
                "--suites failover -- -p nodes=2 | tolerates no fault",
                "--suites failover -- -p faultTime=200ms | may end before the election",
                "--suites consensus -- -p fsync=300ms | a quarter of the election timeout",
                "--suites consensus --transports raft | write TRANSPORT+raft",
                "--suites failover --rates 10 | commands per election timeout",
                "--suites failover --hosts localhost,b -- -p fault=leader-isolated | needs the emulated link"
            })
    void shouldRejectBeforeMeasuring(String arguments, String message) {
        assertThat(DryRun.of(home, ("run " + arguments).split(" ")).error()).contains(message);
    }

    private static List<String> arguments(ProcessHandle process) {
        return List.of(process.info().arguments().orElse(new String[0]));
    }
}
