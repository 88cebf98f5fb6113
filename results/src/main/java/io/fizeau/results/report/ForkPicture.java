package io.fizeau.results.report;

import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.Scenario.Member;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.report.PageBuilder.Html;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.table.RunTable;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * A picture of the first screen as SVG: a line for each row, a dot for each fork on a logarithmic axis, and what the comparison
 * found. It needs no script, and its text takes the colour of the page around it. Stateless.
 */
final class ForkPicture {
    private static final int WIDTH = 860;
    private static final int LINE = 24;
    private static final int LEFT = 180;
    private static final int RIGHT = 560;
    private static final int MARGIN = 12;
    private static final double RADIUS = 4;
    private static final double DECADE = 10;

    private ForkPicture() {}

    /**
     * {@return an SVG element; empty if the run has nothing to draw}
     *
     * @param attributes more attributes of the element, for a file of its own.
     */
    static String svg(final RunTable table, final String attributes) {
        final StringBuilder body = new StringBuilder();
        int y = 0;
        for (final Scenario scenario : table.evaluation().scenarios()) {
            final Metric metric = table.evaluation().leadMetric(scenario);
            final double[] all = rows(scenario).stream()
                    .flatMapToDouble(member -> forks(member, metric))
                    .toArray();
            if (!scenario.parameter().isEmpty() && all.length > 0) {
                y = group(body, table, scenario, new Axis(all), y + LINE);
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

    private static List<Member> rows(final Scenario scenario) {
        return scenario.members().stream().filter(member -> !member.isFloor()).toList();
    }

    /** Excludes impossible values, which would give the logarithmic axis an unbounded number of ticks. */
    private static DoubleStream forks(final Member member, final Metric metric) {
        return member.row().okForks().stream()
                .mapToDouble(Measures.reported(member.row(), metric).ofFork())
                .filter(value -> value >= 1e-3 && value <= 1e18);
    }

    /** Draws from a height downwards, and returns the height below it. */
    private static int group(
            final StringBuilder body, final RunTable table, final Scenario scenario, final Axis axis, final int top) {
        final Metric metric = table.evaluation().leadMetric(scenario);
        final List<Member> lines = rows(scenario);
        text(body, 0, top, "font-weight=\"bold\"", scenario.fullTitle() + ": " + metric.label());
        final int bottom = top + LINE * lines.size() + MARGIN;
        for (double tick = axis.first; tick <= axis.last * 1.01; tick *= DECADE) {
            body.append(String.format(
                    Locale.ROOT,
                    "<path d=\"M%.1f %dV%d\" stroke=\"currentColor\" opacity=\"0.2\"/>%n",
                    axis.x(tick),
                    top + MARGIN,
                    bottom));
            text(
                    body,
                    axis.x(tick),
                    bottom + MARGIN,
                    "text-anchor=\"middle\" opacity=\"0.7\"",
                    new MetricValue(metric, tick, Summary.of(tick), false).text());
        }
        int y = top;
        for (final Member member : lines) {
            y += LINE;
            text(body, 0, y, "", member.name());
            for (final double value : forks(member, metric).toArray()) {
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
            text(body, RIGHT + LINE, y, "", change + table.verdict(member));
        }
        return bottom + LINE;
    }

    private static void text(
            final StringBuilder body, final double x, final int y, final String attributes, final String text) {
        body.append(String.format(Locale.ROOT, "<text x=\"%.1f\" y=\"%d\" %s>", x, y, attributes))
                .append(Html.escape(text))
                .append("</text>\n");
    }

    /** From the power of ten below all values to the one above them. */
    private static final class Axis {
        private final double first;
        private final double last;

        Axis(final double[] values) {
            first = Math.pow(
                    DECADE, Math.floor(Math.log10(Arrays.stream(values).min().orElseThrow())));
            last = Math.max(
                    first * DECADE,
                    Math.pow(
                            DECADE,
                            Math.ceil(Math.log10(Arrays.stream(values).max().orElseThrow()))));
        }

        double x(final double value) {
            return LEFT + (RIGHT - LEFT) * Math.log(value / first) / Math.log(last / first);
        }
    }
}
