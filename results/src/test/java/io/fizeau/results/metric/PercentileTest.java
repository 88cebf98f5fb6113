package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PercentileTest {
    private static final Percentile P99 = new Percentile(Percentile.CLOSED_LOOP, "p99");

    @TempDir
    private Path temp;

    @Test
    void shouldBeCertainWithTenTailSamples() {
        final ForkResult fork = only(new RunFolderBuilder(temp).closed(0, "tcp-nio", "32", "[[100, 989], [500, 11]]"));
        assertThat(P99.applyAsDouble(fork)).isEqualTo(500);
        assertThat(P99.uncertainty(List.of(fork))).isEqualTo(Uncertainty.NONE);
    }

    @Test
    void shouldBeUncertainWithFewerTailSamples() {
        final ForkResult fork =
                only(new RunFolderBuilder(temp).closed(0, "tcp-nio", "32", "[[100, 196], [500, 3], [900, 1]]"));
        assertThat(P99.applyAsDouble(fork)).isEqualTo(500);
        assertThat(P99.uncertainty(List.of(fork))).isEqualTo(Uncertainty.FEW_EPISODES);
    }

    @Test
    void shouldEqualMaxBelowOneHundredSamples() {
        final ForkResult fork = only(new RunFolderBuilder(temp).closed(0, "tcp-nio", "32", "[[100, 98], [900, 1]]"));
        assertThat(P99.applyAsDouble(fork)).isEqualTo(900);
        assertThat(P99.uncertainty(List.of(fork))).isEqualTo(Uncertainty.FEW_EPISODES);
    }

    @Test
    void shouldReadTheHistogramLog() throws IOException {
        final RunFolderBuilder run = new RunFolderBuilder(temp)
                .overLink(0, "Any.open", Map.of(), Map.of("response:p50", 100_000.0, "response:max", 200_000.0));
        final Percentile p99 = new Percentile("response", "p99");
        assertThat(p99.applyAsDouble(only(run))).as("without a log").isNaN();

        HistogramLogFixture.write(
                temp,
                0,
                "response",
                "io.fizeau.bench.suite.Any.open",
                LongStream.rangeClosed(1, 200).map(i -> i * 1_000).toArray());

        final ForkResult fork = only(run);
        assertThat(p99.applyAsDouble(fork)).isCloseTo(198_000, within(200.0));
        assertThat(p99.uncertainty(List.of(fork))).isEqualTo(Uncertainty.FEW_EPISODES);
    }

    @Test
    void shouldNotExceedTheRecordedMax() throws IOException {
        final Path run = new RunFolderBuilder(temp)
                .closed(0, "tcp-nio", "32", "[[100, 98], [900, 1]]")
                .write();
        final Path file = run.resolve("jmh/000.json");
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst(
                                "\"secondaryMetrics\": *\\{",
                                "$0\"service:max\": {\"score\": 850, \"scoreUnit\": \"ns\", \"rawData\": [[850]]}, "));

        assertThat(P99.applyAsDouble(RunReader.read(run).rows().get(0).forks().get(0)))
                .isEqualTo(850);
    }

    @Test
    void shouldBeNaNWithoutSamples() {
        final ForkResult fork = only(new RunFolderBuilder(temp).oneWay(0, "tcp-nio", "batched", 1e6));
        assertThat(P99.applyAsDouble(fork)).isNaN();
        assertThat(P99.uncertainty(List.of(fork))).isEqualTo(Uncertainty.NONE);
    }

    private static ForkResult only(final RunFolderBuilder builder) {
        return RunReader.read(builder.write()).rows().get(0).forks().get(0);
    }
}
