package io.fizeau.bench.common.usage;

import com.sun.jna.Native;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The CPU time and the context switches of all threads of this process, including those that have exited.
 *
 * @param wakeUps the voluntary context switches.
 * @param preemptions the involuntary ones.
 */
public record ResourceUsage(long userNs, long kernelNs, long wakeUps, long preemptions) {
    // The layout of struct rusage on 64-bit Linux and macOS, in longs.
    private static final int LENGTH = 18;
    private static final int USER_TIME = 0;
    private static final int SYSTEM_TIME = 2;
    private static final int VOLUNTARY_SWITCHES = 16;
    private static final int INVOLUNTARY_SWITCHES = 17;

    /** Reads the totals. Without {@code getrusage}, all time counts as user time, and there are no switches. */
    public static ResourceUsage read() {
        final long[] usage = new long[LENGTH];
        if (!isAvailable() || Libc.getrusage(0, usage) != 0) {
            return new ResourceUsage(
                    ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElse(Duration.ZERO)
                            .toNanos(),
                    0,
                    0,
                    0);
        }
        return new ResourceUsage(
                timeNs(usage, USER_TIME),
                timeNs(usage, SYSTEM_TIME),
                usage[VOLUNTARY_SWITCHES],
                usage[INVOLUNTARY_SWITCHES]);
    }

    /** Returns the sum of user and kernel time. */
    public long cpuNs() {
        return userNs + kernelNs;
    }

    /** Returns the context switches of both kinds. */
    public long contextSwitches() {
        return wakeUps + preemptions;
    }

    /** Returns whether {@code getrusage} can be called. */
    public static boolean isAvailable() {
        try {
            return Libc.IS_64_BIT;
        } catch (final LinkageError e) {
            return false;
        }
    }

    private static long timeNs(final long[] usage, final int index) {
        // On macOS, the microseconds have 32 bits, and padding follows.
        return TimeUnit.SECONDS.toNanos(usage[index]) + TimeUnit.MICROSECONDS.toNanos(usage[index + 1] & 0xFFFF_FFFFL);
    }

    private static final class Libc {
        static final boolean IS_64_BIT = Native.LONG_SIZE == Long.BYTES;

        static {
            Native.register("c");
        }

        static native int getrusage(int who, long[] usage);
    }
}
