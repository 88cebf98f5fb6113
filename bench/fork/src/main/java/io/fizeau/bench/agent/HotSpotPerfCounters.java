package io.fizeau.bench.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A live view of a JVM's performance counters in {@code hsperfdata_<user>/<pid>}, which jstat also reads. Thread-safe.
 *
 * @implNote The layout is version 2.0 of HotSpot's {@code perfMemory.hpp}, unchanged since JDK 5.
 */
public final class HotSpotPerfCounters {
    /** The time at safepoints. */
    public static final String SAFEPOINT_TIME = "sun.rt.safepointTime";

    /** The duration of the JIT compilations that have finished. */
    static final String COMPILATION_TIME = "java.ci.totalTime";

    private static final String TICKS_PER_SECOND = "sun.os.hrt.frequency";
    private static final double NS_PER_SECOND = 1e9;
    private static final String PREFIX = "hsperfdata_";
    private static final int MAGIC = 0xcafec0c0;
    private static final int BYTE_ORDER_OFFSET = 4;
    private static final int MAJOR_VERSION_OFFSET = 5;
    private static final int FIRST_ENTRY_FIELD_OFFSET = 24;
    private static final int ENTRY_COUNT_OFFSET = 28;
    private static final int HEADER_BYTES = 32;
    private static final int MAJOR_VERSION = 2;
    private static final int NAME_FIELD_OFFSET = 4;
    private static final int VECTOR_LENGTH_OFFSET = 8;
    private static final int TYPE_OFFSET = 12;
    private static final int DATA_FIELD_OFFSET = 16;
    private static final int ENTRY_HEADER_BYTES = 20;
    private static final byte TYPE_LONG = 'J';

    private final ByteBuffer file;
    private final Map<String, Integer> offsets;

    HotSpotPerfCounters(final ByteBuffer file) {
        this.file = file;
        this.offsets = findOffsets(file);
    }

    /** Maps the counters of a process. It has none if it is not HotSpot, or runs with {@code -XX:-UsePerfData} or {@code -XX:+PerfDisableSharedMem}. */
    public static HotSpotPerfCounters of(final long pid) {
        // HotSpot uses /tmp on Linux, and the user's temporary directory on macOS.
        for (final String parent : List.of(
                "/tmp", System.getProperty("java.io.tmpdir"), System.getenv().getOrDefault("TMPDIR", "/tmp"))) {
            final Path path = Path.of(parent, PREFIX + System.getProperty("user.name"), Long.toString(pid));
            try (FileChannel channel = FileChannel.open(path)) {
                return new HotSpotPerfCounters(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
            } catch (final IOException ignored) {
                // It may be in the next directory.
            }
        }
        return new HotSpotPerfCounters(ByteBuffer.allocate(0));
    }

    /** Returns the current value of a timer in nanoseconds; NaN if the JVM lacks it. Does not allocate. */
    public double timeNs(final String name) {
        return value(name) * (NS_PER_SECOND / value(TICKS_PER_SECOND));
    }

    private double value(final String name) {
        final Integer offset = offsets.get(name);
        return offset == null ? Double.NaN : file.getLong(offset);
    }

    /** Returns the offset of each numeric counter by its name; none if the format is not recognised. */
    private static Map<String, Integer> findOffsets(final ByteBuffer file) {
        final Map<String, Integer> counters = new HashMap<>();
        file.order(ByteOrder.BIG_ENDIAN);
        if (file.limit() < HEADER_BYTES || file.getInt(0) != MAGIC || file.get(MAJOR_VERSION_OFFSET) != MAJOR_VERSION) {
            return counters;
        }
        file.order(file.get(BYTE_ORDER_OFFSET) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        int entryOffset = file.getInt(FIRST_ENTRY_FIELD_OFFSET);
        for (int remaining = file.getInt(ENTRY_COUNT_OFFSET);
                remaining > 0 && entryOffset >= HEADER_BYTES && entryOffset <= file.limit() - ENTRY_HEADER_BYTES;
                remaining--) {
            final int length = file.getInt(entryOffset);
            final int dataOffset = entryOffset + file.getInt(entryOffset + DATA_FIELD_OFFSET);
            final int nameOffset = entryOffset + file.getInt(entryOffset + NAME_FIELD_OFFSET);
            if (length <= 0
                    || dataOffset < entryOffset
                    || dataOffset > file.limit() - Long.BYTES
                    || nameOffset < entryOffset
                    || nameOffset > file.limit()) {
                return counters;
            }
            if (file.get(entryOffset + TYPE_OFFSET) == TYPE_LONG
                    && file.getInt(entryOffset + VECTOR_LENGTH_OFFSET) == 0) {
                counters.put(readCString(file, nameOffset), dataOffset);
            }
            entryOffset += length;
        }
        return counters;
    }

    private static String readCString(final ByteBuffer file, final int start) {
        int end = start;
        while (end < file.limit() && file.get(end) != 0) {
            end++;
        }
        final byte[] bytes = new byte[end - start];
        file.get(start, bytes);
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
