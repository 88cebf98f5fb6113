package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.minScore;
import static io.fizeau.validation.KnownAnswerRun.onlyFork;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.Summary;
import io.fizeau.validation.handwritten.HandWrittenBenchmark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the costs of the harness with code that bypasses it; see {@code docs/accuracy.md}. */
class HarnessOverheadIT extends KnownAnswers {
    private static final String WARM_UP_LIMIT = "-D" + BenchProperties.WARM_UP_LIMIT_MS_PROPERTY + "=20000";
    private static final String VARIANTS = """
            variants:
              hand-written:
                jvmArgs: %1$s
              spi:
                jvmArgs: %1$s -D%2$s=true
            """.formatted(WARM_UP_LIMIT, HandWrittenBenchmark.THROUGH_SPI_PROPERTY);

    private static final int CLOCK_READS_PER_MESSAGE = 4;

    /** A round trip over shared memory is so short that the fixed cost of the SPI is a fifth of it. */
    @ParameterizedTest
    @CsvSource({"tcp-blocking, 1.25", "tcp-nio, 1.25", "aeron-udp, 1.25", "aeron-ipc, 1.5"})
    void shouldMeasureTheRoundTripOfAHandWrittenLoop(final String loop, final double maxFactor) throws Exception {
        verify(() -> compare("closed$ -p loop=" + loop, ForkMetrics::timeNs, maxFactor));
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, each", "tcp-nio, batched", "aeron-udp, each", "aeron-udp, batched", "aeron-ipc, batched"})
    void shouldMeasureTheThroughputOfAHandWrittenLoop(final String loop, final String sends) throws Exception {
        verify(() -> compare("oneWay$ -p loop=" + loop + " -p sends=" + sends, ForkMetrics::throughputPerSecond, 1.5));
    }

    @Test
    void shouldRecordAMessageInLessTimeThanItsClockReadsTake() throws Exception {
        verify(() -> {
            final Map<String, Double> timesNs = minTimesNs("RecordingBenchmark,HandWrittenBenchmark.clockCost", "");
            final double clockNs = timesNs.remove("HandWrittenBenchmark.clockCost");
            return timesNs.entrySet().stream()
                    .map(time -> Expectation.between(0, CLOCK_READS_PER_MESSAGE * clockNs, 0, "ns")
                            .withSensitivity(StallSensitivity.ROBUST)
                            .evaluate(time.getKey(), time.getValue(), ""))
                    .toList();
        });
    }

    /** The layer also copies the message, which takes less time than its checksum. */
    @ParameterizedTest
    @ValueSource(ints = {1_024, 16_384})
    void shouldAddLessToAChecksumThanItCosts(final int messageBytes) throws Exception {
        verify(() -> {
            final Map<String, Double> timesNs = minTimesNs("LayerBenchmark", " -p size=" + messageBytes);
            return List.of(Expectation.between(0, 2, 0, "")
                    .withSensitivity(StallSensitivity.ROBUST)
                    .evaluate(
                            "crc32c / the JDK's calls",
                            timesNs.get("LayerBenchmark.encodeDecode")
                                    / timesNs.get("LayerBenchmark.libraryEncodeDecode"),
                            timesNs + " ns"));
        });
    }

    /** Runs a hand-written loop and its transport in time slices, and evaluates the median ratio of the rounds. */
    private List<KnownAnswerOutcome> compare(final String selection, final ForkMetric metric, final double maxFactor)
            throws Exception {
        final Path variants = Files.writeString(home.resolve("variants.yaml"), VARIANTS);
        final KnownAnswerRun run = run(
                "--rounds 4 -- HandWrittenBenchmark." + selection + " -wi 1 -w 2s -i 1 -r 1s",
                System.getProperty("java.class.path"),
                variants.toString());
        final double[][] values = ForkMetrics.valuesByRound(
                run.row("variant", "hand-written"), metric, run.row("variant", "spi"), metric);
        final double[] ratios = IntStream.range(0, values[0].length)
                .mapToDouble(round -> values[1][round] / values[0][round])
                .toArray();
        return List.of(Expectation.between(1 / maxFactor, maxFactor, 0, "")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate(
                        selection + ", SPI / hand-written",
                        Summary.of(ratios).median(),
                        "medians: " + Expectation.format(Summary.of(values[1]).median(), "/ ")
                                + Expectation.format(Summary.of(values[0]).median(), "")));
    }

    private Map<String, Double> minTimesNs(final String benchmarks, final String params) throws Exception {
        final Map<String, Double> timesNs = new TreeMap<>();
        for (final Row row : runOnce("--suites " + benchmarks, "-wi 2 -w 500ms -i 50 -r 20ms" + params)
                .run()
                .rows()) {
            timesNs.put(row.key().simpleName(), minScore(onlyFork(row)));
        }
        return timesNs;
    }
}
