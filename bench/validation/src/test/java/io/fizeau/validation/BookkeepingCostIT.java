package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.minScore;
import static io.fizeau.validation.KnownAnswerRun.onlyFork;

import io.fizeau.results.run.Row;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the costs of recording and of a layer with the calls that they cannot avoid. */
class BookkeepingCostIT extends KnownAnswers {

    private static final int CLOCK_READS_PER_MESSAGE = 4;

    @Test
    void shouldRecordAMessageInLessTimeThanItsClockReadsTake() throws Exception {
        verify(() -> {
            final Map<String, Double> timesNs = minTimesNs("RecordingBenchmark,ClockBenchmark.clockCost", "");
            final double clockNs = timesNs.remove("ClockBenchmark.clockCost");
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
