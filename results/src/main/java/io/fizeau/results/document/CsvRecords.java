package io.fizeau.results.document;

import java.util.List;

/**
 * The header and records of a command's CSV output.
 *
 * @param header the names of all fields; a record may lack some of them.
 */
public record CsvRecords(List<String> header, List<Fields> records) {
    /** Creates an instance whose field names are given as one comma-separated string. */
    public CsvRecords(final String header, final List<Fields> records) {
        this(List.of(header.split(",", -1)), records);
    }
}
