package io.fizeau.results.document;

import java.util.List;

/**
 * A human-readable document: a title, a header, tables, footnotes and a footer, in that order.
 *
 * @param width the column at which text is wrapped.
 * @param footnotes the footnotes, each starting with the number by which table cells refer to it.
 */
public record Document(
        int width,
        String title,
        List<LabeledText> header,
        List<DocumentTable> tables,
        List<String> footnotes,
        List<LabeledText> footer) {
    /** The label of the header lines that contain the summary. */
    public static final String SUMMARY_LABEL = "summary";

    /** The label of a header line that takes the place of the summary. */
    public static final String DECISION_LABEL = "decision";

    /** The default text width, in columns. */
    public static final int NARROW_WIDTH = 100;
}
