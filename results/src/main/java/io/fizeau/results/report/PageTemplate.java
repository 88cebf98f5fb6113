package io.fizeau.results.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps a body in a self-contained page with inlined styles, script and chart library. Its content security policy
 * blocks all requests and all scripts except the two inlined ones. Stateless.
 */
final class PageTemplate {
    private static final MathContext CHART_PRECISION = new MathContext(5);

    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";
    private static final Pattern PLACEHOLDER = Pattern.compile("@([a-z-]+)@");

    private PageTemplate() {}

    static String page(final String title, final String generator, final PageBuilder content) {
        final String chartLibrary = resource(UPLOT + "dist/uPlot.iife.min.js");
        final String script = resource("report.js");
        return fill(
                resource("report.html"),
                Map.ofEntries(
                        Map.entry("title", HtmlText.escape(title)),
                        Map.entry("generator", HtmlText.escape(generator)),
                        Map.entry("library-hash", hash(chartLibrary)),
                        Map.entry("script-hash", hash(script)),
                        // The licence goes into an HTML comment, so it must not contain "-->".
                        Map.entry("licence", resource(UPLOT + "LICENSE").strip()),
                        Map.entry("library-style", resource(UPLOT + "dist/uPlot.min.css")),
                        Map.entry("style", resource("report.css")),
                        Map.entry("contents", content.tableOfContents()),
                        Map.entry("body", content.body()),
                        Map.entry("data", json(content.charts())),
                        Map.entry("library", chartLibrary),
                        Map.entry("script", script)));
    }

    /** Replaces the placeholders in a single pass, so that inserted text is never treated as a placeholder. */
    private static String fill(final String template, final Map<String, String> values) {
        final Matcher matcher = PLACEHOLDER.matcher(template);
        final StringBuilder page = new StringBuilder();
        while (matcher.find()) {
            final String value = values.get(matcher.group(1));
            if (value == null) {
                throw new IllegalStateException(
                        "report.html has the placeholder " + matcher.group() + " without a value");
            }
            matcher.appendReplacement(page, Matcher.quoteReplacement(value));
        }
        return matcher.appendTail(page).toString();
    }

    /** Returns the hash source of a script for a content security policy. */
    private static String hash(final String script) {
        try {
            final byte[] digest = MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }

    static String resource(final String name) {
        try (InputStream in = PageTemplate.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("missing class path resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Serializes charts for the page's script. A point is {@code [x, median, min, max, kind, note]} with an optional
     * note, {@code [x, y]} for a single valid value, or {@code [x]} for a gap in the line. Characters that could end the script element are escaped.
     */
    private static String json(final List<Chart> charts) {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        charts.forEach(chart -> array.add(chart(chart)));
        // These characters occur only inside JSON strings.
        return array.toString().replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e");
    }

    private static ObjectNode chart(final Chart chart) {
        final ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.set("x", axis(chart.x()));
        node.set("y", axis(chart.y()));
        if (!chart.categories().isEmpty()) {
            final ArrayNode names = node.putArray("names");
            chart.categories().forEach(names::add);
        }
        final ArrayNode seriesNode = node.putArray("lines");
        final Map<String, Integer> seriesCountByColour = new HashMap<>();
        for (final ChartSeries series : chart.series()) {
            final ArrayNode pointsNode = seriesNode
                    .addObject()
                    .put("name", series.name())
                    .put("colour", series.colour())
                    // Series of the same colour get different dash patterns; models are dotted.
                    .put("style", seriesCountByColour.merge(series.colour() + series.kind(), 1, Integer::sum) - 1)
                    .put("kind", series.kind().name().toLowerCase(Locale.ROOT))
                    .putArray("marks");
            series.points().forEach(point -> addPoint(pointsNode, point));
        }
        return node;
    }

    private static ObjectNode axis(final ChartAxis axis) {
        final ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("label", axis.label())
                .put("unit", axis.unit().name().toLowerCase(Locale.ROOT))
                .put("scale", axis.scale().name().toLowerCase(Locale.ROOT));
        axis.covered().forEach(value -> node.withArray("covered").add(rounded(value)));
        return node;
    }

    private static void addPoint(final ArrayNode pointsNode, final ChartPoint point) {
        final ArrayNode node = pointsNode.addArray().add(withoutExponent(BigDecimal.valueOf(point.x())));
        if (!Double.isFinite(point.y())) {
            return;
        }
        node.add(rounded(point.y()));
        if (point.min() == point.max()
                && point.kind() == PointKind.VALID
                && point.note().isEmpty()) {
            return;
        }
        node.add(rounded(point.min()))
                .add(rounded(point.max()))
                .add(point.kind().code());
        if (!point.note().isEmpty()) {
            node.add(point.note());
        }
    }

    private static BigDecimal rounded(final double value) {
        final BigDecimal rounded = new BigDecimal(value).round(CHART_PRECISION);
        return rounded.signum() == 0 ? BigDecimal.ZERO : rounded.stripTrailingZeros();
    }

    private static BigDecimal withoutExponent(final BigDecimal value) {
        final BigDecimal stripped = value.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
