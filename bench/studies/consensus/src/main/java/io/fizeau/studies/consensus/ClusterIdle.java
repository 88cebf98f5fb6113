package io.fizeau.studies.consensus;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.core.settings.IdleMode;

/**
 * Chooses the idle strategy for {@code idle=auto}. A yielding thread polls almost as often as a spinning one if it has a CPU,
 * and otherwise lets the thread run that has the next message. The choice is the same for all protocols. Stateless.
 */
final class ClusterIdle {
    static final String AUTO = "auto";

    /** The most polling threads of a process: the poller, and the conductor, sender and receiver of a media driver. */
    static final int THREADS_WITH_DRIVER = 4;

    private ClusterIdle() {}

    static IdleMode onThisHost(final int nodeCount) {
        final CpuSet cpus = CpuAffinity.allowed();
        return choose(nodeCount, cpus.size(), CpuTopology.ofThisHost().cpuCount(cpus));
    }

    /**
     * Yields, unless the threads would then exhaust a CPU quota, at which the kernel stops all of them.
     *
     * @param quotaCpuCount how many of the CPUs can be busy within the quota.
     */
    static IdleMode choose(final int nodeCount, final int cpuCount, final int quotaCpuCount) {
        final int busyCpuCount = Math.min(cpuCount, (nodeCount + 1) * THREADS_WITH_DRIVER);
        return busyCpuCount <= quotaCpuCount ? IdleMode.YIELD : IdleMode.SLEEP;
    }
}
