package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fizeau.bench.suite.Suites;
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
import org.junit.jupiter.params.provider.ValueSource;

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
                        + " --url http://ali:bababa@{host}:{port}/spin/1 -H X-Key:sesame --suites roundtrip,openloop,throughput --rates 100 --rounds 1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out())
                    .contains("Throughput, closed loop, GET /spin/1", "0 orderly reconnects", "100 requests/s")
                    .doesNotContain("32 B", "conformance", "CPU/msg", "truncated", "msg/s", "out of order");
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
        try (RunningProcess server = TimedHttpServer.start();
                FizeauProcess fizeau = run(
                        "--url http://%s/sleep/1000 --url http://%<s/fail/10 --suites roundtrip --rounds 4 --fail-on-regression"
                                .formatted(server.address()))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(ExitStatus.FAILED);
            assertThat(fizeau.out() + fizeau.err())
                    .contains("REGRESSED", "requests failed: status 503")
                    .doesNotContain("faster", "TrapLimit");
        }
    }

    @Test
    @Tag("ci")
    void shouldShowTheFirstByteOfAStreamedResponseOnly() throws Exception {
        try (RunningProcess server = TimedHttpServer.start();
                FizeauProcess fizeau = run(
                        "--url http://%s/sleep/50000 --url http://%<s/stream/50000 --suites roundtrip --rounds 1 --no-slices"
                                .formatted(server.address()))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out().replaceAll("\\s+", " "))
                    .containsPattern("stream: [^:]* first byte after")
                    .containsOnlyOnce("first byte");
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
    void shouldFailTheGateIfTheCandidateDropsRequests() throws Exception {
        try (RunningProcess server = TimedHttpServer.start();
                FizeauProcess fizeau = run(
                        "--url http://%s/sleep/2000 --url http://%<s/drop/1000/200 --suites throughput --rounds 4 --fail-on-regression"
                                .formatted(server.address()))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(ExitStatus.FAILED);
            assertThat(fizeau.out() + fizeau.err())
                    .containsPattern("instead\\s+of\\s+answering")
                    .containsPattern("Worse: drop-1000-200 .*unanswered requests .* vs. none")
                    .containsPattern("\\d+ unanswered, 0\\s+orderly");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "hang"})
    @Tag("release")
    void shouldKeepAManagedServerIfARunningOneGoesDown(String fault) throws Exception {
        try (RunningProcess server = TimedHttpServer.start()) {
            Path pids = home.resolve("pids");
            Path file = Files.writeString(home.resolve("servers.yaml"), """
                    variants:
                      up: {url: 'http://{host}:{port}/sleep/1000', command: 'echo $$ >>%s; exec %s'}
                      down: {url: 'http://%s/%s/10', requestTimeout: 2s}
                    """.formatted(
                            pids, TimedHttpServer.command(), server.address(), fault));
            try (FizeauProcess fizeau = run(file + " --rounds 2")) {
                assertThat(fizeau.exitStatus()).isEqualTo(ExitStatus.FAILED);
                assertThat(fizeau.out() + fizeau.err())
                        .containsOnlyOnce("FAILED")
                        .containsPattern("up +\\S+/s .* baseline")
                        .contains("invalid: failed requests");
            }
            assertThat(Files.readAllLines(pids))
                    .as("a server for the preflight, and at least one for each suite and round")
                    .hasSizeGreaterThanOrEqualTo(5)
                    .allMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
        }
    }

    @Test
    @Tag("release")
    void shouldMeasureServersOneAtATimeIfTheyCannotRunTogether() throws Exception {
        Path file = Files.writeString(home.resolve("servers.yaml"), """
                url: http://{host}:{port}/sleep/1000
                command: 'kill -0 "$(cat pid)" && exit 9; echo $$ >pid; exec %s'
                variants: {a: {}, b: {}}
                """.formatted(TimedHttpServer.command()));
        try (FizeauProcess fizeau = run(file + " --suites roundtrip --rounds 1")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out() + fizeau.err()).contains("fail in slices, but not alone");
        }
    }

    @Test
    @Tag("ci")
    void shouldRedactQueryValuesAndTheCommand() throws Exception {
        Path file =
                Files.writeString(home.resolve("server.yaml"), "command: echo sesame; " + TimedHttpServer.command());
        try (FizeauProcess fizeau = run(file
                + " --url http://{host}:{port}/sleep/1?key=alibaba&cassim --url http://{host}:{port}/sleep/1?key=morgiana"
                + " --redact --suites roundtrip --rounds 1 --strict")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out() + fizeau.err()).doesNotContain("sesame", "alibaba", "cassim", "morgiana");
        }
        try (Stream<Path> walk = Files.walk(home)) {
            assertThat(walk.filter(Files::isRegularFile)
                            .filter(each -> !each.getParent().equals(home)))
                    .anyMatch(each -> each.endsWith("report.html"))
                    .allSatisfy(each -> assertThat(each)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("sesame", "alibaba", "cassim", "morgiana"));
        }
    }

    @Test
    @Tag("ci")
    void shouldStoreNoSecretOfAQueryOrACommand() throws Exception {
        Path file = Files.writeString(
                home.resolve("server.yaml"), "command: echo -Dtoken=sesame; " + TimedHttpServer.command());
        try (FizeauProcess fizeau = run(file
                + " --url http://{host}:{port}/sleep/1?n=7&api_key=alibaba"
                + " --url http://{host}:{port}/sleep/1?n=7&api_key=morgiana --suites roundtrip --rounds 1 --strict")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out() + fizeau.err())
                    .doesNotContain("sesame", "alibaba", "morgiana")
                    .contains("n=7", "baseline");
        }
        try (Stream<Path> walk = Files.walk(home.resolve("results"))) {
            assertThat(walk.filter(Files::isRegularFile))
                    .anyMatch(each -> each.endsWith("report.html"))
                    .allSatisfy(each -> assertThat(each)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("sesame", "alibaba", "morgiana"));
        }
    }

    @Test
    @Tag("ci")
    void shouldTryEveryAddressOfAName() throws Exception {
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.2 twin\n127.0.0.1 twin localhost\n");
        try (RunningProcess server = TimedHttpServer.start();
                FizeauProcess fizeau = FizeauProcess.start(
                        home,
                        command -> {
                            ProcessBuilder process = new ProcessBuilder(command);
                            process.environment().put("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
                            return process;
                        },
                        ("run --url http://twin:" + server.address().port() + "/sleep/1 --suites throughput --rounds 1"
                                        + SHORT_FORKS)
                                .split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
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
        int count = 10;
        assertThat(arrivalsNs).hasSizeGreaterThan(30 + count);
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

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8080/a, http://127.0.0.1:8081/a, 8080, 8081",
        "http://127.0.0.1/v1/items, http://127.0.0.1/v2/items, v1, v2",
        "http://127.0.0.1/items, http://127.0.0.1/items?cache=on, items, cache-on",
        "http://127.0.0.1/a, http://127.0.0.1/a, a-1, a-2"
    })
    void shouldNameRowsByTheDifferenceOfTheirUrls(String url, String otherUrl, String name, String otherName) {
        assertThat(plan("--url " + url + " --url " + otherUrl).plan())
                .contains("Variant " + name + " (baseline)", "Variant " + otherName + ':');
    }

    @ParameterizedTest
    @CsvSource({
        "-d 16, blocks of 4.00 s",
        "-d1m, blocks of 15.0 s",
        "-d1s, blocks of 1.00 s",
        "-d8s --rates 100, blocks of 5.00 s",
        "-c2k, connections=2000",
        "-HAccept:a, with Accept"
    })
    void shouldTakeTheOptionsOfWrk(String options, String expected) {
        assertThat(plan("--url http://127.0.0.1:1/ --rounds 4 " + options).plan())
                .contains(expected);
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
                "--ca-file ca.pem | without an https or grpcs URL",
                "--streams 2 | requires --http2",
                "--connections 2 --suites roundtrip | one request in flight",
                "--rates 1k -- -p connections=2 | takes --connections",
                "--header Key | NAME: VALUE",
                "--header content-length:1 | follows from --body",
                "--expect-status ok | such as 200",
                "--transports tcp-nio | with the transport tcp-nio",
                "--hosts a,b | on the client's host",
                "--header A:b --pcap | would store their values",
                "-- -prof gc | only Fizeau's client",
                "--flamegraph | only Fizeau's client",
                "--url ftp://a | must have the form"
            })
    void shouldRejectWhatWouldHaveNoEffect(String options, String error) {
        assertThat(plan("--url http://127.0.0.1:1/ " + options).error()).contains(error);
    }

    private DryRun plan(String options) {
        return DryRun.of(home, ("run " + options).split(" "));
    }

    private FizeauProcess run(String options) throws IOException {
        return FizeauProcess.start(home, ("run " + options + SHORT_FORKS).split(" "));
    }
}
