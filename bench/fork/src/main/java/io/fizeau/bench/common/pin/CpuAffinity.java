package io.fizeau.bench.common.pin;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Sets the CPU affinity of the calling thread. Threads and processes that it starts inherit the affinity; the JVM's
 * internal threads do not. Thread-safe. Failures are returned as messages, not thrown.
 */
public final class CpuAffinity {
    private static final int MASK_BITS = 1024;

    private CpuAffinity() {}

    /**
     * Returns the CPUs that this process may use. If they are unknown, returns as many CPUs as the JVM reports. Pinning
     * does not affect the result, which is the affinity of the idle launcher thread.
     */
    public static CpuSet allowed() {
        final String allowed = HostFiles.ofThisHost().readField("/proc/self/status", "Cpus_allowed_list");
        try {
            if (HostFiles.isAvailable(allowed)) {
                return CpuSet.parse(allowed);
            }
        } catch (final IllegalArgumentException e) {
            // Unexpected format.
            return availableProcessors();
        }
        return availableProcessors();
    }

    /**
     * Restricts the calling thread to the given CPUs, at least one.
     *
     * @return an empty string on success, otherwise the error message.
     */
    public static String set(final CpuSet cpus) {
        if (!HostPlatform.isLinux()) {
            return "threads can be pinned on Linux only";
        }
        final long[] mask = new long[MASK_BITS / Long.SIZE];
        for (final int cpu : cpus.toArray()) {
            if (cpu < 0 || cpu >= MASK_BITS) {
                return "CPU " + cpu + " exceeds the max of " + (MASK_BITS - 1);
            }
            mask[cpu / Long.SIZE] |= 1L << (cpu % Long.SIZE);
        }
        try {
            AffinityCalls.sched_setaffinity(0, new NativeLong((long) mask.length * Long.BYTES), mask);
            return "";
        } catch (final LastErrorException e) {
            return "sched_setaffinity(" + cpus + ") failed with error " + e.getErrorCode();
        } catch (final LinkageError e) {
            return "native calls are unavailable: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
    }

    /** Loads JNA, if threads can be pinned. Its cleaner thread joins the thread group of the first caller. */
    static void load() {
        try {
            if (HostPlatform.isLinux()) {
                AffinityCalls.initialize();
            }
        } catch (final LinkageError ignored) {
            // Each call of set reports it.
        }
    }

    /** Returns whether a thread can be pinned to a CPU. Blocks briefly, and leaves the caller's affinity unchanged. */
    static boolean isAvailable(final int cpu) {
        return CompletableFuture.supplyAsync(
                        () -> set(CpuSet.of(cpu)).isEmpty(),
                        task -> PinnedThreads.newDaemon("cpu-check", task).start())
                .join();
    }

    private static CpuSet availableProcessors() {
        return CpuSet.of(
                IntStream.range(0, Runtime.getRuntime().availableProcessors()).toArray());
    }

    /** JNA binding for sched_setaffinity(2). Class initialization fails if it is unavailable. */
    private static final class AffinityCalls {
        static {
            Native.register("c");
        }

        private AffinityCalls() {}

        static void initialize() {}

        /** Sets the affinity mask. Thread ID 0 means the calling thread. */
        static native int sched_setaffinity(int threadId, NativeLong maskBytes, long[] mask) throws LastErrorException;
    }
}
