package io.fizeau.bench.common.pin;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.transport.ThreadRole;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A factory of daemon threads that pin themselves on start. It sums their CPU time and allocation, including terminated
 * threads, as needed for thread-per-connection transports. Thread-safe.
 */
public final class PinnedThreads implements ThreadFactory {
    private static final String NAME_PREFIX = "fizeau-";
    private static final LongUnaryOperator CPU_NS = bean()::getThreadCpuTime;
    private static final LongUnaryOperator ALLOCATED_BYTES = bean()::getThreadAllocatedBytes;

    /** Every factory of this process, which creates a few in its life. */
    private static final List<PinnedThreads> FACTORIES = new CopyOnWriteArrayList<>();

    /** Accounts for the harness's own threads, and pins none. */
    private static final PinnedThreads HARNESS = new PinnedThreads("harness", CpuSet.of());

    private final String name;
    private final CpuSet cpus;
    private final DriverCpus driverCpus;
    private final Map<Thread, NodeThread> nodeThreads = new ConcurrentHashMap<>();
    private final Set<Thread> liveThreads = ConcurrentHashMap.newKeySet();
    private final AtomicInteger threadCounter = new AtomicInteger();
    private final AtomicLong terminatedCpuNs = new AtomicLong();
    private final AtomicLong terminatedAllocatedBytes = new AtomicLong();
    private final ThreadGroup group; // of the node's threads, and so of those that a library starts from them
    private volatile String pinningError = "";
    private long startedThreadCount; // of the JVM, when the snapshot was taken

    private Thread @Nullable [] snapshot; // of the live threads, so that reading their counters does not allocate

    /**
     * Creates a factory.
     *
     * @param name the thread name prefix.
     * @param cpus the default affinity.
     */
    public PinnedThreads(final String name, final CpuSet cpus) {
        this(name, cpus, new DriverCpus(List.of(), cpus));
    }

    /** Creates a factory that runs workers on {@code cpus}, and driver and housekeeping threads on {@code driverCpus}. */
    public PinnedThreads(final String name, final CpuSet cpus, final DriverCpus driverCpus) {
        this.driverCpus = driverCpus;
        this.name = name;
        this.cpus = cpus;
        this.group = new ThreadGroup(NAME_PREFIX + name);
        FACTORIES.add(this);
    }

    @Override
    public Thread newThread(final Runnable task) {
        CpuAffinity.load(); // outside the node's group, where JNA's thread would count as the transport's
        final ThreadRole role = ThreadRole.of(task);
        final CpuSet affinity = driverCpus.serves(role) ? driverCpus.acquire(role) : cpus;
        final Thread thread = newThread(task, affinity, pinnedTask -> new Thread(group, pinnedTask));
        nodeThreads.put(thread, new NodeThread(role, affinity));
        return thread;
    }

    /** Creates an unstarted thread with the given affinity. */
    public Thread newThread(final Runnable task, final CpuSet affinity) {
        return newThread(task, affinity, Thread::new);
    }

    /** Creates an unstarted thread with the given affinity, of the type that the given factory creates. */
    public Thread newThread(final Runnable task, final CpuSet affinity, final ThreadFactory threadType) {
        return newAccountedThread(threadType, name + '-' + threadCounter.getAndIncrement(), () -> {
            final String error = CpuAffinity.set(affinity);
            if (!error.isEmpty()) {
                pinningError = error;
            }
            task.run();
        });
    }

    /**
     * Creates an unstarted daemon thread for the harness. It inherits the caller's affinity, and no node is charged for it.
     */
    public static Thread newDaemon(final String name, final Runnable task) {
        return HARNESS.newAccountedThread(Thread::new, name, task);
    }

    /** Declares that the calling thread works only for the harness from now on, until the process exits. */
    public static void joinHarness() {
        HARNESS.add(Thread.currentThread());
    }

    private Thread newAccountedThread(final ThreadFactory threadType, final String threadName, final Runnable task) {
        final Thread thread = threadType.newThread(() -> {
            try {
                task.run();
            } finally {
                onThreadExit();
            }
        });
        thread.setName(NAME_PREFIX + threadName);
        thread.setDaemon(true);
        add(thread);
        return thread;
    }

    private void add(final Thread thread) {
        liveThreads.add(thread);
        invalidateSnapshot();
    }

    /** Returns why a thread could not be pinned, or an empty string. */
    public String pinningError() {
        return pinningError;
    }

    private void onThreadExit() {
        final NodeThread nodeThread = nodeThreads.remove(Thread.currentThread());
        if (nodeThread != null) {
            driverCpus.release(nodeThread.cpus());
        }
        final ThreadMXBean bean = bean();
        // A concurrent reader may count this thread twice or not at all.
        liveThreads.remove(Thread.currentThread());
        invalidateSnapshot();
        terminatedCpuNs.addAndGet(Math.max(0, bean.getCurrentThreadCpuTime()));
        terminatedAllocatedBytes.addAndGet(
                Math.max(0, bean.getThreadAllocatedBytes(Thread.currentThread().getId())));
    }

    /** Returns the total CPU time of all threads so far. */
    public long cpuNs() {
        return sum(terminatedCpuNs, CPU_NS);
    }

    /** Returns the total CPU time so far of the harness's own threads, and of the other nodes in this process. */
    public long cpuNsOfOtherFactories() {
        long sumNs = 0;
        for (final PinnedThreads factory : FACTORIES) {
            sumNs += factory == this ? 0 : factory.cpuNs();
        }
        return sumNs;
    }

    /** Returns the CPU time of each live thread of the node or its library, by thread ID. */
    public Map<Long, Long> cpuNsByNodeThread() {
        final Map<Long, Long> times = new HashMap<>();
        for (final Thread thread : snapshot()) {
            if (group.parentOf(thread.getThreadGroup())) {
                times.put(thread.getId(), CPU_NS.applyAsLong(thread.getId()));
            }
        }
        return times;
    }

    /** Returns the number of CPUs that the node's worker threads share. */
    public int workerCpuCount() {
        return cpus.size();
    }

    /** Returns the total bytes allocated by all threads so far. */
    public long allocatedBytes() {
        return sum(terminatedAllocatedBytes, ALLOCATED_BYTES);
    }

    private long sum(final AtomicLong terminatedTotal, final LongUnaryOperator perThreadCounter) {
        long sum = terminatedTotal.get();
        for (final Thread thread : snapshot()) {
            sum += Math.max(0, perThreadCounter.applyAsLong(thread.getId()));
        }
        return sum;
    }

    private synchronized Thread[] snapshot() {
        final long startedCount = bean().getTotalStartedThreadCount();
        if (snapshot == null || startedCount != startedThreadCount) {
            startedThreadCount = startedCount;
            snapshot = Stream.concat(liveThreads.stream(), libraryThreads()).toArray(Thread[]::new);
        }
        return snapshot;
    }

    /** Returns the live threads that descend from this factory's, but were created without it. */
    private Stream<Thread> libraryThreads() {
        final Thread[] threads = new Thread[2 * group.activeCount() + 1];
        return Arrays.stream(threads, 0, group.enumerate(threads))
                .filter(thread ->
                        !liveThreads.contains(thread) && !thread.getName().startsWith(NAME_PREFIX));
    }

    private synchronized void invalidateSnapshot() {
        snapshot = null;
    }

    /** Returns the threads from {@link #newThread(Runnable)} that have not terminated, and those that a library started from them. */
    List<NodeThread> nodeThreads() {
        return Stream.concat(
                        nodeThreads.values().stream(),
                        libraryThreads().map(thread -> new NodeThread(ThreadRole.worker("library"), cpus)))
                .toList();
    }

    private static ThreadMXBean bean() {
        return (ThreadMXBean) ManagementFactory.getThreadMXBean();
    }
}
