package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.LatencyResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs a shortened open loop through JMH: one or two forks of two iterations. */
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("release")
class OpenLoopIT {
    private static final int ITERATIONS = 2;

    static {
        // Another build on this machine may be running its own JMH.
        System.setProperty("jmh.ignoreLock", "true");
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp-nio",
                "tcp-blocking",
                "tcp-nio?wait=select",
                "aeron-udp",
                "aeron-ipc",
                "inproc",
                "tcp-nio+crc32c"
            })
    void shouldMergePercentilesOfAllMessagesAndAccountForEach(final String transport) throws Exception {
        // Several forks merge in the same way for each transport.
        final int forks = transport.equals("tcp-nio") ? 2 : 1;
        final RunResult result = run("OpenLoopBenchmark", transport, "poisson", forks, 1);
        final LatencyResult response =
                (LatencyResult) result.getSecondaryResults().get("response");

        final double scheduled = score(result, "messages:scheduled");
        assertThat(scheduled).isPositive();
        assertThat(score(result, "messages:accepted") + score(result, "messages:unsent"))
                .isEqualTo(scheduled);
        assertThat(score(result, "messages:onTime") + score(result, "messages:late") + score(result, "messages:lost"))
                .isEqualTo(score(result, "messages:accepted"));
        assertThat(score(result, "messages:corrupt")).isZero();
        // An iteration has about 400 messages. Counting the harness's copies at its end would add over 20 kB per
        // message. Until C2 has compiled it, Aeron's UDP driver allocates in each idle poll, so more on a faster host.
        if (!transport.equals("aeron-udp")) {
            assertThat(score(result, "client:alloc.norm")).isBetween(0.0, 15_000.0);
        }
        // The merged distribution contains every scheduled message of all iterations and forks.
        assertThat((double) response.distribution().count()).isEqualTo(scheduled);
        assertThat(score(result, "response:p50"))
                .isEqualTo((double) response.distribution().percentileNs(50));

        final Histogram logged = new Histogram(3);
        try (Stream<Path> files = Files.list(directory.resolve("hlog"))) {
            for (final Path file :
                    files.filter(f -> f.toString().endsWith("-response.hlog")).toList()) {
                assertThat(addAll(file, logged)).isEqualTo(ITERATIONS);
            }
        }
        assertThat((double) logged.getTotalCount())
                .as("in the logs of all forks")
                .isEqualTo(scheduled);
        assertThat(logged.getValueAtPercentile(50))
                .isEqualTo(response.distribution().percentileNs(50));

        final JsonNode json = new ObjectMapper()
                .readTree(directory.resolve("result.json").toFile())
                .get(0)
                .get("secondaryMetrics");
        assertThat(json.get("response:p50").get("rawData"))
                .hasSize(forks)
                .allSatisfy(fork -> assertThat(fork).hasSize(ITERATIONS));
        assertThat(json.get("response:max").get("score").asDouble()).isEqualTo(score(result, "response:max"));
    }

    @ParameterizedTest
    @CsvSource({"inproc, 1, yield|spin", "tcp-blocking, 3, blocks"})
    void shouldRecordClientWaitStrategies(
            final String transport, final int receivers, final String expectedWaitStrategy) throws Exception {
        final Path notes = directory.resolve("notes.json");
        final RunResult result =
                run("OpenLoopBenchmark", transport, "constant", 1, receivers, "-Dfizeau.notes=" + notes);
        final JsonNode recordedNotes = new ObjectMapper().readTree(notes.toFile());
        assertThat(recordedNotes.get("clientWaits").asString()).matches("yield|spin");
        assertThat(recordedNotes.get("clientReceivers").asInt()).isEqualTo(receivers);
        assertThat(recordedNotes.get("clientReceiversWait").asString()).matches(expectedWaitStrategy);
        if (transport.equals("inproc")) {
            assertThat(score(result, "client:polls.useful")).isBetween(1e-9, 1.0);
        } else {
            assertThat(result.getSecondaryResults()).doesNotContainKey("client:polls.useful");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-blocking"})
    void shouldRecordEachRoundTripOfTheClosedLoop(final String transport) throws Exception {
        final RunResult result = run("RoundTripBenchmark.closed$", transport, "constant", 1, 1);
        final LatencyResult service =
                (LatencyResult) result.getSecondaryResults().get("service");

        assertThat(service.distribution().count())
                .as("JMH keeps a sample, we keep all")
                .isGreaterThanOrEqualTo(
                        result.getPrimaryResult().getStatistics().getN());
        assertThat(result.getSecondaryResults()).doesNotContainKey("messages:scheduled");
        assertThat(score(result, "client:cpu.norm")).isPositive();
        if (transport.equals("tcp-nio")) {
            assertThat(score(result, "client:polls.useful")).isBetween(0.0, 1.0);
        } else {
            assertThat(result.getSecondaryResults())
                    .as("a blocking read has no empty polls")
                    .doesNotContainKey("client:polls.useful");
        }
    }

    private static int addAll(final Path log, final Histogram target) throws IOException {
        int intervals = 0;
        try (HistogramLogReader reader = new HistogramLogReader(new File(log.toString()))) {
            for (EncodableHistogram next = reader.nextIntervalHistogram();
                    next != null;
                    next = reader.nextIntervalHistogram()) {
                target.add((Histogram) next);
                intervals++;
            }
        }
        return intervals;
    }

    private static double score(final RunResult result, final String label) {
        return result.getSecondaryResults().get(label).getScore();
    }

    private RunResult run(
            final String benchmark,
            final String transport,
            final String arrivals,
            final int forks,
            final int connections,
            final String... jvmArgs)
            throws RunnerException {
        return List.copyOf(new Runner(new OptionsBuilder()
                                .include(benchmark)
                                .addProfiler(LatencyProfiler.class, "hlog=" + directory.resolve("hlog"))
                                .param("transport", transport)
                                .param("messageBytes", "64")
                                .param("rate", "2k")
                                .param("arrivals", arrivals)
                                .param("connections", Integer.toString(connections))
                                .param("clientThreads", jvmArgs.length == 0 ? "auto" : "2")
                                .jvmArgsPrepend(jvmArgs)
                                .forks(forks)
                                .warmupIterations(1)
                                .warmupTime(TimeValue.milliseconds(100))
                                .measurementIterations(ITERATIONS)
                                .measurementTime(TimeValue.milliseconds(200))
                                .shouldFailOnError(true)
                                .verbosity(VerboseMode.SILENT)
                                .resultFormat(ResultFormatType.JSON)
                                .result(directory.resolve("result.json").toString())
                                .build())
                        .run())
                .get(0);
    }
}
