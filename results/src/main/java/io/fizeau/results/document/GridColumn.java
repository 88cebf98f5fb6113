package io.fizeau.results.document;

/**
 * A column of a {@link Grid}.
 *
 * @param isJoined whether this column continues the previous column, in which case one space separates them instead of
 *     two. If it has no heading, the previous heading extends over it.
 */
public record GridColumn(String heading, boolean isLeftAligned, boolean isJoined) {
    /** Escapes the heading. */
    public GridColumn {
        heading = ControlCharacters.escape(heading);
    }

    /** Returns a left-aligned column. */
    public static GridColumn left(final String heading) {
        return new GridColumn(heading, true, false);
    }

    /** Returns a right-aligned column. */
    public static GridColumn right(final String heading) {
        return new GridColumn(heading, false, false);
    }

    /** Returns a left-aligned column that is joined to the previous one. */
    public static GridColumn leftJoined(final String heading) {
        return new GridColumn(heading, true, true);
    }
}
