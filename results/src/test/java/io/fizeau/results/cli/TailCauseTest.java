package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.InterventionOutcome;
import io.fizeau.results.run.TimelineBin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** What a result says about open loops that send one message per millisecond for 10 s, and pause in every second. */
class TailCauseTest {
    private static final int MESSAGES = 10_000;
    private static final int PERIOD_MS = 1_000;
    private static final long NS_PER_MS = 1_000_000;
    private static final long MEDIAN_NS = 20_000;

    @TempDir
    Path folder;

    private List<String> transports = List.of("tcp-nio", "udp");
    private final Map<String, Double> counters = new HashMap<>(
            Map.of("messages:interval", 1e6, "client:busy", 0.05, "server:busy", 0.05, "stalls:fraction", 0.14));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SERVER_GC        | GC pauses: p99: 10 GC pauses in the server, up to 140 ms
            CLIENT_GC        | GC pauses: p99: 10 GC pauses in the client, up to 140 ms
            SERVER_SAFEPOINT | safepoints: p99: 10 safepoint pauses in the server, up to 140 ms
            """)
    void shouldNameThePausesThatMakeTheTail(DisturbanceKind kind, String evidence) throws IOException {
        write(kind, 140, 140);

        assertThat(show()).contains("limited by " + evidence).doesNotContain("The host", "offered rate");
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void shouldExplainTheSelectedMetric(int rows) throws IOException {
        transports = transports.subList(0, rows);
        write(DisturbanceKind.SERVER_GC, 140, 140);

        assertThat(show("--metric=p50")).contains("offered rate").doesNotContain("GC pauses");
    }

    @ParameterizedTest
    @CsvSource({"SERVER_GC", "HOST_STALL"})
    void shouldNotBlameWhatIsTooShortForTheTail(DisturbanceKind kind) throws IOException {
        write(kind, 40, 140);

        assertThat(show()).contains("unknown").doesNotContain("The host", "host stalls", "GC pauses");
    }

    @Test
    void shouldNotNameStallsThatDelayFewOfTheSlowMessages() throws IOException {
        write(DisturbanceKind.HOST_STALL, 95, 140);

        assertThat(show("--why=udp"))
                .contains("p99: no recorded pause, loss or queue explains 130 ms", "Latency over time");
    }

    @ParameterizedTest
    @CsvSource({"0, 0.14, true", "0.12, 0.14, false", "0.12, 0, true"})
    void shouldBlameTheHostUnlessTheForkPreemptsItself(double otherThreads, double runQueue, boolean isHost)
            throws IOException {
        counters.putAll(Map.of("cpu:otherThreads", otherThreads, "client:runQueue", runQueue));
        write(DisturbanceKind.HOST_STALL, 140, 140);

        assertThat(show().contains("The host stalled")).isEqualTo(isHost);
        assertThat(show("--why=udp")).contains(isHost ? "host stalls: p99: 10 stalls, up to 140 ms" : "own threads");
    }

    @ParameterizedTest
    @CsvSource({"140, false", "0, true"})
    void shouldNotBlameTheGeneratorForAGcOfTheClient(int gcMs, boolean isBlamed) throws IOException {
        counters.remove("stalls:fraction");
        counters.put("scheduleLag:p99", 1.2e8);
        write(DisturbanceKind.CLIENT_GC, gcMs, 140);

        assertThat(show().contains("schedule lag of the load generator")).isEqualTo(isBlamed);
    }

    @ParameterizedTest
    @CsvSource({"0.05, false", "0.7, true"})
    void shouldAdviseAFlameGraphOnlyForABusyThread(double busy, boolean isAdvised) throws IOException {
        counters.put("server:busy", busy);
        write(DisturbanceKind.SERVER_GC, 0, 140);

        assertThat(show("--why=udp").contains("--flamegraph")).isEqualTo(isAdvised);
    }

    @ParameterizedTest
    @CsvSource({"NO_GAIN, true", "UNRELATED, false"})
    void shouldWithdrawADiagnosisOnlyAfterItsOwnRemedy(InterventionOutcome outcome, boolean isWithdrawn)
            throws IOException {
        write(DisturbanceKind.SERVER_GC, 140, 140);
        Intervention intervention =
                new Intervention(RunFolderBuilder.OPEN_LOOP, params("udp"), "a=b", outcome, "same", "why");
        new ObjectMapper()
                .writeValue(
                        folder.resolve(Intervention.FILE).toFile(),
                        Map.of("schema", Intervention.SCHEMA, "interventions", List.of(intervention)));

        assertThat(show().contains("is withdrawn")).isEqualTo(isWithdrawn);
    }

    @Test
    void shouldChartTheForkWithTheWorstTail() throws IOException {
        write(DisturbanceKind.SERVER_GC, 0, 20, 140, 30);

        show("--html");

        assertThat(folder.resolve("report.html"))
                .content()
                .contains(", round 2.")
                .doesNotContain(", round 3.");
    }

    private String show(String... options) {
        return execute(Stream.concat(Stream.of("show", folder.toString()), Stream.of(options))
                        .toArray())
                .out()
                .replaceAll("\\s+", " ");
    }

    private static Map<String, String> params(String transport) {
        return Map.of("transport", transport, "messageBytes", "32", "rate", "1k");
    }

    /** Writes equal rows, with a round for each length of pause. Their timelines record a disturbance in each pause. */
    private void write(DisturbanceKind kind, int recordedMs, int... pausesMs) throws IOException {
        RunFolderBuilder builder = new RunFolderBuilder(folder);
        int fork = 0;
        for (String transport : transports) {
            builder.transport(transport, "spinning");
            for (int round = 0; round < pausesMs.length; round++) {
                long pauseMs = pausesMs[round];
                long[] latenciesNs = LongStream.range(0, MESSAGES)
                        .map(timeMs -> MEDIAN_NS + Math.max(0, pauseMs - timeMs % PERIOD_MS) * NS_PER_MS)
                        .sorted()
                        .toArray();
                Stream.of("scheduled", "accepted", "onTime")
                        .forEach(name -> counters.put("messages:" + name, (double) MESSAGES));
                counters.put("response:p50", (double) MEDIAN_NS);
                counters.put("response:max", (double) latenciesNs[MESSAGES - 1]);
                builder.customMetrics(round, "OpenLoopBenchmark.offered", params(transport), 1_000, counters);
                HistogramLogFixture.write(folder, fork, "response", RunFolderBuilder.OPEN_LOOP, latenciesNs);
                builder.write("histograms/00" + fork++ + "-timeline.csv", timeline(kind, recordedMs, pauseMs));
            }
        }
        builder.write();
    }

    private static String timeline(DisturbanceKind kind, int recordedMs, long pauseMs) {
        int pausesPerBin = 2;
        long widthUs = 1_000L * PERIOD_MS * pausesPerBin;
        return LongStream.range(0, MESSAGES / PERIOD_MS / pausesPerBin)
                .mapToObj(bin -> new TimelineBin(
                        bin * widthUs,
                        widthUs,
                        widthUs / 1_000,
                        MEDIAN_NS,
                        pauseMs * NS_PER_MS,
                        Map.of(kind, Collections.nCopies(pausesPerBin, recordedMs * NS_PER_MS))))
                .map(TimelineBin::csvLine)
                .collect(Collectors.joining("\n", TimelineBin.CSV_HEADER + '\n', "\n"));
    }
}
