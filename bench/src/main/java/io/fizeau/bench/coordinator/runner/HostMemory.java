package io.fizeau.bench.coordinator.runner;

import io.fizeau.core.host.HostFiles;
import java.nio.file.Path;
import java.util.List;

/** The memory that new processes can use, within the limits of the host and of this process's cgroups. Immutable. */
record HostMemory(HostFiles files) {
    private static final String CGROUPS = "/sys/fs/cgroup";
    private static final int KIB = 1024;

    /** Returns the available bytes, or {@link Long#MAX_VALUE} if the platform does not report them. */
    long availableBytes() {
        final long hostKib = number(files.field("/proc/meminfo", "MemAvailable"));
        long available = hostKib < 0 ? Long.MAX_VALUE : hostKib * KIB;
        for (final String line : files.text("/proc/self/cgroup").lines().toList()) {
            final String[] fields = line.split(":", 3);
            if (fields.length < 3 || !(fields[1].isEmpty() || fields[1].equals("memory"))) {
                continue;
            }
            for (Path group = Path.of(fields[2]); group != null; group = group.getParent()) {
                available = Math.min(
                        available,
                        fields[1].isEmpty()
                                ? freeBytes(CGROUPS + group, "max", "current", "inactive_file")
                                : freeBytes(
                                        CGROUPS + "/memory" + group,
                                        "limit_in_bytes",
                                        "usage_in_bytes",
                                        "total_inactive_file"));
            }
        }
        return available;
    }

    /** Returns the sum of the processes' resident set sizes in bytes. */
    long residentBytes(final List<ProcessHandle> processes) {
        return processes.stream()
                        .mapToLong(process ->
                                Math.max(0, number(files.field("/proc/" + process.pid() + "/status", "VmRSS"))))
                        .sum()
                * KIB;
    }

    /** A cgroup's usage includes the page cache, of which the kernel reclaims the inactive part first. */
    private long freeBytes(
            final String group, final String limitFile, final String usageFile, final String cacheField) {
        final long limit = number(files.text(group + "/memory." + limitFile));
        final long cache = files.text(group + "/memory.stat")
                .lines()
                .filter(line -> line.startsWith(cacheField + ' '))
                .mapToLong(line -> number(line.substring(cacheField.length())))
                .sum();
        return limit < 0
                ? Long.MAX_VALUE
                : limit - Math.max(0, number(files.text(group + "/memory." + usageFile)) - cache);
    }

    /** Returns the number at the start of a text, or -1. */
    private static long number(final String text) {
        final String first = text.strip().split("\\s", 2)[0];
        return first.matches("\\d{1,18}") ? Long.parseLong(first) : -1;
    }
}
