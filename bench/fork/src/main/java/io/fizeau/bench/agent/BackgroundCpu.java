package io.fizeau.bench.agent;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the work that a fork does beside JMH's threads. It runs by the clock or between time slices, so they would distort its
 * cost. Compilers and GC pauses do not count. Without {@code /proc}, only Java threads, concurrent GC cycles and child processes are
 * visible. Used by the fork's main thread.
 */
public final class BackgroundCpu {
    /** The fraction of a CPU up to which such work allows time slices. They can multiply its cost by the number of forks. */
    public static final double MAX_FRACTION = 0.01;

    /** Linux rounds the user time and the system time of a process down to 10 ms. */
    private static final long PROCESS_TIME_ERROR_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final boolean HAS_PROC = new File("/proc/self/task").isDirectory();

    private final ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    private final Map<String, Long> readingsNs = new HashMap<>();

    // The sums since the start.
    private long jmhNs;
    private long excludedNs;
    private long includedNs;
    private long processNs;
    private long childNs;

    /** Starts the measurement anew. */
    void start() {
        sample();
        jmhNs = 0;
        excludedNs = 0;
        includedNs = 0;
        processNs = 0;
        childNs = 0;
    }

    /** Reads all clocks. JMH's threads come first, because that reading also updates their entries in {@code /proc}. */
    void sample() {
        for (final ThreadInfo thread : bean.getThreadInfo(bean.getAllThreadIds())) {
            if (thread != null) {
                final long ns = increase("java " + thread.getThreadId(), bean.getThreadCpuTime(thread.getThreadId()));
                jmhNs += isJmh(thread.getThreadName()) ? ns : 0;
                includedNs += HAS_PROC ? 0 : ns;
            }
        }
        for (final File task : tasks(ProcessHandle.current().pid())) {
            final long ns = increase(task.getPath(), cpuNs(task));
            final JvmThreadKind kind = kindOf(task);
            if (kind.isCompiler() || kind == JvmThreadKind.MAINTENANCE) {
                excludedNs += ns;
            } else {
                includedNs += ns;
            }
        }
        if (HAS_PROC) {
            processNs += increase("process", cpuNs(ProcessHandle.current()));
        } else {
            includedNs += increase("cycles", cycleNs());
        }
        for (final ProcessHandle child : ProcessHandle.current().descendants().toList()) {
            childNs += increase("child " + child.pid(), cpuNs(child));
        }
    }

    /** Returns whether a thread is one of JMH's workers, or the caller. */
    static boolean isJmh(final String threadName) {
        return threadName.contains("-jmh-worker-")
                || threadName.equals(Thread.currentThread().getName());
    }

    /** Returns the CPU time up to the last sample. Only the process's coarser clock includes the threads that have ended. */
    long totalNs() {
        return Math.max(0, Math.max(includedNs, processNs - PROCESS_TIME_ERROR_NS - excludedNs) - jmhNs) + childNs;
    }

    /** Returns the CPU time that the concurrent collectors of some JVMs have used. Without {@code /proc}, it is that of this JVM's cycles. */
    public static long concurrentCollectorNs(final List<Long> pids) {
        long sumNs = HAS_PROC ? 0 : cycleNs();
        for (final long pid : pids) {
            for (final File task : tasks(pid)) {
                sumNs += kindOf(task) == JvmThreadKind.CONCURRENT_COLLECTOR ? cpuNs(task) : 0;
            }
        }
        return sumNs;
    }

    private long increase(final String clock, final long readingNs) {
        final long previousNs = readingsNs.getOrDefault(clock, 0L);
        readingsNs.put(clock, Math.max(previousNs, readingNs));
        return Math.max(0, readingNs - previousNs);
    }

    private static long cycleNs() {
        long sumMs = 0;
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector.getName().contains("Cycles") || collector.getName().contains("Concurrent")) {
                sumMs += collector.getCollectionTime();
            }
        }
        return TimeUnit.MILLISECONDS.toNanos(sumMs);
    }

    private static File[] tasks(final long pid) {
        final File[] tasks = new File("/proc/" + pid + "/task").listFiles();
        return tasks == null ? new File[0] : tasks;
    }

    private static JvmThreadKind kindOf(final File task) {
        return JvmThreadKind.of(read(new File(task, "comm")));
    }

    private static long cpuNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private static long cpuNs(final File task) {
        final String line = read(new File(task, "schedstat"));
        return line.indexOf(' ') > 0 ? Long.parseLong(line.substring(0, line.indexOf(' '))) : 0;
    }

    private static String read(final File file) {
        try (InputStream in = new FileInputStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            return ""; // the thread has ended
        }
    }
}
