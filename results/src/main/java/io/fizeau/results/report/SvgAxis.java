package io.fizeau.results.report;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The value axis of a static SVG. A logarithmic one fits its values closely enough to show a difference of 1%. Immutable. */
final class SvgAxis {
    private static final int MIN_LINEAR_TICKS = 3;
    private static final int MAX_TICKS = 5;
    private static final double PADDING = 0.08;
    private static final double MIN_PADDING_FACTOR = 1.02;
    private static final double DECADE = 10;

    /** A damaged run has values beyond these, which are drawn at the edge. */
    private static final double MIN_MAGNITUDE = 1e-9;

    private static final double MAX_MAGNITUDE = 1e18;

    private final boolean isLog;
    private final double min;
    private final double max;
    private final int leftPx;
    private final int widthPx;

    /** Creates an axis that spans the values that its scale can show. A linear axis includes 0. */
    SvgAxis(final AxisScale scale, final DoubleStream values, final int leftPx, final int widthPx) {
        this.isLog = scale == AxisScale.LOG;
        final DoubleSummaryStatistics range = values.filter(
                        value -> (isLog ? value : Math.abs(value)) >= MIN_MAGNITUDE && Math.abs(value) <= MAX_MAGNITUDE)
                .summaryStatistics();
        if (range.getCount() == 0) {
            range.accept(1);
        }
        if (isLog) {
            final double padding = Math.max(MIN_PADDING_FACTOR, Math.pow(range.getMax() / range.getMin(), PADDING));
            this.min = range.getMin() / padding;
            this.max = range.getMax() * padding;
        } else {
            this.min = Math.min(0, range.getMin()) * (1 + PADDING);
            this.max = Math.max(0, range.getMax()) * (1 + PADDING);
        }
        this.leftPx = leftPx;
        this.widthPx = widthPx;
    }

    /** Returns the axis of a chart's y values, which spans its error bars and the stacks of its bars. */
    static SvgAxis of(final Chart chart, final int leftPx, final int widthPx) {
        final DoubleStream.Builder values = DoubleStream.builder();
        chart.y().covered().forEach(values::add);
        final Map<Double, Double> stacks = new HashMap<>();
        for (final ChartSeries series : chart.series()) {
            for (final ChartPoint point : series.points()) {
                if (series.kind() != SeriesKind.BARS) {
                    values.add(point.y()).add(point.min()).add(point.max());
                } else if (Double.isFinite(point.y())) {
                    values.add(stacks.merge(point.x(), point.y(), Double::sum));
                }
            }
        }
        return new SvgAxis(chart.y().scale(), values.build(), leftPx, widthPx);
    }

    int leftPx() {
        return leftPx;
    }

    int rightPx() {
        return leftPx + widthPx;
    }

    /** Returns the position of a value, which is clamped to the axis. */
    double x(final double value) {
        final double clamped = Math.max(min, Math.min(max, value));
        return leftPx
                + widthPx * (isLog ? Math.log(clamped / min) / Math.log(max / min) : (clamped - min) / (max - min));
    }

    /** Returns at least two round values on the axis. They include 1 if the axis does. */
    double[] ticks() {
        if (!isLog || max / min < 5) {
            final double power = Math.pow(DECADE, Math.floor(Math.log10(max - min)));
            return DoubleStream.of(2, 1, 0.5, 0.2)
                    .mapToObj(factor -> multiplesOf(factor * power))
                    .filter(ticks -> ticks.length >= MIN_LINEAR_TICKS)
                    .findFirst()
                    .orElseThrow();
        }
        final int decadesPerTick = (int) Math.ceil(Math.log10(max / min) / MAX_TICKS);
        final double[] mantissas =
                max / min < 30 ? new double[] {1, 2, 5} : max / min < 200 ? new double[] {1, 3} : new double[] {1};
        return IntStream.rangeClosed((int) Math.floor(Math.log10(min)), (int) Math.ceil(Math.log10(max)))
                .filter(exponent -> exponent % decadesPerTick == 0)
                .mapToDouble(exponent -> Math.pow(DECADE, exponent))
                .flatMap(power -> DoubleStream.of(mantissas).map(mantissa -> mantissa * power))
                .filter(tick -> tick >= min && tick <= max)
                .toArray();
    }

    private double[] multiplesOf(final double step) {
        return LongStream.rangeClosed((long) Math.ceil(min / step), (long) Math.floor(max / step))
                .mapToDouble(multiple -> multiple * step)
                .toArray();
    }
}
