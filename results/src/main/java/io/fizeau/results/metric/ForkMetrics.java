package io.fizeau.results.metric;

import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.Summary;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The one number a fork contributes to a metric. The fork is the sample: iterations within a fork are not independent of each
 * other, so they are merged or condensed before anything is compared. NaN where a fork has no such number. Stateless.
 */
public final class ForkMetrics {
    /** Allocated by the client's threads while messages were under way, in bytes per message. */
    public static final String CLIENT_ALLOCATION = "client:alloc.norm";
    /** The same for rows without it: of the whole JVM, by JMH's {@code -prof gc}, in bytes per operation. */
    public static final String JVM_ALLOCATION = "gc.alloc.rate.norm";
    /** Allocated at the server, as it reports itself, in bytes per operation. */
    public static final String SERVER_ALLOCATION = "server:alloc.norm";

    /** Messages that were accepted and never arrived, a count per iteration. */
    public static final String LOST = "lost";

    private static final String SAMPLE_TIME = "sample";

    private ForkMetrics() {}

    /**
     * A percentile of all samples of the fork (SampleTime), in nanoseconds: {@link Samples#percentile} of its merged
     * iterations. Above the median it is NaN unless at least ten samples lie beyond it.
     *
     * @param fork of a SampleTime benchmark.
     * @param percent for example 99.
     * @return NaN in another mode, or when the samples do not carry this percentile.
     */
    public static double percentileNs(final ForkResult fork, final double percent) {
        final Samples samples = fork.samples();
        // The last term forgives the rounding of 100 - percent.
        if (percent > 50 && samples.count() * (100 - percent) / 100 < Percentile.MIN_BEYOND - 1e-6) {
            return Double.NaN;
        }
        return samples.percentile(percent) * nsPerUnit(fork);
    }

    /**
     * The same for any point of the distribution.
     *
     * @param fork of a closed loop.
     * @param point {@code p50} to {@code p99.99}, or {@code max}.
     * @return nanoseconds; NaN where the samples do not carry it.
     */
    public static double closedNs(final ForkResult fork, final String point) {
        if (!Double.isNaN(merged(fork, "service:max"))) {
            return merged(fork, "service:" + point);
        }
        return point.equals("max")
                ? fork.samples().percentile(100) * nsPerUnit(fork)
                : percentileNs(fork, Double.parseDouble(point.substring(1)));
    }

    /**
     * Time per operation in nanoseconds: the median over the fork's iterations; in SampleTime the median of its samples.
     *
     * @param fork of a benchmark that measures time.
     * @return NaN if it measures something else, and in SampleTime without a histogram, where only the means are known.
     */
    public static double timeNs(final ForkResult fork) {
        final boolean isSampled = fork.result()
                .filter(result -> result.mode().equals(SAMPLE_TIME))
                .isPresent();
        return isSampled ? percentileNs(fork, 50) : score(fork) * nsPerUnit(fork);
    }

    /**
     * The mean of the samples (SampleTime) where JMH kept no histogram of them: the median over the means of the iterations.
     *
     * @param fork of a SampleTime benchmark.
     * @return nanoseconds; NaN where there is a histogram, which tells more.
     */
    public static double sampledMeanNs(final ForkResult fork) {
        final boolean hasHistogram =
                fork.primary().map(data -> !data.samples().isEmpty()).orElse(false);
        return hasHistogram ? Double.NaN : score(fork) * nsPerUnit(fork);
    }

    /**
     * Operations per second: the median over the fork's iterations.
     *
     * @param fork of a Throughput benchmark.
     * @return NaN if it measures something else.
     */
    public static double perSecond(final ForkResult fork) {
        return score(fork) * opsPerSecond(unit(fork));
    }

    /**
     * The primary metric in JMH's own unit: the median over the fork's iterations. For a time-sliced fork it is the
     * quotient of the totals, because a median of slices would hide rare pauses.
     *
     * @param fork of any benchmark.
     * @return NaN if it failed.
     */
    public static double score(final ForkResult fork) {
        final double[] durationsNs = Slices.values(fork, Slices.DURATION);
        if (durationsNs.length == 0 || durationsNs.length != fork.iterations()) {
            return fork.primary().map(ForkData::median).orElse(Double.NaN);
        }
        final List<Double> scores = fork.primary().orElseThrow().iterations();
        final boolean isRate = Double.isNaN(nsPerUnit(fork));
        double operations = 0;
        double totalNs = 0;
        for (int i = 0; i < durationsNs.length; i++) {
            operations += isRate ? durationsNs[i] * scores.get(i) : durationsNs[i] / scores.get(i);
            totalNs += durationsNs[i];
        }
        return isRate ? operations / totalNs : totalNs / operations;
    }

    /**
     * A secondary metric in its own unit: the median over the fork's iterations.
     *
     * @param fork of any benchmark.
     * @param label of the metric.
     * @return NaN where the fork has none.
     */
    public static double secondary(final ForkResult fork, final String label) {
        return fork.secondary(label).map(ForkData::median).orElse(Double.NaN);
    }

    /**
     * {@return what the client allocated for a message, in bytes} NaN where the fork does not say it.
     *
     * @param fork of any benchmark.
     */
    public static double clientAllocation(final ForkResult fork) {
        final double byThreads = secondary(fork, CLIENT_ALLOCATION);
        return Double.isNaN(byThreads) && !hasLoadGenerator(fork) ? secondary(fork, JVM_ALLOCATION) : byThreads;
    }

    /** Returns whether the fork ran a load generator, whose histograms and reports then dominate {@link #JVM_ALLOCATION}. */
    static boolean hasLoadGenerator(final ForkResult fork) {
        return Stream.of("client:cpu.norm", "server:messages", "balancing:mean")
                .anyMatch(label -> fork.secondary(label).isPresent());
    }

    /**
     * A secondary metric that was merged over the fork's iterations by whoever wrote it: a percentile of all messages. JMH's score
     * where the file holds just this fork, else the median over its iterations.
     *
     * @param fork of any benchmark.
     * @param label of the metric.
     * @return NaN where the fork has none.
     */
    public static double merged(final ForkResult fork, final String label) {
        return fork.result()
                .flatMap(result -> result.secondary(label))
                .map(metric -> metric.forks().size() <= 1 ? metric.score() : secondary(fork, label))
                .orElse(Double.NaN);
    }

    /**
     * {@return the sum of a secondary metric over the fork's iterations, 0 where the fork has none}
     *
     * @param fork of any benchmark.
     * @param label of a metric that counts.
     */
    public static double count(final ForkResult fork, final String label) {
        return fork.secondary(label).stream()
                .flatMap(data -> data.iterations().stream())
                .filter(Double::isFinite)
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    /**
     * {@return its middle and range over the forks that did not fail}
     *
     * @param row whose forks are asked.
     * @param metric the number of one fork.
     */
    public static Summary over(final Row row, final ForkMetric metric) {
        return over(row.okForks(), metric);
    }

    /**
     * {@return its middle and range over some forks}
     *
     * @param forks that did not fail.
     * @param metric the number of one fork.
     */
    public static Summary over(final List<ForkResult> forks, final ForkMetric metric) {
        final boolean[] isUncertain = new boolean[forks.size()];
        for (int i = 0; i < isUncertain.length; i++) {
            isUncertain[i] = metric.isUncertain(forks.get(i));
        }
        return Summary.of(forks.stream().mapToDouble(metric).toArray(), isUncertain);
    }

    /**
     * {@return the values of two rows in the rounds in which both have one: first those of the one row, then those of the other}
     *
     * @param firstMetric of the one row.
     * @param secondMetric of the other.
     */
    public static double[][] byRound(
            final Row first, final ForkMetric firstMetric, final Row second, final ForkMetric secondMetric) {
        final Map<Integer, Double> values = byRound(first, firstMetric);
        final Map<Integer, Double> others = byRound(second, secondMetric);
        values.keySet().retainAll(others.keySet());
        others.keySet().retainAll(values.keySet());
        return Stream.of(values, others)
                .map(side ->
                        side.values().stream().mapToDouble(Double::doubleValue).toArray())
                .toArray(double[][]::new);
    }

    private static Map<Integer, Double> byRound(final Row row, final ForkMetric metric) {
        final Map<Integer, Double> values = new TreeMap<>();
        for (final ForkResult fork : row.okForks()) {
            final double value = metric.applyAsDouble(fork);
            if (!Double.isNaN(value)) {
                values.putIfAbsent(fork.entry().round(), value);
            }
        }
        return values;
    }

    /**
     * {@return how many nanoseconds an operation takes whose time is 1 in the fork's own unit; NaN if that is no time}
     *
     * @param fork of any benchmark.
     */
    public static double nsPerUnit(final ForkResult fork) {
        return nsPerOp(unit(fork));
    }

    private static String unit(final ForkResult fork) {
        return fork.result().map(r -> r.primary().unit()).orElse("");
    }

    /** What a score in this unit, such as {@code us/op}, is multiplied by to be nanoseconds per operation; NaN if it is no time. */
    static double nsPerOp(final String unit) {
        return unit.endsWith("/op") ? ns(unit.substring(0, unit.length() - "/op".length())) : Double.NaN;
    }

    /** What a score in this unit, such as {@code ops/ms}, is multiplied by to be operations per second; NaN if it is no rate. */
    static double opsPerSecond(final String unit) {
        return unit.startsWith("ops/") ? 1e9 / ns(unit.substring("ops/".length())) : Double.NaN;
    }

    private static double ns(final String timeUnit) {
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
}
