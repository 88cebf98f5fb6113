package io.fizeau.bench.common.pin;

import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Assigns the spare CPUs of one process to a transport's driver and housekeeping threads. Thread-safe. */
public final class DriverCpus {
    /**
     * The number of spare CPUs that are reserved for driver threads (a sender and a receiver) before housekeeping
     * threads get a CPU.
     */
    private static final int DRIVER_THREAD_COUNT = 2;

    private final List<Integer> exclusiveCpus;
    private final CpuSet housekeepingCpus;
    private final CpuSet allowedCpus;
    private final boolean includesWorkers;
    private final Set<CpuSet> assignedCpus = ConcurrentHashMap.newKeySet();

    /**
     * Creates the pool.
     *
     * @param spareCpus the CPUs that no other pinned thread uses, best first.
     * @param allowedCpus the affinity of threads for which no spare CPU is left.
     */
    public DriverCpus(final List<Integer> spareCpus, final CpuSet allowedCpus) {
        this(spareCpus, allowedCpus, false);
    }

    /** Creates a pool that may also give each worker thread a CPU. */
    DriverCpus(final List<Integer> spareCpus, final CpuSet allowedCpus, final boolean includesWorkers) {
        final List<Integer> cpus = new ArrayList<>(spareCpus);
        this.includesWorkers = includesWorkers;
        this.housekeepingCpus =
                cpus.size() > DRIVER_THREAD_COUNT ? CpuSet.of(cpus.remove(DRIVER_THREAD_COUNT)) : allowedCpus;
        this.exclusiveCpus = List.copyOf(cpus);
        this.allowedCpus = allowedCpus;
    }

    boolean serves(final ThreadRole role) {
        return includesWorkers || role.kind() != ThreadRoleKind.WORKER;
    }

    CpuSet acquire(final ThreadRole role) {
        if (role.kind() == ThreadRoleKind.HOUSEKEEPING && !role.spins()) {
            return housekeepingCpus;
        }
        for (final int cpu : exclusiveCpus) {
            if (assignedCpus.add(CpuSet.of(cpu))) {
                return CpuSet.of(cpu);
            }
        }
        return allowedCpus;
    }

    void release(final CpuSet cpus) {
        assignedCpus.remove(cpus);
    }
}
