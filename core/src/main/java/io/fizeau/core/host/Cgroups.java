package io.fizeau.core.host;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The cgroups of this process, in version 1 or 2. A limit applies to all descendants, so the tightest one among the ancestors
 * is effective. A container sees its own cgroup as the root. Each call reads files. Immutable.
 *
 * @param files the host's files.
 */
public record Cgroups(HostFiles files) {
    private static final String ROOT = "/sys/fs/cgroup";

    /** Returns the cgroups on this host. Only Linux has any. */
    public static Cgroups ofThisProcess() {
        return new Cgroups(HostFiles.ofThisHost());
    }

    /** Returns the CPU quota in microseconds or {@code max}, and its period; or a {@link HostFiles#UNAVAILABLE} value. */
    public String cpuMax() {
        return tightestCpuGroup()
                .map(this::cpuMax)
                .orElse(HostFiles.UNAVAILABLE + ROOT + " has no cpu.max and no cpu.cfs_quota_us");
    }

    private String cpuMax(final String group) {
        final String quota = files.readText(group + "/cpu.cfs_quota_us");
        return HostFiles.isAvailable(quota)
                ? (quota.startsWith("-") ? "max" : quota) + ' ' + files.readText(group + "/cpu.cfs_period_us")
                : files.readText(group + "/cpu.max");
    }

    /** Returns the CPU quota in CPUs; infinite without one. */
    public double quotaCpus() {
        return tightestCpuGroup().map(this::quotaCpus).orElse(Double.POSITIVE_INFINITY);
    }

    private double quotaCpus(final String group) {
        final String[] fields = cpuMax(group).split(" ", 2);
        return fields.length == 2 ? parseLimit(fields[0]) / parseLimit(fields[1]) : Double.POSITIVE_INFINITY;
    }

    /** Returns the path of the {@code cpu.stat} of the cgroup that sets the quota; empty without one. */
    public String quotaStatFile() {
        return tightestCpuGroup()
                .filter(group -> Double.isFinite(quotaCpus(group)))
                .map(group -> files.resolve(group + "/cpu.stat").toString())
                .orElse("");
    }

    private Optional<String> tightestCpuGroup() {
        return directories("cpu").stream()
                .filter(group -> HostFiles.isAvailable(cpuMax(group)))
                .min(Comparator.comparingDouble(this::quotaCpus));
    }

    /** Returns the memory limit in bytes, {@code max}, or a {@link HostFiles#UNAVAILABLE} value. */
    public String memoryMax() {
        return directories("memory").stream()
                .map(this::memoryMax)
                .filter(HostFiles::isAvailable)
                .min(Comparator.comparingDouble(Cgroups::parseLimit))
                .orElse(HostFiles.UNAVAILABLE + ROOT + " has no memory.max and no memory.limit_in_bytes");
    }

    private String memoryMax(final String group) {
        final String limit = files.readText(group + "/memory.limit_in_bytes");
        if (!HostFiles.isAvailable(limit)) {
            return files.readText(group + "/memory.max");
        }
        // Version 1 encodes "no limit" as a very large number.
        return parseLimit(limit) > Long.MAX_VALUE / 2.0 ? "max" : limit;
    }

    /** Returns the directories that may hold a controller's files for this process or an ancestor, innermost first. */
    public List<String> directories(final String controller) {
        final List<String> groups = new ArrayList<>();
        for (final String line : files.readText("/proc/self/cgroup").lines().toList()) {
            final String[] fields = line.split(":", 3);
            if (fields.length == 3 && fields[1].isEmpty()) {
                addWithAncestors(groups, ROOT, fields[2]);
            } else if (fields.length == 3 && List.of(fields[1].split(",")).contains(controller)) {
                addWithAncestors(groups, ROOT + '/' + fields[1], fields[2]);
                addWithAncestors(groups, ROOT + '/' + controller, fields[2]);
            }
        }
        return groups.isEmpty() ? List.of(ROOT, ROOT + '/' + controller) : groups;
    }

    private static void addWithAncestors(final List<String> groups, final String root, final String path) {
        for (String group = path; group.length() > 1; group = group.substring(0, Math.max(0, group.lastIndexOf('/')))) {
            groups.add(root + group);
        }
        groups.add(root);
    }

    private static double parseLimit(final String text) {
        return text.matches("\\d+") ? Double.parseDouble(text) : Double.POSITIVE_INFINITY;
    }
}
