package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;

/**
 * The garbage collections and the safepoint time of a JVM, since its start or in an interval. Immutable.
 *
 * @param gcCount the number of collections. ZGC and Shenandoah count concurrent cycles as well as pauses.
 * @param gcMs the duration of these collections.
 * @param safepointMs the time at safepoints, which includes GC pauses; NaN if the JVM is not HotSpot, or runs with
 *     {@code -XX:-UsePerfData} or {@code -XX:+PerfDisableSharedMem}.
 */
public record JvmPauses(long gcCount, long gcMs, double safepointMs) {
    private static final String SAFEPOINT_TICKS = "sun.rt.safepointTime";
    private static final String TICKS_PER_SECOND = "sun.os.hrt.frequency";
    private static final double MS_PER_SECOND = 1_000;

    /** Returns the totals of this JVM. Reads a file, so it must not be called in a timed section. */
    public static JvmPauses read() {
        long count = 0;
        long timeMs = 0;
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count += collector.getCollectionCount();
            timeMs += collector.getCollectionTime();
        }
        final long pid = ProcessHandle.current().pid();
        return new JvmPauses(count, timeMs, safepointMs(HotSpotPerfCounters.read(HostFiles.ofThisHost(), pid)));
    }

    static double safepointMs(final Map<String, Long> counters) {
        final long ticksPerSecond = counters.getOrDefault(TICKS_PER_SECOND, 0L);
        final Long ticks = counters.get(SAFEPOINT_TICKS);
        return ticks == null || ticksPerSecond <= 0 ? Double.NaN : ticks * MS_PER_SECOND / ticksPerSecond;
    }

    /**
     * Parses the result of {@link #format()}.
     *
     * @throws NumberFormatException if a value is not a number.
     */
    public static JvmPauses parse(final String line) {
        final String[] fields = line.split(" ", -1);
        return new JvmPauses(Long.parseLong(fields[0]), Long.parseLong(fields[1]), Double.parseDouble(fields[2]));
    }

    /** Returns the values as one line of text. */
    public String format() {
        return gcCount + " " + gcMs + ' ' + safepointMs;
    }

    /** Returns the pauses between earlier totals of the same JVM and these. */
    public JvmPauses since(final JvmPauses earlier) {
        return new JvmPauses(gcCount - earlier.gcCount, gcMs - earlier.gcMs, safepointMs - earlier.safepointMs);
    }
}
