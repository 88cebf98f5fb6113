package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.coordinator.cli.TimedHttpServer;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.Metrics;
import io.fizeau.validation.fault.FaultPlugin;
import io.fizeau.validation.fault.FullGcAgent;
import io.fizeau.validation.fault.PauseFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.HdrHistogram.HistogramLogProcessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Plants rare pauses in a server, and compares the p99 of a run of default length with the queue that they imply. A value that
 * misses it is refused if it is marked as uncertain. Every fifth case has no pauses, but a busy process beside it.
 * Every eighth has an HTTP server.
 */
@Tag("tails")
class TailsIT extends DifferentialCases {
    private static final double TOLERANCE = 0.3;
    private static final double NS_PER_MS = 1e6;

    private final Map<String, Double> capacities = new HashMap<>();

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of();
    }

    @Override
    int drawnCaseCount() {
        return 16;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        if (number % 8 == 0) {
            checkHttpServer(random, number % 16 == 0);
            return;
        }
        String transport = oneOf(random, "tcp-nio", "tcp-blocking", "netty", "aeron-udp", "aeron-ipc");
        long rate = Math.round(Math.min(logUniform(random, 200, 10_000), minCapacity(transport) / 10));
        String command = "run --suites openloop --rates " + rate + " --transports " + transport;
        Path directory = Files.createTempDirectory(
                Files.createDirectories(Path.of("target", "tails").toAbsolutePath()), number + "-");
        String title = "case " + number + ": " + transport + " at " + rate + "/s";
        if (number % 5 == 0) {
            checkBesideBusyProcess(title, directory, command);
        } else {
            checkPauses(title, directory, command, random, number % 2 == 1);
        }
    }

    /** An open loop sustains at least the rate of a closed one. */
    private double minCapacity(String transport) throws Exception {
        if (!capacities.containsKey(transport)) {
            CommandResult closed = fizeau("run --suites roundtrip --transports %s -- -w 2s -r 1s", transport);
            capacities.put(transport, 1e9 / closed.secondary("service"));
        }
        return Objects.requireNonNull(capacities.get(transport));
    }

    private static void checkPauses(String title, Path directory, String command, SplittableRandom random, boolean isGc)
            throws Exception {
        long periodMs = Math.round(logUniform(random, 1_000, 8_000));
        long pauseMs = Math.round(logUniform(random, Math.max(100, 0.05 * periodMs), 0.1 * periodMs));
        Path log = directory.resolve("pauses.txt");
        CommandResult result;
        try (FaultPlugin plugin = new FaultPlugin()) {
            String pauses = isGc
                    ? " --jvm-args=" + FullGcAgent.jvmOption(pauseMs, periodMs, log)
                    : "+fault?receiver=true&action=sleep&us=%s&periodUs=%s&log=%s --plugin %s"
                            .formatted(1_000 * pauseMs, 1_000 * periodMs, log, plugin.directory());
            result = CommandResult.withTck(directory, command + pauses);
        }
        long[] pausesNs = PauseFile.read(log);
        double expectedNs = impliedP99Ns(pausesNs, periodMs);
        print(
                "%s, %s of %s (drawn: %s ms) every %s ms, reference %s"
                        .formatted(
                                title,
                                isGc ? "GC" : "sleep",
                                NumberFormats.duration(
                                        LongStream.of(pausesNs).average().orElseThrow()),
                                pauseMs,
                                periodMs,
                                NumberFormats.duration(expectedNs)),
                result);

        double valueNs = checkedP99Ns(result, directory);
        // If the windows have missed the pauses, the value has another cause.
        if (valueNs > TOLERANCE * expectedNs) {
            assertThat(result.diagnosis().bottleneck()).isEqualTo(isGc ? Bottleneck.GC_PAUSES : Bottleneck.UNKNOWN);
            assertThat(result.diagnosis().evidence()).containsPattern(isGc ? "GC pauses? in the server" : "^p99: ");
            assertThat(result.text()).doesNotContain("The host stalled", "host stalls");
            assertThat(result.finding("GENERATOR_LAG")).isEmpty();
            assertThat(result.finding("BUFFER_CAPPED")).isEmpty();
        }
        checkAgainst(expectedNs, valueNs, result);
    }

    private static void checkAgainst(double expectedNs, double valueNs, CommandResult result) {
        if (Math.abs(valueNs / expectedNs - 1) > TOLERANCE) {
            assertThat(RowMetrics.value(result.row(), Metrics.P99).isUncertain())
                    .as("a value that misses the reference is uncertain")
                    .isTrue();
            CommandResult.refuse("uncertain");
        }
    }

    private void checkHttpServer(SplittableRandom random, boolean isManaged) throws Exception {
        long periodMs = Math.round(logUniform(random, 1_000, 8_000));
        long pauseMs = Math.round(logUniform(random, Math.max(100, 0.05 * periodMs), 0.1 * periodMs));
        String load =
                "/pause/%s/%s --rates %s".formatted(pauseMs, periodMs, Math.round(logUniform(random, 100, 1_000)));
        Path directory = Files.createTempDirectory(home, "http");
        CommandResult result;
        if (isManaged) {
            Path file = Files.writeString(directory.resolve("server.yaml"), "command: " + TimedHttpServer.command());
            result = CommandResult.of(directory, "run " + file + " --url http://{host}:{port}" + load);
        } else {
            try (RunningProcess server = TimedHttpServer.start()) {
                result = CommandResult.of(directory, "run --url http://" + server.address() + load);
            }
        }
        double expectedNs = impliedP99Ns(new long[] {TimeUnit.MILLISECONDS.toNanos(pauseMs)}, periodMs);
        print("HTTP " + load + ", reference " + NumberFormats.duration(expectedNs), result);
        assertThat(result.diagnosis().bottleneck()).isIn(Bottleneck.UNKNOWN, Bottleneck.SERVER);
        checkAgainst(expectedNs, checkedP99Ns(result, directory), result);
    }

    private static void checkBesideBusyProcess(String title, Path directory, String command) throws Exception {
        // The loop also ends if this JVM is killed.
        Process busy = new ProcessBuilder("sh", "-c", "while kill -0 $PPID; do :; done").start();
        CommandResult result;
        try {
            result = CommandResult.of(directory, command);
        } finally {
            busy.destroyForcibly();
        }
        print(title + ", no pauses, a busy process", result);
        checkedP99Ns(result, directory);
        assertThat(result.diagnosis().bottleneck()).isNotIn(Bottleneck.GC_PAUSES, Bottleneck.SAFEPOINTS);
    }

    private static void print(String title, CommandResult result) {
        System.out.println("  " + title + ": p99 "
                + RowMetrics.value(result.row(), Metrics.P99).text() + "; "
                + result.diagnosis().text() + "; " + result.folder());
    }

    /** Returns the wait that 1% of uniform arrivals exceed, if each waits for the rest of its pause. Each pause stands for one period. */
    static double impliedP99Ns(long[] pausesNs, long periodMs) {
        double tailNs = 0.01 * pausesNs.length * periodMs * NS_PER_MS;
        double lowNs = 0;
        double highNs = (double) LongStream.of(pausesNs).max().orElseThrow();
        while (highNs - lowNs > 1) {
            double waitNs = (lowNs + highNs) / 2;
            if (LongStream.of(pausesNs)
                            .mapToDouble(pauseNs -> Math.max(0, pauseNs - waitNs))
                            .sum()
                    > tailNs) {
                lowNs = waitNs;
            } else {
                highNs = waitNs;
            }
        }
        return lowNs;
    }

    /** Returns the printed p99 of a valid row, which must equal that of HdrHistogram's log processor to its three digits. */
    private static double checkedP99Ns(CommandResult result, Path directory) throws IOException {
        List<String> intervals = new ArrayList<>();
        try (DirectoryStream<Path> logs =
                Files.newDirectoryStream(result.folder().resolve("histograms"), "*-response.hlog")) {
            for (Path log : logs) {
                intervals.addAll(Files.readAllLines(log));
            }
        }
        Path input = Files.write(directory.resolve("response.hlog"), intervals);
        Path output = directory.resolve("response.csv");
        // Without -tag, it reads the untagged intervals.
        Runnable processor = new HistogramLogProcessor(
                new String[] {"-csv", "-outputValueUnitRatio", "1", "-i", input.toString(), "-o", output.toString()});
        processor.run();
        List<List<String>> table = Files.readAllLines(output).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        String total = table.get(table.size() - 1).get(table.get(0).indexOf("\"Total_99%\""));
        assertThat(result.text()).doesNotContain("invalid");
        double valueNs = result.value("p99");
        assertThat(valueNs).as("HistogramLogProcessor").isCloseTo(Double.parseDouble(total), withinPercentage(0.1));
        return valueNs;
    }
}
