package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.address.HostPort;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ServeCommandIT {
    private static final Pattern ADDRESS = Pattern.compile("Serving \\S+ at (\\S+:\\d+)");

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CLIENT = """
        import socket, sys
        with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as s:
            s.settimeout(20)
            s.connect((sys.argv[1], int(sys.argv[2])))
            s.sendall(b"Hello, world")
            print(s.recv(1024))
        """;

    @TempDir
    Path home;

    @Test
    void shouldServeOnLoopbackUntilItIsInterruptedAndFreeItsPort() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, "serve", "--transport", "tcp-nio")) {
            fizeau.whileRunning().until(() -> fizeau.out().contains("Client:"));
            HostPort address = address(fizeau);
            assertThat(InetAddress.getByName(address.host()).isLoopbackAddress())
                    .isTrue();
            new Socket(address.host(), address.port()).close();
            try (Socket invalidPeer = new Socket(address.host(), address.port())) {
                invalidPeer.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                fizeau.whileRunning()
                        .until(() -> fizeau.err().contains("tcp-nio refused 127.0.0.1:" + invalidPeer.getLocalPort()));
            }

            fizeau.signal("INT");

            assertThat(fizeau.exitStatus()).isEqualTo(130);
            new ServerSocket(address.port(), 1, InetAddress.getByName(address.host())).close();
        }
    }

    @Test
    void shouldStoreTheJdkOfTheServersManifest() throws IOException, InterruptedException {
        Path manifest = Files.writeString(
                home.resolve("server.json"),
                "{\"schema\": \"fizeau.remote/1\", \"jvm\": {\"javaVersion\": \"99.0.1\"}}");
        Path runs = home.resolve("runs");
        try (FizeauProcess server = FizeauProcess.start(home, "serve", "--transport", "tcp-nio?wait=select")) {
            server.whileRunning().until(() -> server.out().contains("Client:"));
            String command =
                    "run --transports tcp-nio?wait=select --suites roundtrip --rounds 1 --server %s --server-manifest %s"
                                    .formatted(address(server).text(), manifest)
                            + " --out " + runs + " -- -wi 0 -i 1 -r 100ms";
            try (FizeauProcess client = FizeauProcess.start(home, command.split(" ", -1))) {
                assertThat(client.exitStatus()).as(client.out() + client.err()).isZero();
            }
        }

        try (Stream<Path> folders = Files.list(runs)) {
            Path folder = folders.filter(Files::isDirectory).findFirst().orElseThrow();
            assertThat(RunReader.read(folder).manifest().server()).containsEntry("javaVersion", "99.0.1");
        }
    }

    /** Uses a plain socket client without message framing. */
    @Test
    void shouldEchoToAPythonSocket() throws IOException, InterruptedException {
        assumeTrue(isInstalled("python3"), "no python3 on the path: install it to see that any client can connect");
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, "serve", "--transport", "tcp-nio?framing=none", "--bind", "127.0.0.1:0")) {
            fizeau.whileRunning().until(() -> fizeau.out().contains("Client: any program"));
            HostPort address = address(fizeau);
            Path responses = home.resolve("answers.txt");
            Process python = new ProcessBuilder("python3", "-c", CLIENT, address.host(), "" + address.port())
                    .redirectErrorStream(true)
                    .redirectOutput(responses.toFile())
                    .start();
            assertThat(python.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(responses).hasContent("b'Hello, world'");
            assertThat(python.exitValue()).isZero();
            assertThat(echo(address, request())).isEqualTo(request());
        }
    }

    /** Returns a control frame, which an unframed server must echo like any other bytes. */
    private static byte[] request() {
        byte[] bytes = new byte[ControlFrame.FRAME_BYTES];
        ControlFrame.writeBegin(new UnsafeBuffer(bytes), 1, 1, 1, 1, 64, 0);
        return bytes;
    }

    private static byte[] echo(HostPort address, byte[] bytes) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(bytes);
            return socket.getInputStream().readNBytes(bytes.length);
        }
    }

    private static boolean isInstalled(String program) throws InterruptedException {
        try {
            return new ProcessBuilder(program, "--version").start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void shouldStopAfterDuration() throws IOException, InterruptedException {
        Path manifest = home.resolve("far.json");
        try (FizeauProcess fizeau = FizeauProcess.start(
                home, "serve", "--transport", "tcp-nio", "--for", "1s", "--manifest", manifest.toString())) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isZero();
            assertThat(fizeau.out()).contains("Stopped after 1s");
        }
        assertThat(RemoteManifest.read(manifest))
                .contains("\"kernel\"", "\"javaVersion\"", "\"transport\" : \"tcp-nio\"");
    }

    @Test
    void shouldRejectPortInUseWithOneLineError() throws IOException, InterruptedException {
        try (ServerSocket occupied = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FizeauProcess fizeau = FizeauProcess.start(
                        home, "serve", "--transport", "tcp-nio", "--bind", "127.0.0.1:" + occupied.getLocalPort())) {
            assertThat(fizeau.exitStatus()).isEqualTo(2);
            assertThat(fizeau.err().strip()).hasLineCount(1).contains(Integer.toString(occupied.getLocalPort()));
        }
    }

    private static HostPort address(FizeauProcess fizeau) {
        Matcher matcher = ADDRESS.matcher(fizeau.out());
        assertThat(matcher.find()).isTrue();
        return HostPort.parse(matcher.group(1));
    }
}
