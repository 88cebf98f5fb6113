package io.fizeau.bench.common.pin;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** The CPUs of a host that does not exist, and that has no CPU quota. */
public final class SyntheticSysfs {
    private final Path root;

    public SyntheticSysfs(Path root) {
        this.root = root;
    }

    /**
     * Describes a machine whose CPU {@code n + cores} is the SMT sibling of CPU {@code n}, as on x86.
     *
     * @param socketOf the socket and NUMA node of each core.
     * @param l3Of the L3 domain of each core.
     */
    SyntheticSysfs cores(int cores, int threads, IntUnaryOperator socketOf, IntUnaryOperator l3Of) {
        for (int cpu = 0; cpu < cores * threads; cpu++) {
            int core = cpu % cores;
            String directory = "system/cpu/cpu" + cpu;
            write(directory + "/topology/thread_siblings_list", cpus(cores * threads, n -> n % cores == core));
            write(directory + "/topology/physical_package_id", socketOf.applyAsInt(core));
            write(directory + "/node" + socketOf.applyAsInt(core), "");
            write(directory + "/cache/index2/level", 2);
            write(directory + "/cache/index2/shared_cpu_list", cpu);
            write(directory + "/cache/index3/level", 3);
            write(
                    directory + "/cache/index3/shared_cpu_list",
                    cpus(cores * threads, n -> l3Of.applyAsInt(n % cores) == l3Of.applyAsInt(core)));
        }
        return this;
    }

    /** Writes a file under {@code /sys/devices}. */
    SyntheticSysfs write(String path, Object content) {
        try {
            Path file = root.resolve("sys/devices").resolve(path).normalize();
            Files.createDirectories(file.getParent());
            Files.writeString(file, content + "\n");
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public CpuTopology topology() {
        return new CpuTopology(new HostFiles(root));
    }

    private static CpuSet cpus(int count, IntPredicate filter) {
        return CpuSet.of(IntStream.range(0, count).filter(filter).toArray());
    }
}
