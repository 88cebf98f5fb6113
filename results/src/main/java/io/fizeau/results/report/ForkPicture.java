package io.fizeau.results.report;

import io.fizeau.results.document.Figures;
import io.fizeau.results.report.PageBuilder.Html;
import io.fizeau.results.table.FirstScreen;
import io.fizeau.results.table.SuiteLine;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A picture of the first screen as SVG: a line for each transport, a dot for each fork on a logarithmic axis, and what the comparison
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
    static String svg(final FirstScreen screen, final String attributes) {
        final StringBuilder body = new StringBuilder();
        int y = 0;
        for (final Map.Entry<String, List<SuiteLine>> group : screen.groups().entrySet()) {
            final double[] all = group.getValue().stream()
                    .flatMapToDouble(line -> Arrays.stream(screen.forksNs(line)))
                    .filter(ForkPicture::isDrawable)
                    .toArray();
            if (all.length > 0) {
                y = group(body, screen, group.getKey(), group.getValue(), new Axis(all), y + LINE);
            }
        }
        return body.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"%d 0 %d %d\" width=\"%d\" font-size=\"13\""
                                + " font-family=\"sans-serif\" fill=\"currentColor\" role=\"img\" aria-label=\"A dot for each"
                                + " fork, per transport\" %s>%n%s</svg>%n",
                        -MARGIN,
                        WIDTH + 2 * MARGIN,
                        y + MARGIN,
                        WIDTH + 2 * MARGIN,
                        attributes,
                        body);
    }

    /** Excludes impossible latencies, which would give the logarithmic axis an unbounded number of ticks. */
    private static boolean isDrawable(final double ns) {
        return ns >= 1e-3 && ns <= 1e18;
    }

    /** Draws from a height downwards, and returns the height below it. */
    private static int group(
            final StringBuilder body,
            final FirstScreen screen,
            final String heading,
            final List<SuiteLine> lines,
            final Axis axis,
            final int top) {
        text(body, 0, top, "font-weight=\"bold\"", heading);
        final int bottom = top + LINE * lines.size() + MARGIN;
        for (double tick = axis.first; tick <= axis.last * 1.01; tick *= DECADE) {
            body.append(String.format(
                    Locale.ROOT,
                    "<path d=\"M%.1f %dV%d\" stroke=\"currentColor\" opacity=\"0.2\"/>%n",
                    axis.x(tick),
                    top + MARGIN,
                    bottom));
            text(body, axis.x(tick), bottom + MARGIN, "text-anchor=\"middle\" opacity=\"0.7\"", Figures.duration(tick));
        }
        int y = top;
        for (final SuiteLine line : lines) {
            y += LINE;
            text(body, 0, y, "", line.transport());
            for (final double ns : screen.forksNs(line)) {
                if (isDrawable(ns)) {
                    body.append(String.format(
                            Locale.ROOT,
                            "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.0f\" fill=\"%s\" opacity=\"0.6\"/>%n",
                            axis.x(ns),
                            y - RADIUS,
                            RADIUS,
                            line.reasons().isEmpty() ? "#2f6fdb" : "#999999"));
                }
            }
            text(body, RIGHT + LINE, y, "", FirstScreen.compared(line));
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

        Axis(final double[] valuesNs) {
            first = Math.pow(
                    DECADE, Math.floor(Math.log10(Arrays.stream(valuesNs).min().orElseThrow())));
            last = Math.max(
                    first * DECADE,
                    Math.pow(
                            DECADE,
                            Math.ceil(Math.log10(Arrays.stream(valuesNs).max().orElseThrow()))));
        }

        double x(final double ns) {
            return LEFT + (RIGHT - LEFT) * Math.log(ns / first) / Math.log(last / first);
        }
    }
}
