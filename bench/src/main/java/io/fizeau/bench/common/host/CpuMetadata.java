package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Collects CPU metadata: model, topology, frequency scaling, clock source and vulnerability mitigations. */
final class CpuMetadata {
    private static final String CPU_DIRECTORY = "/sys/devices/system/cpu";
    private static final String CLOCK_SOURCE_DIRECTORY = "/sys/devices/system/clocksource/clocksource0";

    private CpuMetadata() {}

    static void addTo(final Map<String, String> metadata, final HostFiles files) {
        metadata.put("cpuModel", files.field("/proc/cpuinfo", "model name"));
        metadata.put("cpuMicrocode", files.field("/proc/cpuinfo", "microcode"));
        metadata.put("cpuMhzNow", files.field("/proc/cpuinfo", "cpu MHz"));
        metadata.put("cpuCache", files.field("/proc/cpuinfo", "cache size"));
        metadata.put("cpusOnline", files.text(CPU_DIRECTORY + "/online"));
        metadata.put("cpuTopology", topology(files));
        metadata.put("cpuSockets", countDistinct(files, "/topology/physical_package_id"));
        metadata.put("cpuCores", countDistinct(files, "/topology/thread_siblings_list"));
        metadata.put("cpuThreads", countDistinct(files, ""));
        metadata.put("numaNodes", files.text("/sys/devices/system/node/online"));
        metadata.put("smt", files.text(CPU_DIRECTORY + "/smt/active"));
        metadata.put("governor", files.text(CPU_DIRECTORY + "/cpu0/cpufreq/scaling_governor"));
        metadata.put("cpuFrequencyDriver", files.text(CPU_DIRECTORY + "/cpu0/cpufreq/scaling_driver"));
        metadata.put("turbo", turbo(files));
        metadata.put("cpuIdleDriver", files.text(CPU_DIRECTORY + "/cpuidle/current_driver"));
        metadata.put("cpusIsolated", orNone(files.text(CPU_DIRECTORY + "/isolated")));
        metadata.put("cpusNoHz", orNone(files.text(CPU_DIRECTORY + "/nohz_full")));
        metadata.put("cpusAllowed", files.field("/proc/self/status", "Cpus_allowed_list"));
        metadata.put("mitigations", mitigations(files));
        metadata.put("clockSource", files.text(CLOCK_SOURCE_DIRECTORY + "/current_clocksource"));
        metadata.put("clockSources", files.text(CLOCK_SOURCE_DIRECTORY + "/available_clocksource"));
        metadata.put("perfEventParanoid", files.text("/proc/sys/kernel/perf_event_paranoid"));
        metadata.put("hardwareCounters", hardwareCounters(files));
    }

    /** Returns the SMT siblings of each core, which determine whether two pinned threads share a core. */
    private static String topology(final HostFiles files) {
        final TreeSet<String> cores = new TreeSet<>();
        String unavailable = HostFiles.UNAVAILABLE + CPU_DIRECTORY + " lists no CPU";
        for (final String name : files.names(CPU_DIRECTORY)) {
            if (name.matches("cpu\\d+")) {
                final String directory = CPU_DIRECTORY + '/' + name + "/topology";
                final String siblings = files.text(directory + "/thread_siblings_list");
                if (HostFiles.isKnown(siblings)) {
                    cores.add(files.text(directory + "/physical_package_id") + ":{" + siblings + '}');
                } else {
                    unavailable = siblings;
                }
            }
        }
        return cores.isEmpty() ? unavailable : "package:{cpus of a core} " + String.join(" ", cores);
    }

    /** Counts the distinct values of a per-CPU file, or the CPUs if the file name is empty. */
    private static String countDistinct(final HostFiles files, final String file) {
        final TreeSet<String> distinct = new TreeSet<>();
        String unavailable = HostFiles.UNAVAILABLE + CPU_DIRECTORY + " lists no CPU";
        for (final String name : files.names(CPU_DIRECTORY)) {
            if (name.matches("cpu\\d+")) {
                final String directory = CPU_DIRECTORY + '/' + name;
                // Each core has a distinct sibling list, so distinct lists count cores.
                final String text = file.isEmpty() ? name : files.text(directory + file);
                if (HostFiles.isKnown(text)) {
                    distinct.add(text);
                } else {
                    unavailable = text;
                }
            }
        }
        return distinct.isEmpty() ? unavailable : Integer.toString(distinct.size());
    }

    private static String turbo(final HostFiles files) {
        final String noTurbo = files.text(CPU_DIRECTORY + "/intel_pstate/no_turbo");
        if (HostFiles.isKnown(noTurbo)) {
            return noTurbo.equals("0") ? "on" : "off";
        }
        final String boost = files.text(CPU_DIRECTORY + "/cpufreq/boost");
        if (HostFiles.isKnown(boost)) {
            return boost.equals("1") ? "on" : "off";
        }
        return HostFiles.UNAVAILABLE + "neither intel_pstate/no_turbo nor cpufreq/boost exists, as in most VMs";
    }

    private static String mitigations(final HostFiles files) {
        if (!files.exists(CPU_DIRECTORY + "/vulnerabilities")) {
            return HostFiles.UNAVAILABLE + CPU_DIRECTORY + "/vulnerabilities does not exist";
        }
        final List<String> affected = new ArrayList<>();
        for (final String name : files.names(CPU_DIRECTORY + "/vulnerabilities")) {
            final String state = files.text(CPU_DIRECTORY + "/vulnerabilities/" + name);
            if (!state.equals("Not affected")) {
                affected.add(name + ": " + state);
            }
        }
        return affected.isEmpty() ? "none reported" : String.join("; ", affected);
    }

    /** Returns whether the kernel exposes a PMU. A VM without one has only software events. */
    private static String hardwareCounters(final HostFiles files) {
        final String devices = "/sys/bus/event_source/devices";
        if (!files.exists(devices)) {
            return HostFiles.UNAVAILABLE + devices + " does not exist";
        }
        final boolean present =
                files.names(devices).stream().anyMatch(name -> name.startsWith("cpu") || name.startsWith("armv"));
        return Boolean.toString(present);
    }

    private static String orNone(final String text) {
        return text.isEmpty() || text.equals("(null)") ? "none" : text;
    }
}
