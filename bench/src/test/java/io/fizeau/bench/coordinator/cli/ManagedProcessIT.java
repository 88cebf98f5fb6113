package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.ProcessTable;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Measures servers that are not Fizeau's, through a client-only plug-in. */
@Tag("ci")
class ManagedProcessIT {
    private static final String SHORT_FORKS = "-wi 1 -w 100ms -i 1 -r 200ms";

    @TempDir
    Path home;

    private String plugin = "";

    @BeforeEach
    void packPlugin() throws IOException {
        plugin = PluginJar.ofSimple(home, EchoPlugin.class).toString();
    }

    @Test
    @Tag("release")
    void shouldCompareTheCommandsOfTwoVariants() throws IOException, InterruptedException {
        Path file = Files.writeString(home.resolve("servers.yaml"), """
                plugin: EchoPlugin.jar
                suites: roundtrip
                rounds: 1
                skipTck: true
                jmh: %s
                variants:
                  old: {transport: echo, command: "%s"}
                  new: {transport: echo, command: "%s"}
                """.formatted(
                        SHORT_FORKS, server(0, "none").replace(plugin, "EchoPlugin.jar"), server(2_000, "none")));

        try (FizeauProcess fizeau = FizeauProcess.start(home, "run", file.toString())) {
            fizeau.exitStatus();
            assertThat(fizeau.out()).as(fizeau.err()).contains("process CPU", "version 4.2");
        }

        List<Double> cpuNs = new ArrayList<>();
        for (JsonNode row : new ObjectMapper().readTree(runFile("jmh.json").toFile())) {
            cpuNs.add(row.at("/secondaryMetrics/process:cpu.norm/score").asDouble());
        }
        assertThat(cpuNs).hasSize(2).allMatch(ns -> ns > 0);
        assertThat(cpuNs.stream().sorted().toList().get(1))
                .isGreaterThan(2 * cpuNs.stream().min(Double::compare).orElseThrow());
        assertThat(runFile("jmh.log")).content().contains("[process] echo version 4.2");
        assertThat(servers()).isEmpty();
    }

    @Tag("release")
    @Test
    void shouldTestAndMeasureARunningServer() throws IOException, InterruptedException {
        ManagedProcess command = new ManagedProcess(server(0, "none"), "", Duration.ofMinutes(1));
        try (RunningProcess server = RunningProcess.start(
                        command, HostPort.loopback(), Thread::new, line -> {}, List.of(), error -> {});
                FizeauProcess fizeau = run("echo", "--server " + server.address() + " --suites roundtrip")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.err()).contains("PASSED", "conformance tests of echo, once per build");
            assertThat(fizeau.out()).doesNotContain("invalid");
        }
        try (FizeauProcess fizeau = run("echo?command=" + server(0, "none"), "--suites roundtrip --skip-tck")) {
            fizeau.exitStatus();

            assertThat(fizeau.out()).containsPattern("\n  echo +\\d");
        }
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource({
        "roundtrip, corrupt, corrupts messages",
        "roundtrip, repeat, no response within",
        "roundtrip, duplicate, but duplicated",
        "roundtrip, drop, no response within",
        "roundtrip, exit, out of memory",
        "openloop, corrupt, corrupt",
        "openloop, drop, did not respond"
    })
    void shouldNeverTakeAWrongResponseForARoundTrip(String suite, String fault, String error)
            throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run(spec(server(0, fault)), "--skip-tck --suites " + suite)) {
            assertThat(fizeau.exitStatus())
                    .as(() -> suite + ", " + fault + ": " + fizeau.out())
                    .isNotZero();
            assertThat(fizeau.out() + fizeau.err()).contains(error);
        }
    }

    @Test
    void shouldReportAMissingProgramOnceBeforeTheRun() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run(spec("no-such-server {port}"), "--suites roundtrip")) {
            assertThat(fizeau.exitStatus()).isNotZero();
            assertThat(fizeau.err().strip()).hasLineCount(1).contains("was not found", "output ends with");
        }
        assertThat(home.resolve("results/runs"))
                .satisfiesAnyOf(
                        runs -> assertThat(runs).doesNotExist(),
                        runs -> assertThat(runs).isEmptyDirectory());
    }

    @Test
    void shouldNameLeakedThreads() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = run(spec(server(0, "none")) + "&leak=true", "--skip-tck --suites roundtrip")) {
            fizeau.exitStatus();
            assertThat(fizeau.out()).contains("(forgotten)");
        }
    }

    /** A negative ID names the process group, as a shell's {@code kill -9 %1} does. */
    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void shouldEndTheProcessesAfterTheCoordinatorIsKilled(int sign) throws IOException, InterruptedException {
        HostRequirements.assumeLinux("setsid");
        String specs = spec(server(0, "none")) + ',' + spec(server(1, "none"));
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                command -> new ProcessBuilder(
                        Stream.concat(Stream.of("setsid"), command.stream()).toArray(String[]::new)),
                "run",
                "--plugin",
                plugin,
                "--transports",
                specs,
                "--suites",
                "roundtrip",
                "--skip-tck")) {
            fizeau.whileRunning()
                    .until(() -> servers().size() == 2 && servers().stream().anyMatch(ProcessTable::isStopped));
            List<ProcessHandle> processes = fizeau.handle().descendants().toList();
            assertThat(new ProcessBuilder(
                                    "sh",
                                    "-c",
                                    "kill -KILL " + sign * fizeau.handle().pid())
                            .start()
                            .waitFor())
                    .isZero();
            FizeauProcess.assertExited(processes);
        }
    }

    @Test
    void shouldPlanExactlyTheSuitesThatNeedOnlyAnEcho() {
        List<String> plannedSuites = Suites.labels(any -> true).stream()
                .filter(suite ->
                        plan(spec("server {port}"), "--suites " + suite).status() == ExitStatus.OK)
                .toList();

        assertThat(Suites.labels(Suite::needsOnlyEcho)).containsAll(plannedSuites);
        assertThat(plannedSuites).contains("roundtrip", "openloop");
        assertThat(plan(spec("server {port}"), "--rounds 4").plan()).contains("Not measured", "client-only");
    }

    @ParameterizedTest
    @CsvSource({
        "echo, --rounds 4, no server to measure",
        "echo?address=127.0.0.1:1, --rounds 4, --server instead",
        "echo?command=x%20{port}+crc32c, --rounds 4, cannot have a layer",
        "echo?command=x%20{port}, --server 127.0.0.1:1, no effect",
        "echo?command=x%20{port}, --server thread, is a process",
        "echo?command=x%20{port}, --sizes 64/1024, bytes of the request",
        "echo?command=x%20{port}, --suites roundtrip -- -p service=constant:1ms, only echoes"
    })
    void shouldRejectWhatTheServerWouldIgnore(String spec, String options, String error) {
        assertThat(plan(spec, options).error()).contains(error);
    }

    private DryRun plan(String spec, String options) {
        return DryRun.of(home, arguments(spec, options));
    }

    private FizeauProcess run(String spec, String options) throws IOException {
        return FizeauProcess.start(
                home, arguments(spec, options + " --rounds 1 -- " + SHORT_FORKS).toArray(String[]::new));
    }

    private List<String> arguments(String spec, String options) {
        return Stream.concat(Stream.of("run", "--plugin", plugin, "--transports", spec), Stream.of(options.split(" ")))
                .toList();
    }

    private static String spec(String command) {
        return TransportSpec.parse("echo").with("command", command).text();
    }

    private String server(int serviceUs, String fault) {
        return Path.of(System.getProperty("java.home"), "bin", "java") + " -Dhome=" + home + " -cp " + plugin + " '"
                + EchoPlugin.Server.class.getName() + "' {port} " + serviceUs + ' ' + fault;
    }

    private List<ProcessHandle> servers() {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().arguments().stream().flatMap(Stream::of).anyMatch(("-Dhome=" + home)::equals))
                .toList();
    }

    private Path runFile(String name) throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.findFirst().orElseThrow().resolve(name);
        }
    }
}
