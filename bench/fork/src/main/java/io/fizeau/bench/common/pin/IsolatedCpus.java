package io.fizeau.bench.common.pin;

import io.fizeau.core.host.HostFiles;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The isolated CPUs that {@code doctor} recommends: one for each core, all on one NUMA node. Immutable.
 *
 * @param cpus at least one CPU.
 * @param numaNode their NUMA node.
 * @param nic the name of the network interface; empty if unknown.
 * @param nicNode the NUMA node of the interface; empty if it has none, as a virtual one.
 */
public record IsolatedCpus(CpuSet cpus, int numaNode, String nic, OptionalInt nicNode) {
    /** The measuring thread, and the sender, the receiver and the conductor of a media driver. */
    private static final int CPUS_PER_PROCESS = 4;

    /** The depth of a VLAN on a bond on a virtio device. */
    private static final int MAX_DEVICE_DEPTH = 3;

    /**
     * Returns the isolated CPUs of the NIC's NUMA node, or else those of the node that has the most. Empty if there are none.
     *
     * @param nic the name of the measured interface; empty for that of the default route.
     */
    public static Optional<IsolatedCpus> near(final String nic, final HostFiles files) {
        final CpuTopology topology = new CpuTopology(files);
        final Map<Integer, Map<CpuSet, Integer>> cpuByCoreByNode = new TreeMap<>();
        IntStream.of(topology.isolatedCpus().toArray())
                .mapToObj(topology::locate)
                .forEach(cpu -> cpuByCoreByNode
                        .computeIfAbsent(cpu.numaNode(), node -> new HashMap<>())
                        .putIfAbsent(cpu.core(), cpu.cpu()));
        final String name = nic.isEmpty() ? defaultRouteInterface(files) : nic;
        final OptionalInt nicNode =
                name.isEmpty() ? OptionalInt.empty() : numaNode(files, "/sys/class/net/" + name, MAX_DEVICE_DEPTH);
        return cpuByCoreByNode.entrySet().stream()
                .map(node -> new IsolatedCpus(CpuSet.of().with(node.getValue().values()), node.getKey(), name, nicNode))
                .max(Comparator.comparing(IsolatedCpus::isAtNic).thenComparing(choice -> choice.cpus.size()));
    }

    /** Returns the interface of the IPv4 default route with the lowest metric, which the kernel lists first. */
    private static String defaultRouteInterface(final HostFiles files) {
        return files.readText("/proc/net/route")
                .lines()
                .map(line -> List.of(line.split("\\s+", -1)))
                .filter(fields -> fields.size() > 7 && fields.get(7).equals("00000000"))
                .map(fields -> fields.get(0))
                .findFirst()
                .orElse("");
    }

    /** Follows a VLAN or a bond to its first device. A virtio device has the node of its PCI parent. */
    private static OptionalInt numaNode(final HostFiles files, final String directory, final int depth) {
        for (final String file : List.of("/device/numa_node", "/device/../numa_node")) {
            final String node = files.readText(directory + file);
            if (node.matches("\\d{1,4}")) {
                return OptionalInt.of(Integer.parseInt(node));
            }
        }
        return files.listNames(directory).stream()
                .filter(name -> depth > 0 && name.startsWith("lower_"))
                .flatMapToInt(name -> numaNode(files, directory + '/' + name, depth - 1).stream())
                .findFirst();
    }

    private boolean isAtNic() {
        return nicNode.equals(OptionalInt.of(numaNode));
    }

    /** Describes the CPUs and their distance to the NIC. */
    public String describe() {
        final String text = cpus + " on NUMA node " + numaNode;
        if (nicNode.isEmpty()) {
            return text + "; the NUMA node of " + (nic.isEmpty() ? "the NIC" : nic) + " is unknown";
        }
        return text
                + (isAtNic() ? ", like " + nic : "; " + nic + " is on node " + nicNode.getAsInt() + ", which has none");
    }

    /** Returns the parameters that select the CPUs, for one side of a run across hosts and for a run on this host. */
    public String parameters() {
        final String oneSide = list(0, Math.min(CPUS_PER_PROCESS, cpus.size()));
        final String acrossHosts = "-p serverCpu=" + oneSide + " or -p clientCpu=" + oneSide + " across hosts";
        final int half = Math.min(CPUS_PER_PROCESS, cpus.size() / 2);
        return half == 0
                ? acrossHosts
                : acrossHosts + "; -p clientCpu=" + list(0, half) + " -p serverCpu=" + list(half, 2 * half)
                        + " on this host alone";
    }

    private String list(final int fromIndex, final int toIndex) {
        return CpuRequest.text(
                CpuSet.of(IntStream.range(fromIndex, toIndex).map(cpus::get).toArray()));
    }
}
