package io.fizeau.core.host;

import java.util.List;

/** The memory that new processes can use, within the limits of the host and of this process's cgroups. Immutable. */
public record HostMemory(HostFiles files) {

    private static final int KIB = 1024;

    /** Returns the available bytes, or {@link Long#MAX_VALUE} if the platform does not report them. */
    public long availableBytes() {
        final long hostKib = parseLeadingNumber(files.readField("/proc/meminfo", "MemAvailable"));
        long availableBytes = hostKib < 0 ? Long.MAX_VALUE : hostKib * KIB;
        for (final String cgroup : new Cgroups(files).directories("memory")) {
            availableBytes = Math.min(availableBytes, freeBytes(cgroup, "max", "current", "inactive_file"));
            availableBytes = Math.min(
                    availableBytes, freeBytes(cgroup, "limit_in_bytes", "usage_in_bytes", "total_inactive_file"));
        }
        return availableBytes;
    }

    /** Returns the sum of the processes' resident set sizes in bytes. */
    public long residentBytes(final List<ProcessHandle> processes) {
        return processes.stream()
                        .mapToLong(process -> Math.max(
                                0, parseLeadingNumber(files.readField("/proc/" + process.pid() + "/status", "VmRSS"))))
                        .sum()
                * KIB;
    }

    /**
     * Returns the memory that is still available within a cgroup's limit. The cgroup's usage includes the page cache.
     * The inactive part of that cache counts as available, because the kernel reclaims it first.
     */
    private long freeBytes(
            final String cgroup, final String limitFile, final String usageFile, final String cacheField) {
        final long limitBytes = parseLeadingNumber(files.readText(cgroup + "/memory." + limitFile));
        final long cacheBytes = files.readText(cgroup + "/memory.stat")
                .lines()
                .filter(line -> line.startsWith(cacheField + ' '))
                .mapToLong(line -> parseLeadingNumber(line.substring(cacheField.length())))
                .sum();
        return limitBytes < 0
                ? Long.MAX_VALUE
                : limitBytes
                        - Math.max(0, parseLeadingNumber(files.readText(cgroup + "/memory." + usageFile)) - cacheBytes);
    }

    /** Returns the number at the start of a text, or -1. */
    private static long parseLeadingNumber(final String text) {
        final String firstWord = text.strip().split("\\s", 2)[0];
        return firstWord.matches("\\d{1,18}") ? Long.parseLong(firstWord) : -1;
    }
}
