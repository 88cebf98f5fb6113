package io.fizeau.results.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Wraps a body in a self-contained page with inlined styles, script and chart library. Its content security policy
 * blocks all requests and all scripts except the two inlined ones. Stateless.
 */
final class PageTemplate {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";
    private static final Pattern PLACEHOLDER = Pattern.compile("@([a-z-]+)@");

    private PageTemplate() {}

    static String page(final String title, final String generator, final PageBuilder content) {
        final String chartLibrary = resource(UPLOT + "dist/uPlot.iife.min.js");
        final String script = resource("axes.js") + resource("tools.js") + resource("report.js");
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

    /** Serializes charts for the page's script. Characters that could end the script element are escaped. */
    private static String json(final List<Chart> charts) {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        charts.forEach(chart -> array.add(chart.toJson()));
        // These characters occur only inside JSON strings.
        return array.toString().replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e");
    }
}
