package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForkMetricsTest {
    @TempDir
    private Path temp;

    @Test
    void shouldMergeIterationsAndNotAverageTheirPercentiles() {
        final ForkResult fork = only(new RunFolderBuilder(temp).closed(0, "tcp-nio", "32", "[[100, 3]]", "[[200, 1]]"));
        assertThat(ForkMetrics.timeNs(fork)).isEqualTo(100);
    }

    @Test
    void shouldTakeTheRateOverALinkFromTheMeanGoodputOfTheIterations() {
        final ForkResult fork = only(new RunFolderBuilder(temp)
                .fork(
                        0,
                        "a.ThroughputBenchmark.oneWay",
                        Map.of("transport", "tcp-nio", "messageBytes", "1000"),
                        "thrpt",
                        "{\"score\": 7, \"scoreUnit\": \"ops/s\", \"rawData\": [[7, 7, 7]]}",
                        "{\"goodput\": {\"score\": 16, \"scoreUnit\": \"Mbit/s\", \"rawData\": [[22, 4, 22]]}}"));

        assertThat(ForkMetrics.goodputMbit(fork)).isEqualTo(16);
        assertThat(ForkMetrics.throughputPerSecond(fork)).isEqualTo(2_000);
    }

    @Test
    void shouldConvertUnits() {
        assertThat(ForkMetrics.timeNs(withUnit("us/op"))).isCloseTo(4500, within(1e-9));
        assertThat(ForkMetrics.throughputPerSecond(withUnit("us/op"))).isNaN();
        assertThat(ForkMetrics.throughputPerSecond(withUnit("ops/ms"))).isCloseTo(4500, within(1e-9));
        assertThat(ForkMetrics.timeNs(withUnit("ops/ms"))).isNaN();
        assertThat(ForkMetrics.timeNs(withUnit("bananas"))).isNaN();
    }

    @Test
    void shouldReturnNaNForMissingSecondaryResult() {
        final ForkResult fork = withUnit("ns/op");
        assertThat(ForkMetrics.secondary(fork, ForkMetrics.CLIENT_ALLOCATION)).isNaN();
    }

    private ForkResult withUnit(final String unit) {
        return only(new RunFolderBuilder(temp)
                .fork(
                        0,
                        "a.B.c",
                        Map.of(),
                        "avgt",
                        "{\"score\": 1, \"scoreUnit\": \"" + unit + "\", \"rawData\": [[2, 2.5, \"NaN\", 9]]}",
                        "{}"));
    }

    private static ForkResult only(final RunFolderBuilder builder) {
        return RunReader.read(builder.write()).rows().get(0).forks().get(0);
    }
}
