package io.fizeau.results.run;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.InflaterInputStream;
import org.HdrHistogram.Histogram;

/**
 * The histogram log of one fork: the sum of its intervals, which are the measurement iterations. A truncated log is
 * rejected, because the remaining intervals would give a different distribution. Immutable.
 *
 * @param samples the latencies in nanoseconds; none if the log is unusable.
 * @param episodes empty if the fork did not count them.
 * @param problem why the log is unusable; otherwise empty.
 */
public record HistogramLog(Samples samples, Optional<Episodes> episodes, String problem) {
    private static final long EPISODE_STEP_BYTES = 96;

    /** The precision of the recorder. */
    static final int SIGNIFICANT_DIGITS = 3;

    // HdrHistogram's V2 encoding: a cookie and a length, then the deflated header and counts.
    private static final int ENVELOPE_BYTES = 8;
    private static final int HEADER_BYTES = 16;
    private static final int V2_COOKIE = 0x1c849313;
    /** Covers the whole range of {@code long} at {@link #SIGNIFICANT_DIGITS}, with nine bytes per count. */
    private static final int MAX_PAYLOAD_BYTES = 1 << 19;
    /** Far above any real count, and low enough that sums do not overflow in practice. */
    private static final long MAX_COUNT = 1L << 48;

    static HistogramLog unusable(final String problem) {
        return new HistogramLog(Samples.NONE, Optional.empty(), problem);
    }

    long heapBytes() {
        return samples.heapBytes()
                + EPISODE_STEP_BYTES
                        * episodes.map(steps -> steps.countsByThresholdNs().size())
                                .orElse(0);
    }

    /**
     * Reads a log.
     *
     * @param benchmark the fully qualified name expected in the first line.
     * @param minIntervalCount the minimum number of intervals; 0 if unknown.
     * @throws CorruptLogException if the log is unusable.
     */
    static HistogramLog read(final RunFile file, final String benchmark, final int minIntervalCount)
            throws CorruptLogException {
        final byte[] bytes;
        try {
            bytes = file.readAllBytes();
        } catch (final IOException e) {
            throw new CorruptLogException("cannot be read (" + e.getClass().getSimpleName() + ")");
        }
        try {
            return parse(bytes, benchmark, minIntervalCount);
        } finally {
            file.budget().release(bytes.length);
        }
    }

    private static HistogramLog parse(final byte[] bytes, final String benchmark, final int minIntervalCount)
            throws CorruptLogException {
        if (bytes.length == 0) {
            throw new CorruptLogException("is empty");
        }
        if (bytes[bytes.length - 1] != '\n') {
            throw new CorruptLogException("is truncated: its last line is incomplete");
        }
        final String firstLine = new String(bytes, 0, Math.min(bytes.length, 1_024), StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("");
        if (firstLine.contains("benchmark=") && !firstLine.contains("benchmark=" + benchmark)) {
            throw new CorruptLogException("belongs to a different benchmark than its fork: " + firstLine);
        }
        final Histogram sum = new Histogram(SIGNIFICANT_DIGITS);
        Optional<Episodes> episodes = Optional.empty();
        int intervalCount = 0;
        int lineStart = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] != '\n') {
                continue;
            }
            final int length = Math.min(end - lineStart, 2 * MAX_PAYLOAD_BYTES);
            final String line = new String(bytes, lineStart, length, StandardCharsets.ISO_8859_1);
            if (line.startsWith('#' + Episodes.COMMENT_START)) {
                episodes = Optional.of(Episodes.parse(line.substring(1)));
            } else if ("#\"\r\n".indexOf(bytes[lineStart]) < 0) { // not a comment, the legend or an empty line
                intervalCount++;
                if (length < end - lineStart || !addInterval(sum, line)) {
                    throw new CorruptLogException("interval " + intervalCount + " cannot be read");
                }
            }
            lineStart = end + 1;
        }
        if (intervalCount == 0) {
            throw new CorruptLogException("contains no interval");
        }
        if (intervalCount < minIntervalCount) {
            throw new CorruptLogException("is truncated: " + intervalCount + " intervals, but the fork has "
                    + minIntervalCount + " iterations");
        }
        return new HistogramLog(Samples.of(sum), episodes, "");
    }

    /** Adds the histogram in the last field of a line; returns false if it is invalid. */
    private static boolean addInterval(final Histogram sum, final String line) {
        try {
            final byte[] encoded = Base64.getDecoder()
                    .decode(line.substring(line.lastIndexOf(',') + 1).strip());
            if (!hasSafeHeader(encoded)) {
                return false;
            }
            sum.add(Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(encoded), 0));
            return sum.getTotalCount() >= 0 && sum.getTotalCount() <= MAX_COUNT;
        } catch (final IOException | DataFormatException | RuntimeException e) {
            // HdrHistogram reports corrupt input with various unchecked exceptions.
            return false;
        }
    }

    /**
     * Validates the header before decoding. HdrHistogram allocates as much memory as the header declares, up to 2 GiB,
     * and its log readers cannot check the size first.
     */
    private static boolean hasSafeHeader(final byte[] encoded) throws IOException {
        try (InputStream in =
                new InflaterInputStream(new ByteArrayInputStream(encoded, ENVELOPE_BYTES, encoded.length))) {
            final ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES));
            final int cookie = header.getInt();
            final int payloadBytes = header.getInt();
            final int indexOffset = header.getInt();
            final int digits = header.getInt();
            return cookie == V2_COOKIE
                    && payloadBytes <= MAX_PAYLOAD_BYTES
                    && indexOffset == 0
                    && digits <= SIGNIFICANT_DIGITS;
        }
    }
}
