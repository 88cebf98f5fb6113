package io.fizeau.bench.common.workload;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A trace in a fork: the memory-mapped records that {@link TraceParser} wrote. It uses no heap per row, and reading does
 * not allocate. After its last row, the trace repeats. Immutable.
 *
 * <p>Times are scaled to a mean rate, so a speed and an offered rate are the same setting. One pass takes
 * {@code rows / rate} seconds, and starts with the first row. Of a long file, the records hold only the excerpt that is replayed.
 */
public final class ReplayTrace implements MessageSizes {
    /** The prefix of the parameter value {@code trace:HASH:ROWS}, which an excerpt continues with {@code :FILE_ROWS}. */
    static final String PARAM_PREFIX = "trace:";

    /**
     * The length of a big-endian record: the offset from the first row in ns, the request size, the response size. An excerpt that
     * was cut at a time ends with that offset alone.
     */
    static final int RECORD_BYTES = 16;

    /** Keeps the records within one mapping of 2 GiB. */
    static final int MAX_ROWS = 100_000_000;

    private static final int REQUEST_OFFSET = 8;
    private static final int RESPONSE_OFFSET = 12;
    private static final double NS_PER_SECOND = 1e9;

    private final ByteBuffer records;
    private final int rowCount;
    private final long fileRowCount;
    private final TraceStatistics statistics = new TraceStatistics();
    private final SizeBounds bounds;

    /** Reads every record, which also takes the page faults before the measurement. */
    private ReplayTrace(final ByteBuffer records, final long fileRowCount) {
        this.fileRowCount = fileRowCount;
        this.records = records;
        this.rowCount = records.capacity() / RECORD_BYTES;
        for (int row = 0; row < rowCount; row++) {
            statistics.add(records.getLong(position(row)), requestBytes(row), responseBytes(row));
        }
        if (records.capacity() > rowCount * RECORD_BYTES) {
            statistics.endAt(records.getLong(rowCount * RECORD_BYTES));
        }
        this.bounds = statistics.bounds();
    }

    /**
     * Maps a file of records.
     *
     * @param workloadParam its {@link TraceFile#workloadParam()}.
     * @throws TransportException if it cannot be read.
     */
    public static ReplayTrace map(final Path file, final String workloadParam) {
        try (FileChannel channel = FileChannel.open(file)) {
            return new ReplayTrace(
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()),
                    Long.parseLong(workloadParam.substring(workloadParam.lastIndexOf(':') + 1)));
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot map the converted trace: " + e, e);
        }
    }

    /** Returns the length of the trace that a row with these parameters replays, or empty if it replays none. */
    public static OptionalLong rowCountOf(final Map<String, String> params) {
        final String workload = params.getOrDefault(Workload.SIZES_PARAM, Workload.NO_SIZES);
        return workload.startsWith(PARAM_PREFIX)
                ? OptionalLong.of(Long.parseLong(workload.split(":", -1)[2]))
                : OptionalLong.empty();
    }

    /** Returns the statistics at the recorded speed. */
    public TraceStatistics statistics() {
        return statistics;
    }

    /** Returns the intended send time of a message in nanoseconds since the start, at the given mean rate. */
    public long offsetNs(final long sequence, final double ratePerSecond) {
        final long passes = sequence / rowCount;
        final double meanIntervals =
                passes * rowCount + (double) records.getLong(position(sequence)) / statistics.durationNs() * rowCount;
        return (long) (meanIntervals * NS_PER_SECOND / ratePerSecond);
    }

    /** Returns the number of messages that are scheduled within a duration from the start, at the given mean rate. */
    public long countWithin(final long durationNs, final double ratePerSecond) {
        long low = 0;
        long high = (long) (durationNs / NS_PER_SECOND * ratePerSecond) + rowCount + 1;
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (offsetNs(middle, ratePerSecond) <= durationNs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns how many messages would still be waiting if they were served at exactly the mean rate. A backlog up to this
     * size is a burst of the trace, not overload. Takes time in proportion to the number of messages.
     *
     * @param count the number of scheduled messages.
     * @param endNs the time since the start.
     */
    public long backlogAtMeanRate(final long count, final long endNs, final double ratePerSecond) {
        double busyUntilNs = 0;
        for (long sequence = 0; sequence < count; sequence++) {
            busyUntilNs =
                    Math.max(busyUntilNs, (double) offsetNs(sequence, ratePerSecond)) + NS_PER_SECOND / ratePerSecond;
        }
        return (long) Math.max(0, (busyUntilNs - endNs) / NS_PER_SECOND * ratePerSecond);
    }

    /** Returns the fraction of the file's rows that a number of messages cover. Above 1, it is the number of passes over the whole file. */
    public double replayedFraction(final long messageCount) {
        return (double) (rowCount < fileRowCount ? Math.min(messageCount, rowCount) : messageCount) / fileRowCount;
    }

    /** Returns the speed at a mean rate, where 1 is the recorded speed. */
    public double speed(final double ratePerSecond) {
        return ratePerSecond / statistics.ratePerSecond();
    }

    @Override
    public int requestBytes(final long sequence) {
        return records.getInt(position(sequence) + REQUEST_OFFSET);
    }

    @Override
    public int responseBytes(final long sequence) {
        return records.getInt(position(sequence) + RESPONSE_OFFSET);
    }

    @Override
    public SizeBounds bounds() {
        return bounds;
    }

    private int position(final long sequence) {
        return (int) (sequence % rowCount) * RECORD_BYTES;
    }
}
