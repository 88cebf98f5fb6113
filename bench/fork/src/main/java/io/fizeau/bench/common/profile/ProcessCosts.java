package io.fizeau.bench.common.profile;

import com.sun.management.ThreadMXBean;
import io.fizeau.bench.common.usage.ResourceUsage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Sums the costs of all threads of this process over the measurement windows. Not thread-safe. */
final class ProcessCosts {
    /** The threads that control the measurement. Their allocation does not depend on the messages. */
    private static final Pattern CONTROL_THREAD = Pattern.compile("main|fizeau-server-(out|err)|JFR .*");

    private final ThreadMXBean threadBean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final List<Window> windows = new ArrayList<>();
    private final Map<Long, Long> cpuNsByThread = new HashMap<>();
    private Map<Long, ThreadCounters> threadsAtStart = Map.of();
    private ResourceUsage usageAtStart = ResourceUsage.read();
    private long startNs;
    private long ownBytesAtStart;
    private long cpuNs;
    private long contextSwitches;
    private long allocatedBytes;

    private record Window(long startNs, long endNs) {}

    private record ThreadCounters(long cpuNs, long allocatedBytes) {}

    /** Opens a window. The same thread must close it. */
    void resume() {
        threadsAtStart = readThreads();
        usageAtStart = ResourceUsage.read();
        startNs = System.nanoTime();
        ownBytesAtStart = threadBean.getCurrentThreadAllocatedBytes();
    }

    void pause() {
        // Reading the other counters allocates, so this thread's counter is read first here and last in resume().
        final long ownBytes = threadBean.getCurrentThreadAllocatedBytes() - ownBytesAtStart;
        windows.add(new Window(startNs, System.nanoTime()));
        final ResourceUsage usage = ResourceUsage.read();
        cpuNs += usage.cpuNs() - usageAtStart.cpuNs();
        contextSwitches += usage.contextSwitches() - usageAtStart.contextSwitches();
        readThreads().forEach((id, end) -> {
            final ThreadCounters start = threadsAtStart.getOrDefault(id, new ThreadCounters(0, 0));
            cpuNsByThread.merge(id, end.cpuNs() - start.cpuNs(), Long::sum);
            final ThreadInfo thread = threadBean.getThreadInfo(id);
            if (thread != null
                    && !CONTROL_THREAD.matcher(thread.getThreadName()).matches()) {
                allocatedBytes +=
                        id == Thread.currentThread().getId() ? ownBytes : end.allocatedBytes() - start.allocatedBytes();
            }
        });
    }

    private Map<Long, ThreadCounters> readThreads() {
        final long[] ids = threadBean.getAllThreadIds();
        final long[] timesNs = threadBean.getThreadCpuTime(ids);
        final long[] bytes = threadBean.getThreadAllocatedBytes(ids);
        final Map<Long, ThreadCounters> threads = new HashMap<>();
        for (int i = 0; i < ids.length; i++) {
            if (timesNs[i] >= 0 && bytes[i] >= 0) {
                threads.put(ids[i], new ThreadCounters(timesNs[i], bytes[i]));
            }
        }
        return threads;
    }

    boolean hasWindows() {
        return !windows.isEmpty();
    }

    boolean isInWindow(final long timeNs) {
        return windows.stream().anyMatch(window -> timeNs - window.startNs() >= 0 && timeNs - window.endNs() < 0);
    }

    long cpuNs() {
        return cpuNs;
    }

    /** Returns the CPU time by Java thread ID, without the JVM's own threads and those that exited in a window. */
    Map<Long, Long> cpuNsByThread() {
        return cpuNsByThread;
    }

    /** Returns the context switches, or -1 if they are unavailable. */
    long contextSwitches() {
        return ResourceUsage.isAvailable() ? contextSwitches : -1;
    }

    long allocatedBytes() {
        return allocatedBytes;
    }
}
