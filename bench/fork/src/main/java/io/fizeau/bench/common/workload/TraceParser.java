package io.fizeau.bench.common.workload;

import com.univocity.parsers.common.TextParsingException;
import com.univocity.parsers.csv.CsvParser;
import com.univocity.parsers.csv.CsvParserSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.suite.SizeClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.collections.IntArrayList;

/**
 * Validates a CSV trace and converts it to the records that {@link ReplayTrace} maps. It streams, so its memory does not
 * depend on the length of the trace. A row has a time from any origin, and two lengths in bytes; see {@link TraceColumns}.
 * Blank rows are skipped, and so are comments, which start with {@code #}, unless they name the columns.
 */
public final class TraceParser {
    private static final int MAX_FIELD_CHARS = 4_096;
    private static final int MAX_FIELDS = 256;
    private static final int MAX_QUOTED_CHARS = 40;

    /** The largest time whose differences still fit a long. It includes Unix times until 2096. */
    private static final BigDecimal MAX_TIME_NS = BigDecimal.valueOf(4_000_000_000_000_000_000L);

    private static final int MAX_TIME_DECIMALS = 40;
    private static final Pattern HEADING = Pattern.compile("#?|[^\\d]*\\p{L}.*", Pattern.DOTALL);

    /** What a spreadsheet saves for a cell without a value, such as {@code #N/A} or {@code #DIV/0!}. */
    private static final Pattern ERROR_CELL = Pattern.compile("#[\\p{Lu}#\u00a1\u00bf][^\\p{Ll}\\s]*");

    /** Excludes {@code 4.000}, whose point may separate thousands. */
    private static final Pattern ZERO_FRACTION = Pattern.compile("[.](0{1,2}|0{4,})$");

    private final Path path;
    private final long spreadNs;
    private final long limitNs;
    private final long maxRows;
    private final OutputStream records;
    /** The request and response sizes of the rows at the latest time, which are not written yet. */
    private final IntArrayList pendingSizes = new IntArrayList();

    private final TraceStatistics statistics = new TraceStatistics();
    private final MessageDigest digest = ContentId.newDigest();
    private final ByteBuffer recordBuffer = ByteBuffer.allocate(ReplayTrace.RECORD_BYTES);

    // Written by the parsing thread.
    private long lineNumber = 1;
    private TraceColumns columns = TraceColumns.DEFAULT;
    private boolean hasHeader;
    private boolean hasReachedLimit;
    private boolean hasDecimalComma;
    private long rowCount;
    private long firstTimeNs;
    private long latestOffsetNs;
    private int largestMessageBytes;
    private long largestMessageLine;
    private long paddedRowCount;

    private TraceParser(
            final Path path, final long spreadNs, final long limitNs, final long maxRows, final OutputStream records) {
        this.limitNs = limitNs;
        this.maxRows = maxRows;
        this.spreadNs = spreadNs;
        this.path = path;
        this.records = records;
    }

    /**
     * Reads a trace. Blocks for a few seconds per ten million rows.
     *
     * @param spreadNs the interval over which rows with equal times are spread evenly: the resolution of the trace, or 0.
     * @param records receives the converted rows; the caller closes it.
     * @throws TransportException if the file is unreadable or malformed. The message starts with {@code FILE:LINE:} for
     *     a malformed row.
     */
    public static TraceFile parse(final Path path, final long spreadNs, final OutputStream records) {
        return parse(path, spreadNs, Long.MAX_VALUE, Long.MAX_VALUE, records);
    }

    /** Reads a trace as if it ended at the limits of {@link TraceFile#excerpt}. */
    static TraceFile parse(
            final Path path, final long spreadNs, final long limitNs, final long maxRows, final OutputStream records) {
        if (!Files.isRegularFile(path)) {
            throw TransportException.badRequest("--replay " + path + " is not a file");
        }
        try (InputStream input = Files.newInputStream(path)) {
            return new TraceParser(path, spreadNs, limitNs, maxRows, records).parse(input);
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot convert the trace " + path + ": " + e, e);
        }
    }

    private TraceFile parse(final InputStream input) throws IOException {
        final CsvParserSettings settings = new CsvParserSettings();
        settings.setDelimiterDetectionEnabled(true, ';', '\t', ',');
        settings.setLineSeparatorDetectionEnabled(true);
        settings.setEscapeUnquotedValues(true); // its faster way misses a \n in a file that starts with \r\n
        settings.setReadInputOnSeparateThread(false);
        settings.setCommentProcessingEnabled(false);
        settings.setSkipEmptyLines(false);
        settings.setNullValue("");
        settings.setEmptyValue("");
        settings.trimQuotedValues(true);
        settings.setMaxCharsPerColumn(MAX_FIELD_CHARS);
        settings.setMaxColumns(MAX_FIELDS);
        final CsvParser parser = new CsvParser(settings);
        try {
            parser.beginParsing(input);
            for (String[] fields = parser.parseNext();
                    fields != null && !hasReachedLimit;
                    fields = parser.parseNext()) {
                hasDecimalComma = lineNumber > 1
                        ? hasDecimalComma
                        : parser.getDetectedFormat().isDelimiter(';');
                onFields(fields);
                lineNumber = parser.getContext().currentLine() + 1;
            }
        } catch (final TextParsingException e) {
            if (e.getCause() instanceof UncheckedIOException || e.getCause() instanceof IOException) {
                throw new IOException(e.getCause());
            }
            throw error("the row exceeds " + MAX_FIELDS + " fields, or a field " + MAX_FIELD_CHARS
                    + " characters: check its quotes, and that the file is CSV");
        }
        writePendingRows(spreadNs);
        if (latestOffsetNs == 0 && !hasReachedLimit) {
            throw TransportException.badRequest(path + ": a trace needs at least two rows with different times");
        }
        return new TraceFile(
                path,
                spreadNs,
                ContentId.of(digest),
                statistics,
                statistics,
                columns.hasTimeUnit(),
                largestMessageLine,
                paddedRowCount);
    }

    private void onFields(final String[] fields) throws IOException {
        int count = fields.length;
        while (count > 0 && fields[count - 1].isBlank()) {
            count--;
        }
        if (count > 0 && fields[0].startsWith("PK\3\4")) {
            throw error("this is a workbook or a ZIP file: save the trace as CSV");
        }
        for (final String field : fields) {
            if (field.indexOf('\n') >= 0) {
                throw error("a quote is not closed in this line");
            }
        }
        if (count == 0) {
            return;
        }
        final boolean startsWithError =
                count > 1 && ERROR_CELL.matcher(fields[0]).matches();
        final boolean isHeader = rowCount == 0
                && !hasHeader
                && !startsWithError
                && Stream.of(fields).allMatch(HEADING.asMatchPredicate());
        final List<String> row = List.of(fields).subList(0, count);
        if (fields[0].startsWith("#") && !startsWithError) {
            if (isHeader && TraceColumns.areNamedBy(row)) { // as NumPy writes it
                columns = TraceColumns.of(row, this::error);
            }
        } else if (isHeader) {
            onHeader(row);
        } else if (count > columns.count()
                || fields.length <= Math.max(columns.time(), Math.max(columns.request(), columns.response()))) {
            throw error("expected the " + columns.count() + " fields "
                    + (hasHeader ? "of the header" : "time,request,response") + ", but found " + count);
        } else {
            onRow(
                    parseTimeNs(fields[columns.time()]),
                    parseSize("request", fields[columns.request()]),
                    parseSize("response", fields[columns.response()]));
        }
    }

    private void onHeader(final List<String> header) {
        if (header.stream().filter(heading -> !heading.isEmpty()).count() < TraceColumns.DEFAULT.count()) {
            throw error(quote(String.join(",", header))
                    + " is not a header with three columns: if it is a title, remove it or start it with #");
        }
        columns = TraceColumns.of(header, this::error);
        hasHeader = true;
    }

    /** Returns a number as Java writes it. Spreadsheets separate fields by semicolons where numbers have a decimal comma. */
    private String number(final String field) {
        return (hasDecimalComma ? field.replace(',', '.') : field).strip();
    }

    private void onRow(final long timeNs, final int recordedRequestBytes, final int recordedResponseBytes)
            throws IOException {
        if (rowCount == 0) {
            firstTimeNs = timeNs;
        }
        final long offsetNs = timeNs - firstTimeNs;
        if (offsetNs < latestOffsetNs) {
            throw error("the time is earlier than that of the previous row; sort the rows with 'sort -g'");
        }
        if (offsetNs > latestOffsetNs && (offsetNs >= limitNs || (latestOffsetNs > 0 && rowCount >= maxRows))) {
            final long intervalNs = Math.min(spreadNs, offsetNs - latestOffsetNs);
            writePendingRows(intervalNs);
            if (offsetNs >= limitNs) {
                writeEnd(Math.max(limitNs, latestOffsetNs + Math.max(1, intervalNs)));
            }
            hasReachedLimit = true;
            return;
        }
        if (rowCount == ReplayTrace.MAX_ROWS) {
            throw error("a trace may have at most " + ReplayTrace.MAX_ROWS + " rows; shorten it with 'head'");
        }
        if (Math.min(recordedRequestBytes, recordedResponseBytes) < BenchmarkFrame.HEADER_BYTES) {
            paddedRowCount++;
        }
        final int requestBytes = Math.max(BenchmarkFrame.HEADER_BYTES, recordedRequestBytes);
        final int responseBytes = Math.max(BenchmarkFrame.HEADER_BYTES, recordedResponseBytes);
        if (Math.max(requestBytes, responseBytes) > largestMessageBytes) {
            largestMessageBytes = Math.max(requestBytes, responseBytes);
            largestMessageLine = lineNumber;
        }
        if (offsetNs > latestOffsetNs || spreadNs == 0) {
            writePendingRows(Math.min(spreadNs, offsetNs - latestOffsetNs));
        }
        latestOffsetNs = offsetNs;
        pendingSizes.addInt(requestBytes);
        pendingSizes.addInt(responseBytes);
        rowCount++;
    }

    private void writePendingRows(final long intervalNs) throws IOException {
        final int count = pendingSizes.size() / 2;
        for (int i = 0; i < count; i++) {
            final long offsetNs = latestOffsetNs + (long) ((double) intervalNs * i / count);
            final int requestBytes = pendingSizes.getInt(2 * i);
            final int responseBytes = pendingSizes.getInt(2 * i + 1);
            statistics.add(offsetNs, requestBytes, responseBytes);
            recordBuffer.clear().putLong(offsetNs).putInt(requestBytes).putInt(responseBytes);
            digest.update(recordBuffer.array());
            records.write(recordBuffer.array());
        }
        pendingSizes.clear();
    }

    private void writeEnd(final long offsetNs) throws IOException {
        statistics.endAt(offsetNs);
        final byte[] end = ByteBuffer.allocate(Long.BYTES).putLong(offsetNs).array();
        digest.update(end);
        records.write(end);
    }

    private long parseTimeNs(final String field) {
        final BigDecimal time;
        try {
            time = new BigDecimal(number(field));
        } catch (final NumberFormatException e) {
            throw error("the time " + quote(field) + " is not a number");
        }
        if (Math.abs(time.scale()) > MAX_TIME_DECIMALS
                || time.movePointRight(columns.timeDigits()).abs().compareTo(MAX_TIME_NS) > 0) {
            throw error("the time " + quote(field)
                    + " is out of range; times are in seconds, unless the header names a unit, as in time_ms");
        }
        return time.movePointRight(columns.timeDigits()).longValue();
    }

    private int parseSize(final String name, final String field) {
        final long bytes;
        try {
            final String number = number(field);
            bytes = Long.parseLong(
                    number.indexOf('.') < 0
                            ? number
                            : ZERO_FRACTION.matcher(number).replaceFirst(""));
        } catch (final NumberFormatException e) {
            throw error("the " + name + " size " + quote(field) + " is not a whole number of bytes");
        }
        if (bytes < 0 || bytes > SizeClass.MAX_BYTES) {
            throw error("the " + name + " size " + bytes + " must be from 0 to " + SizeClass.MAX_BYTES + " bytes");
        }
        return (int) bytes;
    }

    static String quote(final String field) {
        return '\'' + ControlCharacters.escape(field.substring(0, Math.min(field.length(), MAX_QUOTED_CHARS))) + '\'';
    }

    private TransportException error(final String problem) {
        return TransportException.badRequest(path + ":" + lineNumber + ": " + problem);
    }
}
