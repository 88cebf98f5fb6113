package io.fizeau.results.document;

/** The result of a command, which {@link OutputFormat} renders in each format. */
public interface CommandOutput {
    /**
     * Returns the human-readable form, used for text, Markdown and HTML.
     *
     * @param isAbridged whether long tables are truncated to one screen and followed by a note about the omitted rows.
     */
    Document document(boolean isAbridged);

    /** Returns the JSON form, with all numbers at full precision. */
    Fields data();

    /** Returns the CSV form, with one record per measured row. */
    CsvRecords records();
}
