package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads HotSpot's performance counters from {@code /tmp/hsperfdata_<user>/<pid>}, as jstat does. They are not
 * available through the JVM's in-process diagnostic commands. Stateless.
 *
 * @implNote The layout is version 2.0 of HotSpot's {@code perfMemory.hpp}, unchanged since JDK 5.
 */
final class HotSpotPerfCounters {
    private static final String DIRECTORY = "/tmp";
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

    private HotSpotPerfCounters() {}

    /** Returns the numeric counters of a process, or an empty map if it has no file. */
    static Map<String, Long> read(final HostFiles files, final long pid) {
        for (final String name : files.listNames(DIRECTORY)) {
            if (name.startsWith(PREFIX)) {
                final byte[] bytes = files.readBytes(DIRECTORY + '/' + name + '/' + pid);
                if (bytes.length > 0) {
                    return parse(ByteBuffer.wrap(bytes));
                }
            }
        }
        return Map.of();
    }

    /** Parses a counter file. Returns an empty map if the format is not recognised. */
    static Map<String, Long> parse(final ByteBuffer file) {
        final Map<String, Long> counters = new HashMap<>();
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
                counters.put(readCString(file, nameOffset), file.getLong(dataOffset));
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
