package io.fizeau.bench.common.host;

import io.fizeau.bench.agent.HotSpotPerfCounters;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/**
 * The garbage collections and the safepoint time of a JVM, since its start or in an interval. Immutable.
 *
 * @param gcCount the number of collections. ZGC and Shenandoah count concurrent cycles as well as pauses.
 * @param gcMs the duration of these collections.
 * @param safepointMs the time at safepoints, which includes GC pauses; NaN if the JVM is not HotSpot, or runs with
 *     {@code -XX:-UsePerfData} or {@code -XX:+PerfDisableSharedMem}.
 */
public record JvmPauses(long gcCount, long gcMs, double safepointMs) {
    private static final HotSpotPerfCounters COUNTERS =
            HotSpotPerfCounters.of(ProcessHandle.current().pid());
    private static final double NS_PER_MS = 1e6;

    /** Returns the totals of this JVM. It allocates, so it must not be called in a timed section. */
    public static JvmPauses read() {
        long count = 0;
        long timeMs = 0;
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count += collector.getCollectionCount();
            timeMs += collector.getCollectionTime();
        }
        return new JvmPauses(count, timeMs, COUNTERS.timeNs(HotSpotPerfCounters.SAFEPOINT_TIME) / NS_PER_MS);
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
