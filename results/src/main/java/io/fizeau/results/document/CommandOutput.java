package io.fizeau.results.document;

/** The result of a command, which {@link OutputFormat} renders in each format. */
public interface CommandOutput {
    /**
     * Returns the human-readable form, used for text, Markdown and HTML.
     *
     * @param isAbridged whether long tables are truncated to one screen, with a note that states it.
     */
    Document document(boolean isAbridged);

    /** Returns the JSON form, with all numbers at full precision. */
    Fields data();

    /** Returns the CSV form, with one record per measured row. */
    CsvRecords records();
}
