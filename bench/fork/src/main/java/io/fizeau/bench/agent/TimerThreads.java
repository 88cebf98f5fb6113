package io.fizeau.bench.agent;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * Finds a thread of a benchmark that can wake up by itself. It may need next to no CPU time to refill a rate limiter or to expire a
 * cache, and it sleeps by the kernel's clock, which the {@link SliceClock} does not stop. Used by the fork's main thread.
 */
public final class TimerThreads {
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

    TimerThreads() {}

    /** Returns the name of such a thread that has started since this object's creation. Call it between iterations. */
    Optional<String> find() {
        for (final Thread thread : Thread.getAllStackTraces().keySet()) {
            final Thread.State state = thread.getState();
            // The timeout of an idle worker in a ForkJoinPool only ends that thread.
            final boolean isIdle = state == Thread.State.WAITING
                    || state == Thread.State.TERMINATED
                    || (state == Thread.State.TIMED_WAITING && thread instanceof ForkJoinWorkerThread);
            if (!isIdle && !earlierThreads.contains(thread) && !BackgroundCpu.isJmh(thread.getName())) {
                return Optional.of(thread.getName());
            }
        }
        return Optional.empty();
    }
}
