package io.fizeau.validation.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cgroup with a CPU quota, which holds this process and the ones that it starts until it is closed. Needs root. */
record CpuQuota(Path group, double cpus) implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long PERIOD_US = 100_000;
    private static final boolean IS_V1 = Files.exists(ROOT.resolve("cpu/cpu.cfs_quota_us"));

    /** The group lies below the present one, so the limits of that one still apply. Refuses the case if the host allows none. */
    static CpuQuota enter(double cpus) throws IOException {
        Path group =
                ownGroup().resolve("fizeau-quota-" + ProcessHandle.current().pid());
        long quotaUs = Math.round(cpus * PERIOD_US);
        try {
            Files.createDirectory(group);
            Files.writeString(
                    group.resolve(IS_V1 ? "cpu.cfs_quota_us" : "cpu.max"),
                    IS_V1 ? Long.toString(quotaUs) : quotaUs + " " + PERIOD_US);
            join(group);
        } catch (IOException e) {
            Files.deleteIfExists(group);
            CommandResult.refuse("this host allows no cgroup with a CPU quota: " + e);
        }
        return new CpuQuota(group, cpus);
    }

    private static Path ownGroup() throws IOException {
        String controllers = IS_V1 ? "(.*,)?cpu(,.*)?" : "";
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields[1].matches(controllers))
                .map(fields -> ROOT.resolve((IS_V1 ? "cpu" : ".") + fields[2]))
                .findFirst()
                .orElseThrow();
    }

    private static void join(Path group) throws IOException {
        Files.writeString(
                group.resolve("cgroup.procs"),
                Long.toString(ProcessHandle.current().pid()));
    }

    @Override
    public void close() throws IOException {
        join(group.getParent());
        Files.delete(group);
    }
}
