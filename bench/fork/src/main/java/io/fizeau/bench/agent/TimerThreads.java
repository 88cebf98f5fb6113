package io.fizeau.bench.agent;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;

/**
 * Finds a thread of a benchmark that can wake up by itself. It may need next to no CPU time to refill a rate limiter or to expire a
 * cache, and it sleeps by the kernel's clock, which the {@link SliceClock} does not stop. Used by the fork's main thread.
 */
public final class TimerThreads {
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();

    TimerThreads() {}

    /** Returns the name of such a thread that has started since this object's creation. Call it between iterations. */
    Optional<String> find() {
        for (final Map.Entry<Thread, StackTraceElement[]> entry :
                Thread.getAllStackTraces().entrySet()) {
            final Thread thread = entry.getKey();
            if (!isIdle(thread.getState(), entry.getValue())
                    && !earlierThreads.contains(thread)
                    && !BackgroundCpu.isJmh(thread.getName())) {
                return Optional.of(thread.getName());
            }
        }
        return Optional.empty();
    }

    /** Returns whether only another thread can give a thread work. */
    private static boolean isIdle(final Thread.State state, final StackTraceElement[] stack) {
        return state == Thread.State.WAITING
                || state == Thread.State.TERMINATED
                || (state == Thread.State.TIMED_WAITING && awaitsWork(stack));
    }

    /** The timeout of an idle worker in a ForkJoinPool only ends that thread. One that sleeps in a task is a timer. */
    private static boolean awaitsWork(final StackTraceElement[] stack) {
        for (final StackTraceElement frame : stack) {
            if (frame.getClassName().equals(ForkJoinPool.class.getName())
                    && frame.getMethodName().equals("awaitWork")) {
                return true;
            }
        }
        return false;
    }
}
