package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.cli.TimedHttpServer;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.stats.Summary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Checks the measurement of HTTP servers against {@code wrk}, and against servers with a known service time. */
@Tag("http")
class HttpServerIT extends DifferentialCases {
    private static final int ROUNDS = 5;
    private static final int CONNECTIONS = 10;
    private static final Path EXAMPLES = Path.of("../docs/examples").toAbsolutePath();

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "static-1",
                () -> checkStaticFile(1),
                "static-32",
                () -> checkStaticFile(32),
                "load-shedding",
                () -> checkCapacity("shed", 2_000, 8),
                "example",
                this::checkExample,
                "background-work",
                this::checkBackgroundWork,
                "mild-limit",
                () -> checkTokenBucket(1_000, 0.86),
                "timer",
                () -> checkTimer(1_000, 6, 100),
                "fastest",
                () -> checkAgainstWrk(500));
    }

    @Override
    int drawnCaseCount() {
        return 10;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        long serviceUs = Math.round(logUniform(random, 500, 5_000));
        switch (number % 10) {
            case 1 -> checkAgainstWrk(serviceUs);
            case 2 -> checkCapacity("spin", serviceUs, logUniform(random, 0.1, 20));
            case 3 -> checkLittlesLaw(40 * serviceUs, random.nextInt(2, 65));
            case 4 -> checkLink(serviceUs, random.nextInt(10, 51));
            case 5 -> checkLock(random.nextInt(1_000, 3_001));
            case 6 -> checkHeldResponses(4 * serviceUs, random.nextInt(30, 101), logUniform(random, 3, 10));
            case 7 ->
                checkGateFails(
                        "/sleep/" + 4 * serviceUs,
                        "/drop/" + 4 * serviceUs + '/' + random.nextInt(10, 19),
                        "unanswered");
            case 8 -> checkTokenBucket(serviceUs, random.nextDouble(0.4, 0.86));
            case 9 -> checkRunningServers("/work/" + serviceUs, "/defer/" + serviceUs);
            default -> checkManagedAgainstWrk("/work/" + serviceUs, "throughput", 0.1);
        }
    }

    private void checkAgainstWrk(long serviceUs) throws Exception {
        try (RunningProcess server = TimedHttpServer.start()) {
            String url = "http://" + server.address() + "/spin/" + serviceUs;
            assertBetween(medianRatio(url, 1, "roundtrip", "p50"), 0.95, 1.05);
            assertBetween(medianRatio(url, 1, "throughput", "throughput"), 0.95, 1.05);
        }
    }

    private void checkLock(int workUs) throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "a lock costs nothing on one CPU");
        checkGateFails("/work/" + workUs, "/spin/" + workUs, "throughput");
    }

    /** A token bucket refills while its server is stopped. */
    private void checkTokenBucket(long workUs, double fraction) throws Exception {
        String path = "/work/" + workUs;
        long ratePerSecond = Math.round(fraction
                * fizeau("run %s%s --suites throughput", managed(), path).value("throughput"));
        Matcher rate = Pattern.compile("throughput (\\S+)/s vs")
                .matcher(checkGateFails(path, "/limit/" + workUs + '/' + ratePerSecond, "throughput"));
        assertThat(rate.find()).isTrue();
        assertBetween(Arrivals.parseRate(rate.group(1)) / ratePerSecond, 0.9, 1.15);
    }

    /** A timer goes on while its server is stopped. The ratio of the rates is known from the share of the time that it takes. */
    private void checkTimer(long workUs, int pauseMs, int periodMs) throws Exception {
        CommandResult result = fizeau(
                "run %s/spin/%s --url http://{host}:{port}/sweep/%s/%s/%s --suites throughput --rounds 4",
                managed(), workUs, workUs, pauseMs, periodMs);
        System.out.print(result.text());
        Matcher change = Pattern.compile("(\\S+)% slower").matcher(result.text());
        double expected = 100.0 * pauseMs / (periodMs - pauseMs);
        assertThat(change.find()).isTrue();
        assertBetween(Double.parseDouble(change.group(1)), expected - 3, expected + 3);
    }

    private void checkRunningServers(String baselinePath, String candidatePath) throws Exception {
        try (RunningProcess baseline = TimedHttpServer.start();
                RunningProcess candidate = TimedHttpServer.start()) {
            runFailingGate("--suites throughput --url http://%s%s --url http://%s%s"
                    .formatted(baseline.address(), baselinePath, candidate.address(), candidatePath));
        }
    }

    private void checkHeldResponses(long sleepUs, int perMille, double factor) throws Exception {
        String held;
        try (RunningProcess server = TimedHttpServer.start()) {
            String origin = "http://" + server.address();
            held = "/hold/%s/%s/%s"
                    .formatted(
                            sleepUs,
                            perMille,
                            Math.round(factor * wrk(origin + "/sleep/" + sleepUs, CONNECTIONS, "p99") / 1e3));
            assertBetween(medianRatio(origin + held, CONNECTIONS, "throughput", "p99"), 0.8, 1.2);
        }
        checkManagedAgainstWrk(held, "p99", 0.2);
        checkGateFails("/sleep/" + sleepUs, held, "p99");
    }

    private void checkManagedAgainstWrk(String path, String metric, double tolerance) throws Exception {
        double value = fizeau("run %s%s --suites throughput", managed(), path).value(metric);
        try (RunningProcess server = TimedHttpServer.start()) {
            wrk("http://" + server.address() + path, CONNECTIONS, metric); // warms up
            // From four cores on, Fizeau's client keeps one.
            int cores = CpuTopology.ofThisHost().coreCount(CpuAffinity.allowed());
            double share = cores >= 4 && metric.equals("throughput") ? 1 - 1.0 / cores : 1;
            assertBetween(
                    value / wrk("http://" + server.address() + path, CONNECTIONS, metric),
                    share - tolerance,
                    1 + tolerance);
        }
    }

    /** The candidate's busy threads must slow down only the candidate. */
    private void checkBackgroundWork() throws Exception {
        double alone = fizeau("run %s/work/2000 --suites throughput", managed()).value("throughput");
        Matcher rate = Pattern.compile("\n +work +(\\S+)/s ")
                .matcher(checkGateFails("/work/2000", "/busy/2000", "process CPU"));
        assertThat(rate.find()).isTrue();
        assertBetween(Arrivals.parseRate(rate.group(1)) / alone, 0.9, 1.1);
    }

    /** Compares two managed servers with default settings, and returns the output. */
    private String checkGateFails(String baselinePath, String candidatePath, String metricLabel) throws Exception {
        String output = runFailingGate(managed() + baselinePath + " --url http://{host}:{port}" + candidatePath);
        assertThat(output).containsPattern("Worse: .*\\): " + metricLabel);
        return output;
    }

    private String runFailingGate(String arguments) throws Exception {
        Path directory = Files.createTempDirectory(home, "gate");
        Files.createSymbolicLink(
                directory.resolve("transports"), Path.of("../transports").toAbsolutePath());
        try (FizeauProcess fizeau = FizeauProcess.start(
                directory, FizeauProcess::withDefaultJit, ("run " + arguments + " --fail-on-regression").split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(ExitStatus.FAILED);
            System.out.print(fizeau.out());
            return fizeau.out() + fizeau.err();
        }
    }

    private void checkStaticFile(int connections) throws Exception {
        try (RunningProcess server = start(new ManagedProcess(
                "nginx -e stderr -p \"$PWD\" -c {config}",
                EXAMPLES.resolve("nginx/plain.conf").toString(),
                EXAMPLES.toString(),
                "",
                Duration.ofMinutes(1)))) {
            assertBetween(
                    medianRatio(
                            "http://" + server.address() + "/examples/nginx.yaml",
                            connections,
                            "throughput",
                            "throughput"),
                    0.8,
                    Double.POSITIVE_INFINITY);
        }
    }

    private void checkExample() throws Exception {
        assertThat(runFailingGate(EXAMPLES.resolve("nginx.yaml").toString()))
                .containsPattern("gzip .* server .* slower")
                .containsPattern("gzip ran version \\d+\\.\\d+");
    }

    private void checkCapacity(String action, long serviceUs, double initialLoad) throws Exception {
        double capacity = 1e6 / serviceUs;
        CommandResult result =
                fizeau("sweep %s/%s/%s --from %s", managed(), action, serviceUs, Math.round(initialLoad * capacity));
        assertBetween(result.table().at("/curves/0/maxSustainedPerSecond").asDouble(), 0.8 * capacity, 1.03 * capacity);
        assertThat(result.text()).doesNotContain("Exit status");
        assertThat(result.table().at("/curves/0/limitedBy").asString())
                .as(result.text())
                .isEqualTo(Bottleneck.SERVER.label());
    }

    private void checkLittlesLaw(long sleepUs, int connections) throws Exception {
        CommandResult result =
                fizeau("run %s/sleep/%s --suites throughput --connections %s", managed(), sleepUs, connections);
        assertBetween(result.value("throughput") * sleepUs / 1e6, 0.95 * connections, 1.01 * connections);
        assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.CONNECTIONS);
    }

    private void checkLink(long serviceUs, int delayMs) throws Exception {
        CommandResult result =
                fizeau("run %s/spin/%s --suites roundtrip --impair delay=%sms", managed(), serviceUs, delayMs);
        double expectedUs = 2_000.0 * delayMs + serviceUs;
        assertBetween(result.value("p50") / 1e3, expectedUs, 1.05 * expectedUs);
        assertThat(result.diagnosis().bottleneck()).isEqualTo(Bottleneck.LINK_DELAY);
    }

    /** Returns the arguments for a managed server, up to the path of its URL. */
    private String managed() throws IOException {
        return Files.writeString(home.resolve("server.yaml"), "command: " + TimedHttpServer.command())
                + " --url http://{host}:{port}";
    }

    /** Alternates both tools, and returns the median of Fizeau's value over that of wrk. */
    private double medianRatio(String url, int connections, String suite, String metric) throws Exception {
        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            CommandResult result = fizeau("run --url %s --connections %s --suites %s", url, connections, suite);
            double reference = wrk(url, connections, metric);
            System.out.printf(
                    Locale.ROOT,
                    "  %s: %.0f, wrk %.0f; %s%n",
                    metric,
                    result.value(metric),
                    reference,
                    result.diagnosis().text());
            ratios[round] = result.value(metric) / reference;
        }
        return Summary.of(ratios).median();
    }

    /** Returns the rate per second, or p50 or p99 in ns. */
    private static double wrk(String url, int connections, String metric) throws IOException {
        Process process = new ProcessBuilder("wrk", "-t1", "-c" + connections, "-d2s", "--latency", url)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher values = Pattern.compile(
                        "(?s) " + (metric.equals("p99") ? 99 : 50) + "% +(\\S+).*Requests/sec: +(\\S+)")
                .matcher(output);
        assertThat(values.find() && !output.contains("Non-2xx")).as(output).isTrue();
        return metric.startsWith("p") ? NumberParser.durationNs(values.group(1)) : Double.parseDouble(values.group(2));
    }

    private static RunningProcess start(ManagedProcess process) {
        return RunningProcess.start(process, HostPort.loopback(), Thread::new, line -> {}, List.of(), error -> {});
    }
}
