package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.noise.ClockProbe;
import io.fizeau.bench.common.noise.ClockProbe.HiccupProbe;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostManifest;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.Links;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Looks at everything once: what the manifest of the machine says, and a short spell of spinning to see what it does.
 *
 * @param host the manifest of the machine.
 * @param files its files.
 */
public record Examination(Map<String, String> host, HostFiles files) {
    private static final Duration HICCUP_TIME = Duration.ofMillis(1_500);
    private static final double NS_PER_MS = 1e6;
    private static final Duration LOOK_TIME = Duration.ofMillis(500);
    /** Of the processor time. Some systems count it in steps of 10 ms. */
    private static final double LITTLE = 0.05;

    /**
     * What a run may expect of this machine. As many threads spin as client and server will, for half a second.
     *
     * @return one line.
     */
    public static String expectation() {
        if (!(ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean system)) {
            return expectation(Double.NaN);
        }
        final int ends = Math.min(2, Runtime.getRuntime().availableProcessors());
        final long startedNs = System.nanoTime();
        // The time of the whole process, which still compiles.
        final long beforeNs = system.getProcessCpuTime();
        IntStream.range(0, ends)
                .mapToObj(end -> CompletableFuture.runAsync(() -> HiccupProbe.run(LOOK_TIME)))
                .toList()
                .forEach(CompletableFuture::join);
        final long ownNs = system.getProcessCpuTime() - beforeNs;
        return expectation(1 - (double) ownNs / (ends * (System.nanoTime() - startedNs)));
    }

    static String expectation(final double missingShare) {
        if (Double.isNaN(missingShare)) {
            return "Machine: its load is not known.";
        }
        if (missingShare < LITTLE) {
            return "Machine: idle.";
        }
        return String.format(
                Locale.ROOT,
                "Machine: other processes take %.0f %% of the CPU time that client and server need. Raw latencies and"
                        + " throughput include the resulting stalls.",
                missingShare * 100);
    }

    /** An examination of this machine. */
    public static Examination ofThisHost() {
        return new Examination(HostManifest.read(), HostFiles.ofThisHost());
    }

    /**
     * Examines. One thread spins for less than two seconds, then two for about as long, with a link between them.
     *
     * @return the findings, by subject.
     */
    public List<Finding> findings() {
        final HostExamination manifest = new HostExamination(host);
        final List<Finding> findings = new ArrayList<>(manifest.processors());
        findings.addAll(manifest.load());
        findings.addAll(whileSpinning());
        findings.addAll(manifest.memory());
        findings.addAll(manifest.network());
        findings.addAll(manifest.tools());
        findings.addAll(TransportExamination.findings());
        findings.addAll(LinkExamination.findings());
        return findings;
    }

    private List<Finding> whileSpinning() {
        final ClockProbe clock = ClockProbe.run();
        final CpuTime before = CpuTime.parse(files.text("/proc/stat"));
        final HiccupProbe hiccup = HiccupProbe.run(HICCUP_TIME);
        final double steal = CpuTime.parse(files.text("/proc/stat")).stealShareSince(before);
        return List.of(clockFinding(clock), hiccupFinding(hiccup), stealFinding(steal));
    }

    private Finding clockFinding(final ClockProbe clock) {
        final String source = host.getOrDefault("clockSource", HostFiles.UNAVAILABLE + "not read");
        final String text = String.format(
                Locale.ROOT, "%s, %.0f ns a reading, steps of %.0f ns", source, clock.costNs(), clock.tickNs());
        return clock.costNs() > 1_000
                ? Finding.bad(
                        "clock",
                        text,
                        "a reading costs more than some transports: boot with clocksource=tsc, or use another host")
                : Finding.warnIf(clock.costNs() > 100, "clock", text, "a clock source of tsc would cost about 20 ns");
    }

    private static Finding hiccupFinding(final HiccupProbe hiccup) {
        final String text = String.format(
                Locale.ROOT,
                "longest %.2f ms, %.2f %% of the time lost, for a thread that only reads the clock",
                hiccup.longestNs() / NS_PER_MS,
                hiccup.lostShare() * 100);
        return hiccup.lostShare() > 0.2
                ? Finding.bad("hiccups", text, "something else uses these processors: end it, or measure elsewhere")
                : Finding.warnIf(
                        hiccup.lostShare() > 0.01 || hiccup.longestNs() > 5_000_000,
                        "hiccups",
                        text,
                        "p99 and beyond show the machine, not the transport; end what else runs here");
    }

    private static Finding stealFinding(final double share) {
        return Double.isNaN(share)
                ? Finding.ok("steal", "not known here")
                : Finding.warnIf(
                        share > 0.02,
                        "steal",
                        String.format(Locale.ROOT, "%.1f %% of processor time went to other guests", share * 100),
                        "the host is shared: ask for dedicated processors, or take more rounds");
    }

    /**
     * The first line of /proc/stat, see proc(5).
     *
     * @param total ticks of all kinds; 0 if the file cannot be read.
     * @param steal ticks that the hypervisor gave to other guests.
     */
    record CpuTime(long total, long steal) {
        private static final int STEAL = 8;
        /** user, nice, system, idle, iowait, irq, softirq, steal; guest time is part of user. */
        private static final int KINDS = 8;

        static CpuTime parse(final String stat) {
            final String[] fields =
                    stat.lines().findFirst().orElse("").toLowerCase(Locale.ROOT).split("\\s+", -1);
            if (fields.length <= STEAL || !fields[0].equals("cpu")) {
                return new CpuTime(0, 0);
            }
            long total = 0;
            for (int i = 1; i <= KINDS; i++) {
                total += Long.parseLong(fields[i]);
            }
            return new CpuTime(total, Long.parseLong(fields[STEAL]));
        }

        double stealShareSince(final CpuTime before) {
            final long ticks = total - before.total;
            return ticks <= 0 ? Double.NaN : (double) (steal - before.steal) / ticks;
        }
    }

    /** Which bad links can be had here, and how fast those are that carry packets through a process. */
    static final class LinkExamination {
        private static final Map<String, Long> WANTED_PACKETS_PER_SECOND =
                Map.of("tun", 100_000L, "udp-proxy", 50_000L);
        private static final long MOST_ADDED_NS = 20_000;

        private LinkExamination() {}

        static List<Finding> findings() {
            return findings(Links.all(), LinkProbe::run);
        }

        static List<Finding> findings(final List<LinkKind> kinds, final Function<LinkKind, LinkSpeed> probe) {
            return kinds.stream().map(kind -> examined(kind, probe)).toList();
        }

        private static Finding examined(final LinkKind kind, final Function<LinkKind, LinkSpeed> probe) {
            final Availability availability = kind.availability();
            if (!availability.isAvailable()) {
                return Finding.ok(subject(kind), "not to be had: " + availability.reason());
            }
            if (!kind.isCarriedByProcess()) {
                return Finding.ok(subject(kind), "there: " + kind.description());
            }
            try {
                return judged(kind, probe.apply(kind));
            } catch (final TransportException e) {
                return Finding.warn(subject(kind), "it seemed to be there", String.valueOf(e.getMessage()));
            }
        }

        private static Finding judged(final LinkKind kind, final LinkSpeed speed) {
            final String text = String.format(
                    Locale.ROOT,
                    "%,d packets/s, adds %.1f us to a round trip; %s",
                    speed.packetsPerSecond(),
                    speed.addedRoundTripNs() / 1e3,
                    kind.description());
            if (speed.packetsPerSecond() < WANTED_PACKETS_PER_SECOND.getOrDefault(kind.name(), 0L)) {
                return Finding.warn(
                        subject(kind), text, "keep well under that rate, or what vanishes makes a run invalid");
            }
            return Finding.warnIf(
                    speed.addedRoundTripNs() > MOST_ADDED_NS,
                    subject(kind),
                    text,
                    "give delays of many times that, or it shows beside them; end what else runs here");
        }

        private static String subject(final LinkKind kind) {
            return "link " + kind.name();
        }
    }

    /**
     * One thing about the machine.
     *
     * @param level how much it matters.
     * @param subject what it is about, in a word or two.
     * @param text what was found.
     * @param advice what would make it better, or empty.
     */
    public record Finding(Level level, String subject, String text, String advice) {
        /** How much something matters. */
        public enum Level {
            /** As it should be, or not to be known here and harmless. */
            OK,
            /** Numbers will be noisier, or mean less. */
            WARN,
            /** Numbers would mean nothing. */
            BAD
        }

        static Finding ok(final String subject, final String text) {
            return new Finding(Level.OK, subject, text, "");
        }

        static Finding warn(final String subject, final String text, final String advice) {
            return new Finding(Level.WARN, subject, text, advice);
        }

        /** Warns where there is a reason to. */
        static Finding warnIf(final boolean hasReason, final String subject, final String text, final String advice) {
            return hasReason ? warn(subject, text, advice) : ok(subject, text);
        }

        static Finding bad(final String subject, final String text, final String advice) {
            return new Finding(Level.BAD, subject, text, advice);
        }
    }
}
