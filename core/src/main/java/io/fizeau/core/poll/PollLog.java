package io.fizeau.core.poll;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.IdleStrategy;

/**
 * Logs when each thread polls without finding work, so that a CPU profile can separate empty polls from work. A stack
 * trace cannot: an empty poll and a useful one make the same calls. Thread-safe.
 *
 * <p>A polling loop calls {@link #beforePoll()} and {@link #afterPoll(int)}, or passes its work count to an idle
 * strategy from {@code IdleMode}, which calls both. Outside the forks of {@code --flamegraph}, these methods are empty,
 * and the JIT removes them.
 */
public final class PollLog {
    /** The system property that marks a profiled process. */
    public static final String PROPERTY = "fizeau.flamegraph";

    /** Whether this process is profiled. */
    public static final boolean IS_ENABLED = Boolean.getBoolean(PROPERTY);

    private static final Map<Long, WaitLog> LOGS_BY_THREAD_ID = new ConcurrentHashMap<>();
    private static final ThreadLocal<WaitLog> LOG = ThreadLocal.withInitial(() ->
            LOGS_BY_THREAD_ID.computeIfAbsent(Thread.currentThread().getId(), id -> new WaitLog(System.nanoTime())));

    private PollLog() {}

    /** Marks the start of a poll on this thread. */
    public static void beforePoll() {
        if (IS_ENABLED) {
            LOG.get().beforePoll(System.nanoTime());
        }
    }

    /** Marks the end of a poll on this thread, and returns its work count, which is 0 for an empty poll. */
    public static int afterPoll(final int workCount) {
        if (IS_ENABLED) {
            LOG.get().afterPoll(workCount);
        }
        return workCount;
    }

    /** Ends this thread's sequence of empty polls, because it has found work without a poll. */
    public static void onWork() {
        beforePoll();
        afterPoll(1);
    }

    /** Returns the strategy itself or, in a profiled process, one that logs each duty cycle as a poll. */
    public static IdleStrategy logged(final IdleStrategy strategy) {
        return IS_ENABLED ? new LoggedIdleStrategy(strategy) : strategy;
    }

    /** Discards the logs of all threads. */
    public static void clear() {
        LOGS_BY_THREAD_ID.values().forEach(WaitLog::clear);
    }

    /** Returns whether all waits since {@link #clear()} fitted into the logs. */
    public static boolean isComplete() {
        return LOGS_BY_THREAD_ID.values().stream().allMatch(WaitLog::isComplete);
    }

    /**
     * Returns whether a thread was in a sequence of empty polls.
     *
     * @param threadId the value of {@link Thread#getId()}.
     * @param timeNs a value of {@link System#nanoTime()}.
     */
    public static boolean wasWaiting(final long threadId, final long timeNs) {
        final WaitLog log = LOGS_BY_THREAD_ID.get(threadId);
        return log != null && log.contains(timeNs);
    }

    private record LoggedIdleStrategy(IdleStrategy delegate) implements IdleStrategy {
        @Override
        public void idle(final int workCount) {
            delegate.idle(afterPoll(workCount));
            beforePoll();
        }

        @Override
        public void idle() {
            delegate.idle();
        }

        @Override
        public void reset() {
            delegate.reset();
        }

        @Override
        public String alias() {
            return delegate.alias();
        }
    }
}
