package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.cli.TimedHttpServer;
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
    private static final int ROUNDS = 3;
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
                "fastest",
                () -> checkAgainstWrk(500));
    }

    @Override
    int drawnCaseCount() {
        return 8;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        long serviceUs = Math.round(logUniform(random, 500, 5_000));
        switch (number % 4) {
            case 1 -> checkAgainstWrk(serviceUs);
            case 2 -> checkCapacity("spin", serviceUs, logUniform(random, 0.1, 20));
            case 3 -> checkLittlesLaw(40 * serviceUs, random.nextInt(2, 65));
            default -> checkLink(serviceUs, random.nextInt(10, 51));
        }
    }

    private void checkAgainstWrk(long serviceUs) throws Exception {
        try (RunningProcess server = start(new ManagedProcess(TimedHttpServer.command(), "", Duration.ofMinutes(1)))) {
            String url = "http://" + server.address() + "/spin/" + serviceUs;
            assertBetween(medianRatio(url, 1, "roundtrip", "p50"), 0.95, 1.05);
            assertBetween(medianRatio(url, 1, "throughput", "throughput"), 0.95, 1.05);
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
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath());
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                FizeauProcess::withDefaultJit,
                "run",
                EXAMPLES.resolve("nginx.yaml").toString(),
                "--fail-on-regression")) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isEqualTo(ExitStatus.FAILED);
            System.out.print(fizeau.out());
            assertThat(fizeau.out())
                    .containsPattern("gzip .* server .* slower")
                    .containsPattern("gzip ran version \\d+\\.\\d+");
        }
    }

    private void checkCapacity(String action, long serviceUs, double initialLoad) throws Exception {
        double capacity = 1e6 / serviceUs;
        CommandResult result =
                fizeau("sweep %s/%s/%s --from %s", managed(), action, serviceUs, Math.round(initialLoad * capacity));
        assertBetween(result.table().at("/curves/0/maxSustainedPerSecond").asDouble(), 0.8 * capacity, 1.03 * capacity);
        assertThat(result.text()).doesNotContain("Exit status");
        assertThat(result.table().at("/curves/0/limitedBy").asText())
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

    /** Returns the rate per second, or p50 in ns. */
    private static double wrk(String url, int connections, String metric) throws IOException {
        Process process = new ProcessBuilder("wrk", "-t1", "-c" + connections, "-d2s", "--latency", url)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher values =
                Pattern.compile("(?s) 50% +(\\S+).*Requests/sec: +(\\S+)").matcher(output);
        assertThat(values.find() && !output.contains("Non-2xx")).as(output).isTrue();
        return metric.equals("p50") ? NumberParser.durationNs(values.group(1)) : Double.parseDouble(values.group(2));
    }

    private static RunningProcess start(ManagedProcess process) {
        return RunningProcess.start(process, HostPort.loopback(), Thread::new, line -> {}, List.of(), error -> {});
    }
}
