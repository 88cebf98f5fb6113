package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.validation.peer.Peer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Compares a worker pool with Erlang C and with plain grpc-java, a surge with its fluid model, and {@code grpc://} with its server's count. */
@Tag("service")
class ServiceIT extends DifferentialCases {
    private static final double MAX_OWN_WORK_SECONDS = 100e-6;
    private static final String POOL =
            "--suites openloop --transports %s --workers %s --service sleep:exponential:%sus";

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "erlang", () -> checkWait("tcp-nio", 4, 5_000, 600),
                "pool-capacity", () -> checkCapacity("tcp-nio", 4, 5_000),
                "surge", () -> checkSurge("tcp-nio", 1_000, 500, 2_000, 1_000));
    }

    @Override
    int drawnCaseCount() {
        return 6;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        String transport = oneOf(random, "tcp-nio", "netty?wait=select", "aeron-udp", "http2");
        int workers = random.nextInt(2, 7);
        int sleepUs = random.nextInt(4_000, 7_000);
        int rate = (int) (random.nextDouble(0.6, 0.75) * workers * 1e6 / sleepUs);
        switch (number % 6) {
            case 1 -> checkWait(transport, workers, sleepUs, rate);
            case 2 -> checkCapacity(transport, workers, sleepUs);
            case 3 -> {
                int capacity = random.nextInt(200, 500);
                checkSurge(
                        transport,
                        capacity,
                        (int) (capacity * random.nextDouble(0.2, 0.5)),
                        (int) (capacity * random.nextDouble(1.8, 2.5)),
                        random.nextInt(500, 1_200));
            }
            case 4 -> checkAgainstPlainGrpc(workers, sleepUs);
            case 5 -> checkGrpcUrl(sleepUs);
            default -> {
                try (NamespaceHosts hosts = NamespaceHosts.start(2, "")) {
                    assertErlangC(
                            CommandResult.of(
                                    hosts,
                                    "run --rounds 1 --hosts box1,box2 " + poisson("tcp-nio", workers, sleepUs, rate)),
                            workers,
                            rate);
                }
            }
        }
    }

    private static String poisson(String transport, int workers, int sleepUs, int rate) {
        return (POOL + " --arrivals poisson --rates %s -- -r 45s").formatted(transport, workers, sleepUs, rate);
    }

    private void checkWait(String transport, int workers, int sleepUs, int rate) throws Exception {
        assertErlangC(fizeau("run %s", poisson(transport, workers, sleepUs, rate)), workers, rate);
    }

    /** The mean wait of 45 s has a standard error of about 10%. Four wake-ups and a round trip add to it. */
    private static void assertErlangC(CommandResult result, int workers, int rate) throws IOException {
        double sleepMs = result.value("server:handlerWait") / 1e6;
        double load = rate * sleepMs / 1e3;
        double blocking = 1;
        for (int i = 1; i <= workers; i++) {
            blocking = load * blocking / (i + load * blocking); // Erlang B
        }
        double waitMs = blocking / (1 - load / workers * (1 - blocking)) * sleepMs / (workers - load);

        assertBetween(result.secondary("response") / 1e6 - sleepMs, 0.75 * waitMs, 1.25 * waitMs + 0.4);
    }

    private void checkCapacity(String transport, int workers, int sleepUs) throws Exception {
        CommandResult result =
                fizeau("sweep --rates 100 --duration 8s --precision 5%% " + POOL, transport, workers, sleepUs);
        double capacity = workers * 1e6 / sleepUs;

        assertBetween(maxRate(result), 0.85 * capacity, 1.05 * capacity);
        assertThat(result.table().at("/decisions/0/candidates/0/limitedBy").asString())
                .isEqualTo(Bottleneck.WORKER_POOL.label());
    }

    private static double maxRate(CommandResult sweep) {
        return sweep.table().at("/curves/0/brackets/0/sustainedPerSecond").asDouble();
    }

    /** The transport's own work adds to the service time, which both times magnify. */
    private void checkSurge(String transport, int capacity, int base, int surge, int surgeMs) throws Exception {
        CommandResult result = fizeau(
                "run --suites openloop --transports %s --service constant:%sns --rates %s/9s;%s/%sms",
                transport, 1_000_000_000 / capacity, base, surge, surgeMs);
        double lowest = 1 / (1.0 / capacity + MAX_OWN_WORK_SECONDS);
        double backlog = (surge - capacity) * surgeMs / 1e3;
        double maxBacklog = (surge - lowest) * surgeMs / 1e3;

        assertBetween(result.value("step.2:max") / 1e9, 0.97 * backlog / capacity, 1.05 * maxBacklog / lowest);
        assertBetween(
                result.value("step.2:drain") / 1e9,
                0.95 * backlog / (capacity - base),
                1.05 * maxBacklog / (lowest - base));
    }

    private void checkAgainstPlainGrpc(int workers, int sleepUs) throws Exception {
        int rate = (int) (0.5 * workers * 1e6 / sleepUs);
        String[] plain;
        try (RunningProcess server = plainGrpcServer(workers, sleepUs)) {
            plain = plainGrpcClient("call", server, rate).split(" ", -1);
        }
        CommandResult result = fizeau(
                "sweep --transports grpc?rpc=unary&wait=select --workers %s --service sleep:%sus --rates %s --duration 12s --precision 5%%",
                workers, sleepUs, rate);

        assertBetween(
                result.table().at("/decisions/0/candidates/0/p50Ns/value").asDouble() / Double.parseDouble(plain[1]),
                0.9,
                1.1);
        assertBetween(maxRate(result) / Double.parseDouble(plain[3]), 0.9, 1.1);
    }

    /** The server also counts the calls of the warm-up, so two runs differ by the calls of their measurements. */
    private void checkGrpcUrl(int sleepUs) throws Exception {
        Path body = Files.write(home.resolve("request.bin"), new byte[] {8, 42});
        try (RunningProcess server = plainGrpcServer(8, sleepUs)) {
            String run = "run --url grpc://" + server.address() + "/pkg.Orders/%s --body " + body + " %s";
            // The plain client also warms the server up, whose cold calls take milliseconds.
            double plainUs =
                    Double.parseDouble(plainGrpcClient("call", server, 100).split(" ", -1)[1]) / 1e3;
            assertBetween(fizeau(run, "Get", "--suites roundtrip").value("p50") / 1e3, sleepUs, 1.1 * plainUs);

            long before = callCount(server);
            CommandResult brief = fizeau(run, "Get", "--rates 200 -- -w 1s -r 2s");
            long between = callCount(server);
            CommandResult longer = fizeau(run, "Get", "--rates 200 -- -w 1s -r 6s");
            double added = longer.secondary("messages:accepted") - brief.secondary("messages:accepted");
            assertBetween((callCount(server) - 2 * between + before) / added, 0.98, 1.02);

            assertThatThrownBy(() -> fizeau(run, "Missing", "--suites roundtrip"))
                    .hasMessageContaining("failed: grpc-status 12 (UNIMPLEMENTED)");
        }
    }

    private long callCount(RunningProcess server) throws IOException {
        return Long.parseLong(plainGrpcClient("count", server, 0).replace("calls ", ""));
    }

    private RunningProcess plainGrpcServer(int workers, int sleepUs) throws IOException {
        return RunningProcess.start(
                new ManagedProcess(
                        plainGrpc() + " serve {host} {port} " + workers + ' ' + sleepUs, "", Duration.ofMinutes(1)),
                HostPort.loopback(),
                Thread::new,
                line -> {},
                List.of(),
                error -> {});
    }

    private String plainGrpcClient(String command, RunningProcess server, int rate) throws IOException {
        Process client = new ProcessBuilder(
                        "sh",
                        "-c",
                        String.join(
                                " ",
                                plainGrpc(),
                                command,
                                server.address().toString().replace(':', ' '),
                                "" + rate))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    private String plainGrpc() throws IOException {
        return "env -u JAVA_TOOL_OPTIONS " + Path.of(System.getProperty("java.home"), "bin", "java") + " -cp "
                + Peer.compile(home, "UnaryGrpc", PeersIT.netty()) + " peers.UnaryGrpc";
    }
}
