package io.fizeau.bench.jmh;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A JMH executor whose worker threads come from {@link io.fizeau.core.transport.Transport#newEventLoopThread}, so that the
 * benchmark thread is one of the library's event loop threads. Netty, for example, pools buffers only on its own threads.
 */
public final class EventLoopExecutor extends ThreadPoolExecutor {
    /** The prefix of the JVM options that select this executor. */
    public static final String OPTION_PREFIX = "-Djmh.executor";

    private static final String TRANSPORT_PROPERTY = "jmh.executor.transport";

    /** Creates the executor of a fork. JMH calls this constructor reflectively. */
    public EventLoopExecutor(final int threadCount, final String benchmark) {
        super(threadCount, threadCount, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threadFactory(benchmark));
    }

    /** Returns the JVM options that make a fork run on the event loop threads of the transport with the given spec. */
    public static List<String> jvmArguments(final String spec) {
        return List.of(
                OPTION_PREFIX + "=CUSTOM",
                OPTION_PREFIX + ".class=" + EventLoopExecutor.class.getName(),
                "-D" + TRANSPORT_PROPERTY + '=' + spec);
    }

    private static ThreadFactory threadFactory(final String benchmark) {
        final ConfiguredTransport transport = Transports.installed().resolve(System.getProperty(TRANSPORT_PROPERTY));
        return task -> {
            final Thread thread = transport.transport().newEventLoopThread(task);
            thread.setName(benchmark + "-jmh-worker");
            thread.setDaemon(true);
            return thread;
        };
    }
}
