package io.fizeau.results.metric;

import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reduces a fork to one value per metric. The fork is the statistical unit: its iterations are not independent, so they
 * are merged or aggregated before any comparison. Methods return NaN if the fork has no value. Stateless.
 */
public final class ForkMetrics {
    /** The allocation of the client threads while messages were in flight, in bytes per message. */
    public static final String CLIENT_ALLOCATION = "client:alloc.norm";
    /** The allocation reported by the server, in bytes per operation. */
    public static final String SERVER_ALLOCATION = "server:alloc.norm";

    /** The number of messages per iteration that were accepted but never arrived. */
    public static final String LOST = "lost";

    private static final double BYTES_PER_MBIT = 1e6 / Byte.SIZE;
    private static final String SAMPLE_TIME_MODE = "sample";

    private ForkMetrics() {}

    /**
     * Returns the time per operation in nanoseconds: the {@link #score}, or the median of the samples in SampleTime
     * mode.
     *
     * @return NaN if the score is not a time, or in SampleTime mode without a histogram.
     */
    public static double timeNs(final ForkResult fork) {
        final boolean isSampled = fork.result()
                .filter(result -> result.mode().equals(SAMPLE_TIME_MODE))
                .isPresent();
        return (isSampled ? fork.samples().percentile(50) : score(fork)) * nsPerUnit(fork);
    }

    /** Returns JMH's score of a SampleTime fork in nanoseconds. Without a histogram, it is the mean of the iterations. */
    public static double sampledMeanNs(final ForkResult fork) {
        final Samples samples = fork.samples();
        return (samples.count() > 0 ? samples.mean() : score(fork)) * nsPerUnit(fork);
    }

    /**
     * Returns the throughput in operations per second, or NaN if the score is not a rate. A stream over a network has the rate of
     * its goodput, because JMH's iteration may end while the receiver holds back messages for a retransmission.
     */
    public static double throughputPerSecond(final ForkResult fork) {
        final double goodputPerSecond =
                goodputMbit(fork) * BYTES_PER_MBIT / fork.entry().key().messageBytes();
        return Double.isNaN(goodputPerSecond) ? score(fork) * opsPerSecond(unit(fork)) : goodputPerSecond;
    }

    /** Returns the mean goodput of the iterations in Mbit/s, or NaN if the fork has none. A median would hide outages. */
    public static double goodputMbit(final ForkResult fork) {
        return fork.secondary(Metrics.GOODPUT.id()).map(ForkData::mean).orElse(Double.NaN);
    }

    /**
     * Returns the primary score in JMH's unit: the mean of the iterations, as in JMH. Time slices give their total time
     * and their total operations. A median would hide periodic costs.
     *
     * @return NaN if the fork failed.
     */
    public static double score(final ForkResult fork) {
        final double[] durationsNs = Slices.values(fork, Slices.DURATION);
        if (durationsNs.length == 0 || durationsNs.length != fork.iterationCount()) {
            return fork.primary().map(ForkData::mean).orElse(Double.NaN);
        }
        return score(fork, IntStream.range(0, durationsNs.length).toArray());
    }

    /** Returns the score of the slices with the given indexes. */
    static double score(final ForkResult fork, final int[] slices) {
        final double[] durationsNs = Slices.values(fork, Slices.DURATION);
        final List<Double> scores = fork.primary().orElseThrow().iterations();
        final boolean isRate = Double.isNaN(nsPerUnit(fork));
        double operations = 0;
        double totalNs = 0;
        for (final int i : slices) {
            operations += isRate ? durationsNs[i] * scores.get(i) : durationsNs[i] / scores.get(i);
            totalNs += durationsNs[i];
        }
        return isRate ? operations / totalNs : totalNs / operations;
    }

    /** Returns the median of a secondary result over the iterations, in its own unit, or NaN if the fork has none. */
    public static double secondary(final ForkResult fork, final String label) {
        return fork.secondary(label).map(ForkData::median).orElse(Double.NaN);
    }

    /**
     * Returns whether the fork ran a load generator. If so, the generator's histograms and reports dominate
     * {@link Metrics#JVM_ALLOCATION}.
     */
    static boolean hasLoadGenerator(final ForkResult fork) {
        return Stream.of("client:cpu.norm", "server:messages", "service:max")
                .anyMatch(label -> fork.secondary(label).isPresent());
    }

    /**
     * Returns a secondary result that its producer has already merged over the iterations, such as a percentile of all
     * messages. This is JMH's score if the file holds only this fork, otherwise the median of the iterations.
     *
     * @return NaN if the fork has none.
     */
    public static double mergedSecondary(final ForkResult fork, final String label) {
        return fork.result()
                .flatMap(result -> result.secondary(label))
                .map(metric -> metric.forks().size() <= 1 ? metric.score() : secondary(fork, label))
                .orElse(Double.NaN);
    }

    /** Returns the sum of a counter over the fork's iterations, or 0 if the fork has none. */
    public static double count(final ForkResult fork, final String label) {
        return fork.secondary(label).stream()
                .flatMap(data -> data.iterations().stream())
                .filter(Double::isFinite)
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    /** Returns the median and range of a metric over the successful forks of a row. */
    public static Summary summarize(final Row row, final ForkMetric metric) {
        return summarize(row.successfulForks(), metric);
    }

    /** Returns the median and range of a metric over the given successful forks. */
    public static Summary summarize(final List<ForkResult> forks, final ForkMetric metric) {
        return Summary.of(forks.stream().mapToDouble(metric).toArray());
    }

    /**
     * Pairs the values of two rows by round, omitting rounds in which either row has no value.
     *
     * @return two arrays of equal length: the values of the first row and the values of the second row.
     */
    public static double[][] valuesByRound(
            final Row first, final ForkMetric firstMetric, final Row second, final ForkMetric secondMetric) {
        final Map<Integer, Double> firstValues = valuesByRound(first, firstMetric);
        final Map<Integer, Double> secondValues = valuesByRound(second, secondMetric);
        firstValues.keySet().retainAll(secondValues.keySet());
        secondValues.keySet().retainAll(firstValues.keySet());
        return Stream.of(firstValues, secondValues)
                .map(side ->
                        side.values().stream().mapToDouble(Double::doubleValue).toArray())
                .toArray(double[][]::new);
    }

    private static Map<Integer, Double> valuesByRound(final Row row, final ForkMetric metric) {
        final Map<Integer, Double> values = new TreeMap<>();
        for (final ForkResult fork : row.successfulForks()) {
            final double value = metric.applyAsDouble(fork);
            if (!Double.isNaN(value)) {
                values.putIfAbsent(fork.entry().round(), value);
            }
        }
        return values;
    }

    /**
     * Returns the factor that converts the fork's score to nanoseconds per operation, or NaN if the score is not a
     * time.
     */
    public static double nsPerUnit(final ForkResult fork) {
        return nsPerOp(unit(fork));
    }

    private static String unit(final ForkResult fork) {
        return fork.result().map(r -> r.primary().unit()).orElse("");
    }

    /**
     * Returns the factor that converts a unit such as {@code us/op} to nanoseconds per operation, or NaN if it is not a
     * time.
     */
    static double nsPerOp(final String unit) {
        return unit.endsWith("/op") ? timeUnitNs(unit.substring(0, unit.length() - "/op".length())) : Double.NaN;
    }

    /**
     * Returns the factor that converts a unit such as {@code ops/ms} to operations per second, or NaN if it is not a
     * rate.
     */
    static double opsPerSecond(final String unit) {
        return unit.startsWith("ops/") ? 1e9 / timeUnitNs(unit.substring("ops/".length())) : Double.NaN;
    }

    private static double timeUnitNs(final String timeUnit) {
        return switch (timeUnit) {
            case "ns" -> 1;
            case "us" -> 1e3;
            case "ms" -> 1e6;
            case "s" -> 1e9;
            case "min" -> 60e9;
            case "hr" -> 3_600e9;
            case "day" -> 86_400e9;
            default -> Double.NaN;
        };
    }

    /** Returns the load of the path during a fork. */
    public static LinkLoad linkLoad(final ForkResult fork) {
        return new LinkLoad(label -> secondary(fork, label));
    }
}
