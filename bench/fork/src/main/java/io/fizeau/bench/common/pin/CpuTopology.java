package io.fizeau.bench.common.pin;

import io.fizeau.core.host.Cgroups;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The cores, L3 caches and NUMA nodes of a host, as Linux describes them in sysfs. A CPU that sysfs does not describe
 * counts as a core of its own. Reads each CPU's files on first use. Thread-safe.
 */
public final class CpuTopology {
    private static final String CPU_DIRECTORY = "/sys/devices/system/cpu";
    /** The efficiency cores of Intel's hybrid CPUs. */
    private static final String ATOM_CPUS = "/sys/devices/cpu_atom/cpus";
    /** Linux scales cpu_capacity so that the fastest CPU has 1024. Performance cores differ by a few percent. */
    private static final int MIN_PERFORMANCE_CAPACITY = 820;

    private static final CpuTopology THIS_HOST = new CpuTopology(
            HostFiles.ofThisHost(),
            Sysctl.integer("hw.perflevel0.physicalcpu")
                    .or(() -> Sysctl.integer("hw.physicalcpu"))
                    .orElse(Integer.MAX_VALUE));

    private final HostFiles files;
    private final CpuSet isolatedCpus;
    private final CpuSet atomCpus;
    private final int quotaCpuCount;
    private final int maxCoreCount;
    private final Map<Integer, CpuLocation> locations = new ConcurrentHashMap<>();

    CpuTopology(final HostFiles files) {
        this(files, Integer.MAX_VALUE);
    }

    /** Creates a topology with at most the given number of performance cores. That number is all that macOS reports. */
    private CpuTopology(final HostFiles files, final int maxCoreCount) {
        this.maxCoreCount = maxCoreCount;
        this.quotaCpuCount = Math.max(1, (int) new Cgroups(files).quotaCpus());
        this.files = files;
        this.isolatedCpus = readCpus(CPU_DIRECTORY + "/isolated").orElse(CpuSet.of());
        this.atomCpus = readCpus(ATOM_CPUS).orElse(CpuSet.of());
    }

    /** Returns the topology of this host. */
    public static CpuTopology ofThisHost() {
        return THIS_HOST;
    }

    /** Returns the CPUs that the kernel parameter {@code isolcpus} removes from load balancing. */
    public CpuSet isolatedCpus() {
        return isolatedCpus;
    }

    /** Returns how many threads can run at once on the given CPUs, within the cgroup's quota. */
    public int cpuCount(final CpuSet cpus) {
        return Math.min(cpus.size(), quotaCpuCount);
    }

    /** Returns how many of those threads run at full speed, each on its own physical core of the fastest kind. */
    public int coreCount(final CpuSet cpus) {
        final List<CpuLocation> all =
                IntStream.of(cpus.toArray()).mapToObj(this::locate).toList();
        final boolean hasOnlyEfficiencyCores = all.stream().allMatch(CpuLocation::isEfficiencyCore);
        final long count = all.stream()
                .filter(cpu -> cpu.isEfficiencyCore() == hasOnlyEfficiencyCores)
                .map(CpuLocation::core)
                .distinct()
                .count();
        return (int) Math.min(count, Math.min(maxCoreCount, quotaCpuCount));
    }

    /** Returns the notes from which a result tells whether the spinning threads of a fork fit the given CPUs. */
    public Map<Note, String> notes(final CpuSet allowedCpus) {
        return Map.of(
                Notes.ALLOWED_CPUS,
                allowedCpus.toString(),
                Notes.USABLE_CORES,
                Integer.toString(coreCount(allowedCpus)));
    }

    /** Returns whether a hypervisor can move the CPUs, so that their caches need not be those that sysfs describes. */
    boolean isVirtual() {
        return (' ' + files.readField("/proc/cpuinfo", "flags") + ' ').contains(" hypervisor ");
    }

    CpuLocation locate(final int cpu) {
        return locations.computeIfAbsent(cpu, this::read);
    }

    private CpuLocation read(final int cpu) {
        final String directory = CPU_DIRECTORY + "/cpu" + cpu;
        final Optional<CpuSet> l3 = files.listNames(directory + "/cache").stream()
                .map(index -> directory + "/cache/" + index)
                .filter(cache -> files.readText(cache + "/level").equals("3"))
                .flatMap(cache -> readCpus(cache + "/shared_cpu_list").stream())
                .findFirst();
        final int numaNode = files.listNames(directory).stream()
                .filter(name -> name.matches("node\\d{1,4}"))
                .mapToInt(name -> Integer.parseInt(name.substring("node".length())))
                .findFirst()
                .orElse(0);
        return new CpuLocation(
                cpu,
                readCpus(directory + "/topology/thread_siblings_list").orElse(CpuSet.of(cpu)),
                l3.orElse(CpuSet.of()),
                numaNode,
                readNumber(directory + "/topology/physical_package_id", 0),
                atomCpus.contains(cpu)
                        || readNumber(directory + "/cpu_capacity", Integer.MAX_VALUE) < MIN_PERFORMANCE_CAPACITY,
                isolatedCpus.contains(cpu));
    }

    private int readNumber(final String path, final int defaultValue) {
        final String text = files.readText(path);
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : defaultValue;
    }

    private Optional<CpuSet> readCpus(final String path) {
        return Optional.of(files.readText(path))
                .filter(text -> text.matches("[\\d,-]+"))
                .map(CpuSet::parse);
    }
}
