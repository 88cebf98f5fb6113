package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures HTTP servers through the command line. */
class HttpRunIT {
    private static final String SHORT_FORKS = " -- -wi 1 -w 100ms -i 1 -r 200ms";

    @TempDir
    Path home;

    @BeforeEach
    void linkBundledPlugins() throws IOException {
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath());
    }

    @Test
    @Tag("ci")
    void shouldSendSecretsButNotStoreThem() throws Exception {
        Path experiment = Files.writeString(
                home.resolve("server.yaml"),
                "command: \"" + TimedHttpServer.command()
                        + " 'X-Key: ses''ame' 'Authorization: Basic YWxpO''mJhYmFiYQ=='\"");
        try (FizeauProcess fizeau = run(
                experiment
                        + " --url http://ali:bababa@{host}:{port}/spin/1 --header X-Key:sesame --suites roundtrip,openloop,throughput --rates 100 --rounds 1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out())
                    .contains("Throughput, GET /spin/1", "0 reconnects")
                    .doesNotContain("32 B", "conformance", "CPU/msg", "truncated");
        }
        try (Stream<Path> walk = Files.walk(home)) {
            List<Path> files = walk.filter(Files::isRegularFile).toList();
            assertThat(files)
                    .anyMatch(file -> file.endsWith("report.html"))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("sesame", "bababa", "YWxpOmJhYmFiYQ"));
            String stored = files.stream()
                    .filter(file -> file.endsWith("experiment.yaml"))
                    .findFirst()
                    .orElseThrow()
                    .toString();
            assertThat(plan(stored).error()).contains("--header 'Authorization: VALUE' --header 'X-Key: VALUE'");
            assertThat(plan(stored + " --header X-Key:a").error())
                    .contains("Authorization")
                    .doesNotContain("X-Key");
            assertThat(plan(stored + " --header X-Key:a --header Authorization:b")
                            .plan())
                    .contains("3 rows");
        }
    }

    @Test
    @Tag("ci")
    void shouldFailTheGateIfAFasterCandidateFailsOneRequestInTen() throws Exception {
        try (RunningProcess server = start();
                FizeauProcess fizeau = run(
                        "--url http://%s/sleep/1000 --url http://%<s/fail/10 --suites roundtrip --rounds 4 --fail-on-regression"
                                .formatted(server.address()))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(ExitStatus.FAILED);
            assertThat(fizeau.out() + fizeau.err())
                    .contains("REGRESSED", "requests failed: status 503", "wait=select")
                    .doesNotContain("faster", "-XX:Tier4");
        }
    }

    @Test
    void shouldGiveOneErrorIfNoRequestSucceeds() {
        assertThat(DryRun.execute(
                                home,
                                List.of(
                                        "run",
                                        "--url",
                                        "http://{host}:{port}/fail/1",
                                        "--command",
                                        TimedHttpServer.command()))
                        .error())
                .contains("/fail/1 failed: status 503");
    }

    @Test
    @Tag("ci")
    void shouldInvalidateAServerThatDropsRequests() throws Exception {
        try (RunningProcess server = start();
                FizeauProcess fizeau =
                        run("--url http://" + server.address() + "/drop/3 --suites throughput --rounds 1 --strict")) {
            assertThat(fizeau.exitStatus()).isNotZero();
            assertThat(fizeau.out()).contains("instead of answering");
        }
    }

    /** The slow responses cause back pressure, after which the client probes the unloaded latency. */
    @Test
    @Tag("ci")
    void shouldProbeWithinTheOfferedRate() throws Exception {
        List<Long> arrivalsNs = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            arrivalsNs.add(System.nanoTime());
            if (arrivalsNs.size() % 10 == 0) {
                LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try (FizeauProcess fizeau = run("--url http://127.0.0.1:"
                + server.getAddress().getPort() + " --suites openloop --rates 100 --connections 1 --rounds 1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        } finally {
            server.stop(0);
        }
        // The iterations have only 30 requests, so these are probes.
        int count = 40;
        assertThat(arrivalsNs).hasSizeGreaterThan(2 * count);
        int last = arrivalsNs.size() - 1;
        assertThat(count * 1e9 / (arrivalsNs.get(last) - arrivalsNs.get(last - count)))
                .isLessThan(110);
    }

    @Test
    void shouldLetAVariantReplaceASharedKey() throws IOException {
        Path file = Files.writeString(home.resolve("servers.yaml"), """
            url: http://127.0.0.1:1/a
            header: ['Accept: one', 'Other: two']
            connections: 4
            variants:
              a:
              b: {header: 'Accept: three', connections: 8}
            """);

        assertThat(plan(file.toString()).plan())
                .contains("headers Accept Other, connections 4", "headers Other Accept:2, connections 8")
                .doesNotContain("A/A", "three");
        assertThat(plan(file + " --header Key:four").plan()).contains("headers Accept Other Key,");
    }

    @Test
    void shouldNotCompareARunningServerWithAManagedOne() throws IOException {
        Path file = Files.writeString(home.resolve("servers.yaml"), """
                variants:
                  a: {url: 'http://127.0.0.1:1/'}
                  b: {url: 'http://{host}:{port}/', command: 'server {port}'}
                """);
        assertThat(plan(file.toString()).error()).contains("give a command to all");
    }

    @Test
    void shouldTimeSliceTheTailOfTwoCommands() {
        assertThat(plan("../docs/examples/nginx.yaml --metric p99").plan()).contains("Method: time-sliced");
    }

    @Test
    void shouldPlanOnlyTheSuitesThatSupportAFixedRequest() {
        assertThat(Suites.labels(any -> true).stream()
                        .filter(suite -> plan("--url http://127.0.0.1:1 --suites " + suite)
                                        .status()
                                == ExitStatus.OK))
                .containsExactlyInAnyOrder("roundtrip", "openloop", "throughput");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--sizes 64 | use --body",
                "--impair delay=1ms | add --command",
                "--command server | must have {port}",
                "--ca-file ca.pem | without an https URL",
                "--streams 2 | requires --http2",
                "--connections 2 --suites roundtrip | one request in flight",
                "--rates 1k -- -p connections=2 | takes --connections",
                "--header Key | NAME: VALUE",
                "--header content-length:1 | follows from --body",
                "--expect-status ok | such as 200",
                "--transports tcp-nio | with the transport tcp-nio",
                "--hosts a,b | on the client's host",
                "--header A:b --pcap | would store their values",
                "--flamegraph | only Fizeau's client",
                "--url ftp://a | must have the form"
            })
    void shouldRejectWhatWouldHaveNoEffect(String options, String error) {
        assertThat(plan("--url http://127.0.0.1:1/ " + options).error()).contains(error);
    }

    private static RunningProcess start() {
        return RunningProcess.start(
                new ManagedProcess(TimedHttpServer.command(), "", Duration.ofMinutes(1)),
                HostPort.loopback(),
                Thread::new,
                line -> {},
                List.of(),
                error -> {});
    }

    private DryRun plan(String options) {
        return DryRun.of(home, ("run " + options).split(" "));
    }

    private FizeauProcess run(String options) throws IOException {
        return FizeauProcess.start(home, ("run " + options + SHORT_FORKS).split(" "));
    }
}
