package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.core.registry.PluginLoader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that invalid input yields exit status 2 and a one-line error that names it. */
class BadInputTest {
    @TempDir
    Path home;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream originalErr = System.err;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setErr(originalErr);
        System.clearProperty(PluginLoader.PROPERTY);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --nonsense                                       | --nonsense",
                "run --transport tcp-nio                              | --transports",
                "run --suites TinyBenchmark --transports nope         | nope",
                "run --suites TinyBenchmark --transports Nope!        | use lower-case letters",
                "run --suites nope                                    | roundtrip",
                "run --rounds 0                                       | --rounds 0",
                "run --rounds many                                    | many",
                "run --sizes 0                                        | --sizes 0",
                "run --preset swift                                  | swift",
                "run --server nowhere                                 | --server nowhere",
                "run --label a/b                                      | --label",
                "run -- -nonsense                                     | nonsense",
                "run -- -f 3                                          | --rounds",
                "run -- -t 2                                          | single-threaded",
                "run --suites TinyBenchmark --transports tcp-nio -- -prof nope           | -prof nope cannot be used here",
                "run --suites TinyBenchmark --transports tcp-nio -- -jvmArgs -XX:+Nope   | 'Nope'",
                "run --suites TinyBenchmark --transports tcp-nio --out /dev/null/runs    | /dev/null is not a directory",
                "sweep --transports tcp-nio --out /dev/null/runs                         | /dev/null is not a directory",
                "run --suites TinyBenchmark --transports tcp-nio -- -p nope=1            | nope",
                "run --impair loss=200%                               | loss",
                "run --impair delay=-1ms                              | delay",
                "run --impair noise=1                                 | noise",
                "run --suites roundtrip --impair loss=1% --link rope   | rope",
                "run --suites roundtrip --impair loss=1% --link udp-proxy --server thread --transports aeron-udp | emulated link",
                "run --suites roundtrip --link tun                    | --impair",
                "run --server-manifest none.json                         | has no effect without --server",
                "run --transports tcp-nio --server 127.0.0.1:4000 --server-manifest none.json | none.json cannot be read",
                "run --rates 0                                        | rate=0 must be from 0.001",
                "run --rates -5                                       | rate=-5 must be from 0.001",
                "run --rates 5G                                       | rate=5G is not a rate in messages",
                "run --rates 2000M                                    | to 1000000000 messages",
                "run --suites openloop --transports tcp-nio -- -p arrivals=uniform  | constant, poisson, burst:N",
                "run --suites openloop --transports tcp-nio -- -p deadline=1        | deadline=1",
                "run --suites openloop --transports tcp-nio -- -p service=slow:1ms  | service=slow:1ms",
                "run --suites openloop --transports tcp-nio -- -p clientThreads=2   | clientThreads=2",
                "run --suites openloop --transports tcp-nio -- -p connections=0     | connections=0",
                "run --suites roundtrip --transports tcp-nio -- -p clientCpu=99999 | clientCpu=99999 is not among the CPUs",
                "run --suites throughput --transports tcp-nio -- -p sends=some      | sends=some",
                "sweep --suites throughput | select one of openloop",
                "run --suites openloop --transports tcp-nio --sizes 9999999         | 9999999 B",
                "run --precision much                                 | --precision much",
                "run --precision 0%                                   | --precision 0%",
                "run --rounds 5 --time-limit 5m                       | --time-limit cannot be combined with --rounds",
                "run --against self --time-limit soon                 | --time-limit soon",
                "run --precision 3% --rounds 9                        | cannot be combined with --rounds",
                "run --precision 3% --transports tcp-nio              | needs something to compare",
                "run --against none.jar                               | none.jar was not found",
                "run --against self --transports tcp-nio --server 127.0.0.1:4000 | serves one transport",
                "run --against main                                   | not a git working tree",
                "sweep --slo p99                                      | p99=100us",
                "sweep --slo p98=1ms                                  | p99.99",
                "sweep --slo p99=0us                                  | --slo p99=0us",
                "sweep --slo p99=1ms,p99=2ms                          | twice",
                "sweep --from 0                                       | --from 0",
                "sweep --from -5                                      | --from -5",
                "sweep --from 2000M                                   | --from 2000M is out of range",
                "sweep --from fast                                    | --from",
                "sweep --arrivals sometimes                           | constant, poisson, burst:N",
                "sweep --transports tcp-nio --sizes 60000000          | exceeds its max message size",
                "sweep --transports nope                              | nope",
                "sweep --precision 0%                                 | --precision 0%",
                "sweep --rounds 0                                     | --rounds 0",
                "sweep --time 90s                                     | --time 90s",
                "sweep -- -r 5s                                       | --time",
                "sweep -- -p connections=0                            | connections=0",
                "sweep -- -p nope=1                                   | nope",
                "list --nonsense                                      | --nonsense",
                "serve                                                | --transport",
                "serve --transport nope                               | tcp-nio",
                "serve --transport inproc                             | is an in-process transport",
                "serve --transport tcp-nio --for soon                 | --for soon",
                "serve --transport tcp-nio --bind here                | host:port",
                "serve --transport tcp-nio --bind 127.0.0.1:99999     | 65535",
                "serve --transport tcp-nio --bind 192.0.2.1:4000      | 192.0.2.1",
                "check                                                | SPEC",
                "check nope                                           | tcp-nio",
                "check tcp-nio?mtu=1                                  | mtu",
                "check tcp-nio+nope                                   | nope",
                "doctor now                                           | now",
                "lits                                                 | list",
            })
    void shouldRejectWithOneLineError(String arguments, String expectedText) {
        assertRejected(expectedText, arguments.strip().split(" +"));
    }

    @Test
    void shouldRejectMissingPlugin() {
        assertRejected(
                "does not exist", "list", "--plugin", home.resolve("none.jar").toString());
    }

    @Test
    void shouldRejectTruncatedPlugin() throws IOException {
        Path complete = PluginJar.of(home, PluginJar.Plugged.class);
        byte[] bytes = Files.readAllBytes(complete);
        Path truncated = Files.write(home.resolve("half.jar"), Arrays.copyOf(bytes, bytes.length / 2));

        assertRejected("is not a valid jar", "list", "--plugin", truncated.toString());
    }

    @Test
    void shouldRejectPluginWithoutTransport() throws IOException {
        assertRejected(
                "provides no transport",
                "list",
                "--plugin",
                PluginJar.withoutServices(home).toString());
    }

    @Test
    void shouldRejectPluginThatThrows() throws IOException {
        assertRejected(
                "no licence",
                "list",
                "--plugin",
                PluginJar.of(home, PluginJar.Throwing.class).toString());
    }

    /** Agrona is part of the SPI, so a plug-in cannot bring its own version. */
    @Test
    void shouldRejectPluginWithDifferentAgronaVersion() throws IOException {
        Path directory = Files.createDirectory(home.resolve("lib"));
        PluginJar.of(directory, PluginJar.Plugged.class);
        PluginJar.agrona(directory.resolve("agrona-1.0.0.jar"), "1.0.0");

        assertRejected(
                "bundles Agrona 1.0.0, but all plug-ins share Agrona 2.", "list", "--plugin", directory.toString());
    }

    @Test
    void shouldRejectBaselineThatIsNotABenchmarksJar() throws IOException {
        String plugin = PluginJar.of(home, PluginJar.Plugged.class).toString();

        assertRejected("is no benchmarks.jar", "run", "--against", plugin);
    }

    @Test
    void shouldRejectBaselineThatIsNotAJar() throws IOException {
        Path text = Files.writeString(home.resolve("text.jar"), "text");

        assertRejected(
                "is not a valid jar",
                "run",
                "--against",
                text.toString(),
                "--plugin",
                PluginJar.of(home, PluginJar.Plugged.class).toString());
    }

    @Test
    void shouldListValidPlugin() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        int status = execute(
                out,
                "list",
                "--options",
                "--plugin",
                PluginJar.of(home, PluginJar.Plugged.class).toString());

        assertThat(status).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("plugged", "can run here", "cross-process", "threading=auto");
    }

    private void assertRejected(String expectedText, String... arguments) {
        int status = execute(new ByteArrayOutputStream(), arguments);

        assertThat(err.toString(StandardCharsets.UTF_8).strip())
                .contains(expectedText)
                .hasLineCount(1);
        assertThat(status).isEqualTo(2);
    }

    private int execute(ByteArrayOutputStream out, String... arguments) {
        PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        return FizeauCommand.execute(new LaunchSettings(home, new Terminal(stream, false, 120), List.of(arguments)));
    }
}
