package io.fizeau.results.report;

/** HTML escaping. Stateless. */
final class HtmlText {
    private HtmlText() {}

    /** Escapes text for use in an element or a quoted attribute. */
    static String escape(final String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** Returns an element with escaped text content. */
    static String element(final String name, final String text) {
        return '<' + name + '>' + escape(text) + "</" + name + '>';
    }
}
