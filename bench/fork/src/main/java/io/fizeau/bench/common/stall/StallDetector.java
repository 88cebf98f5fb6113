package io.fizeau.bench.common.stall;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * A detector of host stalls in one spinning thread. A stall is time in which the thread was runnable but had no CPU:
 * preemption or steal time. CPU work, interrupts, sleeps and GC pauses are not stalls.
 *
 * <p>The harness's loops emit heartbeats, so transports need no instrumentation. After a gap between two heartbeats,
 * the scheduler's counters show how much of the gap was a stall. Only the owning thread may emit heartbeats, which do
 * not allocate. Any thread may call {@link #drain()}.
 */
public final class StallDetector implements AutoCloseable {
    /** A detector that ignores heartbeats. Thread-safe. */
    public static final StallDetector DISABLED = new StallDetector(null);

    /** The shortest stall that is logged. */
    private static final long THRESHOLD_NS = 50_000;

    private static final int CAPACITY = 1 << 16;
    private static final int POLLS_PER_HEARTBEAT = 16;

    /** Keeps interruptions below the threshold from accumulating into a stall. */
    private static final long SAMPLE_INTERVAL_NS = 4_000_000;

    private static final long WARM_UP_SAMPLE_INTERVAL_NS = 200_000;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final @Nullable SchedulerStats stats;
    private final long[] ring;
    private final AtomicLong writeIndex = new AtomicLong();
    private volatile long sampleIntervalNs = SAMPLE_INTERVAL_NS; // written by setWarmingUp

    // Written by the owning thread.
    private int pollsUntilHeartbeat;
    private long lastHeartbeatNs;
    private long lastSampleNs;
    private long sampleCpuNs;

    // Guarded by this.
    private long readIndex;
    private boolean isClosed;

    private StallDetector(final @Nullable SchedulerStats stats) {
        this.stats = stats;
        this.ring = new long[stats == null ? 0 : 2 * CAPACITY];
    }

    /** Opens a detector for the calling thread, which closes it. Returns {@link #DISABLED} on unsupported platforms. */
    public static StallDetector open() {
        final Optional<SchedulerStats> stats =
                THREADS.isThreadCpuTimeSupported() ? SchedulerStats.ofCurrentThread() : Optional.empty();
        if (stats.isEmpty()) {
            return DISABLED;
        }
        final StallDetector detector = new StallDetector(stats.get());
        detector.lastHeartbeatNs = System.nanoTime();
        detector.sample(stats.get(), detector.lastHeartbeatNs);
        return detector;
    }

    /** Returns whether this detector logs stalls. */
    public boolean isEnabled() {
        return stats != null;
    }

    /** Samples more often during a warm-up, or C2 would compile the sampling during the measurement. Thread-safe. */
    public void setWarmingUp(final boolean isWarmingUp) {
        sampleIntervalNs = isWarmingUp ? WARM_UP_SAMPLE_INTERVAL_NS : SAMPLE_INTERVAL_NS;
    }

    /** Emits a heartbeat at a {@link System#nanoTime()} that the caller has just read. */
    public void heartbeat(final long nowNs) {
        if (stats != null) {
            if (nowNs - lastHeartbeatNs > THRESHOLD_NS || nowNs - lastSampleNs > sampleIntervalNs) {
                sample(stats, nowNs);
            }
            lastHeartbeatNs = nowNs;
            pollsUntilHeartbeat = POLLS_PER_HEARTBEAT;
        }
    }

    /** Reads the clock and emits a heartbeat. */
    public void heartbeat() {
        if (stats != null) {
            heartbeat(System.nanoTime());
        }
    }

    /** Counts a poll, and emits a heartbeat only every few polls, so that clock reads do not delay most messages. */
    public void onPoll() {
        if (stats != null && --pollsUntilHeartbeat <= 0) {
            heartbeat(System.nanoTime());
        }
    }

    /**
     * Samples the scheduler's counters and logs a stall if there was one. The caller reads the clock before this method
     * reads the CPU time, because that system call can reschedule the thread; such a stall then falls into the next
     * gap.
     */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // a rare branch must not deoptimise the measured loop
    private void sample(final SchedulerStats counters, final long nowNs) {
        final long voluntarySwitches = counters.voluntarySwitches();
        final long runQueueNs = counters.runQueueNs();
        counters.update();
        final long cpuNs = THREADS.getCurrentThreadCpuTime();
        final long stalledNs = counters.voluntarySwitches() == voluntarySwitches
                ? nowNs - lastSampleNs - (cpuNs - sampleCpuNs)
                : counters.runQueueNs() - runQueueNs;
        lastSampleNs = nowNs;
        sampleCpuNs = cpuNs;
        final long gapNs = nowNs - lastHeartbeatNs;
        if (Math.min(stalledNs, gapNs) >= THRESHOLD_NS) {
            // The position of the stall within the gap is unknown, so it is placed at the end. The margin covers the
            // context switches, which count as the thread's CPU time.
            final long index = writeIndex.getPlain();
            ring[slot(index)] = nowNs - Math.min(gapNs, stalledNs + THRESHOLD_NS);
            ring[slot(index) + 1] = nowNs;
            writeIndex.setRelease(index + 1);
        }
    }

    /** Returns the stalls since the previous call, or empty if the detector is disabled or its buffer overflowed. */
    public synchronized Optional<StallLog> drain() {
        if (stats == null || isClosed) {
            return Optional.empty();
        }
        final long firstIndex = readIndex;
        readIndex = writeIndex.getAcquire();
        if (readIndex - firstIndex >= CAPACITY) {
            return Optional.empty();
        }
        final long[] intervals = new long[2 * (int) (readIndex - firstIndex)];
        for (int i = 0; i < intervals.length; i += 2) {
            System.arraycopy(ring, slot(firstIndex + i / 2), intervals, i, 2);
        }
        return Optional.of(new StallLog(intervals));
    }

    private static int slot(final long index) {
        return 2 * (int) (index & (CAPACITY - 1));
    }

    @Override
    public synchronized void close() {
        if (stats != null && !isClosed) {
            isClosed = true;
            stats.close();
        }
    }
}
