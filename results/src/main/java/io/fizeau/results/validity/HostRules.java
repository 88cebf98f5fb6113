package io.fizeau.results.validity;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkNoise;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.IterationNoise;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the host: noise during the measurement, and spinning threads that compete for CPUs. */
final class HostRules {
    /** The tolerated CPU steal on any one CPU, as a fraction of an iteration. */
    private static final double MAX_STEAL_FRACTION = 0.01;
    /** The resolution of the kernel's steal counter. A single tick is not significant. */
    private static final double STEAL_TICK_MS = 10;
    /** The tolerated wake-up delay of a thread that sleeps for 1 ms. */
    private static final double MAX_HICCUP_MS = 10;
    /** The tolerated GC or safepoint time of either process, as a fraction of an iteration. */
    private static final double MAX_PAUSE_FRACTION = 0.01;

    /** The tolerated stalled fraction of a throughput benchmark. One busy process per CPU causes about 0.75. */
    private static final double MAX_STALLED_FRACTION = 0.4;

    /** Changes of core-to-core latency alone have caused a factor of 1.7. */
    private static final double MAX_SLICED_MEDIAN_FACTOR = 2.5;

    private static final double NS_PER_MS = 1e6;
    private static final Pattern CPU_LIST = Pattern.compile("\\d{1,5}(-\\d{1,5})?(,\\d{1,5}(-\\d{1,5})?)*+");
    private static final String UNAVAILABLE = "unavailable: ";
    private static final String SPIN = "spin";

    private HostRules() {}

    /** Reports host noise. Noise is only a warning, because it affects tail latency but hardly the median. */
    static Stream<Finding> noise(final Run run, final Row row) {
        final boolean usesDatagrams = isOverDatagrams(run, row);
        final Map<NoiseSource, DoubleSummaryStatistics> sources = new LinkedHashMap<>();
        final List<ForkNoise> forks = row.successfulForks().stream()
                .map(ForkResult::noise)
                .filter(noise -> !noise.iterations().isEmpty())
                .toList();
        for (final ForkNoise fork : forks) {
            final Map<NoiseSource, Double> maxima = new LinkedHashMap<>();
            fork.iterations().forEach(iteration -> addHostNoise(maxima, iteration, usesDatagrams));
            maxima.forEach((source, max) -> sources.computeIfAbsent(source, key -> new DoubleSummaryStatistics())
                    .accept(max));
        }
        return sources.entrySet().stream().map(entry -> entry.getKey().finding(entry.getValue(), forks.size()));
    }

    /** A source of noise. The process name is empty for host-wide noise. */
    private record NoiseSource(FindingKind kind, String process) {
        Finding finding(final DoubleSummaryStatistics maxima, final int forkCount) {
            return process.isEmpty()
                    ? Finding.warning(kind, maxima.getMax(), maxima.getCount(), forkCount)
                    : Finding.warning(kind, maxima.getMax(), process, maxima.getCount(), forkCount);
        }
    }

    private static void addHostNoise(
            final Map<NoiseSource, Double> maxima, final IterationNoise iteration, final boolean usesDatagrams) {
        final double stealMs = iteration.host().getOrDefault("steal", 0.0);
        if (stealMs > Math.max(STEAL_TICK_MS, MAX_STEAL_FRACTION * iteration.durationMs())) {
            maxima.merge(new NoiseSource(FindingKind.CPU_STEAL, ""), stealMs / iteration.durationMs(), Math::max);
        }
        final double drops = iteration.host().getOrDefault("udp.drops", 0.0)
                + iteration.host().getOrDefault("softnet.drops", 0.0);
        if (usesDatagrams && drops > 0) {
            maxima.merge(new NoiseSource(FindingKind.HOST_DROPS, ""), drops, Math::max);
        }
        addProcessNoise(maxima, "client", iteration.fork(), iteration.durationMs());
        addProcessNoise(maxima, "server", iteration.server(), iteration.durationMs());
    }

    private static void addProcessNoise(
            final Map<NoiseSource, Double> maxima,
            final String process,
            final Map<String, Double> metrics,
            final double durationMs) {
        final double hiccupMs = metrics.getOrDefault("hiccup.max", 0.0);
        if (hiccupMs > MAX_HICCUP_MS) {
            maxima.merge(new NoiseSource(FindingKind.HICCUP, process), hiccupMs * NS_PER_MS, Math::max);
        }
        // GC pauses are usually safepoints too, so the two times overlap.
        final double pauseMs = Math.max(metrics.getOrDefault("gc", 0.0), metrics.getOrDefault("safepoint", 0.0));
        if (pauseMs > MAX_PAUSE_FRACTION * durationMs) {
            maxima.merge(new NoiseSource(FindingKind.JVM_PAUSES, process), pauseMs / durationMs, Math::max);
        }
    }

    /**
     * Returns whether the row sends datagrams, according to the transport's metadata or the name of a hand-written
     * baseline loop.
     */
    private static boolean isOverDatagrams(final Run run, final Row row) {
        final String transport = row.key().transport().isEmpty()
                ? row.key().param("loop")
                : row.key().transport();
        final Optional<ManifestTransport> entry =
                run.transport(row.key()).or(() -> run.manifest().transport(transport));
        if (entry.isPresent()) {
            return entry.get().datagrams();
        }
        return Arrays.asList(transport.split("[^a-z0-9]+", -1)).contains("udp");
    }

    /**
     * Warns about CPU contention in a throughput benchmark. Flow control lets a stream advance only while both client
     * and server are running, so throughput depends on how much their CPU time overlaps.
     */
    static Stream<Finding> contention(final Run run, final Row row) {
        final double fraction =
                ForkMetrics.summarize(row, StallMetrics::fraction).median();
        return row.mode().equals("thrpt") && !OpenLoopMetrics.isOpenLoop(row) && fraction > MAX_STALLED_FRACTION
                ? Stream.of(Finding.warning(FindingKind.CPU_CONTENTION, fraction))
                : Stream.empty();
    }

    /** Warns if the p50 that is fitted to the slices is far above the histogram's, which weights each message equally. */
    static Stream<Finding> stalledSlices(final Run run, final Row row) {
        final String histogramMedian = OpenLoopMetrics.isOpenLoop(row) ? "response:p50" : "service:p50";
        final double factor = ForkMetrics.summarize(
                        row, fork -> fork.slicedMedianNs() / ForkMetrics.secondary(fork, histogramMedian))
                .median();
        return factor > MAX_SLICED_MEDIAN_FACTOR
                ? Stream.of(Finding.warning(FindingKind.SLICES_STALLED, factor))
                : Stream.empty();
    }

    /**
     * Reports spinning threads that share a CPU. Such threads wait milliseconds for a scheduler time slice, so the row
     * measures the scheduler.
     */
    static Stream<Finding> spinningThreads(final Run run, final Row row) {
        return row.successfulForks().stream()
                .map(ForkResult::entry)
                .flatMap(HostRules::spinningThreads)
                .distinct();
    }

    private static Stream<Finding> spinningThreads(final ForkEntry fork) {
        final Map<String, String> notes = fork.notes();
        final Map<String, Integer> spinningThreadsByRole = new LinkedHashMap<>();
        if (SPIN.equals(notes.get("clientWaits"))) {
            final int threads = Math.max(1, parseCount(notes.get("clientThreads")));
            spinningThreadsByRole.put("client", threads);
        }
        final int receivers = parseCount(notes.get("clientReceivers"));
        if (receivers > 0 && SPIN.equals(notes.get("clientReceiversWait"))) {
            spinningThreadsByRole.put("receiver", receivers);
        }
        if (SPIN.equals(notes.get("clientTransportWaits"))) {
            spinningThreadsByRole.put("client transport", 1);
        }
        // An external server reports no notes and may be on another host.
        if (SPIN.equals(notes.get("serverWaits"))) {
            spinningThreadsByRole.put(
                    "internal".equals(notes.get("serverThreading")) ? "server transport" : "server", 1);
        }
        addDriver(spinningThreadsByRole, "client", notes);
        addDriver(spinningThreadsByRole, "server", notes);
        final int count = spinningThreadsByRole.values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        final int allowedCpuCount = cpuCount(notes.getOrDefault("allowedCpus", ""));
        if (allowedCpuCount > 0 && count > allowedCpuCount) {
            final List<String> roles = spinningThreadsByRole.entrySet().stream()
                    .map(role -> role.getValue() + " " + role.getKey())
                    .toList();
            return Stream.of(
                    Finding.invalid(FindingKind.CPUS_OVERSUBSCRIBED, count, String.join(", ", roles), allowedCpuCount));
        }
        final Stream<Finding> externalDriverWarning =
                "external".equals(notes.get("clientDriver")) || "external".equals(notes.get("serverDriver"))
                        ? Stream.of(Finding.warning(FindingKind.EXTERNAL_DRIVER))
                        : Stream.empty();
        final String clientCpu = notes.getOrDefault("clientCpu", "");
        if (clientCpu.startsWith(UNAVAILABLE)) {
            return Stream.concat(
                    Stream.of(Finding.warning(FindingKind.NOT_PINNED, clientCpu.substring(UNAVAILABLE.length()))),
                    externalDriverWarning);
        }
        final boolean isShared = clientCpu.matches("\\d+") && clientCpu.equals(notes.get("serverCpu"));
        return isShared && SPIN.equals(notes.get("clientWaits")) && SPIN.equals(notes.get("serverWaits"))
                ? Stream.of(Finding.invalid(FindingKind.CPU_SHARED, clientCpu))
                : externalDriverWarning;
    }

    /** Adds the threads of an embedded media driver. */
    private static void addDriver(
            final Map<String, Integer> spinningThreadsByRole, final String side, final Map<String, String> notes) {
        final int threads = parseCount(notes.get(side + "DriverSpins"));
        if (threads > 0) {
            spinningThreadsByRole.put(side + " media driver", threads);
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
