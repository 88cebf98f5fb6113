package io.fizeau.bench.common.pin;

/**
 * The position of one CPU in a {@link CpuTopology}.
 *
 * @param core the SMT siblings of the CPU, including itself.
 * @param l3 the CPUs that share its L3 cache; empty if unknown.
 */
record CpuLocation(
        int cpu, CpuSet core, CpuSet l3, int numaNode, int socket, boolean isEfficiencyCore, boolean isIsolated) {
    /** Returns whether the other CPU is on another socket or NUMA node. */
    boolean isRemote(final CpuLocation other) {
        return socket != other.socket || numaNode != other.numaNode;
    }

    /** Returns whether the other CPU is known to use a different L3 cache. */
    boolean hasOtherL3(final CpuLocation other) {
        return !l3.equals(other.l3);
    }

    /** Describes the CPU, such as {@code CPU 3 (isolated)}. */
    String describe() {
        return "CPU " + cpu + (isIsolated ? " (isolated)" : "") + (isEfficiencyCore ? " (efficiency core)" : "");
    }

    /** Describes the distance to another CPU, such as {@code different sockets}. */
    String describeDistance(final CpuLocation other, final boolean isVirtual) {
        if (socket != other.socket) {
            return "different sockets";
        }
        if (numaNode != other.numaNode) {
            return "different NUMA nodes";
        }
        if (core.equals(other.core)) {
            return "same core";
        }
        if (isVirtual) {
            return "the hypervisor decides whether they share an L3 cache";
        }
        return l3.size() == 0 ? "L3 cache unknown" : hasOtherL3(other) ? "different L3 caches" : "shared L3 cache";
    }
}
