package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HistogramLog;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.Samples;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metrics;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/**
 * Reads percentile curves from the histogram logs of a run folder, which record every message, or else from JMH's
 * samples or, without those, from its percentiles. Every point is a percentile of the merged histograms of all forks. The logs are
 * named {@code histograms/NNN-LATENCY.hlog}, where NNN is the fork index. Stateless.
 */
public final class PercentileCurves {
    /** The name of the latency that JMH samples: the time per operation. */
    public static final String SAMPLED = "sample";

    /** The percentiles of every curve from histograms. */
    public static final List<Double> PERCENTILES = DoubleStream.of(
                    0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 99.5, 99.9, 99.95, 99.99, 99.995, 99.999, 99.9995,
                    99.9999, 99.99995, 99.99999, 100)
            .boxed()
            .toList();

    private static final List<String> LATENCY_ORDER = List.of("response", "service", "scheduleLag", "send", "flight");
    private static final Comparator<String> BY_DISPLAY_ORDER =
            Comparator.comparingInt(PercentileCurves::displayOrder).thenComparing(Comparator.naturalOrder());

    private PercentileCurves() {}

    /**
     * Returns the curves of a row, and an error message for each unreadable log. Values are accurate to the recorder's three
     * significant digits.
     *
     * @param latencyFilter selects the latencies.
     */
    public static RowCurves read(final Row row, final Predicate<String> latencyFilter) {
        final Map<String, List<ForkResult>> forksByLatency = new TreeMap<>(BY_DISPLAY_ORDER);
        final List<String> problems = new ArrayList<>();
        for (final ForkResult fork : row.successfulForks()) {
            final Map<String, RunFile> logs = new TreeMap<>(fork.latencies().logs());
            if (logs.isEmpty()
                    && latencyFilter.test(SAMPLED)
                    && new Percentile(Percentile.CLOSED_LOOP, "max").isSampledByJmh(fork)) {
                forksByLatency
                        .computeIfAbsent(SAMPLED, name -> new ArrayList<>())
                        .add(fork);
            }
            logs.keySet().removeIf(latencyFilter.negate());
            logs.forEach((latencyName, file) -> {
                final HistogramLog log = fork.latencies().log(latencyName);
                if (log.samples().count() > 0) {
                    forksByLatency
                            .computeIfAbsent(latencyName, name -> new ArrayList<>())
                            .add(fork);
                } else if (!log.problem().isEmpty()) {
                    problems.add(file.name() + ": " + log.problem());
                }
            });
        }
        final Map<String, List<CurvePoint>> curves = new LinkedHashMap<>();
        forksByLatency.forEach(
                (name, forks) -> curves.put(name, curve(name.equals(SAMPLED) ? Percentile.CLOSED_LOOP : name, forks)));
        return new RowCurves(curves, problems);
    }

    /** Returns all samples of one of a row's {@linkplain RowCurves#curves() curves}, in nanoseconds. */
    public static Samples histogramNs(final Row row, final String latencyName) {
        final Percentile max =
                new Percentile(latencyName.equals(SAMPLED) ? Percentile.CLOSED_LOOP : latencyName, "max");
        return Samples.merge(row.successfulForks().stream().map(max::samples).toList());
    }

    private static int displayOrder(final String latencyName) {
        final int index = LATENCY_ORDER.indexOf(latencyName);
        return index < 0 ? LATENCY_ORDER.size() : index;
    }

    private static List<CurvePoint> curve(final String latencyName, final List<ForkResult> forks) {
        final long count = forks.stream()
                .map(new Percentile(latencyName, "max")::samples)
                .mapToLong(Samples::count)
                .sum();
        final List<CurvePoint> points = new ArrayList<>();
        for (final double percent : PERCENTILES) {
            final String name = percent == 100
                    ? "max"
                    : 'p' + BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString();
            final Percentile percentile = new Percentile(latencyName, name);
            final MetricValue table = MetricValue.of(new RowMetric(Metrics.percentile(name), percentile), forks);
            // From p90 on, the value of a table is already that of all messages.
            final double valueNs = percent >= MergedPercentile.MIN_PERCENT && table.isPresent()
                    ? table.value()
                    : percentile.mergedNs(forks);
            if (Double.isFinite(valueNs)) {
                final MetricValue latency = new MetricValue(
                        table.metric().withAggregation(Aggregation.MERGED),
                        valueNs,
                        count > 0 ? table.forks() : Summary.of(valueNs),
                        table.uncertainty(),
                        table.isLowerBound());
                points.add(new CurvePoint(
                        percent,
                        latency,
                        count > 0 ? OptionalLong.of(count - Samples.rank(percent, count)) : OptionalLong.empty()));
            }
        }
        return points;
    }
}
