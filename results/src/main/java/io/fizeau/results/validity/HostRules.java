package io.fizeau.results.validity;

import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.ManifestHost;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks whether the host's CPUs or socket buffers limit a row. */
final class HostRules {

    private static final Pattern CPU_LIST = Pattern.compile("\\d{1,5}(-\\d{1,5})?(,\\d{1,5}(-\\d{1,5})?)*+");
    private static final String SPIN = "spin";

    /** Rarer throttling delays less than 1% of the messages. */
    private static final double MAX_THROTTLED_FRACTION = 0.01;

    private HostRules() {}

    /**
     * Reports spinning threads that share a CPU. Such threads wait milliseconds for a scheduler time slice, so the row
     * measures the scheduler.
     */
    static Stream<Finding> spinningThreads(final Run run, final Row row) {
        // The second host runs the server.
        final boolean sharesKernel = run.manifest().hosts().stream().limit(2).anyMatch(ManifestHost::sharesKernel);
        return row.successfulForks().stream()
                .map(ForkResult::entry)
                .flatMap(fork -> spinningThreads(fork, sharesKernel))
                .distinct();
    }

    private static Stream<Finding> spinningThreads(final ForkEntry fork, final boolean sharesKernel) {
        final Map<Note, String> notes = fork.notes();
        final Map<String, Integer> spinningThreadsByRole = new LinkedHashMap<>();
        final String serverCpus = notes.get(Notes.SERVER_ALLOWED_CPUS);
        final boolean hasServerHost =
                serverCpus != null && !(sharesKernel && serverCpus.equals(notes.get(Notes.ALLOWED_CPUS)));
        final String clientCpu = notes.getOrDefault(Notes.CPU.client(), "");
        final boolean isOnOneCpu = (serverCpus == null || sharesKernel)
                && clientCpu.matches("\\d+")
                && clientCpu.equals(notes.get(Notes.CPU.server()));
        final Map<String, Integer> onServerHost = hasServerHost ? new LinkedHashMap<>() : spinningThreadsByRole;
        if (SPIN.equals(notes.get(Notes.WAITS.client()))) {
            final int threads = Math.max(1, parseCount(notes.get(Notes.CLIENT_THREADS)));
            spinningThreadsByRole.put("client", threads);
        }
        final int receivers = parseCount(notes.get(Notes.CLIENT_RECEIVERS));
        if (receivers > 0 && SPIN.equals(notes.get(Notes.CLIENT_RECEIVERS_WAIT))) {
            spinningThreadsByRole.put("receiver", receivers);
        }
        if (SPIN.equals(notes.get(Notes.CLIENT_TRANSPORT_WAITS))) {
            spinningThreadsByRole.put("client transport", 1);
        }
        // An external server reports no notes and may be on another host.
        if (SPIN.equals(notes.get(Notes.WAITS.server()))) {
            onServerHost.put("internal".equals(notes.get(Notes.THREADING.server())) ? "server transport" : "server", 1);
        }
        addDriver(spinningThreadsByRole, ForkSide.CLIENT, notes);
        addDriver(onServerHost, ForkSide.SERVER, notes);
        final Stream<Finding> ofClientHost =
                onOneHost(spinningThreadsByRole, notes, Notes.ALLOWED_CPUS, Notes.USABLE_CORES, isOnOneCpu);
        return hasServerHost
                ? Stream.concat(
                        ofClientHost,
                        onOneHost(onServerHost, notes, Notes.SERVER_ALLOWED_CPUS, Notes.SERVER_USABLE_CORES, false))
                : ofClientHost;
    }

    /** Checks the spinning threads of one host against the notes that describe its CPUs. */
    private static Stream<Finding> onOneHost(
            final Map<String, Integer> spinningThreadsByRole,
            final Map<Note, String> notes,
            final Note allowedCpus,
            final Note usableCores,
            final boolean isOnOneCpu) {
        final int count = spinningThreadsByRole.values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        final int allowedCpuCount = cpuCount(notes.getOrDefault(allowedCpus, ""));
        final String roles = spinningThreadsByRole.entrySet().stream()
                .map(role -> role.getValue() + " " + role.getKey())
                .collect(Collectors.joining(", "));
        if (allowedCpuCount > 0 && count > allowedCpuCount) {
            return Stream.of(oversubscribed(count, roles, allowedCpuCount));
        }
        if (isOnOneCpu
                && SPIN.equals(notes.get(Notes.WAITS.client()))
                && SPIN.equals(notes.get(Notes.WAITS.server()))) {
            return Stream.of(oversubscribed(2, "1 client, 1 server", 1));
        }
        final int coreCount = parseCount(notes.get(usableCores));
        return coreCount > 0 && count > coreCount
                ? Stream.of(Finding.warning(
                        FindingKind.TOO_FEW_CORES,
                        "{threads} spinning threads ({roles}) need a core each, but the run has {cores:core},"
                                + " without SMT siblings, efficiency cores and CPUs beyond the quota",
                        count,
                        roles,
                        coreCount))
                : Stream.empty();
    }

    private static Finding oversubscribed(final int threads, final String roles, final int cpus) {
        return Finding.invalid(
                FindingKind.CPUS_OVERSUBSCRIBED,
                "oversubscribed",
                "{threads} spinning threads ({roles}) on {cpus:CPU}: use more CPUs, or a wait strategy that blocks",
                threads,
                roles,
                cpus);
    }

    /** Reports that the cgroup's CPU quota has stopped the row's threads. */
    static Stream<Finding> throttling(final Run run, final Row row) {
        final double fraction = row.successfulForks().stream()
                .mapToDouble(fork -> ForkMetrics.secondary(fork, StallMetrics.THROTTLED))
                .filter(Double::isFinite)
                .average()
                .orElse(Double.NaN);
        return fraction > MAX_THROTTLED_FRACTION
                ? Stream.of(Finding.warning(
                        FindingKind.CPU_THROTTLED,
                        "throttled in {fraction:%} of the periods of the cgroup's CPU quota: raise the quota, or"
                                + " replace it by a cpuset",
                        fraction))
                : Stream.empty();
    }

    /** Reports a socket buffer that the kernel has capped, and the command that lifts the cap. */
    static Stream<Finding> cappedBuffers(final Run run, final Row row) {
        return Stream.of(ForkSide.values())
                .flatMap(side -> row.successfulForks().stream()
                        .filter(fork -> !fork.note(Notes.BUFFER_CAP.of(side)).isEmpty())
                        .limit(1)
                        .filter(fork -> Diagnosis.isLimitedByBuffer(
                                row, Boolean.parseBoolean(fork.note(Notes.BUFFER_CAPS_WINDOW.of(side)))))
                        .map(fork -> Finding.warning(
                                FindingKind.BUFFER_CAPPED,
                                "limited by a socket buffer that the kernel capped ({buffers}): {remedy}",
                                fork.note(Notes.BUFFER_CAP.of(side)),
                                fork.note(Notes.BUFFER_REMEDY.of(side)))))
                .distinct();
    }

    /** Adds the threads of an embedded media driver. */
    private static void addDriver(
            final Map<String, Integer> spinningThreadsByRole, final ForkSide side, final Map<Note, String> notes) {
        final int threads = parseCount(notes.get(Notes.DRIVER_SPINS.of(side)));
        if (threads > 0) {
            spinningThreadsByRole.put(side.label() + " media driver", threads);
        }
    }

    /** Parses a count; returns 0 if the note is absent or malformed. */
    private static int parseCount(final @Nullable String note) {
        return note == null || !note.matches("\\d{1,5}") ? 0 : Integer.parseInt(note);
    }

    /** Counts the CPUs in a list such as {@code 0-3,8}; returns 0 if it is malformed. */
    private static int cpuCount(final String list) {
        if (!CPU_LIST.matcher(list).matches()) {
            return 0;
        }
        int count = 0;
        for (final String range : list.split(",", -1)) {
            final String[] bounds = range.split("-", -1);
            count += Integer.parseInt(bounds[bounds.length - 1]) - Integer.parseInt(bounds[0]) + 1;
        }
        return count;
    }
}
