package io.fizeau.core.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class RunningProcessIT {
    private final List<String> secrets = new ArrayList<>();
    private final List<String> output = new CopyOnWriteArrayList<>();
    private final List<TransportException> exits = new CopyOnWriteArrayList<>();

    @Test
    void shouldPassTheAddressAndReadTheVersion() {
        try (RunningProcess process = start("echo Version: v1.2.3, at {host}:{port}; echo ready >&2; sleep 60")) {
            assertThat(process.version()).isEqualTo("1.2.3");
            assertThat(output).containsExactly("Version: v1.2.3, at " + process.address(), "ready");
        }
        assertThat(exits).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "no-such-program {port}                   # was not found        # no-such-program",
                "echo a; echo bad flag; exit 3; : {port}  # exited with status 3 # a | bad flag",
                "sleep 60 & echo forked; : {port}         # in the foreground    # forked"
            })
    void shouldReportAnEarlyExitWithTheEndOfTheOutput(String command, String reason, String lastOutput) {
        assertThatThrownBy(() -> start(command))
                .hasMessageContaining(reason)
                .hasMessageMatching(".*its output ends with: .*\\Q" + lastOutput + "\\E.*");
    }

    @Test
    void shouldStopAProcessWhosePortNeverOpens() {
        ManagedProcess silent = new ManagedProcess("sleep 60; : {port}", "", Duration.ofMillis(200));
        List<ProcessHandle> earlier = ProcessHandle.current().descendants().toList();

        assertThatThrownBy(() -> start(silent, HostPort.loopback()))
                .hasMessageContainingAll("startTimeout=200ms", "no TCP connection", "it printed nothing");
        assertThat(ProcessHandle.current().descendants()).isSubsetOf(earlier);
    }

    @Test
    void shouldNotMistakeAnotherProgramOnThePortForTheProcess() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ManagedProcess process = new ManagedProcess("sleep 60; : {port}", "", Duration.ofSeconds(30));

            assertThatThrownBy(() -> start(process, new HostPort("127.0.0.1", other.getLocalPort())))
                    .hasMessageContaining("cannot listen on 127.0.0.1:" + other.getLocalPort());
        }
    }

    @Test
    void shouldReportAnExitAfterTheStart() {
        try (RunningProcess process = start("echo $$; echo ready; sleep 60; : {port}")) {
            ProcessHandle.of(Long.parseLong(output.get(0))).orElseThrow().destroyForcibly();

            await().until(() -> !exits.isEmpty());
            assertThat(exits.get(0)).hasMessageContainingAll("status 137", "ready");
            assertThat(process.version()).isEmpty();
        }
    }

    /** Without setsid, as on macOS, the supervisor uses job control, which also reports a suspended child. */
    @Test
    void shouldSurviveBeingSuspended() throws Exception {
        try (RunningProcess process = start("echo $PPID; echo $$; echo ready; exec sleep 60; : {port}")) {
            String pids = output.get(1) + ' ' + output.get(0);
            String script =
                    "for i in 1 2 3 4 5 6 7 8 9 10; do kill -STOP %s && sleep 0.02 && kill -CONT %<s && sleep 0.02 || exit; done";

            assertThat(new ProcessBuilder("sh", "-c", script.formatted(pids))
                            .start()
                            .waitFor())
                    .isZero();
            assertThat(process.version()).isEmpty();
            assertThat(exits).isEmpty();
        }
    }

    @Test
    void shouldKillAChildThatIgnoresSigterm() {
        start("sh -c 'trap \"\" TERM; echo $$; echo ready; exec sleep 60' & wait; : {port}")
                .close();

        await().until(() -> ProcessHandle.of(Long.parseLong(output.get(0)))
                .flatMap(process -> process.info().command()) // a zombie has none
                .isEmpty());
    }

    @Test
    void shouldKillAChildThatLeftTheProcessGroup() {
        assumeTrue(HostPlatform.isLinux(), "needs Linux: setsid");
        start("setsid -w sh -c 'echo $$; echo ready; exec sleep 60'; : {port}").close();

        await().until(() -> ProcessHandle.of(Long.parseLong(output.get(0)))
                .flatMap(process -> process.info().command())
                .isEmpty());
    }

    @Test
    void shouldKeepOnlyTheFirstAndTheLastLines() {
        start("seq 5000; echo ready; exec sleep 60; : {port}").close();

        assertThat(output)
                .hasSize(2 * ProcessOutput.MAX_LINES + 1)
                .startsWith("1", "2")
                .contains("(4001 lines omitted)")
                .endsWith("5000", "ready");
    }

    @Test
    void shouldRemoveSecretsFromTheFirstLinesToo() {
        secrets.addAll(List.of("Bearer sesame", "1", "2024-06"));
        try (RunningProcess process = start(
                "echo token=sesame; echo version 2024-06; echo version 1.2; echo ready; exec sleep 60; : {port}")) {
            assertThat(output).startsWith("token=<value>", "version <value>");
            assertThat(process.version()).isEqualTo("1.2");
        }
    }

    @Test
    void shouldRejectACommandWithoutThePort() {
        assertThatThrownBy(() -> start("server --port 6379")).hasMessageContaining("must contain {port}");
    }

    private RunningProcess start(String command) {
        return start(new ManagedProcess(command, "^ready", Duration.ofSeconds(30)), HostPort.loopback());
    }

    private RunningProcess start(ManagedProcess process, HostPort address) {
        return RunningProcess.start(process, address, Thread::new, output::add, secrets, exits::add);
    }

    @Test
    void shouldFillInAConfigurationFileAndDeleteItsCopy(@TempDir Path workingDirectory) throws IOException {
        Path config = Files.writeString(workingDirectory.resolve("server.conf"), "{host}:{port}\n{tmp}\n");
        ManagedProcess declaration = new ManagedProcess(
                "cp {config} seen; echo nginx version: nginx/1.22.1; sleep 60",
                config.toString(),
                workingDirectory.toString(),
                "version",
                Duration.ofSeconds(30));
        List<String> seen;
        try (RunningProcess process = start(declaration, HostPort.loopback())) {
            seen = Files.readAllLines(workingDirectory.resolve("seen"));
            assertThat(seen.get(0)).isEqualTo(process.address().text());
            assertThat(Path.of(seen.get(1))).isDirectory();
            assertThat(process.version()).isEqualTo("1.22.1");
        }
        assertThat(Path.of(seen.get(1))).doesNotExist();
    }

    @Test
    void shouldNoticeTheExitOfACommandWhoseDaemonKeepsTheOutputOpen() {
        assumeTrue(HostPlatform.isLinux(), "needs Linux: setsid");
        // The daemon exits on SIGPIPE once the pipe is closed.
        assertThatThrownBy(
                        () -> start(
                                ": {port}; setsid sh -c 'touch {tmp}/up; while echo; do sleep 0.1; done' & until [ -e {tmp}/up ]; do sleep 0.1; done"))
                .hasMessageContaining("must stay in the foreground");
    }
}
