package io.fizeau.bench.common.host;

import com.sun.jna.Native;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of the CPU time of all processes that this JVM has started, directly or not. Immutable.
 *
 * @param processes the live processes.
 * @param totalNs their CPU time so far, including the processes that have exited; NaN where the system does not report it.
 */
public record ChildProcessCpu(List<ProcessHandle> processes, double totalNs) {
    /** The unit of {@code /proc/PID/stat}: {@code USER_HZ} is 100 on all common architectures. */
    private static final long TICK_NS = 10_000_000;

    /** The index of {@code cutime} among the fields that follow the command name; {@code cstime} is next. See proc(5). */
    private static final int REAPED_TIME_FIELD = 13;

    /**
     * Takes a snapshot, which takes about a millisecond.
     *
     * @param serverPids servers whose children count, but whose own CPU time does not.
     * @param known the processes of an earlier snapshot. An orphan among them is no longer a descendant.
     */
    public static ChildProcessCpu scan(final Set<Long> serverPids, final List<ProcessHandle> known) {
        final List<ProcessHandle> all = Stream.concat(ProcessHandle.current().descendants(), known.stream())
                .distinct()
                .filter(ProcessHandle::isAlive)
                .toList();
        final List<ProcessHandle> processes = all.stream()
                .filter(process -> !serverPids.contains(process.pid()))
                .toList();
        if (!isReadable()) {
            return new ChildProcessCpu(processes, processes.isEmpty() ? 0 : Double.NaN);
        }
        long totalNs = reapedChildrenNs(ProcessHandle.current()) + ownTimeNs(processes);
        for (final ProcessHandle process : all) {
            totalNs += reapedChildrenNs(process);
        }
        return new ChildProcessCpu(processes, (double) totalNs);
    }

    /** The JDK for macOS knows the CPU time of no other process. */
    private static boolean isReadable() {
        return HostPlatform.isLinux();
    }

    /** Returns the CPU time of a process and its threads so far, or -1 if it has exited or is unknown. On Linux, this takes about 1 us. */
    public static long ownTimeNs(final ProcessHandle process) {
        if (!isReadable() || !CpuClocks.IS_AVAILABLE) {
            return process.info().totalCpuDuration().map(Duration::toNanos).orElse(-1L);
        }
        final int[] clockId = new int[1];
        final long[] timespec = new long[2];
        return CpuClocks.clock_getcpuclockid((int) process.pid(), clockId) == 0
                        && CpuClocks.clock_gettime(clockId[0], timespec) == 0
                ? Duration.ofSeconds(timespec[0], timespec[1]).toNanos()
                : -1;
    }

    private static long ownTimeNs(final List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process -> Math.max(0, ownTimeNs(process)))
                .sum();
    }

    private static long reapedChildrenNs(final ProcessHandle process) {
        final String stat = HostFiles.ofThisHost().readText("/proc/" + process.pid() + "/stat");
        if (!HostFiles.isAvailable(stat)) {
            return 0;
        }
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[REAPED_TIME_FIELD]) + Long.parseLong(fields[REAPED_TIME_FIELD + 1])) * TICK_NS;
    }

    /** JNA bindings for the CPU clock of another process, on 64-bit systems. */
    private static final class CpuClocks {
        static final boolean IS_AVAILABLE = register();

        private CpuClocks() {}

        private static boolean register() {
            try {
                Native.register(CpuClocks.class, "c");
                return Native.LONG_SIZE == Long.BYTES;
            } catch (final LinkageError e) {
                return false;
            }
        }

        static native int clock_getcpuclockid(int pid, int[] clockId);

        static native int clock_gettime(int clockId, long[] timespec);
    }
}
