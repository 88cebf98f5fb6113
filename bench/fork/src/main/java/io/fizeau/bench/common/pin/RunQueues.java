package io.fizeau.bench.common.pin;

import io.fizeau.core.host.HostFiles;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The number of runnable tasks, from the fourth field of {@code /proc/loadavg}; see proc_loadavg(5). Thread-safe.
 *
 * @param cpuCount the number of CPUs that this process may use.
 */
public record RunQueues(HostFiles files, int cpuCount) {
    private static final int SAMPLES = 15;
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Returns the run queues of this host. */
    public static RunQueues ofThisHost() {
        return new RunQueues(HostFiles.ofThisHost(), CpuAffinity.allowed().size());
    }

    /**
     * Returns whether there are usually more runnable tasks than CPUs, so that no CPU becomes idle when the caller
     * blocks. Returns true if the platform does not report the number of runnable tasks. Blocks for about 15 ms.
     *
     * @param beforeSample runs before each sample, to keep the caller's peers as busy as they will be during the
     *     measurement.
     */
    public boolean isOversubscribed(final Runnable beforeSample) {
        int oversubscribedSamples = 0;
        for (int i = 0; i < SAMPLES; i++) {
            LockSupport.parkNanos(SAMPLE_INTERVAL_NS);
            beforeSample.run();
            oversubscribedSamples += runnableTasks() > cpuCount ? 1 : 0;
        }
        return oversubscribedSamples > SAMPLES / 2;
    }

    private int runnableTasks() {
        final String text = files.readText("/proc/loadavg");
        final int slashIndex = text.indexOf('/');
        try {
            return Integer.parseInt(text, text.lastIndexOf(' ', slashIndex) + 1, slashIndex, 10);
        } catch (final NumberFormatException | IndexOutOfBoundsException e) {
            return Integer.MAX_VALUE;
        }
    }
}
