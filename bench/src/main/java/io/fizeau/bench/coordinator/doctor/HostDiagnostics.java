package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.host.SocketBuffer;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.transports.link.EnvironmentOptions;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks of a host manifest. A missing value is reported as unknown.
 *
 * @param host the host manifest.
 */
record HostDiagnostics(Map<String, String> host) {
    private static final String UNKNOWN = DiagnosticFinding.UNKNOWN;
    private static final Pattern PRESSURE = Pattern.compile("some avg10=([\\d.]+)");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");
    private static final double MIB = 1 << 20;
    /** Enough for the Aeron directories of client and server, with three 64 MiB terms per log, plus a margin. */
    private static final double MIN_SHM_MIB = 512;
    /** Aeron's default for SO_RCVBUF and for its receive window is 128 KiB; its guide recommends 2 MiB for throughput. */
    private static final int MIN_SOCKET_BUFFER_BYTES = 2 << 20;

    /** Checks the CPU count, frequency scaling, SMT, virtualisation and cgroup quota. */
    List<DiagnosticFinding> cpus() {
        final int cpuCount = (int) number("availableProcessors", 1);
        final String availableText = cpuCount + " available; client and server spin on one each";
        final String quota = get("cgroupCpuMax");
        return List.of(
                cpuCount < 2
                        ? DiagnosticFinding.bad(
                                "CPUs",
                                availableText,
                                "two spinning threads on one CPU wait for each other's time slice: use two or more CPUs")
                        : DiagnosticFinding.warnIf(
                                cpuCount < 4,
                                "CPUs",
                                availableText,
                                "with four or more, the OS and a transport's internal threads get their own CPUs"),
                DiagnosticFinding.warnIf(
                        isKnown("governor") && !get("governor").equals("performance"),
                        "frequency governor",
                        displayValue("governor"),
                        "cpupower frequency-set -g performance keeps the frequency up between messages"),
                DiagnosticFinding.warnIf(
                        get("turbo").equals("on"),
                        "turbo",
                        displayValue("turbo"),
                        "the frequency varies with load and temperature: echo 1 > /sys/devices/system/cpu/intel_pstate/no_turbo, or echo 0 > .../cpufreq/boost"),
                get("smt").equals("1")
                        ? DiagnosticFinding.warn(
                                "hyper-threading",
                                "on: " + displayValue("cpuTopology"),
                                "pin client and server to different cores, or turn it off: echo off > /sys/devices/system/cpu/smt/control")
                        : DiagnosticFinding.ok("hyper-threading", isKnown("smt") ? "off" : UNKNOWN),
                get("virtualMachine").equals("true")
                        ? DiagnosticFinding.warn(
                                "virtual machine",
                                "yes: noisy neighbours cannot be detected",
                                "compare only results of the same run, or use bare metal")
                        : DiagnosticFinding.ok("virtual machine", isKnown("virtualMachine") ? "no" : UNKNOWN),
                isKnown("cgroupCpuMax") && !quota.startsWith("max")
                        ? DiagnosticFinding.bad(
                                "cgroup CPU quota",
                                "cpu.max is " + quota,
                                "a spinning thread exhausts the quota and is throttled: run without a CPU limit, or with dedicated CPUs (cpuset)")
                        : DiagnosticFinding.ok("cgroup CPU quota", isKnown("cgroupCpuMax") ? "none" : UNKNOWN));
    }

    /** Checks the load average and the CPU pressure. */
    List<DiagnosticFinding> load() {
        return List.of(loadAverage(), pressure());
    }

    private DiagnosticFinding loadAverage() {
        final double load = number("loadAverage", Double.NaN);
        final double cpuCount = number("availableProcessors", 1);
        if (Double.isNaN(load)) {
            return DiagnosticFinding.ok("load", UNKNOWN);
        }
        final String text = String.format(Locale.ROOT, "%.2f over the last minute, on %.0f CPUs", load, cpuCount);
        return load > cpuCount
                ? DiagnosticFinding.bad(
                        "load",
                        text,
                        "other processes compete with the benchmark: wait for them to finish, or stop them")
                : DiagnosticFinding.warnIf(
                        load > cpuCount / 4, "load", text, "wait until it is below a quarter of the CPU count");
    }

    private DiagnosticFinding pressure() {
        final Matcher matcher = PRESSURE.matcher(get("pressureCpu"));
        if (!matcher.find()) {
            return DiagnosticFinding.ok("pressure", UNKNOWN);
        }
        final double percent = Double.parseDouble(matcher.group(1));
        return DiagnosticFinding.warnIf(
                percent > 5,
                "pressure",
                "some thread waited for a CPU in " + NumberFormats.percent(percent / 100) + " of the last 10 s",
                "there are more runnable threads than CPUs: stop other processes");
    }

    /** Checks transparent huge pages, and the free space for Aeron's buffers. */
    List<DiagnosticFinding> memory() {
        final double freeMib = number("devShmFreeBytes", 0) / MIB;
        return List.of(
                DiagnosticFinding.warnIf(
                        get("transparentHugePages").equals("always"),
                        "huge pages",
                        "transparent huge pages: " + displayValue("transparentHugePages"),
                        "the kernel may stall a thread to merge pages: echo madvise > /sys/kernel/mm/transparent_hugepage/enabled"),
                DiagnosticFinding.warnIf(
                        isKnown("devShmFreeBytes") && freeMib < MIN_SHM_MIB,
                        "/dev/shm",
                        isKnown("devShmFreeBytes") ? Math.round(freeMib) + " MiB free" : UNKNOWN,
                        "enough for few Aeron connections with short terms: "
                                + (isContainer()
                                        ? "start the container with --shm-size=4g"
                                        : "sudo mount -o remount,size=4g /dev/shm")));
    }

    /** Checks the kernel's network settings. */
    List<DiagnosticFinding> network() {
        return List.of(
                DiagnosticFinding.warnIf(
                        get("congestionControl").equals("bbr"),
                        "congestion control",
                        displayValue("congestionControl"),
                        "BBR paces even on loopback and can halve bulk throughput: "
                                + (isContainer() ? "start the container with --sysctl" : "sudo sysctl -w")
                                + " net.ipv4.tcp_congestion_control=cubic"),
                socketBuffer("maxReceiveBuffer", "max receive buffer"),
                socketBuffer("maxSendBuffer", "max send buffer"));
    }

    private DiagnosticFinding socketBuffer(final String key, final String subject) {
        return DiagnosticFinding.warnIf(
                number(key, Double.NaN) < MIN_SOCKET_BUFFER_BYTES,
                subject,
                displayValue(key) + (isKnown(key) ? " bytes" : ""),
                "UDP drops bursts that do not fit: " + SocketBuffer.remedy(MIN_SOCKET_BUFFER_BYTES));
    }

    /** Checks CPU affinity support, hardware counters and the JDK. */
    List<DiagnosticFinding> tools() {
        return List.of(
                DiagnosticFinding.ok("CPUs allowed", displayValue("cpusAllowed")),
                placement(),
                get("hardwareCounters").equals("false")
                        ? DiagnosticFinding.warn(
                                "hardware counters",
                                "none, as in most virtual machines",
                                "-prof perfnorm does not work here; everything else does")
                        : DiagnosticFinding.ok("hardware counters", displayValue("hardwareCounters")),
                DiagnosticFinding.ok(
                        "JDK",
                        System.getProperty("java.vm.name")
                                + ' '
                                + Runtime.version()
                                + BenchProperties.defaultJava()
                                        .map(java -> "; forks run on " + java)
                                        .orElse("")),
                Object.class.getModule().isOpen("jdk.internal.misc", HostDiagnostics.class.getModule())
                        ? DiagnosticFinding.ok(
                                "JVM arguments",
                                String.join(
                                        " ",
                                        SecretOptions.printable(
                                                ManagementFactory.getRuntimeMXBean()
                                                        .getInputArguments(),
                                                EnvironmentOptions.read())))
                        : DiagnosticFinding.warn(
                                "JVM arguments",
                                "jdk.internal.misc is closed",
                                "Aeron needs --add-opens java.base/jdk.internal.misc=ALL-UNNAMED: start with ./fizeau, which sets it"));
    }

    private static DiagnosticFinding placement() {
        final String text = CpuPlacement.describeDefault();
        return HostPlatform.isLinux()
                ? DiagnosticFinding.ok("CPU affinity", text)
                : DiagnosticFinding.warn("CPU affinity", text, "use Linux to compare tail latency");
    }

    private boolean isContainer() {
        return get("container").equals("true");
    }

    private String get(final String key) {
        return host.getOrDefault(key, HostFiles.UNAVAILABLE + "not read");
    }

    private boolean isKnown(final String key) {
        return HostFiles.isAvailable(get(key));
    }

    /** Parses the number at the start of a value, or returns the default. */
    private double number(final String key, final double defaultValue) {
        final Matcher number = NUMBER.matcher(get(key).strip());
        return number.lookingAt() ? Double.parseDouble(number.group()) : defaultValue;
    }

    private String displayValue(final String key) {
        return isKnown(key) ? get(key) : UNKNOWN;
    }
}
