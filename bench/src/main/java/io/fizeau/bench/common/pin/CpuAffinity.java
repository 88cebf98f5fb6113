package io.fizeau.bench.common.pin;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import com.sun.jna.Platform;
import io.fizeau.core.host.HostFiles;
import java.util.stream.IntStream;

/**
 * Pins the calling thread. A thread started by a pinned one, and a process too, inherits its pinning; the JVM's own threads
 * do not, because others start them. Thread-safe; never throws: where something cannot be had, the reason is returned.
 */
public final class CpuAffinity {
    private static final int MASK_BITS = 1024;

    private CpuAffinity() {}

    /**
     * The processors that this process may use. Pinning a thread does not change it, because the kernel tells it of the thread
     * that started the JVM, which does no work.
     *
     * @return the set; where the system does not tell, as many as Java counts.
     */
    public static CpuSet allowed() {
        final String allowed = HostFiles.ofThisHost().field("/proc/self/status", "Cpus_allowed_list");
        try {
            if (HostFiles.isKnown(allowed)) {
                return CpuSet.parse(allowed);
            }
        } catch (final IllegalArgumentException e) {
            // A system that tells it otherwise.
            return counted();
        }
        return counted();
    }

    /**
     * Lets the calling thread run on these processors only.
     *
     * @param cpus at least one.
     * @return an empty string if it does from now on, else why not.
     */
    public static String set(final CpuSet cpus) {
        if (!Platform.isLinux()) {
            return "threads can be pinned on Linux only";
        }
        final long[] mask = new long[MASK_BITS / Long.SIZE];
        for (final int cpu : cpus.toArray()) {
            if (cpu < 0 || cpu >= MASK_BITS) {
                return "processor " + cpu + " is beyond " + (MASK_BITS - 1);
            }
            mask[cpu / Long.SIZE] |= 1L << (cpu % Long.SIZE);
        }
        try {
            SchedulerCalls.sched_setaffinity(0, new NativeLong((long) mask.length * Long.BYTES), mask);
            return "";
        } catch (final LastErrorException e) {
            return "sched_setaffinity(" + cpus + ") failed with error " + e.getErrorCode();
        } catch (final LinkageError e) {
            return "native calls do not work here: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
    }

    private static CpuSet counted() {
        return CpuSet.of(
                IntStream.range(0, Runtime.getRuntime().availableProcessors()).toArray());
    }

    /** The one native call that pinning needs, sched_setaffinity(2). Loading the class fails where there is no such call. */
    private static final class SchedulerCalls {
        static {
            Native.register("c");
        }

        private SchedulerCalls() {}

        /** With thread 0, the calling one. */
        static native int sched_setaffinity(int thread, NativeLong maskBytes, long[] mask) throws LastErrorException;
    }
}
