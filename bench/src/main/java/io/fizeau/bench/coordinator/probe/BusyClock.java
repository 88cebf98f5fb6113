package io.fizeau.bench.coordinator.probe;

import io.fizeau.bench.common.usage.SchedStatFile;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;

/** The time in which the creating thread has run, or waited for a CPU. Thread-safe. */
final class BusyClock implements AutoCloseable {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @SuppressWarnings("deprecation") // threadId() needs Java 19
    private final long threadId = Thread.currentThread().getId();

    private final Optional<SchedStatFile> schedStat = SchedStatFile.ofCurrentThread();

    synchronized long busyNs() {
        schedStat.ifPresent(SchedStatFile::update);
        return THREADS.getThreadCpuTime(threadId)
                + schedStat.map(SchedStatFile::runQueueNs).orElse(0L);
    }

    @Override
    public synchronized void close() {
        schedStat.ifPresent(SchedStatFile::close);
    }
}
