package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory footprint of this process, in two disjoint parts. Kernel memory, such as socket buffers, is in neither.
 * Immutable.
 *
 * @param heapBytes the size of the live objects on the Java heap.
 * @param offHeapBytes the resident memory outside the heap (thread stacks, direct buffers, JVM and native allocations),
 *     or empty if the kernel or the JVM does not report it.
 */
public record ProcessMemory(long heapBytes, OptionalLong offHeapBytes) {
    private static final int MAX_COLLECTIONS = 12;
    private static final int STEADY_COLLECTIONS = 3;
    private static final long CLEANER_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long STEADY_TOLERANCE_BYTES = 64 << 10;
    private static final int HEX = 16;
    private static final long KIB = 1024;
    private static final Pattern ADDRESS = Pattern.compile("0x([0-9a-f]{8,16})\\b");
    private static final Pattern MAPPING = Pattern.compile("^([0-9a-f]+)-([0-9a-f]+) .*");
    private static final Pattern RESIDENT = Pattern.compile("^Rss:\\s+(\\d+) kB");

    /**
     * Measures the footprint after running GC until heap usage is stable. Several collections are needed, because
     * objects behind cleared references are reclaimed only by a later one. Takes about 100 ms, or longer with many
     * threads.
     */
    public static ProcessMemory afterCollection() {
        final MemoryMXBean bean = ManagementFactory.getMemoryMXBean();
        final String heapInfo = DiagnosticCommands.run("gcHeapInfo");
        long heapBytes = Long.MAX_VALUE;
        int steadyCount = 0;
        for (int i = 0; i < MAX_COLLECTIONS && steadyCount < STEADY_COLLECTIONS; i++) {
            System.gc();
            // Cleaners release phantom-reachable objects on their own thread.
            LockSupport.parkNanos(CLEANER_DELAY_NS);
            final long previousBytes = heapBytes;
            heapBytes = bean.getHeapMemoryUsage().getUsed();
            steadyCount = previousBytes - heapBytes > STEADY_TOLERANCE_BYTES ? 0 : steadyCount + 1;
        }
        // Return freed native memory to the kernel so that it is not counted as resident. Not all JVMs support this.
        DiagnosticCommands.run("systemTrimNativeHeap");
        return new ProcessMemory(
                heapBytes, offHeapResidentBytes(HostFiles.ofThisHost().readText("/proc/self/smaps"), heapInfo));
    }

    /**
     * Returns the resident memory outside the heap.
     *
     * @param smaps the content of {@code /proc/self/smaps}; see proc(5).
     * @param heapInfo the output of {@code jcmd PID GC.heap_info}, whose lowest and highest addresses delimit the heap.
     */
    static OptionalLong offHeapResidentBytes(final String smaps, final String heapInfo) {
        long heapStart = Long.MAX_VALUE;
        long heapEnd = 0;
        final Matcher addresses = ADDRESS.matcher(heapInfo);
        while (addresses.find()) {
            final long address = Long.parseUnsignedLong(addresses.group(1), HEX);
            heapStart = Math.min(heapStart, address);
            heapEnd = Math.max(heapEnd, address);
        }
        if (heapEnd == 0 || !HostFiles.isAvailable(smaps)) {
            return OptionalLong.empty();
        }
        long bytes = 0;
        boolean isHeap = false;
        for (final Iterator<String> lines = smaps.lines().iterator(); lines.hasNext(); ) {
            final String line = lines.next();
            final Matcher mapping = MAPPING.matcher(line);
            final Matcher resident = RESIDENT.matcher(line);
            if (mapping.matches()) {
                final long mappingStart = Long.parseUnsignedLong(mapping.group(1), HEX);
                isHeap = Long.compareUnsigned(mappingStart, heapStart) >= 0
                        && Long.compareUnsigned(mappingStart, heapEnd) < 0;
            } else if (!isHeap && resident.find()) {
                bytes += Long.parseLong(resident.group(1)) * KIB;
            }
        }
        return OptionalLong.of(bytes);
    }
}
