package io.fizeau.results.document;

import java.util.List;

/**
 * A table of a document.
 *
 * @param title may be empty.
 * @param footer printed directly below the table.
 */
public record DocumentTable(String title, Grid grid, List<LabeledText> footer) {
    /** Creates a table without a title or footer. */
    public DocumentTable(final Grid grid) {
        this("", grid, List.of());
    }
}
