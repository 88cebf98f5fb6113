package io.fizeau.results.report;

import io.fizeau.results.document.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws horizontal charts as SVG, for the page and for a standalone file. Charts with the same categories can be panels side by
 * side. The SVG needs no script, and inherits the text colour of the page. Not thread-safe.
 */
final class HorizontalSvg {
    private static final int LINE_HEIGHT = 16;
    private static final int ROW_HEIGHT = 22;
    private static final int MARGIN = 12;
    private static final int PANEL_WIDTH = 250;
    private static final int SINGLE_PANEL_WIDTH = 480;
    private static final int NARROW_WIDTH = 340;

    /** The widths of small and of bold text, relative to that of plain text. */
    private static final double SMALL_SCALE = 11.0 / 13;

    private static final double BOLD_SCALE = 1.14;

    /** Wider names and notes are wrapped. */
    private static final int MAX_TEXT_WIDTH = 420;

    /** Aligns the panels of consecutive charts whose notes are values. */
    private static final int MIN_NOTE_WIDTH = 72;

    /** A chart with more categories also has tick labels at its top. */
    private static final int MANY_CATEGORIES = 15;

    private static final String SMALL = " text-anchor=\"middle\" opacity=\"0.75\" font-size=\"11\"";

    private final boolean isNarrow;
    private final StringBuilder body = new StringBuilder();
    private double width;
    private int y;

    /** The vertical extent of the marks of a category, in pixels. */
    private record Strip(int top, int height) {}

    /** A chart with the position of its value axis, and its notes by category and x. */
    private record Panel(Chart chart, SvgAxis axis, List<Map<Double, String>> notes) {}

    /** Creates an empty drawing. A narrow one fits a phone, because the name and the notes of a category are above its marks. */
    HorizontalSvg(final boolean isNarrow) {
        this.isNarrow = isNarrow;
    }

    /** Adds charts with the same categories below the previous ones. The title may be empty. */
    HorizontalSvg add(final String title, final List<Chart> charts) {
        y += y > 0 ? MARGIN : 0;
        for (final String line : wrap(title, (isNarrow ? NARROW_WIDTH : 2 * MAX_TEXT_WIDTH) / BOLD_SCALE)) {
            y += LINE_HEIGHT;
            text(0, y, " font-weight=\"bold\"", line);
            width = Math.max(width, BOLD_SCALE * widthOf(line));
        }
        final List<String> names = charts.get(0).categories();
        final List<Panel> panels = panels(charts);
        drawAxisLabels(panels);
        if (names.size() > MANY_CATEGORIES) {
            drawTickLabels(panels);
        }
        y += MARGIN / 2;
        final List<Strip> strips = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            strips.add(isNarrow ? drawTextsAbove(panels, i) : drawTextsBeside(panels, i));
        }
        for (final Panel panel : panels) {
            drawGrid(panel, strips);
            drawMarks(panel, strips);
        }
        drawTickLabels(panels);
        drawLegend(charts);
        return this;
    }

    /**
     * Returns the SVG element, or an empty string if nothing was added.
     *
     * @param attributes further attributes of the element, already escaped.
     */
    String element(final String attributes) {
        return body.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"%d 0 %2$.0f %3$d\" width=\"%2$.0f\" font-size=\"13\""
                                + " font-family=\"sans-serif\" fill=\"currentColor\" %4$s>\n%5$s</svg>\n",
                        -MARGIN / 2,
                        width + MARGIN,
                        y + MARGIN / 2,
                        attributes,
                        body);
    }

    private List<Panel> panels(final List<Chart> charts) {
        final int panelWidth = isNarrow
                ? (NARROW_WIDTH + MARGIN) / charts.size() - MARGIN
                : charts.size() == 1 ? SINGLE_PANEL_WIDTH : PANEL_WIDTH;
        int left = isNarrow ? 0 : columnWidth(charts.get(0).categories().stream(), 0);
        final List<Panel> panels = new ArrayList<>();
        for (final Chart chart : charts) {
            final List<Map<Double, String>> notes = notes(chart);
            panels.add(new Panel(chart, SvgAxis.of(chart, left, panelWidth), notes));
            width = Math.max(width, left + panelWidth);
            left += panelWidth + MARGIN;
            left += isNarrow ? 0 : columnWidth(notes.stream().flatMap(each -> each.values().stream()), MIN_NOTE_WIDTH);
        }
        return panels;
    }

    private static int columnWidth(final Stream<String> texts, final int minWidth) {
        return MARGIN
                + (int) texts.flatMap(text -> wrap(text, MAX_TEXT_WIDTH).stream())
                        .mapToDouble(HorizontalSvg::widthOf)
                        .reduce(minWidth, Math::max);
    }

    /** Returns an entry for each x that has a mark, with the notes of its marks. */
    private static List<Map<Double, String>> notes(final Chart chart) {
        final List<Map<Double, String>> notes = Stream.<Map<Double, String>>generate(TreeMap::new)
                .limit(chart.categories().size())
                .toList();
        for (final ChartSeries series : chart.series()) {
            if (series.kind() != SeriesKind.REFERENCE) {
                series.points()
                        .forEach(point -> notes.get(category(point))
                                .merge(
                                        point.x(),
                                        point.note(),
                                        (first, second) -> Phrases.joinNonEmpty("; ", first, second)));
            }
        }
        return notes;
    }

    private static int category(final ChartPoint point) {
        return (int) Math.round(point.x());
    }

    private static int markRows(final List<Panel> panels, final int category) {
        return panels.stream()
                .mapToInt(panel -> panel.notes().get(category).size())
                .reduce(1, Math::max);
    }

    private Strip drawTextsBeside(final List<Panel> panels, final int category) {
        final List<String> name = wrap(panels.get(0).chart().categories().get(category), MAX_TEXT_WIDTH);
        final List<List<String>> notes = panels.stream()
                .map(panel -> panel.notes().get(category).values().stream()
                        .flatMap(note -> wrap(note, MAX_TEXT_WIDTH).stream())
                        .toList())
                .toList();
        final int lines = notes.stream()
                .mapToInt(List::size)
                .reduce(Math.max(name.size(), markRows(panels, category)), Math::max);
        final Strip strip = new Strip(y, ROW_HEIGHT + (lines - 1) * LINE_HEIGHT);
        drawCentred(0, strip, name);
        for (int i = 0; i < panels.size(); i++) {
            drawCentred(panels.get(i).axis().rightPx() + MARGIN, strip, notes.get(i));
        }
        y += strip.height();
        return strip;
    }

    private void drawCentred(final int x, final Strip strip, final List<String> lines) {
        int baseline = strip.top() + (strip.height() - LINE_HEIGHT * lines.size()) / 2 - 4;
        for (final String line : lines) {
            baseline += LINE_HEIGHT;
            label(x, baseline, line);
        }
    }

    private Strip drawTextsAbove(final List<Panel> panels, final int category) {
        final String notes = panels.stream()
                .flatMap(panel -> panel.notes().get(category).values().stream())
                .filter(note -> !note.isEmpty())
                .collect(Collectors.joining(", "));
        final String text =
                Phrases.joinNonEmpty(": ", panels.get(0).chart().categories().get(category), notes);
        for (final String line : wrap(text, NARROW_WIDTH)) {
            y += LINE_HEIGHT;
            label(0, y, line);
        }
        final Strip strip = new Strip(y + 4, LINE_HEIGHT * markRows(panels, category));
        y = strip.top() + strip.height();
        return strip;
    }

    private void drawAxisLabels(final List<Panel> panels) {
        final int top = y;
        for (final Panel panel : panels) {
            final SvgAxis axis = panel.axis();
            int baseline = top + 4;
            for (final String line :
                    wrap(panel.chart().y().label(), (axis.rightPx() - axis.leftPx() + MARGIN / 2.0) / SMALL_SCALE)) {
                baseline += MARGIN;
                text((axis.leftPx() + axis.rightPx()) / 2.0, baseline, SMALL, line);
            }
            y = Math.max(y, baseline);
        }
    }

    private void drawTickLabels(final List<Panel> panels) {
        y += LINE_HEIGHT - 2;
        for (final Panel panel : panels) {
            final SvgAxis axis = panel.axis();
            double freeX = axis.leftPx() - MARGIN / 2.0;
            for (final double tick : axis.ticks()) {
                final String label = panel.chart().y().unit().tickLabel(tick);
                final double halfWidth = SMALL_SCALE * widthOf(label) / 2;
                final double x =
                        Math.min(Math.max(axis.x(tick), axis.leftPx() - 4 + halfWidth), axis.rightPx() + 4 - halfWidth);
                if (x - halfWidth >= freeX) {
                    text(x, y, SMALL, label);
                    freeX = x + halfWidth + 4;
                }
            }
        }
    }

    /** Each category has its own background, which leads the eye from its name to its marks. */
    private void drawGrid(final Panel panel, final List<Strip> strips) {
        final SvgAxis axis = panel.axis();
        final StringBuilder background = new StringBuilder();
        final int widthPx = axis.rightPx() - axis.leftPx();
        strips.forEach(strip -> background.append(String.format(
                Locale.ROOT,
                "M%d %dh%dv%dh%dz",
                axis.leftPx(),
                strip.top() + 1,
                widthPx,
                strip.height() - 2,
                -widthPx)));
        body.append(String.format(Locale.ROOT, "<path d=\"%s\" opacity=\"0.06\"/>\n", background));
        final StringBuilder grid = new StringBuilder();
        for (final double tick : axis.ticks()) {
            grid.append(rule(axis.x(tick), strips));
        }
        body.append(String.format(Locale.ROOT, "<path d=\"%s\" stroke=\"currentColor\" opacity=\"0.2\"/>\n", grid));
        for (final ChartSeries series : panel.chart().series()) {
            if (series.kind() == SeriesKind.REFERENCE) {
                series.points().forEach(point -> path(series, rule(axis.x(point.y()), strips), stroke(series.kind())));
            }
        }
    }

    private String rule(final double x, final List<Strip> strips) {
        final int top = strips.get(0).top();
        return (isNarrow ? strips.stream() : Stream.of(new Strip(top, y - top)))
                .map(strip -> "M" + Math.round(x) + ' ' + strip.top() + 'v' + strip.height())
                .collect(Collectors.joining());
    }

    private void drawMarks(final Panel panel, final List<Strip> strips) {
        final SvgAxis axis = panel.axis();
        final Map<Double, Double> stacks = new TreeMap<>();
        for (final ChartSeries series : panel.chart().series()) {
            if (series.kind() == SeriesKind.REFERENCE) {
                continue;
            }
            // One path holds all marks of a series, which keeps the report of a long run small.
            final StringBuilder marks = new StringBuilder();
            final StringBuilder lines = new StringBuilder();
            for (final ChartPoint point : series.points()) {
                if (!Double.isFinite(point.y())) {
                    continue;
                }
                final Strip strip = strips.get(category(point));
                final List<Double> rows =
                        List.copyOf(panel.notes().get(category(point)).keySet());
                final long centre = strip.top()
                        + strip.height() / 2
                        + (2L * rows.indexOf(point.x()) + 1 - rows.size()) * LINE_HEIGHT / 2;
                final double base = series.kind() == SeriesKind.BARS
                        ? stacks.merge(point.x(), point.y(), Double::sum) - point.y()
                        : 0;
                final long x = Math.round(axis.x(base + point.y()));
                final boolean isCrossed = point.kind() == PointKind.INVALID || point.kind() == PointKind.UNSUSTAINED;
                if (series.kind() == SeriesKind.BARS) {
                    marks.append(String.format(Locale.ROOT, "M%.0f %dH%d", axis.x(base), centre, x));
                    if (isCrossed) {
                        body.append(String.format(
                                Locale.ROOT,
                                "<path d=\"M%d %dm-8-8l16 16m0-16l-16 16\" stroke=\"currentColor\"/>\n",
                                x,
                                centre));
                    }
                    continue;
                }
                if (isCrossed) {
                    lines.append(String.format(Locale.ROOT, "M%d %dm-4-4l8 8m0-8l-8 8", x, centre));
                } else if (point.kind() == PointKind.UNCERTAIN) {
                    lines.append(String.format(Locale.ROOT, "M%d %dm-5 0a5 5 0 1 0 0-.1", x, centre));
                } else {
                    marks.append(mark(series.kind(), x, centre));
                }
                if (point.min() < point.max()) {
                    lines.append(String.format(
                            Locale.ROOT,
                            "M%.0f %dm0-3v6m0-3H%.0fm0-3v6",
                            axis.x(point.min()),
                            centre,
                            axis.x(point.max())));
                }
            }
            path(series, lines.toString(), "stroke-width=\"1.5\"");
            path(series, marks.toString(), stroke(series.kind()));
        }
    }

    /** A dot is the round cap of a line without length. */
    private static String mark(final SeriesKind kind, final long x, final long y) {
        return "M" + x + ' ' + y
                + switch (kind) {
                    case MODEL, MARKER, REFERENCE -> "m0-8v16";
                    case BARS, INTERVALS, AREA -> "m-6 0h12";
                    case MEASURED, ERRORBARS, POINTS, EVENTS -> "h0";
                };
    }

    private static String stroke(final SeriesKind kind) {
        return switch (kind) {
            case EVENTS -> "stroke-width=\"5\" stroke-linecap=\"round\" opacity=\"0.5\"";
            case MODEL -> "stroke-width=\"2.5\"";
            case MARKER, REFERENCE -> "stroke-width=\"1.5\"";
            case BARS, INTERVALS, AREA -> "stroke-width=\"13\"";
            case MEASURED, ERRORBARS, POINTS -> "stroke-width=\"9\" stroke-linecap=\"round\"";
        };
    }

    private void drawLegend(final List<Chart> charts) {
        final Map<String, ChartSeries> entries = new LinkedHashMap<>();
        charts.forEach(chart -> chart.series().forEach(series -> entries.putIfAbsent(series.name(), series)));
        entries.remove("");
        final double right = width;
        double x = right;
        for (final ChartSeries series : entries.values()) {
            final double entryWidth = 2 * MARGIN + widthOf(series.name());
            if (x + entryWidth > right) {
                x = 0;
                y += ROW_HEIGHT;
            }
            path(series, mark(series.kind(), Math.round(x) + MARGIN / 2, y - 4L), stroke(series.kind()));
            label(x + LINE_HEIGHT, y, series.name());
            x += entryWidth + MARGIN / 2.0;
        }
    }

    private void path(final ChartSeries series, final String data, final String attributes) {
        if (!data.isEmpty()) {
            body.append(String.format(
                    Locale.ROOT,
                    "<path d=\"%s\" fill=\"none\" stroke=\"%s\" %s/>\n",
                    data,
                    series.colour(),
                    attributes));
        }
    }

    private void label(final double x, final int baseline, final String text) {
        width = Math.max(width, x + widthOf(text));
        text(x, baseline, "", text);
    }

    private void text(final double x, final int baseline, final String attributes, final String text) {
        body.append(String.format(
                Locale.ROOT,
                "<text x=\"%.0f\" y=\"%d\"%s>%s</text>\n",
                x,
                baseline,
                attributes,
                HtmlText.escape(text)));
    }

    /** Breaks a text at spaces, or within a word that is longer than a line. */
    private static List<String> wrap(final String text, final double maxWidth) {
        final List<String> lines = new ArrayList<>();
        int start = 0;
        int end = 0;
        double lineWidth = 0;
        while (end < text.length()) {
            lineWidth += widthOf(text.codePointAt(end));
            if (lineWidth <= maxWidth) {
                end = text.offsetByCodePoints(end, 1);
                continue;
            }
            final int space = text.substring(start, end + 1).lastIndexOf(' ');
            lines.add(text.substring(start, space > 0 ? start + space : end));
            start = space > 0 ? start + space + 1 : end;
            end = start;
            lineWidth = 0;
        }
        if (start < text.length()) {
            lines.add(text.substring(start));
        }
        return lines;
    }

    private static double widthOf(final String text) {
        return text.codePoints().mapToDouble(HorizontalSvg::widthOf).sum();
    }

    /** Estimates the width of a character in pixels, for DejaVu Sans, which is among the widest default fonts. */
    private static double widthOf(final int character) {
        if (character > '~' || "mwMW%@".indexOf(character) >= 0) {
            return 12.7;
        }
        if ("=<>~+#&".indexOf(character) >= 0) {
            return 10.9;
        }
        if (" .,:;'/|!ijlIJ".indexOf(character) >= 0) {
            return 4.1;
        }
        if ("frt()[]-".indexOf(character) >= 0) {
            return 5.2;
        }
        return Character.isUpperCase(character) ? 9.6 : 8.2;
    }
}
