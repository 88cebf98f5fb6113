package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects CPU metadata: model, topology, frequency scaling, clock source and vulnerability mitigations. */
final class CpuMetadata {
    private static final String CPU_DIRECTORY = "/sys/devices/system/cpu";
    private static final String CLOCK_SOURCE_DIRECTORY = "/sys/devices/system/clocksource/clocksource0";
    private static final Pattern ARM_PART = Pattern.compile("(?m)^CPU part\\s*:\\s*(\\S+)");

    private CpuMetadata() {}

    static void addTo(final Map<String, String> metadata, final HostFiles files) {
        metadata.put("cpuModel", model(files));
        metadata.put("cpuMicrocode", files.readField("/proc/cpuinfo", "microcode"));
        metadata.put("cpuMhzNow", files.readField("/proc/cpuinfo", "cpu MHz"));
        metadata.put("cpuCache", files.readField("/proc/cpuinfo", "cache size"));
        metadata.put("cpusOnline", files.readText(CPU_DIRECTORY + "/online"));
        metadata.put("cpuTopology", topology(files));
        metadata.put("cpuSockets", countDistinct(files, "/topology/physical_package_id"));
        metadata.put("cpuCores", countDistinct(files, "/topology/thread_siblings_list"));
        metadata.put("cpuThreads", countDistinct(files, ""));
        metadata.put("numaNodes", files.readText("/sys/devices/system/node/online"));
        metadata.put("smt", files.readText(CPU_DIRECTORY + "/smt/active"));
        metadata.put("governor", files.readText(CPU_DIRECTORY + "/cpu0/cpufreq/scaling_governor"));
        metadata.put("cpuFrequencyDriver", files.readText(CPU_DIRECTORY + "/cpu0/cpufreq/scaling_driver"));
        metadata.put("turbo", turbo(files));
        metadata.put("cpuIdleDriver", files.readText(CPU_DIRECTORY + "/cpuidle/current_driver"));
        metadata.put("cpusIsolated", orNone(files.readText(CPU_DIRECTORY + "/isolated")));
        metadata.put("cpusNoHz", orNone(files.readText(CPU_DIRECTORY + "/nohz_full")));
        metadata.put("cpusAllowed", files.readField("/proc/self/status", "Cpus_allowed_list"));
        metadata.put("mitigations", mitigations(files));
        metadata.put("clockSource", files.readText(CLOCK_SOURCE_DIRECTORY + "/current_clocksource"));
        metadata.put("clockSources", files.readText(CLOCK_SOURCE_DIRECTORY + "/available_clocksource"));
        metadata.put("perfEventParanoid", files.readText("/proc/sys/kernel/perf_event_paranoid"));
        metadata.put("hardwareCounters", hardwareCounters(files));
    }

    private static String model(final HostFiles files) {
        final String name = files.readField("/proc/cpuinfo", "model name");
        if (HostFiles.isAvailable(name)) {
            return name;
        }
        // On ARM, Linux shows only the fields of the register MIDR_EL1, for each kind of core.
        final String parts = ARM_PART.matcher(files.readText("/proc/cpuinfo"))
                .results()
                .map(part -> part.group(1))
                .distinct()
                .collect(Collectors.joining(" and "));
        return parts.isEmpty()
                ? name
                : "ARM implementer " + files.readField("/proc/cpuinfo", "CPU implementer") + " part " + parts;
    }

    /** Returns the SMT siblings of each core, which determine whether two pinned threads share a core. */
    private static String topology(final HostFiles files) {
        final TreeSet<String> cores = new TreeSet<>();
        String unavailableReason = HostFiles.UNAVAILABLE + CPU_DIRECTORY + " lists no CPU";
        for (final String name : files.listNames(CPU_DIRECTORY)) {
            if (name.matches("cpu\\d+")) {
                final String directory = CPU_DIRECTORY + '/' + name + "/topology";
                final String siblings = files.readText(directory + "/thread_siblings_list");
                if (HostFiles.isAvailable(siblings)) {
                    cores.add(files.readText(directory + "/physical_package_id") + ":{" + siblings + '}');
                } else {
                    unavailableReason = siblings;
                }
            }
        }
        return cores.isEmpty() ? unavailableReason : "package:{cpus of a core} " + String.join(" ", cores);
    }

    /** Counts the distinct values of a per-CPU file, or the CPUs if the file name is empty. */
    private static String countDistinct(final HostFiles files, final String file) {
        final TreeSet<String> distinctValues = new TreeSet<>();
        String unavailableReason = HostFiles.UNAVAILABLE + CPU_DIRECTORY + " lists no CPU";
        for (final String name : files.listNames(CPU_DIRECTORY)) {
            if (name.matches("cpu\\d+")) {
                final String directory = CPU_DIRECTORY + '/' + name;
                // Each core has a distinct sibling list, so distinct lists count cores.
                final String text = file.isEmpty() ? name : files.readText(directory + file);
                if (HostFiles.isAvailable(text)) {
                    distinctValues.add(text);
                } else {
                    unavailableReason = text;
                }
            }
        }
        return distinctValues.isEmpty() ? unavailableReason : Integer.toString(distinctValues.size());
    }

    private static String turbo(final HostFiles files) {
        final String noTurbo = files.readText(CPU_DIRECTORY + "/intel_pstate/no_turbo");
        if (HostFiles.isAvailable(noTurbo)) {
            return noTurbo.equals("0") ? "on" : "off";
        }
        final String boost = files.readText(CPU_DIRECTORY + "/cpufreq/boost");
        if (HostFiles.isAvailable(boost)) {
            return boost.equals("1") ? "on" : "off";
        }
        return HostFiles.UNAVAILABLE + "neither intel_pstate/no_turbo nor cpufreq/boost exists, as in most VMs";
    }

    private static String mitigations(final HostFiles files) {
        if (!files.exists(CPU_DIRECTORY + "/vulnerabilities")) {
            return HostFiles.UNAVAILABLE + CPU_DIRECTORY + "/vulnerabilities does not exist";
        }
        final List<String> vulnerabilities = new ArrayList<>();
        for (final String name : files.listNames(CPU_DIRECTORY + "/vulnerabilities")) {
            final String state = files.readText(CPU_DIRECTORY + "/vulnerabilities/" + name);
            if (!state.equals("Not affected")) {
                vulnerabilities.add(name + ": " + state);
            }
        }
        return vulnerabilities.isEmpty() ? "none reported" : String.join("; ", vulnerabilities);
    }

    /** Returns whether the kernel exposes a PMU. A VM without one has only software events. */
    private static String hardwareCounters(final HostFiles files) {
        final String devices = "/sys/bus/event_source/devices";
        if (!files.exists(devices)) {
            return HostFiles.UNAVAILABLE + devices + " does not exist";
        }
        final boolean hasPmu =
                files.listNames(devices).stream().anyMatch(name -> name.startsWith("cpu") || name.startsWith("armv"));
        return Boolean.toString(hasPmu);
    }

    private static String orNone(final String text) {
        return text.isEmpty() || text.equals("(null)") ? "none" : text;
    }
}
