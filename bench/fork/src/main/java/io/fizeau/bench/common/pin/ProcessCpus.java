package io.fizeau.bench.common.pin;

import java.util.List;
import java.util.OptionalInt;

/**
 * The CPUs of a client or a server. Immutable.
 *
 * @param cpu the CPU of the measuring or serving thread; empty if it is not pinned.
 * @param workerCpus the affinity of the threads that run the handlers of a multi-threaded server.
 * @param spareCpus the CPUs for the transport's threads, best first.
 * @param isListed whether the user has listed the spare CPUs. Otherwise, only driver and housekeeping threads get them.
 * @param allowedCpus the affinity of all other threads.
 */
public record ProcessCpus(
        OptionalInt cpu, CpuSet workerCpus, List<Integer> spareCpus, boolean isListed, CpuSet allowedCpus) {

    /** Returns the affinity of a server's worker pool: the CPUs that the user has given it, or else all that no other thread is pinned to. */
    public CpuSet poolCpus() {
        if (cpu.isEmpty() || workerCpus.size() > 1) {
            return workerCpus;
        }
        return spareCpus.isEmpty() ? allowedCpus : CpuSet.of().with(spareCpus);
    }

    /**
     * Returns a new factory for the transport's threads.
     *
     * @param usesWorkerCpus whether its worker threads take the place of the serving thread.
     */
    public PinnedThreads newThreads(final String name, final boolean usesWorkerCpus) {
        return new PinnedThreads(
                name,
                usesWorkerCpus ? workerCpus : allowedCpus,
                new DriverCpus(spareCpus, allowedCpus, isListed && !usesWorkerCpus));
    }
}
