package io.fizeau.results.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the format of {@link Chart#toJson()}. Stateless. */
final class ChartJson {
    private static final MathContext PRECISION = new MathContext(5);

    private ChartJson() {}

    static ObjectNode of(final Chart chart) {
        final ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("name", chart.name())
                .put("title", chart.title())
                .put("caption", chart.caption());
        if (chart.isHorizontal()) {
            node.put("horizontal", true);
        }
        chart.categories().forEach(name -> node.withArray("names").add(name));
        node.set("x", axis(chart.x()));
        node.set("y", axis(chart.y()));
        chart.below().ifPresent(panel -> node.set("below", of(panel)));
        final ArrayNode lines = node.putArray("lines");
        final Map<String, Map<String, Integer>> stylesByColour = new HashMap<>();
        for (final ChartSeries series : chart.series()) {
            // Series that may coincide, or have one colour and kind but different names, get different dash patterns.
            final Map<String, Integer> styles = stylesByColour.computeIfAbsent(
                    series.mayCoincide() ? "" : series.colour() + series.kind(), key -> new HashMap<>());
            styles.putIfAbsent(series.name(), styles.size());
            addLine(lines.addObject(), series, styles.getOrDefault(series.name(), 0));
        }
        return node;
    }

    private static void addLine(final ObjectNode line, final ChartSeries series, final int style) {
        line.put("name", series.name())
                .put("colour", series.colour())
                .put("style", style)
                .put("kind", id(series.kind()));
        if (!series.metric().isEmpty()) {
            line.put("metric", series.metric());
        }
        final List<Integer> rows =
                series.points().stream().map(ChartPoint::row).distinct().toList();
        if (rows.size() == 1 && rows.get(0) != ChartPoint.NO_ROW) {
            line.put("row", rows.get(0));
        }
        final ArrayNode marks = line.putArray("marks");
        for (final ChartPoint point : series.points()) {
            addMark(marks.addArray(), point, rows.size() > 1 && point.row() != ChartPoint.NO_ROW);
        }
    }

    private static ObjectNode axis(final ChartAxis axis) {
        final ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("label", axis.label())
                .put("unit", id(axis.unit()))
                .put("scale", id(axis.scale()));
        axis.covered().forEach(value -> add(node.withArray("covered"), value));
        return node;
    }

    private static void addMark(final ArrayNode mark, final ChartPoint point, final boolean hasRow) {
        final BigDecimal x = BigDecimal.valueOf(point.x()).stripTrailingZeros();
        mark.add(x.scale() < 0 ? x.setScale(0) : x);
        if (!Double.isFinite(point.y())) {
            return;
        }
        add(mark, point.y());
        final boolean hasNote = hasRow || !point.note().isEmpty();
        if (point.min() == point.y() && point.max() == point.y() && point.kind() == PointKind.VALID && !hasNote) {
            return;
        }
        add(mark, Double.isFinite(point.min()) ? point.min() : point.y());
        add(mark, Double.isFinite(point.max()) ? point.max() : point.y());
        mark.add(point.kind().code());
        if (hasNote) {
            mark.add(point.note());
        }
        if (hasRow) {
            mark.add(point.row());
        }
    }

    private static void add(final ArrayNode array, final double value) {
        final BigDecimal rounded = new BigDecimal(value).round(PRECISION);
        array.add(rounded.signum() == 0 ? BigDecimal.ZERO : rounded.stripTrailingZeros());
    }

    private static String id(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
