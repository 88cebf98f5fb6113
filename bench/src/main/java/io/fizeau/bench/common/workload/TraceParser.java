package io.fizeau.bench.common.workload;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.suite.SizeClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.regex.Pattern;
import org.agrona.collections.IntArrayList;

/**
 * Validates a CSV trace and converts it to the records that {@link ReplayTrace} maps. It streams, so its memory does not
 * depend on the length of the trace. A row is {@code time,request,response}: seconds from any origin, and two lengths in
 * bytes. A header line, blank lines and lines that start with {@code #} are skipped.
 */
public final class TraceParser {
    private static final int MAX_LINE_BYTES = 1_024;
    private static final int READ_BUFFER_BYTES = 64 << 10;
    private static final int MAX_QUOTED_CHARS = 40;
    private static final int NS_DIGITS = 9;

    /** The largest time whose differences still fit a long in nanoseconds. It includes Unix times until 2096. */
    private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(4_000_000_000L);

    private static final int MAX_TIME_DECIMALS = 40;
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final Pattern HEADER = Pattern.compile("\"?\\p{L}[^,]*(, *\"?\\p{L}[^,]*){2}");

    /** A header that names another time unit, or the response before the request. */
    private static final Pattern CONTRADICTING_HEADER =
            Pattern.compile("(?i)^[^,]*((?<!\\p{L})[mun]s(?!\\p{L})|milli|micro|nano)|^[^,]*,[^,]*(resp|reply)");

    private final Path path;
    private final long spreadNs;
    private final OutputStream records;
    /** The request and response sizes of the rows at the latest time, which are not written yet. */
    private final IntArrayList pendingSizes = new IntArrayList();

    private final TraceStatistics statistics = new TraceStatistics();
    private final MessageDigest digest = ContentId.newDigest();
    private final ByteBuffer recordBuffer = ByteBuffer.allocate(ReplayTrace.RECORD_BYTES);

    // Written by the parsing thread.
    private long lineNumber = 1;
    private boolean hasHeader;
    private long rowCount;
    private long firstTimeNs;
    private long latestOffsetNs;
    private int largestMessageBytes;
    private long largestMessageLine;
    private long paddedRowCount;

    private TraceParser(final Path path, final long spreadNs, final OutputStream records) {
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
        if (!Files.isRegularFile(path)) {
            throw TransportException.badRequest("--replay " + path + " is not a file");
        }
        try (InputStream input = Files.newInputStream(path)) {
            return new TraceParser(path, spreadNs, records).parse(input);
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot convert the trace " + path + ": " + e, e);
        }
    }

    private TraceFile parse(final InputStream input) throws IOException {
        final byte[] chunk = new byte[READ_BUFFER_BYTES];
        final byte[] line = new byte[MAX_LINE_BYTES];
        int lineBytes = 0;
        for (int count = input.read(chunk); count >= 0; count = input.read(chunk)) {
            for (int i = 0; i < count; i++) {
                if (chunk[i] == '\n') {
                    onLine(new String(line, 0, lineBytes, StandardCharsets.UTF_8));
                    lineNumber++;
                    lineBytes = 0;
                } else if (lineBytes == MAX_LINE_BYTES) {
                    throw error("the line exceeds " + MAX_LINE_BYTES + " bytes; expected time,request,response");
                } else {
                    line[lineBytes++] = chunk[i];
                }
            }
        }
        onLine(new String(line, 0, lineBytes, StandardCharsets.UTF_8));
        writePendingRows(spreadNs);
        if (latestOffsetNs == 0) {
            throw TransportException.badRequest(path + ": a trace needs at least two rows with different times");
        }
        return new TraceFile(path, spreadNs, ContentId.of(digest), statistics, largestMessageLine, paddedRowCount);
    }

    private void onLine(final String text) throws IOException {
        final String line = (lineNumber == 1 ? text.replace(BYTE_ORDER_MARK, "") : text).strip();
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        if (rowCount == 0 && !hasHeader && HEADER.matcher(line).matches()) {
            if (CONTRADICTING_HEADER.matcher(line).find()) {
                throw error("the columns must be time in seconds, request size and response size, in this order");
            }
            hasHeader = true;
            return;
        }
        final String[] fields = line.split(",", -1);
        if (fields.length != 3) {
            throw error("expected the 3 fields time,request,response, but found " + fields.length);
        }
        onRow(parseTimeNs(fields[0].strip()), parseSize("request", fields[1]), parseSize("response", fields[2]));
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

    private long parseTimeNs(final String field) {
        final BigDecimal seconds;
        try {
            seconds = new BigDecimal(field);
        } catch (final NumberFormatException e) {
            throw error("the time " + quote(field) + " is not a number of seconds");
        }
        if (seconds.abs().compareTo(MAX_SECONDS) > 0 || Math.abs(seconds.scale()) > MAX_TIME_DECIMALS) {
            throw error("the time " + quote(field)
                    + " is out of range; times are in seconds, so divide milliseconds by 1000");
        }
        return seconds.movePointRight(NS_DIGITS).longValue();
    }

    private int parseSize(final String name, final String field) {
        final long bytes;
        try {
            bytes = Long.parseLong(field.strip());
        } catch (final NumberFormatException e) {
            throw error("the " + name + " size " + quote(field) + " is not a whole number of bytes");
        }
        if (bytes < 0 || bytes > SizeClass.MAX_BYTES) {
            throw error("the " + name + " size " + bytes + " must be from 0 to " + SizeClass.MAX_BYTES + " bytes");
        }
        return (int) bytes;
    }

    private static String quote(final String field) {
        return '\'' + ControlCharacters.escape(field.substring(0, Math.min(field.length(), MAX_QUOTED_CHARS))) + '\'';
    }

    private TransportException error(final String problem) {
        return TransportException.badRequest(path + ":" + lineNumber + ": " + problem);
    }
}
