package io.fizeau.results.document;

/** The meaning of a row's last cell, which a terminal shows as a colour. */
public enum Highlight {
    /** No colour. */
    NONE(""),
    /** An improvement: green. */
    GOOD("32"),
    /** A regression or an invalid row: red. */
    BAD("31"),
    /** No answer: yellow. */
    UNCLEAR("33");

    private final String sgrCode;

    Highlight(final String sgrCode) {
        this.sgrCode = sgrCode;
    }

    /** Wraps text in the escape sequences of ECMA-48. */
    String colour(final String text) {
        return this == NONE ? text : "\033[" + sgrCode + 'm' + text + "\033[0m";
    }
}
