package io.fizeau.bench.common.noise;

import io.fizeau.bench.common.noise.NoiseFigure.NoiseValue;
import io.fizeau.bench.common.noise.NoiseFigure.Scope;
import io.fizeau.bench.common.settings.SliceSettings;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.core.host.HostFiles;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Says what disturbed this process and this host between two edges. All reading is done at the edges; in between there is only
 * the thread of the {@link HiccupMeter}. What the platform does not tell is unavailable, with the reason; nothing here throws.
 *
 * <p>Hiccups are of the time from {@link #startTiming()} to {@link #stopTiming()}, which allocate nothing and so can stand
 * close to what is timed; of the whole time between the edges if these are not called. Thread-safe.
 */
public final class NoiseMeter implements AutoCloseable {
    private final HostFiles files;
    private final HiccupMeter hiccups = new HiccupMeter();
    private @Nullable KernelSnapshot kernel;
    private @Nullable JvmSnapshot jvm;
    private @Nullable Map<NoiseFigure, NoiseValue> timed;
    private long beginNs;

    /**
     * Starts the meter's thread, which runs where the calling one may: that should not be pinned.
     *
     * @param files the host's.
     */
    public NoiseMeter(final HostFiles files) {
        this.files = files;
        // In a sliced process, every wait for the next slice would count as a hiccup.
        if (SliceSettings.ofThisProcess().isEmpty()) {
            hiccups.start();
        }
    }

    /** The first edge. Takes some milliseconds. */
    public synchronized void begin() {
        if (StallDetector.isAnyOpen()) {
            // The loops know better, and a thread that wakes beside them would be in their tail.
            hiccups.close();
        }
        kernel = KernelSnapshot.read(files);
        jvm = JvmSnapshot.read(files);
        timed = null;
        hiccups.reset();
        beginNs = System.nanoTime();
    }

    /** What is timed begins: hiccups count from here. */
    public synchronized void startTiming() {
        hiccups.reset();
    }

    /** What is timed has ended: hiccups no longer count. */
    public synchronized void stopTiming() {
        timed = hiccups.take(System.nanoTime());
    }

    /**
     * The second edge. Takes some milliseconds.
     *
     * @return what happened since {@link #begin()}.
     */
    public synchronized NoiseReport end() {
        final long endNs = System.nanoTime();
        final Map<NoiseFigure, NoiseValue> values = new EnumMap<>(NoiseFigure.class);
        values.putAll(timed == null ? hiccups.take(endNs) : timed);
        if (kernel != null) {
            values.putAll(KernelSnapshot.read(files).since(kernel));
        }
        if (jvm != null) {
            values.putAll(JvmSnapshot.read(files).since(jvm));
        }
        return new NoiseReport(endNs - beginNs, values);
    }

    /** Ends the meter's thread. Idempotent. */
    @Override
    public void close() {
        hiccups.close();
    }

    /**
     * What this JVM had counted at one moment. Immutable.
     *
     * @param gcCount collections so far; negative if the collector does not count.
     * @param gcMs time in them, in milliseconds; negative if the collector does not count.
     * @param safepoint time at safepoints, in milliseconds.
     */
    record JvmSnapshot(long gcCount, long gcMs, NoiseValue safepoint) {
        private static final String SAFEPOINT_TICKS = "sun.rt.safepointTime";
        private static final String TICKS_PER_SECOND = "sun.os.hrt.frequency";
        private static final double MS_PER_SECOND = 1_000;

        static JvmSnapshot read(final HostFiles files) {
            long count = 0;
            long ms = 0;
            final List<GarbageCollectorMXBean> beans = ManagementFactory.getGarbageCollectorMXBeans();
            for (final GarbageCollectorMXBean bean : beans) {
                count = count < 0 || bean.getCollectionCount() < 0 ? -1 : count + bean.getCollectionCount();
                ms = ms < 0 || bean.getCollectionTime() < 0 ? -1 : ms + bean.getCollectionTime();
            }
            return new JvmSnapshot(
                    beans.isEmpty() ? -1 : count,
                    beans.isEmpty() ? -1 : ms,
                    safepoint(PerformanceCounters.read(
                            files, ProcessHandle.current().pid())));
        }

        Map<NoiseFigure, NoiseValue> since(final JvmSnapshot earlier) {
            final Map<NoiseFigure, NoiseValue> values = new EnumMap<>(NoiseFigure.class);
            values.put(NoiseFigure.GC_COUNT, difference(gcCount, earlier.gcCount));
            values.put(NoiseFigure.GC_TIME, difference(gcMs, earlier.gcMs));
            values.put(
                    NoiseFigure.SAFEPOINT_TIME,
                    safepoint.isKnown() && earlier.safepoint.isKnown()
                            ? NoiseValue.of(Math.max(0, safepoint.value() - earlier.safepoint.value()))
                            : safepoint);
            return values;
        }

        /** From the counters of a JVM; ticks become time by the clock they were taken from. */
        static NoiseValue safepoint(final Map<String, Long> counters) {
            final long ticksPerSecond = counters.getOrDefault(TICKS_PER_SECOND, 0L);
            final Long ticks = counters.get(SAFEPOINT_TICKS);
            return ticks == null || ticksPerSecond <= 0
                    ? NoiseValue.unavailable("this JVM shows no counter " + SAFEPOINT_TICKS
                            + ": another JVM than HotSpot, or -XX:-UsePerfData, or -XX:+PerfDisableSharedMem")
                    : NoiseValue.of(ticks * MS_PER_SECOND / ticksPerSecond);
        }

        private static NoiseValue difference(final long now, final long before) {
            return now < 0 || before < 0
                    ? NoiseValue.unavailable("this JVM's collector does not count")
                    : NoiseValue.of(now - before);
        }
    }

    /**
     * The counters that HotSpot keeps in a file of shared memory, {@code /tmp/hsperfdata_<user>/<process>}, which jstat and {@code
     * jcmd PerfCounter.print} read too. They are not among the commands that a JVM gives itself. Stateless.
     *
     * @implNote The layout is that of {@code perfMemory.hpp} in HotSpot's sources, version 2.0, the same since JDK 5.
     */
    static final class PerformanceCounters {
        private static final String DIRECTORY = "/tmp";
        private static final String PREFIX = "hsperfdata_";
        private static final int MAGIC = 0xcafec0c0;
        private static final int BYTE_ORDER_AT = 4;
        private static final int MAJOR_AT = 5;
        private static final int ENTRY_OFFSET_AT = 24;
        private static final int ENTRIES_AT = 28;
        private static final int HEADER_BYTES = 32;
        private static final int MAJOR = 2;
        private static final int NAME_OFFSET_AT = 4;
        private static final int VECTOR_LENGTH_AT = 8;
        private static final int TYPE_AT = 12;
        private static final int DATA_OFFSET_AT = 16;
        private static final int ENTRY_HEADER_BYTES = 20;
        private static final byte LONG = 'J';

        private PerformanceCounters() {}

        /** The counters of a process that are numbers; empty where there is no such file. */
        static Map<String, Long> read(final HostFiles files, final long process) {
            for (final String name : files.names(DIRECTORY)) {
                if (name.startsWith(PREFIX)) {
                    final byte[] bytes = files.bytes(DIRECTORY + '/' + name + '/' + process);
                    if (bytes.length > 0) {
                        return parse(ByteBuffer.wrap(bytes));
                    }
                }
            }
            return Map.of();
        }

        /** Empty for anything that is not of this form. */
        static Map<String, Long> parse(final ByteBuffer file) {
            final Map<String, Long> counters = new HashMap<>();
            file.order(ByteOrder.BIG_ENDIAN);
            if (file.limit() < HEADER_BYTES || file.getInt(0) != MAGIC || file.get(MAJOR_AT) != MAJOR) {
                return counters;
            }
            file.order(file.get(BYTE_ORDER_AT) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
            int entry = file.getInt(ENTRY_OFFSET_AT);
            for (int left = file.getInt(ENTRIES_AT);
                    left > 0 && entry >= HEADER_BYTES && entry <= file.limit() - ENTRY_HEADER_BYTES;
                    left--) {
                final int length = file.getInt(entry);
                final int data = entry + file.getInt(entry + DATA_OFFSET_AT);
                final int name = entry + file.getInt(entry + NAME_OFFSET_AT);
                if (length <= 0
                        || data < entry
                        || data > file.limit() - Long.BYTES
                        || name < entry
                        || name > file.limit()) {
                    return counters;
                }
                if (file.get(entry + TYPE_AT) == LONG && file.getInt(entry + VECTOR_LENGTH_AT) == 0) {
                    counters.put(text(file, name), file.getLong(data));
                }
                entry += length;
            }
            return counters;
        }

        private static String text(final ByteBuffer file, final int start) {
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
     * A thread that asks to sleep for ten milliseconds, again and again, and notes how much too late it wakes: whatever holds it up, a
     * pause of the JVM, another process, a hypervisor, may hold up a measuring thread too. It sleeps between, so that it costs some
     * microseconds of a processor each time, and allocates nothing. Thread-safe.
     *
     * @implNote The idea is Gil Tene's jHiccup.
     */
    static final class HiccupMeter implements AutoCloseable {
        /** Often enough to meet each stall of 10 ms. Waking each millisecond beside a spinning thread, it was in the p99 of a closed loop itself. */
        private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(10);

        private static final long COUNTED_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final long LOWEST_NS = 1_000;
        private static final long HIGHEST_NS = TimeUnit.MINUTES.toNanos(10);
        private static final int DIGITS = 2;
        private static final double P99 = 99;
        private static final double NS_PER_MS = 1e6;

        private final SingleWriterRecorder recorder = new SingleWriterRecorder(LOWEST_NS, HIGHEST_NS, DIGITS);
        private final Thread thread = new Thread(this::sleepAndNote, "fizeau-hiccup-meter");
        private Histogram interval = recorder.getIntervalHistogram();
        /** When the thread woke last: written by it. */
        private volatile long lastWakeNs = System.nanoTime();

        private volatile boolean isOn;

        /** Starts the thread. It runs where the calling thread may run, which should therefore not be pinned. */
        void start() {
            isOn = true;
            lastWakeNs = System.nanoTime();
            thread.setDaemon(true);
            thread.start();
        }

        /** Forgets what was noted so far. */
        synchronized void reset() {
            recorder.reset();
        }

        /**
         * What was noted since the last call or reset. A sleep that should be over by now and is not counts as well: a meter that
         * never gets to run must not report silence.
         */
        synchronized Map<NoiseFigure, NoiseValue> take(final long nowNs) {
            interval = recorder.getIntervalHistogram(interval);
            final long pendingNs = isOn ? Math.max(0, nowNs - lastWakeNs - PERIOD_NS) : 0;
            if (pendingNs > Math.max(COUNTED_NS, interval.getMaxValue())) {
                interval.recordValue(Math.min(pendingNs, HIGHEST_NS));
            }
            if (interval.getTotalCount() == 0) {
                final NoiseValue none = NoiseValue.unavailable(
                        isOn
                                ? "the time was too short for a single sleep of 10 ms"
                                : "the process detects its stalls itself, or is time-sliced");
                return hiccups(none, none, none);
            }
            return hiccups(
                    NoiseValue.of(interval.getMaxValue() / NS_PER_MS),
                    NoiseValue.of(interval.getValueAtPercentile(P99) / NS_PER_MS),
                    NoiseValue.of(interval.getCountBetweenValues(COUNTED_NS, HIGHEST_NS)));
        }

        private static Map<NoiseFigure, NoiseValue> hiccups(
                final NoiseValue max, final NoiseValue p99, final NoiseValue count) {
            return Map.of(NoiseFigure.HICCUP_MAX, max, NoiseFigure.HICCUP_P99, p99, NoiseFigure.HICCUP_COUNT, count);
        }

        /** Notes one sleep; called by one thread. */
        void onWake(final long startNs, final long nowNs) {
            recorder.recordValue(Math.min(HIGHEST_NS, Math.max(0, nowNs - startNs - PERIOD_NS)));
            lastWakeNs = nowNs;
        }

        @Override
        public void close() {
            isOn = false;
            LockSupport.unpark(thread);
        }

        private void sleepAndNote() {
            long startNs = System.nanoTime();
            while (isOn) {
                LockSupport.parkNanos(PERIOD_NS);
                final long nowNs = System.nanoTime();
                onWake(startNs, nowNs);
                startNs = nowNs;
            }
        }
    }

    /**
     * What happened between two edges. Noise never changes a number that was measured meanwhile; it can only mark it. Immutable.
     *
     * @param durationNs how far the edges are apart, in nanoseconds; the share of a time figure is of this.
     * @param values each figure, known or not.
     */
    public record NoiseReport(long durationNs, Map<NoiseFigure, NoiseValue> values) {
        private static final String DURATION = "durationNs";

        /** Copies the map, and says of what is missing that it is. */
        public NoiseReport {
            final Map<NoiseFigure, NoiseValue> all = new EnumMap<>(NoiseFigure.class);
            for (final NoiseFigure figure : NoiseFigure.values()) {
                all.put(figure, values.getOrDefault(figure, NoiseValue.unavailable("not read")));
            }
            values = Collections.unmodifiableMap(all);
        }

        /**
         * One figure.
         *
         * @return its value, or why there is none.
         */
        public NoiseValue value(final NoiseFigure figure) {
            return values.getOrDefault(figure, NoiseValue.unavailable("not read"));
        }

        /**
         * The figures of a process, or those of the host.
         *
         * @return figure to value, in a fixed order.
         */
        public Map<NoiseFigure, NoiseValue> of(final Scope scope) {
            final Map<NoiseFigure, NoiseValue> some = new EnumMap<>(NoiseFigure.class);
            values.forEach((figure, value) -> {
                if (figure.scope() == scope) {
                    some.put(figure, value);
                }
            });
            return some;
        }

        /**
         * All of it as names and texts, for the way from one process to another.
         *
         * @return what {@link #parse(Map)} reads.
         */
        public Map<String, String> texts() {
            final Map<String, String> texts = new LinkedHashMap<>();
            texts.put(DURATION, Long.toString(durationNs));
            values.forEach((figure, value) -> texts.put(figure.label(), value.text()));
            return texts;
        }

        /**
         * From names and texts. Names that are not known are passed over.
         *
         * @param texts what {@link #texts()} gave.
         * @throws NumberFormatException if the duration is no number.
         */
        public static NoiseReport parse(final Map<String, String> texts) {
            final Map<NoiseFigure, NoiseValue> values = new EnumMap<>(NoiseFigure.class);
            texts.forEach((label, text) ->
                    NoiseFigure.of(label).ifPresent(figure -> values.put(figure, NoiseValue.parse(text))));
            return new NoiseReport(Long.parseLong(texts.getOrDefault(DURATION, "0")), values);
        }
    }
}
