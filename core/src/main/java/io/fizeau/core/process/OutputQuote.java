package io.fizeau.core.process;

/**
 * The forms in which a log or a message quotes the output of a managed process. A quotation extends to the end of its
 * line. It crosses process boundaries as text, so this type both writes and finds it.
 */
public enum OutputQuote {
    /** One line of output in a log. */
    LINE("[process] "),

    /** The last lines of output in an error message. */
    END("its output ends with: ");

    private final String prefix;

    OutputQuote(final String prefix) {
        this.prefix = prefix;
    }

    /** Returns the quotation of some output, which has no line break. */
    public String of(final String output) {
        return prefix + output;
    }

    /** Returns a regular expression for the quoted output, without what introduces it. */
    public String outputRegex() {
        return "(?<=\\Q" + prefix + "\\E)[^\\r\\n]*";
    }
}
