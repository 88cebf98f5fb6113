package io.fizeau.results.metric;

import io.fizeau.results.run.CorruptLogException;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.HdrHistogram.Histogram;

/**
 * Reads percentile curves from the histogram logs of a run folder, which record every message, or else from JMH's
 * samples. The logs are named {@code histograms/NNN-LATENCY.hlog}, where NNN is the fork index. A fork that has neither
 * logs nor samples has no curve. Stateless.
 */
public final class PercentileCurves {
    /** The name of the latency that JMH samples: the time per operation. */
    public static final String SAMPLED = "sample";

    /** The percentiles of every curve, excluding the maximum. */
    public static final List<Double> PERCENTILES = DoubleStream.of(
                    0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 99.5, 99.9, 99.95, 99.99, 99.995, 99.999, 99.9995,
                    99.9999, 99.99995, 99.99999)
            .boxed()
            .toList();

    private static final double MAX_PERCENTILE = 100;
    /** Absorbs rounding errors: 100 - 99.9 is slightly above 0.1. */
    private static final double EPSILON = 1e-6;

    private static final List<String> TAIL_PERCENTILES = List.of("p90", "p99", "p99.9", "p99.99");
    private static final List<String> LATENCY_ORDER = List.of("response", "service", "scheduleLag", "send", "flight");
    private static final Comparator<String> BY_DISPLAY_ORDER =
            Comparator.comparingInt(PercentileCurves::displayOrder).thenComparing(Comparator.naturalOrder());

    private PercentileCurves() {}

    /**
     * Returns the curves of a row, and an error message for each unreadable log.
     *
     * <p>Every curve has every percentile, so that all forks contribute to each; {@link CurvePoint#isUncertain} marks those
     * with too few samples. Values are accurate to the recorder's three significant digits. A run without a manifest
     * has only JMH's samples.
     *
     * @param latencyFilter selects the latencies; other logs are not opened.
     */
    public static RowCurves read(final Run run, final Row row, final Predicate<String> latencyFilter) {
        final List<ForkCurve> curves = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        for (final ForkResult fork : row.successfulForks()) {
            final Map<String, RunFile> logs = new TreeMap<>(BY_DISPLAY_ORDER);
            if (run.hasManifest()) {
                logs.putAll(fork.latencies().logs());
            }
            if (logs.isEmpty() && latencyFilter.test(SAMPLED)) {
                addSampledCurve(fork, curves);
            }
            logs.forEach((latencyName, file) -> {
                if (latencyFilter.test(latencyName)) {
                    addLoggedCurve(fork, latencyName, file, curves, problems);
                }
            });
        }
        return new RowCurves(curves, problems);
    }

    /**
     * Returns the percentile at which the curves of a row must end: the last one before the first that the tables mark as
     * uncertain, or 100 if they mark none.
     */
    public static double highestCertainPercentile(final Row row, final String latencyName) {
        final boolean isRoundTrip =
                latencyName.equals(SAMPLED) || (latencyName.equals("service") && !OpenLoopMetrics.isOpenLoop(row));
        double highest = 50;
        for (final String name : TAIL_PERCENTILES) {
            final Percentile percentile = new Percentile(isRoundTrip ? Percentile.CLOSED_LOOP : latencyName, name);
            if (ForkMetrics.summarize(row, percentile).isMedianUncertain()) {
                return highest;
            }
            highest = percentile.percent();
        }
        return MAX_PERCENTILE;
    }

    private static int displayOrder(final String latencyName) {
        final int index = LATENCY_ORDER.indexOf(latencyName);
        return index < 0 ? LATENCY_ORDER.size() : index;
    }

    private static void addLoggedCurve(
            final ForkResult fork,
            final String latencyName,
            final RunFile file,
            final List<ForkCurve> curves,
            final List<String> problems) {
        try {
            final Histogram histogram = fork.latencies().histogram(latencyName);
            if (histogram.getTotalCount() > 0) {
                curves.add(curve(
                        fork,
                        latencyName,
                        histogram.getTotalCount(),
                        percentile ->
                                percentile == 0 ? histogram.getMinValue() : histogram.getValueAtPercentile(percentile),
                        (double) histogram.getMaxValue()));
            }
        } catch (final CorruptLogException e) {
            problems.add(file.name() + ": " + e.getMessage());
        }
    }

    private static void addSampledCurve(final ForkResult fork, final List<ForkCurve> curves) {
        final Samples samples = fork.samples();
        final double nsPerUnit = ForkMetrics.nsPerUnit(fork);
        if (samples.count() > 0 && !Double.isNaN(nsPerUnit)) {
            curves.add(curve(
                    fork,
                    SAMPLED,
                    samples.count(),
                    percentile -> samples.percentile(percentile) * nsPerUnit,
                    ForkMetrics.closedLoopPercentileNs(fork, "max")));
        }
    }

    private static ForkCurve curve(
            final ForkResult fork,
            final String latencyName,
            final long count,
            final DoubleUnaryOperator percentileNs,
            final double maxNs) {
        final List<CurvePoint> points = new ArrayList<>();
        for (final double percentile : PERCENTILES) {
            points.add(
                    new CurvePoint(percentile, percentileNs.applyAsDouble(percentile), tailCount(count, percentile)));
        }
        points.add(new CurvePoint(MAX_PERCENTILE, maxNs, 0));
        return new ForkCurve(fork, latencyName, count, points);
    }

    /** Returns the number of samples ranked above a percentile, using the nearest-rank method. */
    private static long tailCount(final long count, final double percentile) {
        final long rank = (long) Math.ceil(percentile / MAX_PERCENTILE * count - EPSILON);
        return count - Math.max(1, rank);
    }
}
