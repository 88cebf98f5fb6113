package io.fizeau.bench.common.pin;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.transport.ThreadRole;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes daemon threads, each put on its processors as it starts, and sums up what they cost, those that have ended among them: where each
 * connection has a thread, it ends with it. Thread-safe.
 */
public final class PinnedThreads implements ThreadFactory {
    private static final LongUnaryOperator CPU_NS = bean()::getThreadCpuTime;
    private static final LongUnaryOperator ALLOCATED_BYTES = bean()::getThreadAllocatedBytes;

    private final String name;
    private final CpuSet cpus;
    private final DriverCpus driverCpus;
    private final Map<Thread, NodeThread> nodeThreads = new ConcurrentHashMap<>();
    private final Set<Thread> living = ConcurrentHashMap.newKeySet();
    private final AtomicInteger made = new AtomicInteger();
    private final AtomicLong endedCpuNs = new AtomicLong();
    private final AtomicLong endedAllocatedBytes = new AtomicLong();
    private volatile String pinTrouble = "";
    private Thread @Nullable [] snapshot; // of the living threads, so that reading their counters does not allocate

    /**
     * A factory of threads.
     *
     * @param name a short name for them.
     * @param cpus where they run, unless told otherwise.
     */
    public PinnedThreads(final String name, final CpuSet cpus) {
        this(name, cpus, new DriverCpus(List.of(), cpus));
    }

    /** Creates a factory that runs workers on {@code cpus}, and driver and housekeeping threads on {@code driverCpus}. */
    public PinnedThreads(final String name, final CpuSet cpus, final DriverCpus driverCpus) {
        this.driverCpus = driverCpus;
        this.name = name;
        this.cpus = cpus;
    }

    @Override
    public Thread newThread(final Runnable task) {
        final ThreadRole role = ThreadRole.of(task);
        final CpuSet affinity = role.kind() == ThreadRole.Kind.WORKER ? cpus : driverCpus.acquire(role);
        final Thread thread = newThread(task, affinity);
        nodeThreads.put(thread, new NodeThread(role, affinity));
        return thread;
    }

    /**
     * A thread in a place of its own.
     *
     * @param task what it does.
     * @param own where it runs.
     * @return the thread, not started.
     */
    public Thread newThread(final Runnable task, final CpuSet own) {
        final Thread thread = daemon(name + '-' + made.getAndIncrement(), () -> {
            final String trouble = CpuAffinity.set(own);
            if (!trouble.isEmpty()) {
                pinTrouble = trouble;
            }
            try {
                task.run();
            } finally {
                onEnd();
            }
        });
        living.add(thread);
        invalidateSnapshot();
        return thread;
    }

    /**
     * A daemon thread of the harness that runs where the thread that makes it may run, and is not counted.
     *
     * @param name a short name for it.
     * @param task what it does.
     * @return the thread, not started.
     */
    public static Thread daemon(final String name, final Runnable task) {
        final Thread thread = new Thread(task, "fizeau-" + name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Why a thread is not where it should be.
     *
     * @return the reason, or an empty string.
     */
    public String pinTrouble() {
        return pinTrouble;
    }

    private void onEnd() {
        final NodeThread ended = nodeThreads.remove(Thread.currentThread());
        if (ended != null) {
            driverCpus.release(ended.cpus());
        }
        final ThreadMXBean bean = bean();
        // A reading at the same moment may have the thread in neither sum or in both, for its last time.
        living.remove(Thread.currentThread());
        invalidateSnapshot();
        endedCpuNs.addAndGet(Math.max(0, bean.getCurrentThreadCpuTime()));
        endedAllocatedBytes.addAndGet(
                Math.max(0, bean.getThreadAllocatedBytes(Thread.currentThread().getId())));
    }

    /**
     * Processor time of all threads so far.
     *
     * @return nanoseconds.
     */
    public long cpuNs() {
        return sum(endedCpuNs, CPU_NS);
    }

    /**
     * What all threads have allocated so far.
     *
     * @return bytes.
     */
    public long allocatedBytes() {
        return sum(endedAllocatedBytes, ALLOCATED_BYTES);
    }

    private long sum(final AtomicLong ended, final LongUnaryOperator ofThread) {
        long sum = ended.get();
        for (final Thread thread : snapshot()) {
            sum += Math.max(0, ofThread.applyAsLong(thread.getId()));
        }
        return sum;
    }

    private synchronized Thread[] snapshot() {
        if (snapshot == null) {
            snapshot = living.toArray(new Thread[0]);
        }
        return snapshot;
    }

    private synchronized void invalidateSnapshot() {
        snapshot = null;
    }

    /** Returns the threads from {@link #newThread(Runnable)} that have not ended. */
    List<NodeThread> nodeThreads() {
        return List.copyOf(nodeThreads.values());
    }

    private static ThreadMXBean bean() {
        return (ThreadMXBean) ManagementFactory.getThreadMXBean();
    }

    /** A thread that a node requested, and its CPU affinity. */
    record NodeThread(ThreadRole role, CpuSet cpus) {}
}
