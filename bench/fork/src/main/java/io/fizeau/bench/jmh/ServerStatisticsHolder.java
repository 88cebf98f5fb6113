package io.fizeau.bench.jmh;

import io.fizeau.bench.server.ServerStatistics;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Passes the server's statistics of an iteration from the benchmark to {@link ServerProfiler}. It holds values
 * rather than a connection, because JMH tears down the trial before the last profiler call. One per fork;
 * thread-safe.
 */
public final class ServerStatisticsHolder {
    private static final AtomicReference<@Nullable Iteration> LAST_PUBLISHED = new AtomicReference<>();

    record Iteration(ServerStatistics statistics, long clientMessages) {}

    private ServerStatisticsHolder() {}

    /** Publishes the statistics of the iteration that has just ended, and the messages by which the client divides its own costs. */
    public static void publish(final ServerStatistics statistics, final long clientMessages) {
        LAST_PUBLISHED.set(new Iteration(statistics, clientMessages));
    }

    /** Returns and clears the published statistics; null if there are none. */
    static @Nullable Iteration take() {
        return LAST_PUBLISHED.getAndSet(null);
    }
}
