package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PercentileCurvesTest {
    private static final long[] THOUSAND = LongStream.rangeClosed(1, 1_000).toArray();
    private static final long[] NEXT_THOUSAND =
            LongStream.rangeClosed(1_001, 2_000).toArray();
    private static final String TWO_ITERATIONS = "[[500, 1000]]";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void shouldMergeLogIntervalsAndMarkUncertainPercentiles() throws IOException {
        twoForks();
        HistogramLogFixture.write(folder, 0, "service", RunFolderBuilder.CLOSED, THOUSAND, NEXT_THOUSAND);

        final List<CurvePoint> curve = curves().getOrDefault("service", List.of());

        assertThat(curve).hasSize(PercentileCurves.PERCENTILES.size());
        assertThat(curve.stream().filter(point -> !point.latency().isUncertain()))
                .extracting(CurvePoint::percentile)
                .containsExactly(0.0, 10.0, 20.0, 30.0, 40.0, 50.0, 60.0, 70.0, 80.0, 90.0, 95.0, 99.0, 99.5, 100.0);
        assertThat(value(curve, 50)).isCloseTo(1_000, within(1.0));
        assertThat(value(curve, 99)).isCloseTo(1_980, within(1.0));
        assertThat(value(curve, 100)).isCloseTo(2_000, within(1.0));
        assertThat(curve)
                .extracting(point -> point.tailCount().orElseThrow())
                .contains(1_000L, 200L, 20L, 10L)
                .endsWith(0L);
    }

    @Test
    void shouldFallBackToJmhSamplesWithoutLog() {
        new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning")
                .closed(0, "tcp-nio", 1_000)
                .rounds(1, 1)
                .write();

        final List<CurvePoint> curve = curves().getOrDefault(PercentileCurves.SAMPLED, List.of());

        assertThat(value(curve, 50)).isEqualTo(1_000);
        assertThat(value(curve, 99)).isEqualTo(3_000);
        assertThat(value(curve, 100)).isEqualTo(3_000);
    }

    @Test
    void shouldOrderLatenciesAndApplyFilter() throws IOException {
        twoForks();
        HistogramLogFixture.write(folder, 0, "flight", RunFolderBuilder.CLOSED, THOUSAND, THOUSAND);
        HistogramLogFixture.write(folder, 0, "service", RunFolderBuilder.CLOSED, THOUSAND, THOUSAND);
        HistogramLogFixture.write(folder, 0, "response", RunFolderBuilder.CLOSED, THOUSAND, THOUSAND);

        assertThat(curves().keySet()).startsWith("response", "service", "flight");
        final Run run = RunReader.read(folder);
        assertThat(PercentileCurves.read(run.rows().get(0), "service"::equals)
                        .curves()
                        .keySet())
                .containsExactly("service");
    }

    @Test
    void shouldReportLogTruncatedAtAnyOffsetAndReadTheOthers() throws IOException {
        twoForks();
        HistogramLogFixture.write(folder, 1, "service", RunFolderBuilder.CLOSED, THOUSAND, NEXT_THOUSAND);
        final byte[] whole = Files.readAllBytes(
                HistogramLogFixture.write(folder, 0, "service", RunFolderBuilder.CLOSED, THOUSAND, NEXT_THOUSAND));
        final Path log = folder.resolve("histograms/000-service.hlog");
        for (int length = 0; length < whole.length; length++) {
            Files.write(log, Arrays.copyOf(whole, length));
            final Run run = RunReader.read(folder);

            final RowCurves read = PercentileCurves.read(run.rows().get(0), latency -> true);

            assertThat(read.problems())
                    .as("cut after %d bytes", length)
                    .singleElement()
                    .asString()
                    .startsWith("histograms/000-service.hlog: ");
            assertThat(read.curves().get("service"))
                    .extracting(point -> point.latency().forks().count())
                    .containsOnly(1);
        }
    }

    @Test
    void shouldReportLogWithCorruptInterval() throws IOException {
        twoForks();
        final Path log =
                HistogramLogFixture.write(folder, 0, "service", RunFolderBuilder.CLOSED, THOUSAND, NEXT_THOUSAND);
        Files.writeString(log, Files.readString(log).replaceFirst("HIST.{9}", "HISTxxxx"));
        final Run run = RunReader.read(folder);

        assertThat(PercentileCurves.read(run.rows().get(0), latency -> true).problems())
                .containsExactly("histograms/000-service.hlog: interval 1 cannot be read");
    }

    @Test
    void shouldRejectLogOfAnotherBenchmark() throws IOException {
        twoForks();
        HistogramLogFixture.write(folder, 0, "service", RunFolderBuilder.ONE_WAY, THOUSAND, NEXT_THOUSAND);
        final Run run = RunReader.read(folder);

        assertThat(PercentileCurves.read(run.rows().get(0), latency -> true).problems())
                .singleElement()
                .asString()
                .contains("belongs to a different benchmark than its fork");
    }

    private void twoForks() {
        new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning")
                .closed(0, "tcp-nio", "32", TWO_ITERATIONS, TWO_ITERATIONS)
                .closed(1, "tcp-nio", "32", TWO_ITERATIONS, TWO_ITERATIONS)
                .rounds(2, 2)
                .write();
    }

    private Map<String, List<CurvePoint>> curves() {
        final Run run = RunReader.read(folder);
        return PercentileCurves.read(run.rows().get(0), latency -> true).curves();
    }

    private static double value(final List<CurvePoint> curve, final double percentile) {
        return curve.stream()
                .filter(point -> point.percentile() == percentile)
                .mapToDouble(point -> point.latency().value())
                .findFirst()
                .orElseThrow();
    }
}
