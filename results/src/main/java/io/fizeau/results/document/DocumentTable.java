package io.fizeau.results.document;

import java.util.List;

/**
 * A table in a {@link Document}.
 *
 * @param title the title, which may be empty.
 * @param footer the lines that are printed directly below the table.
 */
public record DocumentTable(String title, Grid grid, List<LabeledText> footer) {
    /** Creates a table without a title or footer. */
    public DocumentTable(final Grid grid) {
        this("", grid, List.of());
    }
}
