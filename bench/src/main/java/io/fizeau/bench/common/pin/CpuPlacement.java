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
     * possible, because it handles the most interrupts. With a single core, it pins nothing.
     *
     * @param clientCpu {@value #AUTO}, {@value #NONE} or a CPU number.
     * @param serverCpu the same for the server.
     * @param allowed the CPUs that this process may use.
     * @throws TransportException if a value is invalid or the CPU is not allowed.
     */
    public static CpuPlacement choose(final String clientCpu, final String serverCpu, final CpuSet allowed) {
        final List<Integer> cores = oneCpuPerCore(allowed);
        final int first = cores.size() > 2 ? 1 : 0;
        final OptionalInt autoClient = cores.size() > 1 ? OptionalInt.of(cores.get(first)) : OptionalInt.empty();
        final OptionalInt autoServer = cores.size() > 1 ? OptionalInt.of(cores.get(first + 1)) : OptionalInt.empty();
        final OptionalInt resolvedClient = resolveCpu("clientCpu", clientCpu, autoClient, allowed);
        final OptionalInt resolvedServer = resolveCpu("serverCpu", serverCpu, autoServer, allowed);
        final boolean collides = resolvedClient.isPresent() && resolvedClient.equals(resolvedServer);
        if (collides && serverCpu.equals(AUTO)) {
            return new CpuPlacement(resolvedClient, autoClient);
        }
        if (collides && clientCpu.equals(AUTO)) {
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
    public List<Integer> clientSpareCpus(final CpuSet allowed) {
        return spareCpus(true, allowed, CpuPlacement::smtSiblings);
    }

    /** Returns the CPUs for the server's driver threads, disjoint from the client's; none if the server is not pinned. */
    public List<Integer> serverSpareCpus(final CpuSet allowed) {
        return spareCpus(false, allowed, CpuPlacement::smtSiblings);
    }

    /** Prefers unused cores, then their SMT siblings, then the siblings of client and server. CPU 0 is last in its group. */
    List<Integer> spareCpus(final boolean isClient, final CpuSet allowed, final IntFunction<CpuSet> coreOf) {
        if ((isClient ? client : server).isEmpty()) {
            return List.of();
        }
        final List<Integer> pinned =
                IntStream.concat(client.stream(), server.stream()).boxed().toList();
        final List<CpuSet> pinnedCores = pinned.stream().map(coreOf::apply).toList();
        final Set<CpuSet> seen = new HashSet<>();
        final Map<Integer, Integer> ranks = new TreeMap<>();
        for (final int cpu : allowed.toArray()) {
            final CpuSet core = coreOf.apply(cpu);
            if (!pinned.contains(cpu)) {
                ranks.put(cpu, pinnedCores.contains(core) ? 2 : seen.add(core) ? 0 : 1);
            }
        }
        final List<Integer> ordered = ranks.entrySet().stream()
                .sorted(Map.Entry.<Integer, Integer>comparingByValue().thenComparing(entry -> entry.getKey() == 0))
                .map(Map.Entry::getKey)
                .toList();
        return IntStream.range(0, ordered.size())
                .filter(i -> pinned.size() == 1 || i % 2 == (isClient ? 0 : 1))
                .mapToObj(ordered::get)
                .toList();
    }

    private static OptionalInt resolveCpu(
            final String name, final String text, final OptionalInt auto, final CpuSet allowed) {
        if (text.equals(AUTO)) {
            return auto;
        }
        if (text.equals(NONE)) {
            return OptionalInt.empty();
        }
        try {
            final int cpu = Integer.parseInt(text);
            if (allowed.contains(cpu)) {
                return OptionalInt.of(cpu);
            }
            throw TransportException.badRequest(
                    name + "=" + text + " is not among the CPUs that this process may use: " + allowed);
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest(name + "=" + text + " must be auto, none or a CPU number", e);
        }
    }

    private static List<Integer> oneCpuPerCore(final CpuSet allowed) {
        final List<Integer> chosen = new ArrayList<>();
        final Set<CpuSet> cores = new HashSet<>();
        for (final int cpu : allowed.toArray()) {
            if (cores.add(smtSiblings(cpu))) {
                chosen.add(cpu);
            }
        }
        return chosen;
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
