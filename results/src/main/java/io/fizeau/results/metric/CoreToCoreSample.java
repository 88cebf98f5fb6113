package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The core-to-core latency just after one time slice or one unsliced fork, and what a row measured in it. Immutable.
 *
 * @param latencyNs the round trip of a cache line between the CPUs of client and server; positive.
 * @param value the row's value, in the unit of its metric; NaN if it is unknown.
 */
public record CoreToCoreSample(double latencyNs, double value) {
    /** No round trip is this much faster than a cache line's, so the host has changed before the probe. */
    private static final double MAX_FRACTION_OF_LATENCY = 1.5;

    /** Fewer samples of a rate may be outliers. */
    private static final int MIN_NEAR_SAMPLES = 3;

    /** Returns the median fraction that a cache line's round trip takes of the samples' latencies; NaN without samples. */
    public static double fractionOfLatency(final List<CoreToCoreSample> samples) {
        return median(samples.stream()
                .mapToDouble(sample -> sample.latencyNs / sample.value)
                .filter(fraction -> fraction <= MAX_FRACTION_OF_LATENCY));
    }

    /**
     * Returns the fraction of the time per message that the samples of a rate saved in a faster state than the usual one; NaN
     * without such a state. A stream overlaps its transfers, so one latency does not show their cost.
     */
    public static double fractionOfInterval(final List<CoreToCoreSample> samples) {
        final double usualNs = median(samples.stream().mapToDouble(CoreToCoreSample::latencyNs));
        final double[] nearRates = samples.stream()
                .filter(sample -> HostStates.MIN_RATIO * sample.latencyNs <= usualNs)
                .mapToDouble(CoreToCoreSample::value)
                .toArray();
        return nearRates.length < MIN_NEAR_SAMPLES
                ? Double.NaN
                : 1
                        - median(samples.stream().mapToDouble(CoreToCoreSample::value))
                                / Summary.of(nearRates).median();
    }

    private static double median(final DoubleStream values) {
        return Summary.of(values.toArray()).median();
    }

    /** Returns the samples of a row's successful forks. A slice has a value only for p50 and for the throughput. */
    public static List<CoreToCoreSample> of(final Row row, final Metric metric) {
        return row.successfulForks().stream()
                .flatMap(fork -> Slices.isSliced(fork) ? ofSlices(fork, metric) : ofWholeFork(row, fork, metric))
                .filter(sample -> sample.latencyNs > 0)
                .toList();
    }

    private static Stream<CoreToCoreSample> ofWholeFork(final Row row, final ForkResult fork, final Metric metric) {
        return Stream.of(fork.note(Notes.CORE_TO_CORE_NS))
                .filter(text -> text.matches("\\d{1,18}"))
                .map(text -> new CoreToCoreSample(
                        Long.parseLong(text), RowMetrics.read(row, metric).valueIn(fork)));
    }

    private static Stream<CoreToCoreSample> ofSlices(final ForkResult fork, final Metric metric) {
        final double[] latenciesNs = Slices.values(fork, Slices.CORE_TO_CORE);
        final double[] values = valuesBySlice(fork, metric);
        return IntStream.range(0, latenciesNs.length)
                .mapToObj(i -> new CoreToCoreSample(
                        latenciesNs[i], values.length == latenciesNs.length ? values[i] : Double.NaN));
    }

    private static double[] valuesBySlice(final ForkResult fork, final Metric metric) {
        if (metric.id().equals(Metrics.P50.id())) {
            return Slices.values(fork, Slices.MEDIAN);
        }
        final double perSecond =
                ForkMetrics.opsPerSecond(fork.result().orElseThrow().primary().unit());
        return fork.primary().filter(any -> metric.id().equals(Metrics.THROUGHPUT.id())).stream()
                .flatMap(data -> data.iterations().stream())
                .mapToDouble(score -> score * perSecond)
                .toArray();
    }
}
