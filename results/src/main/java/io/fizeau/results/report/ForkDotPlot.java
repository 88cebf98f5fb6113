package io.fizeau.results.report;

import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.table.RunTable;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Renders the summary as an SVG dot plot: one line per row, one dot per fork on a logarithmic axis, and the verdict. It
 * needs no script and inherits the text colour of the page. Stateless.
 */
final class ForkDotPlot {
    private static final int WIDTH = 860;
    private static final int LINE_HEIGHT = 24;
    private static final int PLOT_LEFT = 180;
    private static final int PLOT_RIGHT = 560;
    private static final int MARGIN = 12;
    private static final double RADIUS = 4;
    private static final double DECADE = 10;

    private ForkDotPlot() {}

    /**
     * Returns an SVG element, or an empty string if there is nothing to plot.
     *
     * @param attributes additional attributes of the element, for a standalone file.
     */
    static String svg(final RunTable table, final String attributes) {
        final StringBuilder body = new StringBuilder();
        int y = 0;
        for (final Scenario scenario : table.evaluation().scenarios()) {
            final Metric metric = table.evaluation().leadMetric(scenario);
            final double[] values = plottedMembers(scenario).stream()
                    .flatMapToDouble(member -> forkValues(member, metric))
                    .toArray();
            if (!scenario.comparedParameter().isEmpty() && values.length > 0) {
                y = drawScenario(body, table, scenario, new LogAxis(values), y + LINE_HEIGHT);
            }
        }
        return body.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"%d 0 %d %d\" width=\"%d\" font-size=\"13\""
                                + " font-family=\"sans-serif\" fill=\"currentColor\" role=\"img\" aria-label=\"A dot for each"
                                + " fork, per row\" %s>%n%s</svg>%n",
                        -MARGIN,
                        WIDTH + 2 * MARGIN,
                        y + MARGIN,
                        WIDTH + 2 * MARGIN,
                        attributes,
                        body);
    }

    private static List<ScenarioMember> plottedMembers(final Scenario scenario) {
        return scenario.members().stream()
                .filter(member -> !member.isNoiseFloor())
                .toList();
    }

    /**
     * Returns the value of each fork, excluding implausible values, which would give the logarithmic axis an unbounded
     * number of ticks.
     */
    private static DoubleStream forkValues(final ScenarioMember member, final Metric metric) {
        return member.row().successfulForks().stream()
                .mapToDouble(RowMetrics.reported(member.row(), metric).forkMetric())
                .filter(value -> value >= 1e-3 && value <= 1e18);
    }

    /** Draws one scenario starting at {@code top} and returns the y coordinate below it. */
    private static int drawScenario(
            final StringBuilder body,
            final RunTable table,
            final Scenario scenario,
            final LogAxis axis,
            final int top) {
        final Metric metric = table.evaluation().leadMetric(scenario);
        final List<ScenarioMember> members = plottedMembers(scenario);
        drawText(body, 0, top, "font-weight=\"bold\"", scenario.fullTitle() + ": " + metric.label());
        final int bottom = top + LINE_HEIGHT * members.size() + MARGIN;
        for (double tick = axis.min; tick <= axis.max * 1.01; tick *= DECADE) {
            body.append(String.format(
                    Locale.ROOT,
                    "<path d=\"M%.1f %dV%d\" stroke=\"currentColor\" opacity=\"0.2\"/>%n",
                    axis.x(tick),
                    top + MARGIN,
                    bottom));
            drawText(
                    body,
                    axis.x(tick),
                    bottom + MARGIN,
                    "text-anchor=\"middle\" opacity=\"0.7\"",
                    new MetricValue(metric, tick, Summary.of(tick), false).text());
        }
        int y = top;
        for (final ScenarioMember member : members) {
            y += LINE_HEIGHT;
            drawText(body, 0, y, "", member.name());
            for (final double value : forkValues(member, metric).toArray()) {
                body.append(String.format(
                        Locale.ROOT,
                        "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.0f\" fill=\"%s\" opacity=\"0.6\"/>%n",
                        axis.x(value),
                        y - RADIUS,
                        RADIUS,
                        table.evaluation().validity(member).isValid() ? "#2f6fdb" : "#999999"));
            }
            final String change = table.evaluation()
                    .comparison(member, metric)
                    .filter(comparison -> comparison.verdict().isDifference())
                    .map(comparison -> comparison.changeText() + ": ")
                    .orElse("");
            drawText(body, PLOT_RIGHT + LINE_HEIGHT, y, "", change + table.verdict(member));
        }
        return bottom + LINE_HEIGHT;
    }

    private static void drawText(
            final StringBuilder body, final double x, final int y, final String attributes, final String text) {
        body.append(String.format(Locale.ROOT, "<text x=\"%.1f\" y=\"%d\" %s>", x, y, attributes))
                .append(HtmlText.escape(text))
                .append("</text>\n");
    }

    /** A logarithmic axis that spans whole decades. */
    private static final class LogAxis {
        private final double min;
        private final double max;

        LogAxis(final double[] values) {
            min = Math.pow(
                    DECADE, Math.floor(Math.log10(Arrays.stream(values).min().orElseThrow())));
            max = Math.max(
                    min * DECADE,
                    Math.pow(
                            DECADE,
                            Math.ceil(Math.log10(Arrays.stream(values).max().orElseThrow()))));
        }

        double x(final double value) {
            return PLOT_LEFT + (PLOT_RIGHT - PLOT_LEFT) * Math.log(value / min) / Math.log(max / min);
        }
    }
}
