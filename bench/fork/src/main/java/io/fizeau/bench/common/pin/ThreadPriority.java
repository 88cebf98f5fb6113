package io.fizeau.bench.common.pin;

import com.sun.jna.Native;
import io.fizeau.core.host.HostPlatform;

/** The scheduling policy of other threads; see sched(7). Thread-safe. */
public final class ThreadPriority {
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_IDLE = 5;

    private ThreadPriority() {}

    /**
     * Lets a thread of the same user run only while its CPU is otherwise idle. Only a privileged process can undo this.
     * Does nothing where the platform does not allow it.
     *
     * @param threadId the kernel's id of the thread.
     */
    public static void setIdle(final int threadId) {
        setPolicy(threadId, SCHED_IDLE);
    }

    /** Undoes {@link #setIdle(int)} if this process has CAP_SYS_NICE or a sufficient RLIMIT_NICE. */
    public static void setNormal(final int threadId) {
        setPolicy(threadId, SCHED_OTHER);
    }

    private static void setPolicy(final int threadId, final int policy) {
        try {
            if (HostPlatform.isLinux()) {
                SchedulerPolicyCalls.sched_setscheduler(threadId, policy, new int[] {0});
            }
        } catch (final LinkageError ignored) {
            // The thread keeps its scheduling policy, and its CPU time is still reported.
        }
    }

    private static final class SchedulerPolicyCalls {
        static {
            Native.register("c");
        }

        private SchedulerPolicyCalls() {}

        static native int sched_setscheduler(int thread, int policy, int[] priority);
    }
}
