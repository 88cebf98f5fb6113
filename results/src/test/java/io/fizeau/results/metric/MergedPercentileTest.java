package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Samples;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The confidence intervals of a merged percentile whose forks differ in speed. */
class MergedPercentileTest {
    private static final int RUNS = 400;

    private final SplittableRandom random = new SplittableRandom(106);

    @Test
    @Tag("ci")
    void shouldStartNoStoredIntervalOfATailBelowTheMedian() throws IOException {
        int checkedCount = 0;
        for (Path run : StoredRuns.all()) {
            for (Row row : RunReader.read(run).rows()) {
                double medianNs = RowMetrics.value(row, Metrics.P50).value();
                for (Metric tail : List.of(Metrics.P99, Metrics.P999)) {
                    double lowNs = RowIntervals.withinRun(row, RowMetrics.value(row, tail))
                            .low();
                    if (!Double.isNaN(lowNs + medianNs)) {
                        assertThat(lowNs)
                                .as("%s of %s in %s", tail.id(), row.key(), run)
                                .isGreaterThanOrEqualTo(medianNs);
                        checkedCount++;
                    }
                }
            }
        }
        assertThat(checkedCount).isGreaterThan(100);
    }

    /** The forks' speeds are log-normal, and so are their latencies. The true p99 is therefore known. */
    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"2, 0.1", "2, 1", "4, 0.1", "4, 0.4", "4, 1", "9, 0.4"})
    void shouldRarelyStartAboveTheTruePercentile(int forks, double forkSigma) {
        double trueNs = 1e4 * Math.exp(2.3263 * Math.hypot(forkSigma, 0.3));

        long missCount = Stream.generate(() -> p99(forks, forkSigma))
                .limit(RUNS)
                .filter(percentile -> percentile.lowNs() > trueNs)
                .count();

        assertThat(missCount).isLessThanOrEqualTo(RUNS / 40);
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource({"4, 0.1", "4, 0.4", "4, 1", "6, 0.2", "9, 0.4", "15, 1"})
    void shouldRarelyTellEqualRowsApart(int forks, double forkSigma) {
        long differenceCount = Stream.generate(() -> p99(forks, forkSigma).ratioTo(p99(forks, forkSigma), forks, 0.95))
                .limit(RUNS)
                .filter(RatioEstimate::isSignificant)
                .count();

        assertThat(differenceCount).isLessThanOrEqualTo(RUNS / 20);
    }

    @Test
    void shouldNotTakeAPercentileWithoutAHistogramForAllMessagesOfItsFork() {
        assertThat(MergedPercentile.of(List.of(Samples.of(100), Samples.of(120)), 99)
                        .lowNs())
                .isLessThan(100);
    }

    private MergedPercentile p99(int forks, double forkSigma) {
        return MergedPercentile.of(
                Stream.generate(() -> fork(forkSigma)).limit(forks).toList(), 99);
    }

    private Samples fork(double sigma) {
        double logMedian = sigma * random.nextGaussian();
        Histogram histogram = new Histogram(2);
        for (int i = 0; i < 500; i++) {
            histogram.recordValue(Math.round(1e4 * Math.exp(logMedian + 0.3 * random.nextGaussian())));
        }
        return Samples.of(histogram);
    }
}
