package io.fizeau.bench.common.noise;

import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.core.host.HostFiles;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Measures the noise in this process and on this host between {@link #begin()} and {@link #end()}. Counters are read
 * only at these two points; in between, only the {@link HiccupMeter} thread runs. Metrics that the platform does not
 * provide are reported as unavailable, and no method throws.
 *
 * <p>Hiccups cover the interval from {@link #startTiming()} to {@link #stopTiming()}, which are cheap enough to call
 * next to the timed code, or the whole interval if these are not called. Thread-safe.
 */
public final class NoiseMeter implements AutoCloseable {
    private final HostFiles files;
    private final HiccupMeter hiccupMeter = new HiccupMeter();
    private @Nullable KernelSnapshot kernelSnapshot;
    private @Nullable JvmSnapshot jvmSnapshot;
    private @Nullable Map<NoiseMetric, NoiseValue> timedHiccups;
    private long beginNs;

    /** Starts the hiccup meter's thread. It inherits the caller's CPU affinity, so the caller should not be pinned. */
    public NoiseMeter(final HostFiles files) {
        this.files = files;
        // In a sliced process, every wait for the next slice would count as a hiccup.
        if (SliceSettings.ofThisProcess().isEmpty()) {
            hiccupMeter.start();
        }
    }

    /** Takes the initial snapshot, which takes a few milliseconds. */
    public synchronized void begin() {
        if (StallDetector.isAnyOpen()) {
            // The stall detectors are more precise, and the meter's wake-ups would add to tail latency.
            hiccupMeter.close();
        }
        kernelSnapshot = KernelSnapshot.read(files);
        jvmSnapshot = JvmSnapshot.read(files);
        timedHiccups = null;
        hiccupMeter.reset();
        beginNs = System.nanoTime();
    }

    /** Starts recording hiccups. */
    public synchronized void startTiming() {
        hiccupMeter.reset();
    }

    /** Stops recording hiccups. */
    public synchronized void stopTiming() {
        timedHiccups = hiccupMeter.sampleInterval(System.nanoTime());
    }

    /** Takes the final snapshot, which takes a few milliseconds, and returns the noise since {@link #begin()}. */
    public synchronized NoiseReport end() {
        final long endNs = System.nanoTime();
        final Map<NoiseMetric, NoiseValue> values = new EnumMap<>(NoiseMetric.class);
        values.putAll(timedHiccups == null ? hiccupMeter.sampleInterval(endNs) : timedHiccups);
        if (kernelSnapshot != null) {
            values.putAll(KernelSnapshot.read(files).since(kernelSnapshot));
        }
        if (jvmSnapshot != null) {
            values.putAll(JvmSnapshot.read(files).since(jvmSnapshot));
        }
        return new NoiseReport(endNs - beginNs, values);
    }

    /** Stops the hiccup meter's thread. Idempotent. */
    @Override
    public void close() {
        hiccupMeter.close();
    }

    /**
     * A snapshot of this JVM's counters. Immutable.
     *
     * @param gcCount the number of collections, or negative if unavailable.
     * @param gcMs the total collection time, or negative if unavailable.
     * @param safepoint the total safepoint time in milliseconds.
     */
    record JvmSnapshot(long gcCount, long gcMs, NoiseValue safepoint) {
        private static final String SAFEPOINT_TICKS = "sun.rt.safepointTime";
        private static final String TICKS_PER_SECOND = "sun.os.hrt.frequency";
        private static final double MS_PER_SECOND = 1_000;

        static JvmSnapshot read(final HostFiles files) {
            long count = 0;
            long timeMs = 0;
            final List<GarbageCollectorMXBean> beans = ManagementFactory.getGarbageCollectorMXBeans();
            for (final GarbageCollectorMXBean bean : beans) {
                count = count < 0 || bean.getCollectionCount() < 0 ? -1 : count + bean.getCollectionCount();
                timeMs = timeMs < 0 || bean.getCollectionTime() < 0 ? -1 : timeMs + bean.getCollectionTime();
            }
            return new JvmSnapshot(
                    beans.isEmpty() ? -1 : count,
                    beans.isEmpty() ? -1 : timeMs,
                    safepoint(HotSpotPerfCounters.read(
                            files, ProcessHandle.current().pid())));
        }

        Map<NoiseMetric, NoiseValue> since(final JvmSnapshot earlier) {
            final Map<NoiseMetric, NoiseValue> values = new EnumMap<>(NoiseMetric.class);
            values.put(NoiseMetric.GC_COUNT, difference(gcCount, earlier.gcCount));
            values.put(NoiseMetric.GC_TIME, difference(gcMs, earlier.gcMs));
            values.put(
                    NoiseMetric.SAFEPOINT_TIME,
                    safepoint.isKnown() && earlier.safepoint.isKnown()
                            ? NoiseValue.of(Math.max(0, safepoint.value() - earlier.safepoint.value()))
                            : safepoint);
            return values;
        }

        /** Returns the safepoint time in milliseconds from a JVM's performance counters. */
        static NoiseValue safepoint(final Map<String, Long> counters) {
            final long ticksPerSecond = counters.getOrDefault(TICKS_PER_SECOND, 0L);
            final Long ticks = counters.get(SAFEPOINT_TICKS);
            return ticks == null || ticksPerSecond <= 0
                    ? NoiseValue.unavailable("this JVM has no counter " + SAFEPOINT_TICKS
                            + ": it is not HotSpot, or runs with -XX:-UsePerfData or -XX:+PerfDisableSharedMem")
                    : NoiseValue.of(ticks * MS_PER_SECOND / ticksPerSecond);
        }

        private static NoiseValue difference(final long current, final long previous) {
            return current < 0 || previous < 0
                    ? NoiseValue.unavailable("this JVM's collector reports no statistics")
                    : NoiseValue.of(current - previous);
        }
    }

    /**
     * Reads HotSpot's performance counters from {@code /tmp/hsperfdata_<user>/<pid>}, as jstat does. They are not
     * available through the JVM's in-process diagnostic commands. Stateless.
     *
     * @implNote The layout is version 2.0 of HotSpot's {@code perfMemory.hpp}, unchanged since JDK 5.
     */
    static final class HotSpotPerfCounters {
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
            if (file.limit() < HEADER_BYTES
                    || file.getInt(0) != MAGIC
                    || file.get(MAJOR_VERSION_OFFSET) != MAJOR_VERSION) {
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

    /**
     * A thread that repeatedly sleeps for 10 ms and records its wake-up delay. Whatever delays it, such as a JVM pause,
     * another process or the hypervisor, may also delay a measuring thread. Each wake-up costs a few microseconds of
     * CPU time and does not allocate. Thread-safe.
     *
     * @implNote Based on Gil Tene's jHiccup.
     */
    static final class HiccupMeter implements AutoCloseable {
        /**
         * The sleep period, which is short enough to catch every 10 ms stall. With a 1 ms period, the meter itself
         * affected the p99 of a closed loop.
         */
        private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(10);

        private static final long COUNT_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long LOWEST_DISCERNIBLE_NS = 1_000;
        private static final long HIGHEST_TRACKABLE_NS = TimeUnit.MINUTES.toNanos(10);
        private static final int SIGNIFICANT_DIGITS = 2;
        private static final double P99 = 99;
        private static final double NS_PER_MS = 1e6;

        private final SingleWriterRecorder recorder =
                new SingleWriterRecorder(LOWEST_DISCERNIBLE_NS, HIGHEST_TRACKABLE_NS, SIGNIFICANT_DIGITS);
        private final Thread thread = new Thread(this::runSleepLoop, "fizeau-hiccup-meter");
        private Histogram intervalHistogram = recorder.getIntervalHistogram();
        /** Written by the meter's thread. */
        private volatile long lastWakeNs = System.nanoTime();

        private volatile boolean isRunning;

        /** Starts the thread. It inherits the caller's CPU affinity, so the caller should not be pinned. */
        void start() {
            isRunning = true;
            lastWakeNs = System.nanoTime();
            thread.setDaemon(true);
            thread.start();
        }

        /** Discards the recorded hiccups. */
        synchronized void reset() {
            recorder.reset();
        }

        /**
         * Returns the hiccups since the last call or reset. An overdue wake-up also counts, so that a starved meter
         * does not report a quiet host.
         */
        synchronized Map<NoiseMetric, NoiseValue> sampleInterval(final long nowNs) {
            intervalHistogram = recorder.getIntervalHistogram(intervalHistogram);
            final long pendingNs = isRunning ? Math.max(0, nowNs - lastWakeNs - PERIOD_NS) : 0;
            if (pendingNs > Math.max(COUNT_THRESHOLD_NS, intervalHistogram.getMaxValue())) {
                intervalHistogram.recordValue(Math.min(pendingNs, HIGHEST_TRACKABLE_NS));
            }
            if (intervalHistogram.getTotalCount() == 0) {
                final NoiseValue unavailable = NoiseValue.unavailable(
                        isRunning
                                ? "the interval was shorter than one 10 ms sleep"
                                : "the process detects its stalls itself, or is time-sliced");
                return toMetrics(unavailable, unavailable, unavailable);
            }
            return toMetrics(
                    NoiseValue.of(intervalHistogram.getMaxValue() / NS_PER_MS),
                    NoiseValue.of(intervalHistogram.getValueAtPercentile(P99) / NS_PER_MS),
                    NoiseValue.of(intervalHistogram.getCountBetweenValues(COUNT_THRESHOLD_NS, HIGHEST_TRACKABLE_NS)));
        }

        private static Map<NoiseMetric, NoiseValue> toMetrics(
                final NoiseValue max, final NoiseValue p99, final NoiseValue count) {
            return Map.of(NoiseMetric.HICCUP_MAX, max, NoiseMetric.HICCUP_P99, p99, NoiseMetric.HICCUP_COUNT, count);
        }

        /** Records one sleep. Single writer. */
        void onWake(final long startNs, final long nowNs) {
            recorder.recordValue(Math.min(HIGHEST_TRACKABLE_NS, Math.max(0, nowNs - startNs - PERIOD_NS)));
            lastWakeNs = nowNs;
        }

        @Override
        public void close() {
            isRunning = false;
            LockSupport.unpark(thread);
        }

        private void runSleepLoop() {
            long startNs = System.nanoTime();
            while (isRunning) {
                LockSupport.parkNanos(PERIOD_NS);
                final long nowNs = System.nanoTime();
                onWake(startNs, nowNs);
                startNs = nowNs;
            }
        }
    }
}
