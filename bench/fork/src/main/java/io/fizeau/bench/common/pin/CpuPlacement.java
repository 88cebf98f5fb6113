package io.fizeau.bench.common.pin;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The CPUs of the client's measuring thread and the server's serving thread.
 *
 * @param client the client's CPU, or empty if it is not pinned.
 * @param server the server's CPU, or empty if it is not pinned.
 * @param serverCpuCount the N of {@code serverCpu=auto:N}, or 0.
 * @param clientList the further CPUs that the user has listed for the client.
 * @param serverList the further CPUs that the user has listed for the server.
 */
public record CpuPlacement(
        OptionalInt client,
        OptionalInt server,
        int serverCpuCount,
        List<Integer> clientList,
        List<Integer> serverList) {
    /** The option value for automatic placement. */
    public static final String AUTO = "auto";

    /** The option value that disables pinning. */
    public static final String NONE = "none";

    /** With fewer cores, one is too large a share to withhold from an unpinned server. */
    private static final int MIN_CORES_FOR_EXCLUSIVE_CLIENT = 4;

    /** Creates a placement with one CPU for the server. */
    public CpuPlacement(final OptionalInt client, final OptionalInt server) {
        this(client, server, 0, List.of(), List.of());
    }

    /**
     * Resolves the placement. Automatic placement picks CPUs on different cores. In order of priority, it prefers one
     * socket and NUMA node, performance cores, a shared L3 cache, isolated CPUs, and cores other than the first, which
     * handles the most interrupts. With a single core, no thread is pinned.
     *
     * @param clientCpu the client's {@link CpuRequest}.
     * @param serverCpu the server's. With a suffix, as in {@code auto:4}, its worker threads get that many CPUs: the
     *     server's CPU and the next spare ones.
     * @param allowedCpus the CPUs that this process may use. Any other CPU must be isolated, and is used only if named.
     * @throws TransportException if a value is invalid or a CPU is not allowed.
     */
    public static CpuPlacement choose(final String clientCpu, final String serverCpu, final CpuSet allowedCpus) {
        return choose(clientCpu, serverCpu, allowedCpus, CpuTopology.ofThisHost());
    }

    /** Resolves the placement on a host with the given topology. */
    public static CpuPlacement choose(
            final String clientCpu, final String serverCpu, final CpuSet allowedCpus, final CpuTopology topology) {
        final CpuRequest client = request(CpuRequest.CLIENT, clientCpu, allowedCpus, topology);
        final CpuRequest server = request(CpuRequest.SERVER, serverCpu, allowedCpus, topology);
        if (client.cpus().size() + server.cpus().size() > 2 && !Collections.disjoint(client.cpus(), server.cpus())) {
            throw TransportException.badRequest("clientCpu=" + clientCpu + " and serverCpu=" + serverCpu
                    + " overlap on one host: give client and server different CPUs");
        }
        final CpuPlacement placement = choosePair(client, server, allowedCpus, topology);
        final int coreCount = topology.coreCount(allowedCpus.with(client.cpus()).with(server.cpus()));
        if (server.workerCpuCount() > 0
                && server.rest().isEmpty()
                && (placement.server.isEmpty()
                        || server.workerCpuCount()
                                        + placement.client.stream().count()
                                        + client.rest().size()
                                > coreCount)) {
            throw TransportException.badRequest("serverCpu=" + serverCpu
                    + " needs more physical cores than this process may use (" + coreCount + ')'
                    + (placement.client.isPresent() ? ", because a pinned client keeps its own" : "")
                    + ": lower the count, or use serverCpu=none");
        }
        return placement;
    }

    /**
     * Checks that this host can provide a placement, also those isolated CPUs that a cpuset may withhold.
     *
     * @throws TransportException if it cannot.
     */
    public static void check(final String clientCpu, final String serverCpu) {
        final CpuSet allowedCpus = CpuAffinity.allowed();
        choose(clientCpu, serverCpu, allowedCpus);
        checkAffinity(CpuRequest.CLIENT, clientCpu, allowedCpus);
        checkAffinity(CpuRequest.SERVER, serverCpu, allowedCpus);
    }

    private static void checkAffinity(final String name, final String text, final CpuSet allowedCpus) {
        if (!HostPlatform.isLinux() && !text.equals(AUTO) && !text.equals(NONE)) {
            throw TransportException.badRequest(name + '=' + text + " is not possible: CPU affinity requires Linux");
        }
        for (final int cpu : CpuRequest.parse(name, text).cpus()) {
            if (!allowedCpus.contains(cpu) && !CpuAffinity.isAvailable(cpu)) {
                throw TransportException.badRequest(name + '=' + text + " names the isolated CPU " + cpu
                        + ", which is offline or outside this process's cpuset: add it to the cpuset, or name another");
            }
        }
    }

    private static CpuPlacement choosePair(
            final CpuRequest client, final CpuRequest server, final CpuSet allowedCpus, final CpuTopology topology) {
        final List<CpuLocation> listedCpus =
                locate(CpuSet.of().with(client.rest()).with(server.rest()), topology);
        final CpuSet freeCpus = CpuSet.of(locate(allowedCpus, topology).stream()
                .filter(cpu ->
                        listedCpus.stream().noneMatch(listed -> listed.core().equals(cpu.core())))
                .mapToInt(CpuLocation::cpu)
                .toArray());
        final List<CpuLocation> serverCandidates = locate(CpuSet.of(server.first(), freeCpus), topology);
        final CpuSet firstCore = topology.locate(allowedCpus.get(0)).core();
        // Stream.min returns the first of equal pairs, which has the lowest CPU numbers.
        final Optional<CpuPair> best = locate(CpuSet.of(client.first(), freeCpus), topology).stream()
                .flatMap(first -> serverCandidates.stream().map(second -> new CpuPair(first, second)))
                .filter(pair -> !pair.client.core().equals(pair.server.core()))
                .min(Comparator.comparing((CpuPair pair) -> pair.client.isRemote(pair.server))
                        .thenComparing(pair -> pair.count(CpuLocation::isEfficiencyCore))
                        .thenComparing(pair -> pair.client.hasOtherL3(pair.server))
                        .thenComparing(pair -> pair.count(cpu -> !cpu.isIsolated()))
                        .thenComparing(pair -> pair.count(cpu -> cpu.core().equals(firstCore))));
        return new CpuPlacement(
                client.isAuto()
                        ? best.stream().mapToInt(pair -> pair.client.cpu()).findAny()
                        : client.first(),
                server.isAuto()
                        ? best.stream().mapToInt(pair -> pair.server.cpu()).findAny()
                        : server.first(),
                server.workerCpuCount(),
                client.rest(),
                server.rest());
    }

    /** Resolves the client's CPU if the server may use all CPUs. By default, the client is pinned only if it gets a core to itself. */
    public static CpuPlacement besideUnpinnedServer(
            final String clientCpu, final CpuSet allowedCpus, final CpuTopology topology) {
        final boolean isPinned =
                !clientCpu.equals(AUTO) || topology.coreCount(allowedCpus) >= MIN_CORES_FOR_EXCLUSIVE_CLIENT;
        return choose(isPinned ? clientCpu : NONE, NONE, allowedCpus, topology);
    }

    /** Returns the CPUs of such a server: all, except for the cores that the client has to itself. */
    public CpuSet unpinnedServerCpus(final CpuSet allowedCpus, final CpuTopology topology) {
        if (client.isEmpty() || topology.coreCount(allowedCpus) < MIN_CORES_FOR_EXCLUSIVE_CLIENT) {
            return allowedCpus;
        }
        final List<CpuLocation> clientCpus = locate(CpuSet.of(client.getAsInt()).with(clientList), topology);
        final CpuSet rest = CpuSet.of(IntStream.of(allowedCpus.toArray())
                .filter(cpu ->
                        clientCpus.stream().noneMatch(taken -> taken.core().contains(cpu)))
                .toArray());
        return rest.size() == 0 ? allowedCpus : rest;
    }

    /** Describes the automatic placement on this host, as part of a sentence. */
    public static String describeDefault() {
        return choose(AUTO, AUTO, CpuAffinity.allowed()).describeOnThisSystem(CpuTopology.ofThisHost());
    }

    /** Describes this placement as part of a sentence, or that this operating system cannot apply it. */
    public String describeOnThisSystem(final CpuTopology topology) {
        return HostPlatform.isLinux()
                ? describe(topology)
                : "no thread is pinned and host stalls are not detected, because both need Linux";
    }

    String describe(final CpuTopology topology) {
        if (client.isEmpty() && server.isEmpty()) {
            return "no thread is pinned";
        }
        if (client.isEmpty() || server.isEmpty()) {
            return "only the " + (client.isPresent() ? "client" : "server") + " is pinned, on "
                    + topology.locate(client.orElseGet(server::getAsInt)).describe();
        }
        final CpuLocation clientLocation = topology.locate(client.getAsInt());
        final CpuLocation serverLocation = topology.locate(server.getAsInt());
        return "client on " + clientLocation.describe() + ", server on " + serverLocation.describe() + "; "
                + clientLocation.describeDistance(serverLocation, topology.isVirtual());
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

    /** Returns the client's CPUs. */
    public ProcessCpus ofClient(final CpuSet allowedCpus) {
        return new ProcessCpus(
                client,
                allowedCpus,
                spareCpus(true, allowedCpus, CpuTopology.ofThisHost()),
                !clientList.isEmpty(),
                allowedCpus);
    }

    /**
     * Returns the server's CPUs, which are disjoint from the client's.
     *
     * @param isProgram whether the server is a user's program. Its threads are unknown, so they share the whole list.
     */
    public ProcessCpus ofServer(final CpuSet allowedCpus, final boolean isProgram) {
        return ofServer(allowedCpus, isProgram, CpuTopology.ofThisHost());
    }

    ProcessCpus ofServer(final CpuSet allowedCpus, final boolean isProgram, final CpuTopology topology) {
        final List<Integer> spareCpus = spareCpus(false, allowedCpus, topology);
        final int furtherWorkerCount =
                Math.min(spareCpus.size(), serverCpuCount > 0 ? serverCpuCount - 1 : isProgram ? serverList.size() : 0);
        return new ProcessCpus(
                server,
                CpuSet.of(server, allowedCpus).with(spareCpus.subList(0, furtherWorkerCount)),
                spareCpus.subList(furtherWorkerCount, spareCpus.size()),
                !serverList.isEmpty(),
                allowedCpus);
    }

    /** Returns the further CPUs that the user has listed, the client's first. */
    public List<Integer> listedCpus() {
        return Stream.concat(clientList.stream(), serverList.stream()).toList();
    }

    /**
     * Returns the spare CPUs of one side, best first: those of its list, if it has one. Otherwise, in order of priority, it
     * avoids the SMT siblings of named and pinned CPUs, a second CPU of one core, efficiency cores, other sockets and NUMA
     * nodes, other L3 caches, and CPU 0.
     */
    List<Integer> spareCpus(final boolean isClient, final CpuSet allowedCpus, final CpuTopology topology) {
        final List<Integer> list = isClient ? clientList : serverList;
        if (!list.isEmpty() || (isClient ? client : server).isEmpty()) {
            return list;
        }
        final boolean isAlone =
                client.isEmpty() || server.isEmpty() || !listedCpus().isEmpty();
        final int furtherWorkerCount = serverList.isEmpty() ? Math.max(0, serverCpuCount - 1) : 0;
        final List<CpuLocation> pinnedCpus = locate(
                CpuSet.of(IntStream.concat(client.stream(), server.stream()).toArray())
                        .with(listedCpus()),
                topology);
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
                .filter(i -> i < furtherWorkerCount
                        ? !isClient
                        : isAlone || (i - furtherWorkerCount) % 2 == (isClient ? 0 : 1))
                .mapToObj(rankedCpus::get)
                .toList();
    }

    /** Parses a value, and checks that each of its CPUs is allowed or isolated. */
    private static CpuRequest request(
            final String name, final String text, final CpuSet allowedCpus, final CpuTopology topology) {
        final CpuRequest request = CpuRequest.parse(name, text);
        final CpuSet isolatedCpus = topology.isolatedCpus();
        for (final int cpu : request.cpus()) {
            if (!allowedCpus.contains(cpu) && !isolatedCpus.contains(cpu)) {
                throw TransportException.badRequest(name + '=' + text
                        + (request.rest().isEmpty() ? "" : ": CPU " + cpu)
                        + " is not among the CPUs that this process may use: " + allowedCpus
                        + (isolatedCpus.size() == 0 ? "" : ", and the isolated " + isolatedCpus));
            }
        }
        return request;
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
