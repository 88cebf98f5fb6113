package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.host.JvmPauses;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.JvmManifest;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.ClosedLoop;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import io.fizeau.results.run.Notes;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the reports of a server process, and that it never outlives its parent. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServerProcessIT {
    private static final ServerSettings UNPINNED = ServerSettings.unpinned();

    @Test
    void shouldReportAddressAndStatistics() {
        try (ServerProcess server = ServerProcess.start("tcp-nio", "auto", UNPINNED)) {
            assertThat(server.address().text()).startsWith("127.0.0.1:");
            assertThat(server.isAlive()).isTrue();
            assertThat(server.notes())
                    .containsEntry(Notes.CPU.server(), "none")
                    .containsEntry(Notes.THREADING.server(), "caller")
                    .containsEntry(Notes.WAITS.server(), "yield");
            assertThat(server.statistics()).hasValueSatisfying(statistics -> {
                assertThat(statistics.messages()).isZero();
                assertThat(statistics.cpuNs()).isPositive();
            });
        }
    }

    @Test
    void shouldReportPausesAndJvmManifest() {
        try (ServerProcess server = ServerProcess.start("tcp-nio", "auto", UNPINNED)) {
            final JvmPauses before = server.pauses().orElseThrow();
            assertThat(server.memory()).as("forces a GC").isPresent();
            assertThat(server.pauses().orElseThrow().since(before).gcCount()).isPositive();
            assertThat(server.manifest())
                    .containsEntry("collector", JvmManifest.read().get("collector"))
                    .containsKeys("javaVersion", "flag.MaxHeapSize");
            // Requests and responses are still in sync.
            assertThat(server.statistics()).isPresent();
        }
    }

    @Test
    void shouldCountRejectedPeerOnce() throws Exception {
        try (ServerProcess server = ServerProcess.start("tcp-nio", "auto", UNPINNED)) {
            final HostPort address = (HostPort) server.address();
            try (Socket invalidPeer = new Socket(address.host(), address.port())) {
                invalidPeer.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(isClosed(invalidPeer)).isTrue();
            }
            assertThat(server.statistics())
                    .hasValueSatisfying(
                            statistics -> assertThat(statistics.errors()).isOne());
        }
    }

    private static boolean isClosed(final Socket invalidPeer) throws IOException {
        try {
            return invalidPeer.getInputStream().read() < 0;
        } catch (final SocketException e) {
            return true; // reset, because not all that it sent was read
        }
    }

    @Test
    void shouldExitWhenClosed() {
        final ServerProcess server = ServerProcess.start("tcp-nio", "auto", UNPINNED);
        server.close();
        server.close();
        assertThat(server.handle().isAlive()).isFalse();
        assertThat(server.statistics()).isEmpty();
        assertThat(server.pauses()).isEmpty();
        assertThat(server.manifest()).containsKey("server");
    }

    @Test
    void shouldPropagateStartupError() {
        assertThatThrownBy(() -> ServerProcess.start("tcp-nio", "192.0.2.1:0", UNPINNED))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("192.0.2.1");
        assertThatThrownBy(() -> ServerProcess.start("no-such", "auto", UNPINNED))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("unknown transport 'no-such'");
    }

    @Test
    void shouldFailLoopWithinSecondsWhenKilled() {
        final List<ProcessHandle> before = children();
        try (BenchmarkFixture fixture = new BenchmarkFixture(
                new TrialSettings("tcp-nio", SendMode.EACH, 32, TrialSettings.PROCESS, "none", "none"))) {
            final ClosedLoop loop = fixture.client().connectClosedLoop();
            loop.begin(MessageCheck.SEQUENCE);
            loop.roundTrip();
            final List<ProcessHandle> started = children();
            started.removeAll(before);
            assertThat(started).hasSize(1);
            started.get(0).destroyForcibly();
            assertThatThrownBy(() -> {
                        while (true) {
                            loop.roundTrip();
                        }
                    })
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the server process ended with exit status 137 (SIGKILL)");
        }
        assertThat(children()).isSubsetOf(before);
    }

    @Test
    void shouldExitWhenParentIsKilled() throws Exception {
        final BenchProperties properties = BenchProperties.read();
        final List<String> command = new ArrayList<>();
        command.add(properties.javaHome().resolve("bin/java").toString());
        command.addAll(BenchmarkJvm.flags());
        command.addAll(List.of("-cp", properties.classPath(), ParentProcessMain.class.getName()));
        final Process parent = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader lines = parent.inputReader()) {
            final long pid = Long.parseLong(lines.readLine());
            final ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
            assertThat(server.isAlive()).isTrue();
            parent.destroyForcibly().waitFor();
            server.onExit().get(30, TimeUnit.SECONDS);
            assertThat(server.isAlive()).isFalse();
        } finally {
            parent.destroyForcibly();
        }
    }

    private static List<ProcessHandle> children() {
        return new ArrayList<>(ProcessHandle.current().children().toList());
    }

    /** Starts a server, prints its PID, and waits to be killed. */
    static final class ParentProcessMain {
        private ParentProcessMain() {}

        public static void main(final String[] args) throws InterruptedException {
            try (ServerProcess server = ServerProcess.start("tcp-nio", "auto", UNPINNED)) {
                System.out.println(server.handle().pid());
                System.out.flush();
                Thread.currentThread().join();
            }
        }
    }
}
