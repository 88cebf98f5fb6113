package io.fizeau.bench.common.pin;

import io.fizeau.core.transport.ThreadRole;
import io.fizeau.core.transport.ThreadRoleKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Assigns the spare CPUs of one process to a transport's driver and housekeeping threads. Thread-safe. */
public final class DriverCpus {
    /** A sender and a receiver get their CPUs before housekeeping gets one. */
    private static final int DRIVER_THREAD_COUNT = 2;

    private final List<Integer> exclusive;
    private final CpuSet housekeeping;
    private final CpuSet allowed;
    private final Set<CpuSet> assigned = ConcurrentHashMap.newKeySet();

    /**
     * Creates the pool.
     *
     * @param spare the CPUs that no other pinned thread uses, best first.
     * @param allowed the affinity of threads for which no spare CPU is left.
     */
    public DriverCpus(final List<Integer> spare, final CpuSet allowed) {
        final List<Integer> cpus = new ArrayList<>(spare);
        this.housekeeping = cpus.size() > DRIVER_THREAD_COUNT ? CpuSet.of(cpus.remove(DRIVER_THREAD_COUNT)) : allowed;
        this.exclusive = List.copyOf(cpus);
        this.allowed = allowed;
    }

    CpuSet acquire(final ThreadRole role) {
        if (role.kind() == ThreadRoleKind.HOUSEKEEPING && !role.spins()) {
            return housekeeping;
        }
        for (final int cpu : exclusive) {
            if (assigned.add(CpuSet.of(cpu))) {
                return CpuSet.of(cpu);
            }
        }
        return allowed;
    }

    void release(final CpuSet cpus) {
        assigned.remove(cpus);
    }
}
