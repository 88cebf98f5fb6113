package io.fizeau.bench.agent;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * What HotSpot itself shows of its compilers, for systems without {@code /proc}: the CPU time of this JVM's compiler threads, and
 * the finished compilations of other JVMs. Not thread-safe.
 */
public final class PortableCompilers {
    /** HotSpot lists no compiler thread, but answers for its ID. It assigns these IDs when it starts. */
    private static final int MAX_THREAD_ID = 64;

    private static final long SAMPLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final ThreadMXBean bean = ManagementFactory.getThreadMXBean();
    private final BitSet knownIds = new BitSet();
    private final BitSet compilerIds = new BitSet();
    private final long[] readingsNs = new long[MAX_THREAD_ID + 1];
    private final List<HotSpotPerfCounters> otherJvms = new ArrayList<>();
    private long ownCpuNs;
    private boolean hasC2;

    PortableCompilers(final List<Long> pids) {
        for (final long pid : Set.copyOf(pids)) {
            if (pid != ProcessHandle.current().pid()) {
                otherJvms.add(HotSpotPerfCounters.of(pid));
            }
        }
    }

    /**
     * Finds new compiler threads, and returns the compilation time of all JVMs. That of another JVM is wall-clock time, which
     * goes on while the JVM is stopped. It shows whether the compilers are idle, but not what they cost a time slice.
     */
    long totalNs() {
        for (int id = knownIds.nextClearBit(1); id <= MAX_THREAD_ID; id = knownIds.nextClearBit(id + 1)) {
            final ThreadInfo thread = bean.getThreadCpuTime(id) < 0 ? null : bean.getThreadInfo(id);
            if (thread != null) {
                knownIds.set(id);
                compilerIds.set(id, thread.getThreadName().contains(" CompilerThread"));
                hasC2 |= thread.getThreadName().startsWith("C2 CompilerThread");
            }
        }
        long sumNs = ownCpuNs();
        for (final HotSpotPerfCounters jvm : otherJvms) {
            final double timeNs = jvm.timeNs(HotSpotPerfCounters.COMPILATION_TIME);
            sumNs += Double.isNaN(timeNs) ? 0 : (long) timeNs;
        }
        return sumNs;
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

    /** Sleeps briefly, and returns whether those threads ran meanwhile. */
    boolean isCompiling() {
        final long startNs = ownCpuNs();
        LockSupport.parkNanos(SAMPLE_NS);
        return ownCpuNs() > startNs;
    }

    boolean isObservable() {
        return !compilerIds.isEmpty();
    }

    boolean hasC2() {
        return hasC2;
    }
}
