package io.fizeau.bench.common.stall;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import io.fizeau.bench.common.usage.SchedStatFile;
import io.fizeau.core.host.HostPlatform;
import java.util.Optional;

/**
 * The Linux scheduler's counters for one thread, from getrusage(2) and {@code /proc/thread-self/schedstat}. Only that
 * thread may call {@link #update()}, which does not allocate.
 */
final class SchedulerStats implements AutoCloseable {
    private static final int RUSAGE_THREAD = 1;

    // struct rusage on 64-bit Linux, in longs
    private static final int RUSAGE_LENGTH = 18;
    private static final int RU_NVCSW = 16;
    private static final int RU_NIVCSW = 17;

    private final SchedStatFile schedstat;
    private final long[] rusage = new long[RUSAGE_LENGTH];

    private SchedulerStats(final SchedStatFile schedstat) {
        this.schedstat = schedstat;
    }

    /** Returns the counters of the calling thread, or empty if the platform does not provide them. */
    static Optional<SchedulerStats> ofCurrentThread() {
        try {
            return HostPlatform.isLinux()
                            && Platform.is64Bit()
                            && LibC.getrusage(RUSAGE_THREAD, new long[RUSAGE_LENGTH]) == 0
                    ? SchedStatFile.ofCurrentThread().map(SchedulerStats::new)
                    : Optional.empty();
        } catch (final LinkageError e) {
            return Optional.empty();
        }
    }

    void update() {
        final long switches = rusage[RU_NVCSW] + rusage[RU_NIVCSW];
        LibC.getrusage(RUSAGE_THREAD, rusage);
        if (rusage[RU_NVCSW] + rusage[RU_NIVCSW] != switches) {
            schedstat.update();
        }
    }

    long voluntarySwitches() {
        return rusage[RU_NVCSW];
    }

    /** Returns the total time for which the thread was runnable without a CPU. */
    long runQueueNs() {
        return schedstat.runQueueNs();
    }

    @Override
    public void close() {
        schedstat.close();
    }

    private static final class LibC {
        static {
            Native.register(LibC.class, Platform.C_LIBRARY_NAME);
        }

        static native int getrusage(int who, long[] usage);
    }
}
