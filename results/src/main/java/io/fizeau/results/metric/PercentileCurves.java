package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HistogramLog;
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
 * Reads percentile curves: out of the histogram logs of a run folder ({@code histograms/NNN-LATENCY.hlog}, NNN the index of the
 * fork), which hold every message, or else out of the samples that JMH kept. A fork without either has no curve. Stateless.
 */
public final class PercentileCurves {
    /** The latency that stands in JMH's samples: the time of an operation. */
    public static final String SAMPLED = "sample";

    /** The percentiles at which every curve is read; the largest value, 100, comes after them. */
    public static final List<Double> GRID = DoubleStream.of(
                    0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 99, 99.5, 99.9, 99.95, 99.99, 99.995, 99.999, 99.9995,
                    99.9999, 99.99995, 99.99999)
            .boxed()
            .toList();

    private static final double ALL = 100;
    /** 100 - 99.9 is a hair above 0.1. */
    private static final double ROUNDING = 1e-6;

    private static final List<String> ORDER = List.of("response", "service", "lateness", "send", "flight");
    private static final Comparator<String> BY_RANK =
            Comparator.comparingInt(PercentileCurves::rank).thenComparing(Comparator.naturalOrder());

    private PercentileCurves() {}

    /**
     * {@return the curves of a row, and a line for each log that cannot be read}
     *
     * <p>Every curve has every percentile, so that at each of them all forks count; {@link Point#isUncertain} says which rest on too few
     * messages. A value is exact within the three digits that the recorder keeps. A folder without a manifest has only JMH's samples.
     *
     * @param run the run.
     * @param row one of its rows.
     * @param latencies which latencies are wanted; the logs of others are not opened.
     */
    public static RowCurves read(final Run run, final Row row, final Predicate<String> latencies) {
        final List<ForkCurve> curves = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        for (final ForkResult fork : row.okForks()) {
            final Map<String, RunFile> own = new TreeMap<>(BY_RANK);
            if (run.hasManifest()) {
                own.putAll(fork.latencies().logs());
                own.keySet().removeIf(StallMetrics::isObsolete);
            }
            if (own.isEmpty() && latencies.test(SAMPLED)) {
                sampled(fork, curves);
            }
            own.forEach((latency, file) -> {
                if (latencies.test(latency)) {
                    logged(fork, latency, file, curves, problems);
                }
            });
        }
        return new RowCurves(curves, problems);
    }

    private static int rank(final String latency) {
        final int rank = ORDER.indexOf(latency);
        return rank < 0 ? ORDER.size() : rank;
    }

    private static void logged(
            final ForkResult fork,
            final String latency,
            final RunFile file,
            final List<ForkCurve> curves,
            final List<String> problems) {
        try {
            final Histogram histogram = fork.latencies().histogram(latency);
            if (histogram.getTotalCount() > 0) {
                curves.add(curve(
                        fork,
                        latency,
                        histogram.getTotalCount(),
                        percentile ->
                                percentile == 0 ? histogram.getMinValue() : histogram.getValueAtPercentile(percentile),
                        (double) histogram.getMaxValue()));
            }
        } catch (final HistogramLog.BrokenLogException e) {
            problems.add(file.name() + ": " + e.getMessage());
        }
    }

    private static void sampled(final ForkResult fork, final List<ForkCurve> curves) {
        final Samples samples = fork.samples();
        final double nsPerUnit = ForkMetrics.nsPerUnit(fork);
        if (samples.count() > 0 && !Double.isNaN(nsPerUnit)) {
            curves.add(curve(
                    fork,
                    SAMPLED,
                    samples.count(),
                    percentile -> samples.percentile(percentile) * nsPerUnit,
                    ForkMetrics.closedNs(fork, "max")));
        }
    }

    private static ForkCurve curve(
            final ForkResult fork,
            final String latency,
            final long count,
            final DoubleUnaryOperator percentileNs,
            final double maxNs) {
        final List<Point> points = new ArrayList<>();
        for (final double percentile : GRID) {
            points.add(new Point(percentile, percentileNs.applyAsDouble(percentile), beyond(count, percentile)));
        }
        points.add(new Point(ALL, maxNs, 0));
        return new ForkCurve(fork, latency, count, points);
    }

    /** The rank of a percentile is the nearest, as everywhere here. */
    private static long beyond(final long count, final double percentile) {
        final long rank = (long) Math.ceil(percentile / ALL * count - ROUNDING);
        return count - Math.max(1, rank);
    }

    /**
     * How one latency of one fork is distributed.
     *
     * @param fork that measured it.
     * @param latency which one: {@code response}, {@code service}, {@code lateness}, {@code send}, {@code flight},
     *     {@code hit.known}, {@code hit.estimated}; {@link PercentileCurves#SAMPLED} where JMH's samples are all there is.
     * @param count how many messages it is made of.
     * @param points by ascending percentile: those of {@link PercentileCurves#GRID}, and the largest.
     */
    public record ForkCurve(ForkResult fork, String latency, long count, List<Point> points) {}

    /**
     * One point of a percentile curve.
     *
     * @param percentile from 0 (the smallest) to 100 (the largest), in percent.
     * @param valueNs the latency that so many percent of the messages do not exceed, in nanoseconds.
     * @param beyond how many messages are ranked above it: what the point rests on. 0 for the largest, which is one message.
     */
    public record Point(double percentile, double valueNs, long beyond) {
        /** {@return whether it is only what was observed: fewer than ten messages lie beyond a percentile above the median} */
        public boolean isUncertain() {
            return percentile > 50 && percentile < 100 && beyond < Percentile.MIN_BEYOND;
        }
    }

    /**
     * The curves of a row, and what could not be read of them.
     *
     * @param curves fork by fork in the order run, of each fork the latency that the row is about first.
     * @param problems one line for each log that was left out, naming the file within the run folder and what is wrong with it.
     */
    public record RowCurves(List<ForkCurve> curves, List<String> problems) {}
}
