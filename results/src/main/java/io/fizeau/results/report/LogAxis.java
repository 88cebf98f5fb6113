package io.fizeau.results.report;

import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A logarithmic axis of a static SVG, which fits its values closely enough to show a difference of 1%. Immutable. */
final class LogAxis {
    private static final int MIN_LINEAR_TICKS = 3;
    private static final int MAX_TICKS = 5;
    private static final double PADDING = 0.08;
    private static final double MIN_PADDING_FACTOR = 1.02;
    private static final double DECADE = 10;

    private final double min;
    private final double max;
    private final int leftPx;
    private final int widthPx;

    /** Creates an axis for at least one positive, finite value. */
    LogAxis(final DoubleStream values, final int leftPx, final int widthPx) {
        final DoubleSummaryStatistics range = values.summaryStatistics();
        final double padding = Math.max(MIN_PADDING_FACTOR, Math.pow(range.getMax() / range.getMin(), PADDING));
        this.min = range.getMin() / padding;
        this.max = range.getMax() * padding;
        this.leftPx = leftPx;
        this.widthPx = widthPx;
    }

    int leftPx() {
        return leftPx;
    }

    /** Returns the position of a value, which is clamped to the axis. */
    double x(final double value) {
        return leftPx + widthPx * Math.log(Math.max(min, Math.min(max, value)) / min) / Math.log(max / min);
    }

    /** Returns at least two round values on the axis. They include 1 if the axis does. */
    double[] ticks() {
        if (max / min < 5) {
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
        return LongStream.rangeClosed((long) Math.ceil(min / step), (long) (max / step))
                .mapToDouble(multiple -> multiple * step)
                .toArray();
    }
}
