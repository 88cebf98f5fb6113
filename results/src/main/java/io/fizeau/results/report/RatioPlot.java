package io.fizeau.results.report;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.table.RunTable;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Renders scenarios as an SVG forest plot. Each row has its value, a dot per fork, its ratio to the baseline with the
 * confidence interval, and the outcome. The order and the outcomes are those of the table.
 * The plot needs no script, and inherits the text colour of the page. Not thread-safe.
 */
final class RatioPlot {
    private static final int LINE_HEIGHT = 22;
    private static final int PANEL_WIDTH = 250;
    private static final int VALUE_WIDTH = 100;
    private static final int MARGIN = 12;
    private static final int RADIUS = 4;

    /** The approximate width of a character, for the layout. */
    private static final double CHARACTER_WIDTH = 7.2;

    private static final double BOLD_CHARACTER_WIDTH = 8.2;
    private static final String BOLD = "font-weight=\"bold\"";
    private static final String MUTED = "text-anchor=\"middle\" opacity=\"0.7\" font-size=\"11\"";

    private final RunTable table;
    private final RunEvaluation evaluation;
    private final Palette palette;
    private final StringBuilder body = new StringBuilder();
    private final int forksLeft;
    private final int ratiosLeft;
    private double width;
    private int y;

    private RatioPlot(final RunTable table, final List<Scenario> scenarios, final Palette palette) {
        this.table = table;
        this.evaluation = table.evaluation();
        this.palette = palette;
        final int nameLength = scenarios.stream()
                .flatMap(scenario -> scenario.members().stream())
                .mapToInt(member -> member.name().length())
                .max()
                .orElse(0);
        this.forksLeft = (int) (CHARACTER_WIDTH * nameLength) + VALUE_WIDTH + 2 * MARGIN;
        this.ratiosLeft = forksLeft + PANEL_WIDTH + 4 * MARGIN;
    }

    /**
     * Returns an SVG element, or an empty string if there is nothing to plot.
     *
     * @param attributes additional attributes of the element, for a standalone file.
     */
    static String svg(
            final RunTable table, final List<Scenario> scenarios, final Palette palette, final String attributes) {
        final RatioPlot plot = new RatioPlot(table, scenarios, palette);
        scenarios.stream()
                .filter(scenario -> !scenario.comparedParameter().isEmpty())
                .forEach(plot::drawScenario);
        return plot.body.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"%d 0 %2$.0f %3$d\" width=\"%2$.0f\" font-size=\"13\""
                                + " font-family=\"sans-serif\" fill=\"currentColor\" role=\"img\" aria-label=\"The forks of each row,"
                                + " and its ratio to the baseline\" %4$s>\n%5$s</svg>\n",
                        -MARGIN,
                        plot.width + 2 * MARGIN,
                        plot.y + MARGIN,
                        attributes,
                        plot.body);
    }

    private void drawScenario(final Scenario scenario) {
        final Metric metric = evaluation.leadMetric(scenario);
        final List<ScenarioMember> members = scenario.members();
        final double[] values = members.stream()
                .flatMapToDouble(member -> forkValues(member, metric))
                .toArray();
        if (values.length == 0) {
            return;
        }
        y += LINE_HEIGHT;
        drawText(0, y, BOLD, scenario.fullTitle());
        y += LINE_HEIGHT - RADIUS;
        final LogAxis forkAxis = new LogAxis(DoubleStream.of(values), forksLeft, PANEL_WIDTH);
        drawText(forksLeft + PANEL_WIDTH / 2.0, y, MUTED, metric.label() + " of each fork" + direction(metric));
        drawGrid(forkAxis, members.size(), tick -> MetricValue.of(metric, tick).text());
        final double[] ratios = members.stream()
                .flatMap(member -> evaluation.comparison(member, metric).stream())
                .flatMapToDouble(RatioPlot::ratioAndBounds)
                .filter(RatioPlot::isPlausible)
                .toArray();
        final LogAxis ratioAxis =
                new LogAxis(DoubleStream.concat(DoubleStream.of(1), DoubleStream.of(ratios)), ratiosLeft, PANEL_WIDTH);
        if (ratios.length > 0) {
            final boolean hasIntervals = members.stream()
                    .flatMap(member -> evaluation.comparison(member, metric).stream())
                    .anyMatch(RatioPlot::hasInterval);
            drawText(
                    ratiosLeft + PANEL_WIDTH / 2.0,
                    y,
                    MUTED,
                    "ratio to the baseline" + (hasIntervals ? ", " + evaluation.intervalHeading() : ""));
            drawGrid(ratioAxis, members.size(), NumberFormats::significant);
            drawRule(ratioAxis.x(1), members.size(), "0.8");
        }
        for (final Map.Entry<ScenarioMember, String> outcome : table.outcomes(scenario)) {
            final ScenarioMember member = outcome.getKey();
            y += LINE_HEIGHT;
            drawForks(member, metric, forkAxis);
            evaluation
                    .comparison(member, metric)
                    .filter(each -> isPlausible(each.reportedRatio()))
                    .ifPresent(each -> drawRatio(each, palette.colour(member.name()), ratioAxis));
            drawText(ratiosLeft + (ratios.length > 0 ? PANEL_WIDTH + 2 * MARGIN : 0), y, "", outcome.getValue());
        }
        y += LINE_HEIGHT + MARGIN;
    }

    private static String direction(final Metric metric) {
        return metric.better() == MetricDirection.HIGHER
                ? " (higher is better)"
                : metric.better() == MetricDirection.LOWER ? " (lower is better)" : "";
    }

    private void drawForks(final ScenarioMember member, final Metric metric, final LogAxis axis) {
        drawText(0, y, "", member.name());
        drawText(
                forksLeft - MARGIN,
                y,
                "text-anchor=\"end\"",
                evaluation.value(member, metric).text());
        final String colour = palette.colour(member.name());
        // The dots are round line caps of one path, which keeps the report of a long run small.
        final boolean isValid = evaluation.validity(member).isValid();
        body.append(String.format(
                Locale.ROOT,
                "<path d=\"%s\" stroke=\"%s\" %s/>\n",
                forkValues(member, metric)
                        .mapToObj(value -> "M" + Math.round(axis.x(value)) + ' ' + (y - RADIUS)
                                + (isValid ? "h0" : "m-3-3l6 6m0-6l-6 6"))
                        .distinct()
                        .collect(Collectors.joining()),
                colour,
                isValid ? "stroke-width=\"8\" stroke-linecap=\"round\" opacity=\"0.8\"" : "stroke-width=\"1.5\""));
    }

    /** Draws a ratio with its confidence interval. An unbounded interval extends to the edge of the axis. */
    private void drawRatio(final MetricComparison comparison, final String colour, final LogAxis axis) {
        final DoubleSummaryStatistics interval = ratioAndBounds(comparison).summaryStatistics();
        body.append(String.format(
                Locale.ROOT,
                "<path class=\"ratio\" d=\"M%.1f %dH%.1fM%.1f %dv10\" stroke=\"%s\" stroke-width=\"3\"/>\n",
                axis.x(interval.getMin()),
                y - RADIUS,
                axis.x(interval.getMax()),
                axis.x(comparison.reportedRatio()),
                y - RADIUS - 5,
                colour));
    }

    private static boolean hasInterval(final MetricComparison comparison) {
        return comparison.verdict().isTested() && !comparison.intervalText().isEmpty();
    }

    private static DoubleStream ratioAndBounds(final MetricComparison comparison) {
        return hasInterval(comparison)
                ? DoubleStream.of(
                        comparison.reportedRatio(),
                        comparison.ratio().low(),
                        comparison.ratio().high())
                : DoubleStream.of(comparison.reportedRatio());
    }

    private static DoubleStream forkValues(final ScenarioMember member, final Metric metric) {
        return member.row().successfulForks().stream()
                .mapToDouble(RowMetrics.read(member.row(), metric).forkMetric())
                .filter(RatioPlot::isPlausible);
    }

    /** Excludes the values of a damaged run, which a logarithmic axis cannot show. */
    private static boolean isPlausible(final double value) {
        return value >= 1e-9 && value <= 1e18;
    }

    private void drawGrid(final LogAxis axis, final int rowCount, final DoubleFunction<String> format) {
        body.append(String.format(
                Locale.ROOT,
                "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" opacity=\"0.05\"/>\n",
                axis.leftPx(),
                y + RADIUS + 2,
                PANEL_WIDTH,
                LINE_HEIGHT * rowCount + 2));
        double freeX = 0;
        for (final double tick : axis.ticks()) {
            drawRule(axis.x(tick), rowCount, "0.2");
            final String label =
                    format.apply(tick).replaceFirst("(\\.\\d*?)0+(?!\\d)", "$1").replaceFirst("\\.(?!\\d)", "");
            final double halfWidth = CHARACTER_WIDTH * label.length() / 2;
            if (axis.x(tick) - halfWidth >= freeX) {
                drawText(axis.x(tick), y + LINE_HEIGHT * (rowCount + 1), MUTED, label);
                freeX = axis.x(tick) + halfWidth;
            }
        }
    }

    private void drawRule(final double x, final int rowCount, final String opacity) {
        body.append(String.format(
                Locale.ROOT,
                "<path d=\"M%.1f %dv%d\" stroke=\"currentColor\" opacity=\"%s\"/>\n",
                x,
                y + RADIUS + 2,
                LINE_HEIGHT * rowCount + 2,
                opacity));
    }

    private void drawText(final double x, final int baselineY, final String attributes, final String text) {
        width = Math.max(width, x + (attributes.equals(BOLD) ? BOLD_CHARACTER_WIDTH : CHARACTER_WIDTH) * text.length());
        body.append(String.format(Locale.ROOT, "<text x=\"%.0f\" y=\"%d\" %s>", x, baselineY, attributes))
                .append(HtmlText.escape(text))
                .append("</text>\n");
    }
}
