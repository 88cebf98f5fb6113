package io.fizeau.bench.common.usage;

import java.util.Map;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * The busy time of a library's threads. Between two readings, it advances by the CPU time of the busiest thread, or by that of all
 * threads per CPU that they share, whichever is more. It thus follows the wall clock if they have no capacity left. Not thread-safe.
 */
final class LibraryThreadClock implements NanoClock {
    private final Supplier<Map<Long, Long>> cpuNsByThread;
    private final int cpuCount;
    private Map<Long, Long> previous = Map.of(); // written by nanoTime, as is busyNs
    private long busyNs;

    LibraryThreadClock(final Supplier<Map<Long, Long>> cpuNsByThread, final int cpuCount) {
        this.cpuNsByThread = cpuNsByThread;
        this.cpuCount = cpuCount;
    }

    @Override
    public long nanoTime() {
        final Map<Long, Long> current = cpuNsByThread.get();
        long maxNs = 0;
        long sumNs = 0;
        for (final Map.Entry<Long, Long> thread : current.entrySet()) {
            final long usedNs = Math.max(0, thread.getValue() - previous.getOrDefault(thread.getKey(), 0L));
            maxNs = Math.max(maxNs, usedNs);
            sumNs += usedNs;
        }
        previous = current;
        busyNs += Math.max(maxNs, sumNs / cpuCount);
        return busyNs;
    }
}
