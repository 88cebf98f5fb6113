package io.fizeau.bench.common.latency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatencyCountsTest {
    @Test
    void shouldMatchDirectRecordingIntoHdrHistogram() {
        final SplittableRandom random = new SplittableRandom(17);
        final LatencyRecorder.LatencyCounts counts =
                new LatencyRecorder.LatencyCounts(LatencyDistribution.MAX_LATENCY_NS);
        final Histogram expected = histogram();
        for (int i = 0; i < 200_000; i++) {
            // From 1 ns to one hour, with a uniformly distributed magnitude.
            final long value =
                    Math.min(LatencyDistribution.MAX_LATENCY_NS, random.nextLong(1L << random.nextInt(1, 43)));
            counts.add(LatencyRecorder.LatencyCounts.index(value), 1);
            expected.recordValue(value);
        }
        for (final long edge :
                new long[] {0, 1, 1023, 1024, 2047, 2048, 2049, 4095, 4096, LatencyDistribution.MAX_LATENCY_NS}) {
            counts.add(LatencyRecorder.LatencyCounts.index(edge), 1);
            expected.recordValue(edge);
        }
        final Histogram actual = histogram();
        counts.drainTo(actual);
        assertThat(actual).isEqualTo(expected);
        assertThat(actual.getMaxValue()).isEqualTo(expected.getMaxValue());
        counts.drainTo(actual);
        assertThat(actual).as("nothing is counted twice").isEqualTo(expected);
    }

    private static Histogram histogram() {
        return new Histogram(LatencyDistribution.MAX_LATENCY_NS, LatencyDistribution.SIGNIFICANT_DIGITS);
    }
}
