package io.fizeau.bench.common.pin;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The CPUs of the client's measuring thread and the server's serving thread.
 *
 * @param client the client's CPU, or empty if it is not pinned.
 * @param server the server's CPU, or empty if it is not pinned.
 */
public record CpuPlacement(OptionalInt client, OptionalInt server) {
    /** The option value for automatic placement. */
    public static final String AUTO = "auto";

    /** The option value that disables pinning. */
    public static final String NONE = "none";

    /**
     * Resolves the placement. Automatic placement picks two CPUs on different cores and avoids the first core if
     * possible, because that core handles the most interrupts. With a single core, no thread is pinned.
     *
     * @param clientCpu the client's CPU: {@value #AUTO}, {@value #NONE} or a CPU number.
     * @param serverCpu the server's CPU: {@value #AUTO}, {@value #NONE} or a CPU number.
     * @param allowedCpus the CPUs that this process may use.
     * @throws TransportException if a value is invalid or the CPU is not allowed.
     */
    public static CpuPlacement choose(final String clientCpu, final String serverCpu, final CpuSet allowedCpus) {
        final List<Integer> cores = oneCpuPerCore(allowedCpus);
        final int firstIndex = cores.size() > 2 ? 1 : 0;
        final OptionalInt autoClient = cores.size() > 1 ? OptionalInt.of(cores.get(firstIndex)) : OptionalInt.empty();
        final OptionalInt autoServer =
                cores.size() > 1 ? OptionalInt.of(cores.get(firstIndex + 1)) : OptionalInt.empty();
        final OptionalInt resolvedClient = resolveCpu("clientCpu", clientCpu, autoClient, allowedCpus);
        final OptionalInt resolvedServer = resolveCpu("serverCpu", serverCpu, autoServer, allowedCpus);
        final boolean isSameCpu = resolvedClient.isPresent() && resolvedClient.equals(resolvedServer);
        if (isSameCpu && serverCpu.equals(AUTO)) {
            return new CpuPlacement(resolvedClient, autoClient);
        }
        if (isSameCpu && clientCpu.equals(AUTO)) {
            return new CpuPlacement(autoServer, resolvedServer);
        }
        return new CpuPlacement(resolvedClient, resolvedServer);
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
        return error.isEmpty() ? text(cpu) : HostFiles.UNAVAILABLE + error;
    }

    /** Pins the calling thread to the client's CPU, and returns that CPU or the reason why pinning failed. */
    public String pinClient() {
        return text(client, client.isPresent() ? CpuAffinity.set(CpuSet.of(client.getAsInt())) : "");
    }

    /** Returns the CPUs for the client's driver threads, best first; none if the client is not pinned. */
    public List<Integer> clientSpareCpus(final CpuSet allowedCpus) {
        return spareCpus(true, allowedCpus, CpuPlacement::smtSiblings);
    }

    /** Returns the CPUs for the server's driver threads, disjoint from the client's; none if the server is not pinned. */
    public List<Integer> serverSpareCpus(final CpuSet allowedCpus) {
        return spareCpus(false, allowedCpus, CpuPlacement::smtSiblings);
    }

    /**
     * Returns the spare CPUs of one side in order of preference: one CPU of each unused core, then the SMT siblings of
     * those CPUs, then the SMT siblings of the client's and the server's CPU. Within each of these groups, CPU 0 comes
     * last.
     */
    List<Integer> spareCpus(final boolean isClient, final CpuSet allowedCpus, final IntFunction<CpuSet> coreOf) {
        if ((isClient ? client : server).isEmpty()) {
            return List.of();
        }
        final List<Integer> pinnedCpus =
                IntStream.concat(client.stream(), server.stream()).boxed().toList();
        final List<CpuSet> pinnedCores = pinnedCpus.stream().map(coreOf::apply).toList();
        final Set<CpuSet> seenCores = new HashSet<>();
        final Map<Integer, Integer> ranks = new TreeMap<>();
        for (final int cpu : allowedCpus.toArray()) {
            final CpuSet core = coreOf.apply(cpu);
            if (!pinnedCpus.contains(cpu)) {
                ranks.put(cpu, pinnedCores.contains(core) ? 2 : seenCores.add(core) ? 0 : 1);
            }
        }
        final List<Integer> rankedCpus = ranks.entrySet().stream()
                .sorted(Map.Entry.<Integer, Integer>comparingByValue().thenComparing(entry -> entry.getKey() == 0))
                .map(Map.Entry::getKey)
                .toList();
        return IntStream.range(0, rankedCpus.size())
                .filter(i -> pinnedCpus.size() == 1 || i % 2 == (isClient ? 0 : 1))
                .mapToObj(rankedCpus::get)
                .toList();
    }

    private static OptionalInt resolveCpu(
            final String name, final String text, final OptionalInt autoCpu, final CpuSet allowedCpus) {
        if (text.equals(AUTO)) {
            return autoCpu;
        }
        if (text.equals(NONE)) {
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
            throw TransportException.badRequest(name + "=" + text + " must be auto, none or a CPU number", e);
        }
    }

    private static List<Integer> oneCpuPerCore(final CpuSet allowedCpus) {
        final List<Integer> selectedCpus = new ArrayList<>();
        final Set<CpuSet> cores = new HashSet<>();
        for (final int cpu : allowedCpus.toArray()) {
            if (cores.add(smtSiblings(cpu))) {
                selectedCpus.add(cpu);
            }
        }
        return selectedCpus;
    }

    private static CpuSet smtSiblings(final int cpu) {
        try {
            return CpuSet.parse(
                    Files.readString(Path.of("/sys/devices/system/cpu/cpu" + cpu + "/topology/thread_siblings_list")));
        } catch (final IOException | IllegalArgumentException e) {
            // Without topology information, each CPU counts as a core.
            return CpuSet.of(cpu);
        }
    }
}
