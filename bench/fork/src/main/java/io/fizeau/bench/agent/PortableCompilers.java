package io.fizeau.bench.agent;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What HotSpot itself shows of its compilers, where {@code /proc} shows none: the CPU time of this JVM's compiler threads, and
 * the finished compilations of other JVMs. If this JVM's threads are unknown too, its finished compilations take their place. Not
 * thread-safe.
 */
public final class PortableCompilers {
    /** HotSpot lists no compiler thread, but answers for its ID. It assigns these IDs when it starts. */
    private static final int MAX_THREAD_ID = 64;

    private static final long SAMPLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** The time after a finished compilation for which an unknown compiler counts as busy with the next one. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    /** Null if this JVM is not watched, or only interprets. */
    private final @Nullable CompilationMXBean ownJit;

    private final int maxThreadId;
    private final BitSet knownIds = new BitSet();
    private final BitSet compilerIds = new BitSet();
    private final long[] readingsNs = new long[MAX_THREAD_ID + 1];
    private final List<HotSpotPerfCounters> otherJvms = new ArrayList<>();
    private long ownCpuNs;
    private boolean hasC2;
    private long finishedNs;
    private long busyUntilNs = System.nanoTime();

    PortableCompilers(final Set<Long> pids) {
        this(pids, MAX_THREAD_ID);
    }

    PortableCompilers(final Set<Long> pids, final int maxThreadId) {
        final long ownPid = ProcessHandle.current().pid();
        this.ownJit = pids.contains(ownPid) ? ManagementFactory.getCompilationMXBean() : null;
        this.maxThreadId = ownJit == null ? 0 : maxThreadId;
        for (final long pid : pids) {
            if (pid != ownPid) {
                otherJvms.add(HotSpotPerfCounters.of(pid));
            }
        }
        findThreads();
    }

    /**
     * Finds new compiler threads, and returns the compilation time of all JVMs. That of another JVM is wall-clock time, which
     * goes on while the JVM is stopped. It shows whether the compilers are idle, but not what they cost a time slice.
     */
    long totalNs() {
        findThreads();
        long sumNs = hasUnknownThreads() ? readFinishedNs() : ownCpuNs();
        for (final HotSpotPerfCounters jvm : otherJvms) {
            final double timeNs = jvm.timeNs(HotSpotPerfCounters.COMPILATION_TIME);
            sumNs += Double.isNaN(timeNs) ? 0 : (long) timeNs;
        }
        return sumNs;
    }

    private void findThreads() {
        for (int id = knownIds.nextClearBit(1); id <= maxThreadId; id = knownIds.nextClearBit(id + 1)) {
            final ThreadInfo thread = bean.getThreadCpuTime(id) < 0 ? null : bean.getThreadInfo(id);
            if (thread != null) {
                final JvmThreadKind kind = JvmThreadKind.of(thread.getThreadName());
                knownIds.set(id);
                compilerIds.set(id, kind.isCompiler());
                hasC2 |= kind == JvmThreadKind.OPTIMIZING_COMPILER;
            }
        }
    }

    private boolean hasUnknownThreads() {
        return ownJit != null && compilerIds.isEmpty();
    }

    private long readFinishedNs() {
        final long previousNs = finishedNs;
        if (ownJit != null && ownJit.isCompilationTimeMonitoringSupported()) {
            finishedNs = TimeUnit.MILLISECONDS.toNanos(ownJit.getTotalCompilationTime());
        }
        if (finishedNs > previousNs) {
            busyUntilNs = System.nanoTime() + BUSY_NS;
        }
        return finishedNs;
    }

    /** Returns the CPU time of the threads found so far. It never decreases, although HotSpot ends and restarts threads. */
    long ownCpuNs() {
        for (int id = compilerIds.nextSetBit(0); id >= 0; id = compilerIds.nextSetBit(id + 1)) {
            final long readingNs = Math.max(0, bean.getThreadCpuTime(id));
            ownCpuNs += Math.max(0, readingNs - readingsNs[id]);
            readingsNs[id] = readingNs;
        }
        return ownCpuNs;
    }

    /** Returns whether this JVM compiles. If its threads are known, sleeps briefly to see whether they run. */
    boolean isCompiling() {
        if (compilerIds.isEmpty()) {
            return hasUnknownThreads() && readFinishedNs() > 0 && System.nanoTime() - busyUntilNs < 0;
        }
        final long startNs = ownCpuNs();
        LockSupport.parkNanos(SAMPLE_NS);
        return ownCpuNs() > startNs;
    }

    boolean isObservable() {
        return !compilerIds.isEmpty();
    }

    boolean hasC2() {
        return hasC2 || hasUnknownThreads();
    }
}
