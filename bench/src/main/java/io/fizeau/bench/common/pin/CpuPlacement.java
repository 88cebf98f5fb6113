package io.fizeau.bench.common.pin;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The CPUs of the client's measuring thread and the server's serving thread.
 *
 * @param client the client's CPU, or empty if it is not pinned.
 * @param server the server's CPU, or empty if it is not pinned.
 * @param serverCpuCount the number of CPUs for the worker threads of a multi-threaded server, at least 1.
 */
public record CpuPlacement(OptionalInt client, OptionalInt server, int serverCpuCount) {
    /** The option value for automatic placement. */
    public static final String AUTO = "auto";

    /** The option value that disables pinning. */
    public static final String NONE = "none";

    /** With fewer cores, one is too large a share to withhold from an unpinned server. */
    private static final int MIN_CORES_FOR_EXCLUSIVE_CLIENT = 4;

    private static final Pattern CPU_WITH_COUNT = Pattern.compile("(auto|\\d+):([1-9]\\d{0,3})");

    /** Creates a placement with one CPU for the server. */
    public CpuPlacement(final OptionalInt client, final OptionalInt server) {
        this(client, server, 1);
    }

    /**
     * Resolves the placement. Automatic placement picks CPUs on different cores. In order of priority, it prefers one
     * socket and NUMA node, performance cores, a shared L3 cache, isolated CPUs, and cores other than the first, which
     * handles the most interrupts. With a single core, no thread is pinned.
     *
     * @param clientCpu the client's CPU: {@value #AUTO}, {@value #NONE} or a CPU number.
     * @param serverCpu the server's CPU: {@value #AUTO}, {@value #NONE} or a CPU number. With a suffix, as in {@code auto:4},
     *     the server's worker threads get that many CPUs: the server's CPU and the nearest spare ones.
     * @param allowedCpus the CPUs that this process may use.
     * @throws TransportException if a value is invalid or the CPU is not allowed.
     */
    public static CpuPlacement choose(final String clientCpu, final String serverCpu, final CpuSet allowedCpus) {
        return choose(clientCpu, serverCpu, allowedCpus, CpuTopology.ofThisHost());
    }

    static CpuPlacement choose(
            final String clientCpu, final String serverCpu, final CpuSet allowedCpus, final CpuTopology topology) {
        final Matcher withCount = CPU_WITH_COUNT.matcher(serverCpu);
        if (!withCount.matches()) {
            return choosePair(clientCpu, serverCpu, allowedCpus, topology);
        }
        final CpuPlacement pair = choosePair(clientCpu, withCount.group(1), allowedCpus, topology);
        final int count = Integer.parseInt(withCount.group(2));
        if (pair.server.isEmpty() || count + pair.client.stream().count() > topology.coreCount(allowedCpus)) {
            throw TransportException.badRequest("serverCpu=" + serverCpu
                    + " needs more physical cores than this process may use (" + topology.coreCount(allowedCpus)
                    + "), because a pinned client keeps one: lower the count, or use serverCpu=none");
        }
        return new CpuPlacement(pair.client, pair.server, count);
    }

    private static CpuPlacement choosePair(
            final String clientCpu, final String serverCpu, final CpuSet allowedCpus, final CpuTopology topology) {
        final OptionalInt client = explicitCpu("clientCpu", clientCpu, allowedCpus);
        final OptionalInt server = explicitCpu("serverCpu", serverCpu, allowedCpus);
        final List<CpuLocation> serverCandidates = locate(CpuSet.of(server, allowedCpus), topology);
        final CpuSet firstCore = topology.locate(allowedCpus.get(0)).core();
        // Stream.min returns the first of equal pairs, which has the lowest CPU numbers.
        final Optional<CpuPair> best = locate(CpuSet.of(client, allowedCpus), topology).stream()
                .flatMap(first -> serverCandidates.stream().map(second -> new CpuPair(first, second)))
                .filter(pair -> !pair.client.core().equals(pair.server.core()))
                .min(Comparator.comparing((CpuPair pair) -> pair.client.isRemote(pair.server))
                        .thenComparing(pair -> pair.count(CpuLocation::isEfficiencyCore))
                        .thenComparing(pair -> pair.client.hasOtherL3(pair.server))
                        .thenComparing(pair -> pair.count(cpu -> !cpu.isIsolated()))
                        .thenComparing(pair -> pair.count(cpu -> cpu.core().equals(firstCore))));
        return new CpuPlacement(
                clientCpu.equals(AUTO)
                        ? best.stream().mapToInt(pair -> pair.client.cpu()).findAny()
                        : client,
                serverCpu.equals(AUTO)
                        ? best.stream().mapToInt(pair -> pair.server.cpu()).findAny()
                        : server);
    }

    /** Resolves the client's CPU if the server may use all CPUs. By default, the client is pinned only if it gets a core to itself. */
    public static CpuPlacement besideUnpinnedServer(
            final String clientCpu, final CpuSet allowedCpus, final CpuTopology topology) {
        final boolean isPinned =
                !clientCpu.equals(AUTO) || topology.coreCount(allowedCpus) >= MIN_CORES_FOR_EXCLUSIVE_CLIENT;
        return choose(isPinned ? clientCpu : NONE, NONE, allowedCpus, topology);
    }

    /** Returns the CPUs of such a server: all, except for a core that the client has to itself. */
    public CpuSet unpinnedServerCpus(final CpuSet allowedCpus, final CpuTopology topology) {
        if (client.isEmpty() || topology.coreCount(allowedCpus) < MIN_CORES_FOR_EXCLUSIVE_CLIENT) {
            return allowedCpus;
        }
        final CpuSet clientCore = topology.locate(client.getAsInt()).core();
        return CpuSet.of(IntStream.of(allowedCpus.toArray())
                .filter(cpu -> !clientCore.contains(cpu))
                .toArray());
    }

    /** Describes the automatic placement on this host, as part of a sentence. */
    public static String describeDefault() {
        return HostPlatform.isLinux()
                ? choose(AUTO, AUTO, CpuAffinity.allowed()).describe(CpuTopology.ofThisHost())
                : "no thread is pinned and host stalls are not detected, because both need Linux";
    }

    /** Describes a placement that pins both sides or neither. */
    String describe(final CpuTopology topology) {
        if (client.isEmpty() || server.isEmpty()) {
            return "no thread is pinned";
        }
        final CpuLocation clientLocation = topology.locate(client.getAsInt());
        final CpuLocation serverLocation = topology.locate(server.getAsInt());
        return "client on " + clientLocation.describe() + ", server on " + serverLocation.describe() + "; "
                + clientLocation.describeDistance(serverLocation);
    }

    /** Returns the CPU number, or {@value #NONE} if empty. */
    public static String text(final OptionalInt cpu) {
        return cpu.isPresent() ? Integer.toString(cpu.getAsInt()) : NONE;
    }

    /**
     * Describes the result of pinning, for the notes of a fork.
     *
     * @param error the error message, or empty if pinning succeeded.
     */
    public static String text(final OptionalInt cpu, final String error) {
        return error.isEmpty() || cpu.isEmpty() ? text(cpu) : HostFiles.UNAVAILABLE + error;
    }

    /** Pins the calling thread to the client's CPU, and returns that CPU or the reason why pinning failed. */
    public String pinClient() {
        return text(client, client.isPresent() ? CpuAffinity.set(CpuSet.of(client.getAsInt())) : "");
    }

    /** Returns the CPUs for the client's driver threads, best first; none if the client is not pinned. */
    public List<Integer> clientSpareCpus(final CpuSet allowedCpus) {
        return spareCpus(true, allowedCpus, CpuTopology.ofThisHost());
    }

    /**
     * Returns the server's further CPUs, disjoint from the client's: first those of its worker threads, then those for its
     * driver threads. There are none if the server is not pinned.
     */
    public List<Integer> serverSpareCpus(final CpuSet allowedCpus) {
        return spareCpus(false, allowedCpus, CpuTopology.ofThisHost());
    }

    /**
     * Returns the spare CPUs of one side, best first. In order of priority, it avoids the SMT siblings of client and
     * server, a second CPU of one core, efficiency cores, other sockets and NUMA nodes, other L3 caches, and CPU 0.
     */
    List<Integer> spareCpus(final boolean isClient, final CpuSet allowedCpus, final CpuTopology topology) {
        if ((isClient ? client : server).isEmpty()) {
            return List.of();
        }
        final List<CpuLocation> pinnedCpus = IntStream.concat(client.stream(), server.stream())
                .mapToObj(topology::locate)
                .toList();
        final Map<CpuSet, CpuLocation> firstCpuOfCore = new HashMap<>();
        locate(allowedCpus, topology).forEach(cpu -> firstCpuOfCore.putIfAbsent(cpu.core(), cpu));
        // Both sides use one ranking, so that their CPUs are disjoint.
        final List<Integer> rankedCpus = locate(allowedCpus, topology).stream()
                .filter(cpu -> !pinnedCpus.contains(cpu))
                .sorted(Comparator.comparing((CpuLocation cpu) -> pinnedCpus.stream()
                                .anyMatch(pinned -> pinned.core().equals(cpu.core())))
                        .thenComparing(cpu -> !cpu.equals(firstCpuOfCore.get(cpu.core())))
                        .thenComparing(CpuLocation::isEfficiencyCore)
                        .thenComparing(cpu -> pinnedCpus.stream().allMatch(cpu::isRemote))
                        .thenComparing(cpu -> pinnedCpus.stream().allMatch(cpu::hasOtherL3))
                        .thenComparing(cpu -> cpu.cpu() == 0))
                .map(CpuLocation::cpu)
                .toList();
        return IntStream.range(0, rankedCpus.size())
                .filter(i -> i < serverCpuCount - 1
                        ? !isClient
                        : pinnedCpus.size() == 1 || (i - serverCpuCount + 1) % 2 == (isClient ? 0 : 1))
                .mapToObj(rankedCpus::get)
                .toList();
    }

    /** Returns the CPU that an option names, or empty for {@value #AUTO} and {@value #NONE}. */
    private static OptionalInt explicitCpu(final String name, final String text, final CpuSet allowedCpus) {
        if (text.equals(AUTO) || text.equals(NONE)) {
            return OptionalInt.empty();
        }
        try {
            final int cpu = Integer.parseInt(text);
            if (allowedCpus.contains(cpu)) {
                return OptionalInt.of(cpu);
            }
            throw TransportException.badRequest(
                    name + "=" + text + " is not among the CPUs that this process may use: " + allowedCpus);
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest(
                    name + "=" + text + " must be auto, none or a CPU number"
                            + (name.equals("serverCpu") ? ", or auto:N for N CPUs" : ""),
                    e);
        }
    }

    private static List<CpuLocation> locate(final CpuSet cpus, final CpuTopology topology) {
        return IntStream.of(cpus.toArray()).mapToObj(topology::locate).toList();
    }

    private record CpuPair(CpuLocation client, CpuLocation server) {
        int count(final Predicate<CpuLocation> condition) {
            return (condition.test(client) ? 1 : 0) + (condition.test(server) ? 1 : 0);
        }
    }
}
