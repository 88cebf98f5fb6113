package io.fizeau.bench.common.pin;

import io.fizeau.core.host.HostFiles;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The number of runnable tasks, from the fourth field of {@code /proc/loadavg}; see proc_loadavg(5). Thread-safe.
 *
 * @param cpus the number of CPUs that this process may use.
 */
public record RunQueues(HostFiles files, int cpus) {
    private static final int SAMPLES = 15;
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Returns the run queues of this host. */
    public static RunQueues ofThisHost() {
        return new RunQueues(HostFiles.ofThisHost(), CpuAffinity.allowed().size());
    }

    /**
     * Returns whether there are usually more runnable tasks than CPUs, so that none becomes idle when the caller blocks.
     * Returns true if the platform does not report the number. Blocks for about 15 ms.
     *
     * @param beforeSample keeps the caller's peers as busy as they will be later.
     */
    public boolean isOversubscribed(final Runnable beforeSample) {
        int count = 0;
        for (int i = 0; i < SAMPLES; i++) {
            LockSupport.parkNanos(SAMPLE_INTERVAL_NS);
            beforeSample.run();
            count += runnableTasks() > cpus ? 1 : 0;
        }
        return count > SAMPLES / 2;
    }

    private int runnableTasks() {
        final String text = files.text("/proc/loadavg");
        final int slash = text.indexOf('/');
        try {
            return Integer.parseInt(text, text.lastIndexOf(' ', slash) + 1, slash, 10);
        } catch (final NumberFormatException | IndexOutOfBoundsException e) {
            return Integer.MAX_VALUE;
        }
    }
}
