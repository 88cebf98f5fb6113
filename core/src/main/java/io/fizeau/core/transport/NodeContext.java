package io.fizeau.core.transport;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.ErrorHandler;

/**
 * What a node gets from whoever opens it.
 *
 * @param name a short name for threads and messages, such as {@code server}.
 * @param threads makes every thread the node runs, so that whoever opened it can name, count and pin them.
 * @param errors is told of every error on the node's own threads and of every exception thrown by a handler. Called by any of
 *     them.
 * @param spec the spec string of the transport with its layers, by which another process can open such a node; empty if it was opened
 *     without one.
 */
public record NodeContext(String name, ThreadFactory threads, ErrorHandler errors, String spec) {
    /** A context for a transport that is not opened by its spec string. */
    public NodeContext(final String name, final ThreadFactory threads, final ErrorHandler errors) {
        this(name, threads, errors, "");
    }

    /** Returns a view of {@link #threads()} that declares the role of its threads. Any thread may use it. */
    public ThreadFactory threads(final ThreadRole role) {
        return task -> threads.newThread(role.attachTo(task));
    }

    /**
     * A context whose threads are daemons named after it.
     *
     * @param name a short name for threads and messages.
     * @param errors is told of errors.
     */
    public static NodeContext named(final String name, final ErrorHandler errors) {
        final AtomicInteger count = new AtomicInteger();
        return new NodeContext(
                name,
                task -> {
                    final Thread thread = new Thread(task, "fizeau-" + name + '-' + count.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                },
                errors);
    }
}
