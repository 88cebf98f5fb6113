package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.coordinator.doctor.Examination.Finding;
import io.fizeau.core.host.HostFiles;
import io.fizeau.transports.link.namespace.Command;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Judges what the manifest of a host says. A missing fact is no reason to warn, except the room in /dev/shm: without it
 * there is none.
 *
 * @param host the manifest.
 */
record HostExamination(Map<String, String> host) {
    private static final String NOT_KNOWN = "not known here";
    private static final Pattern PRESSURE = Pattern.compile("some avg10=([\\d.]+)");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");
    private static final double MIB = 1 << 20;
    /** Driver directories of a client and a server with 64 MiB terms, three a log, and some spare. */
    private static final double WANTED_MIB = 512;
    /** Aeron's default for SO_RCVBUF and for its receive window is 128 KiB; its guide recommends 2 MiB for throughput. */
    private static final double WANTED_BUFFER_BYTES = 2 << 20;

    /** Processors: how many, how fast, and for whom. */
    List<Finding> processors() {
        final int cores = (int) number("availableProcessors", 1);
        final String available = cores + " available; client and server spin on one each";
        final String quota = get("cgroupCpuMax");
        return List.of(
                cores < 2
                        ? Finding.bad(
                                "processors",
                                available,
                                "two spinning threads on one processor wait for each other's time slice: use two or more")
                        : Finding.warnIf(
                                cores < 4,
                                "processors",
                                available,
                                "with four or more, the system and a transport's own threads have a place of their own"),
                Finding.warnIf(
                        isKnown("governor") && !get("governor").equals("performance"),
                        "frequency governor",
                        shown("governor"),
                        "cpupower frequency-set -g performance keeps the frequency up between messages"),
                Finding.warnIf(
                        get("turbo").equals("on"),
                        "turbo",
                        shown("turbo"),
                        "the frequency depends on what else runs and how hot it is: echo 1 > /sys/devices/system/cpu/intel_pstate/no_turbo, or echo 0 > .../cpufreq/boost"),
                get("smt").equals("1")
                        ? Finding.warn(
                                "hyper-threading",
                                "on: " + shown("cpuTopology"),
                                "pin client and server to different cores, or turn it off: echo off > /sys/devices/system/cpu/smt/control")
                        : Finding.ok("hyper-threading", isKnown("smt") ? "off" : NOT_KNOWN),
                get("virtualMachine").equals("true")
                        ? Finding.warn(
                                "virtual machine",
                                "yes: neighbours cannot be seen from here",
                                "compare only what was measured in one run; bare metal tells more")
                        : Finding.ok("virtual machine", isKnown("virtualMachine") ? "no" : NOT_KNOWN),
                isKnown("cgroupCpuMax") && !quota.startsWith("max")
                        ? Finding.bad(
                                "container's quota",
                                "cpu.max is " + quota,
                                "a spinning thread uses its share up and is stopped: run without a CPU limit, or with whole processors (cpuset)")
                        : Finding.ok("container's quota", isKnown("cgroupCpuMax") ? "none" : NOT_KNOWN));
    }

    /** What else this machine does. */
    List<Finding> load() {
        return List.of(average(), pressure());
    }

    private Finding average() {
        final double load = number("loadAverage", Double.NaN);
        final double cores = number("availableProcessors", 1);
        if (Double.isNaN(load)) {
            return Finding.ok("load", NOT_KNOWN);
        }
        final String text = String.format(Locale.ROOT, "%.2f over the last minute, on %.0f processors", load, cores);
        return load > cores
                ? Finding.bad("load", text, "other work competes with the measurement: wait for it to end, or end it")
                : Finding.warnIf(load > cores / 4, "load", text, "let it fall below a quarter of the processors");
    }

    private Finding pressure() {
        final Matcher matcher = PRESSURE.matcher(get("pressureCpu"));
        if (!matcher.find()) {
            return Finding.ok("pressure", NOT_KNOWN);
        }
        final double share = Double.parseDouble(matcher.group(1));
        return Finding.warnIf(
                share > 5,
                "pressure",
                String.format(Locale.ROOT, "some thread waited for a processor in %.1f %% of the last 10 s", share),
                "more threads want to run than there are processors: end what else runs here");
    }

    /** Memory: huge pages, and room for Aeron's buffers. */
    List<Finding> memory() {
        final double roomMib = number("devShmFreeBytes", 0) / MIB;
        return List.of(
                Finding.warnIf(
                        get("transparentHugePages").equals("always"),
                        "huge pages",
                        "transparent huge pages: " + shown("transparentHugePages"),
                        "the kernel may stop a thread to merge pages: echo madvise > /sys/kernel/mm/transparent_hugepage/enabled"),
                Finding.warnIf(
                        roomMib < WANTED_MIB,
                        "/dev/shm",
                        isKnown("devShmFreeBytes") ? Math.round(roomMib) + " MiB free" : "not there",
                        "Aeron keeps its buffers there and wants " + Math.round(WANTED_MIB)
                                + " MiB: mount -o remount,size=1g /dev/shm (docker: --shm-size=1g)"));
    }

    /** The network's settings. */
    List<Finding> network() {
        return List.of(
                Finding.warnIf(
                        get("congestionControl").equals("bbr"),
                        "congestion control",
                        shown("congestionControl"),
                        "paces even on loopback, up to half slower in bulk: sysctl -w net.ipv4.tcp_congestion_control=cubic"),
                buffers("maxReceiveBuffer", "net.core.rmem_max"),
                buffers("maxSendBuffer", "net.core.wmem_max"));
    }

    private Finding buffers(final String key, final String setting) {
        return Finding.warnIf(
                number(key, Double.NaN) < WANTED_BUFFER_BYTES,
                setting,
                shown(key) + (isKnown(key) ? " bytes" : ""),
                "UDP drops bursts that do not fit: sysctl -w " + setting + "=" + Math.round(WANTED_BUFFER_BYTES));
    }

    /** What the measurement itself needs: pinning, counters, a JDK. */
    List<Finding> tools() {
        return List.of(
                Finding.ok("processors allowed", shown("cpusAllowed")),
                Command.find("taskset").isPresent()
                        ? Finding.ok("taskset", "there, to pin whole processes")
                        : Finding.warn("taskset", "not installed", "install util-linux to pin whole processes by hand"),
                get("hardwareCounters").equals("false")
                        ? Finding.warn(
                                "hardware counters",
                                "none, as in most guests",
                                "-prof perfnorm does not work here; everything else does")
                        : Finding.ok("hardware counters", shown("hardwareCounters")),
                Finding.ok("JDK", System.getProperty("java.vm.name") + ' ' + Runtime.version()),
                Object.class.getModule().isOpen("jdk.internal.misc", HostExamination.class.getModule())
                        ? Finding.ok(
                                "JVM arguments",
                                String.join(
                                        " ",
                                        ManagementFactory.getRuntimeMXBean().getInputArguments()))
                        : Finding.warn(
                                "JVM arguments",
                                "jdk.internal.misc is closed",
                                "Aeron needs --add-opens java.base/jdk.internal.misc=ALL-UNNAMED: ./fizeau gives it"));
    }

    private String get(final String key) {
        return host.getOrDefault(key, HostFiles.UNAVAILABLE + "not read");
    }

    private boolean isKnown(final String key) {
        return HostFiles.isKnown(get(key));
    }

    /** A number at the start of a value, or the given one. */
    private double number(final String key, final double otherwise) {
        final Matcher number = NUMBER.matcher(get(key).strip());
        return number.lookingAt() ? Double.parseDouble(number.group()) : otherwise;
    }

    /** The value for a person: what is not known in few words. */
    private String shown(final String key) {
        return isKnown(key) ? get(key) : NOT_KNOWN;
    }
}
