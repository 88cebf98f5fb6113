package io.fizeau.transports.datagram.trace;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Trace configuration, read from two system properties when a node opens. Immutable.
 *
 * @param maxRecords the maximum number of records per traced connection, or 0 to disable tracing. Set by {@value #RECORDS_PROPERTY};
 *     the default is {@value #DEFAULT_RECORDS} if a directory is set, otherwise 0.
 * @param directory where a closing node writes its traces; created if missing. Set by {@value #DIRECTORY_PROPERTY}. Empty to
 *     keep traces in memory only.
 */
public record TraceSettings(int maxRecords, Optional<Path> directory) {
    /** The system property for the output directory. */
    public static final String DIRECTORY_PROPERTY = "fizeau.traceDirectory";

    /** The system property for the record count. */
    public static final String RECORDS_PROPERTY = "fizeau.traceRecords";

    /** The default record count, which takes 32 MiB per connection. */
    public static final int DEFAULT_RECORDS = 1 << 20;

    /** The upper limit of the record count, which keeps the records within the maximum size of one buffer. */
    private static final int MAX_RECORDS = 1 << 25;

    private static final Option<Integer> RECORDS_OPTION =
            Option.integer("traceRecords", 0, 0, MAX_RECORDS, "maximum number of records per traced connection");

    /**
     * Reads the settings from the system properties.
     *
     * @throws TransportException if the record count is not a number or is out of range.
     */
    public static TraceSettings fromSystemProperties() {
        return parse(System.getProperty(DIRECTORY_PROPERTY, ""), System.getProperty(RECORDS_PROPERTY, ""));
    }

    static TraceSettings parse(final String directory, final String recordCountText) {
        final Optional<Path> path = directory.isEmpty() ? Optional.empty() : Optional.of(Path.of(directory));
        if (recordCountText.isEmpty()) {
            return new TraceSettings(path.isPresent() ? DEFAULT_RECORDS : 0, path);
        }
        return new TraceSettings(RECORDS_OPTION.parse(recordCountText), path);
    }
}
