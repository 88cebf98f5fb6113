package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.host.ClockProbe;
import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.pin.CoreToCoreLatency;
import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.IsolatedCpus;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.Cgroups;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.transport.Availability;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.HostFields;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.Links;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The checks of the doctor command. They evaluate the host manifest and run short busy-spin measurements.
 *
 * @param host the host manifest.
 * @param files the system files of the host.
 */
public record Diagnostics(Map<String, String> host, HostFiles files) {
    private static final int CORE_TO_CORE_SAMPLES = 60;
    private static final Duration STALL_SPIN_DURATION = Duration.ofMillis(1_500);
    private static final String STALLS = "host stalls";
    private static final Duration LOAD_SPIN_DURATION = Duration.ofMillis(250);
    /**
     * The fraction of CPU time that other processes may take on an idle host. It allows for the 10 ms granularity of
     * CPU time accounting.
     */
    private static final double IDLE_THRESHOLD = 0.05;

    /**
     * Returns a line about the current CPU contention, if there is any. Spins up to two threads, as client and server will, for
     * a quarter of a second.
     */
    public static Optional<String> loadWarning() {
        if (!(ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean osBean)) {
            return Optional.empty();
        }
        final int threadCount = Math.min(2, Runtime.getRuntime().availableProcessors());
        final long startNs = System.nanoTime();
        // Includes the CPU time of the JIT compiler threads.
        final long startCpuNs = osBean.getProcessCpuTime();
        IntStream.range(0, threadCount)
                .mapToObj(thread -> CompletableFuture.runAsync(
                        () -> spin(LOAD_SPIN_DURATION, StallDetector.DISABLED),
                        task -> PinnedThreads.newDaemon("load", task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        final long processCpuNs = osBean.getProcessCpuTime() - startCpuNs;
        final double cpus = Math.min(threadCount, Cgroups.ofThisProcess().quotaCpus());
        return loadWarning(1 - processCpuNs / (cpus * (System.nanoTime() - startNs)));
    }

    static Optional<String> loadWarning(final double unavailableCpuFraction) {
        return unavailableCpuFraction >= IDLE_THRESHOLD
                ? Optional.of("Machine: other processes take " + NumberFormats.percent(unavailableCpuFraction)
                        + " of the CPU time that client and server need.")
                : Optional.empty();
    }

    /** Returns the diagnostics for this host. */
    public static Diagnostics ofThisHost() {
        return new Diagnostics(HostManifest.read(), HostFiles.ofThisHost());
    }

    /**
     * Runs all checks. One thread spins for under two seconds, and then two threads measure the core-to-core latency
     * and the network emulators for about two seconds.
     *
     * @param nic the interface that connects this host to the others of a run, between which no link is emulated. For a single
     *     host it is empty, and that of the default route counts.
     * @return the findings, grouped by subject.
     */
    public List<DiagnosticFinding> findings(final String nic) {
        final HostDiagnostics hostDiagnostics = new HostDiagnostics(host);
        final List<DiagnosticFinding> findings = new ArrayList<>(hostDiagnostics.cpus());
        findings.addAll(hostDiagnostics.load());
        findings.addAll(measuredFindings());
        findings.addAll(hostDiagnostics.memory());
        findings.addAll(hostDiagnostics.network());
        findings.addAll(hostDiagnostics.tools());
        IsolatedCpus.near(nic, files).map(Diagnostics::isolatedCpusFinding).ifPresent(findings::add);
        findings.addAll(TransportDiagnostics.findings());
        if (nic.isEmpty()) {
            findings.addAll(LinkDiagnostics.findings());
        }
        return findings;
    }

    private static DiagnosticFinding isolatedCpusFinding(final IsolatedCpus isolated) {
        return DiagnosticFinding.warnIf(
                IntStream.of(isolated.cpus().toArray()).noneMatch(CpuAffinity.allowed()::contains),
                "isolated CPUs",
                isolated.describe() + ": " + isolated.parameters(),
                "a run uses them only if you name them; first make sure that no other process needs them");
    }

    private List<DiagnosticFinding> measuredFindings() {
        final double clockCostNs = ClockProbe.costNs();
        final CpuTime previous = CpuTime.parse(files.readText("/proc/stat"));
        final DiagnosticFinding stalls = measureStalls();
        final double steal = CpuTime.parse(files.readText("/proc/stat")).stealFractionSince(previous);
        return List.of(clockFinding(clockCostNs), stalls, stealFinding(steal), measureCoreToCore());
    }

    private DiagnosticFinding clockFinding(final double costNs) {
        final String source = host.getOrDefault("clockSource", HostFiles.UNAVAILABLE);
        final String text = (HostFiles.isAvailable(source) ? source + ", " : "") + Math.round(costNs)
                + " ns per read, resolution " + host.get(HostFields.CLOCK_RESOLUTION) + " ns";
        final boolean canUseTsc = !source.equals("tsc")
                && List.of(host.getOrDefault("clockSources", "").split(" ")).contains("tsc");
        final String remedy = canUseTsc ? "boot with clocksource=tsc" : "use another host for them";
        return costNs > 1_000
                ? DiagnosticFinding.bad(
                        "clock",
                        text,
                        "a clock read takes longer than a round trip of the fastest transports: " + remedy)
                : DiagnosticFinding.warnIf(
                        costNs > 100,
                        "clock",
                        text,
                        "clock reads inflate the latency of the fastest transports: " + remedy);
    }

    private static void spin(final Duration duration, final StallDetector detector) {
        final long endNs = System.nanoTime() + duration.toNanos();
        long nowNs;
        do {
            nowNs = System.nanoTime();
            detector.heartbeat(nowNs);
        } while (nowNs - endNs < 0);
    }

    private static DiagnosticFinding measureStalls() {
        try (StallDetector detector = StallDetector.open()) {
            final long startNs = System.nanoTime();
            spin(STALL_SPIN_DURATION, detector);
            final long durationNs = System.nanoTime() - startNs;
            return detector.drain()
                    .map(log -> stallFinding(log.intervalsNs(), durationNs))
                    .orElse(DiagnosticFinding.ok(STALLS, DiagnosticFinding.UNKNOWN));
        }
    }

    /** Evaluates the stalls of a spinning thread, given as pairs of start and end. */
    static DiagnosticFinding stallFinding(final long[] intervalsNs, final long durationNs) {
        long stalledNs = 0;
        long maxStallNs = 0;
        for (int i = 0; i < intervalsNs.length; i += 2) {
            final long stallNs = intervalsNs[i + 1] - intervalsNs[i];
            stalledNs += stallNs;
            maxStallNs = Math.max(maxStallNs, stallNs);
        }
        final double fraction = (double) stalledNs / durationNs;
        final String text = NumberFormats.percent(fraction) + " of a spinning thread's time, max "
                + NumberFormats.duration((double) maxStallNs);
        return fraction > 0.2
                ? DiagnosticFinding.bad(STALLS, text, "other processes use these CPUs: stop them, or use another host")
                : DiagnosticFinding.warnIf(
                        fraction > 0.01 || maxStallNs > 5_000_000,
                        STALLS,
                        text,
                        "host stalls dominate p99 and higher percentiles: stop other processes");
    }

    private static DiagnosticFinding measureCoreToCore() {
        final CpuPlacement cpus = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        final long roundTripNs = cpus.client().isEmpty() || cpus.server().isEmpty()
                ? 0
                : CoreToCoreLatency.roundTripNs(
                        cpus.client().getAsInt(), cpus.server().getAsInt(), CORE_TO_CORE_SAMPLES);
        return DiagnosticFinding.ok(
                "core-to-core latency",
                roundTripNs == 0
                        ? DiagnosticFinding.UNKNOWN
                        : roundTripNs + " ns per round trip between "
                                + (HostPlatform.isLinux() ? "the CPUs of client and server" : "two unpinned threads"));
    }

    private static DiagnosticFinding stealFinding(final double fraction) {
        return Double.isNaN(fraction)
                ? DiagnosticFinding.ok("steal", DiagnosticFinding.UNKNOWN)
                : DiagnosticFinding.warnIf(
                        fraction > 0.02,
                        "steal",
                        NumberFormats.percent(fraction) + " of CPU time went to other guests",
                        "the host is shared: use dedicated CPUs, or run more rounds");
    }

    /**
     * The CPU counters in the first line of /proc/stat; see proc(5).
     *
     * @param total the sum of all ticks; 0 if the file cannot be read.
     * @param steal the ticks that the hypervisor gave to other guests.
     */
    record CpuTime(long total, long steal) {
        private static final int STEAL_INDEX = 8;
        /** user, nice, system, idle, iowait, irq, softirq, steal; guest time is part of user. */
        private static final int FIELD_COUNT = 8;

        static CpuTime parse(final String stat) {
            final String[] fields =
                    stat.lines().findFirst().orElse("").toLowerCase(Locale.ROOT).split("\\s+", -1);
            if (fields.length <= STEAL_INDEX || !fields[0].equals("cpu")) {
                return new CpuTime(0, 0);
            }
            long total = 0;
            for (int i = 1; i <= FIELD_COUNT; i++) {
                total += Long.parseLong(fields[i]);
            }
            return new CpuTime(total, Long.parseLong(fields[STEAL_INDEX]));
        }

        double stealFractionSince(final CpuTime previous) {
            final long ticks = total - previous.total;
            return ticks <= 0 ? Double.NaN : (double) (steal - previous.steal) / ticks;
        }
    }

    /**
     * Checks which network emulators are available, and the speed of the emulators that forward packets in user space.
     */
    static final class LinkDiagnostics {
        private static final Map<String, Long> MIN_PACKETS_PER_SECOND = Map.of("tun", 100_000L, "udp-proxy", 50_000L);
        private static final long MAX_OVERHEAD_NS = 20_000;

        private LinkDiagnostics() {}

        static List<DiagnosticFinding> findings() {
            return findings(Links.all(), LinkSpeedMeter::run);
        }

        static List<DiagnosticFinding> findings(final List<LinkKind> kinds, final Function<LinkKind, LinkSpeed> meter) {
            return kinds.stream().map(kind -> check(kind, meter)).toList();
        }

        private static DiagnosticFinding check(final LinkKind kind, final Function<LinkKind, LinkSpeed> meter) {
            final Availability availability = kind.availability();
            if (!availability.isAvailable()) {
                return DiagnosticFinding.warn(subject(kind), "unavailable", availability.reason());
            }
            if (!kind.hasUserSpaceRelay()) {
                return DiagnosticFinding.ok(subject(kind), "available: " + kind.description());
            }
            try {
                return evaluate(kind, meter.apply(kind));
            } catch (final TransportException e) {
                return DiagnosticFinding.warn(
                        subject(kind), "available, but its speed test failed", String.valueOf(e.getMessage()));
            }
        }

        private static DiagnosticFinding evaluate(final LinkKind kind, final LinkSpeed speed) {
            final String text = String.format(
                    Locale.ROOT,
                    "%,d packets/s, adds %s to a round trip; %s",
                    speed.packetsPerSecond(),
                    NumberFormats.duration((double) speed.addedRoundTripNs()),
                    kind.description());
            if (speed.packetsPerSecond() < MIN_PACKETS_PER_SECOND.getOrDefault(kind.name(), 0L)) {
                return DiagnosticFinding.warn(
                        subject(kind),
                        text,
                        "stay well below this rate, because unintended packet loss invalidates a run");
            }
            return DiagnosticFinding.warnIf(
                    speed.addedRoundTripNs() > MAX_OVERHEAD_NS,
                    subject(kind),
                    text,
                    "use delays much larger than this overhead, and stop other processes");
        }

        private static String subject(final LinkKind kind) {
            return "link " + kind.name();
        }
    }
}
