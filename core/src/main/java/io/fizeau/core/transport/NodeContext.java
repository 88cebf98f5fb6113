package io.fizeau.core.transport;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.ErrorHandler;

/**
 * The services that the caller of {@link Transport#open} provides to a {@link Node}.
 *
 * @param name a short name for threads and error messages, such as {@code server}.
 * @param threads the factory for all of the node's threads, which lets the harness name, count and pin them.
 * @param errors receives the errors of the node's internal threads and the exceptions thrown by handlers. It may be
 *     called from any of these threads.
 */
public record NodeContext(String name, ThreadFactory threads, ErrorHandler errors) {
    /**
     * Returns a thread factory that delegates to {@link #threads()} and tags each thread with the given role.
     * Thread-safe.
     */
    public ThreadFactory threads(final ThreadRole role) {
        return task -> threads.newThread(role.attachTo(task));
    }

    /**
     * Returns a context that creates daemon threads named {@code fizeau-<name>-<index>}.
     *
     * @param name a short name for threads and error messages.
     * @param errors the error handler.
     */
    public static NodeContext named(final String name, final ErrorHandler errors) {
        final AtomicInteger nextThreadIndex = new AtomicInteger();
        return new NodeContext(
                name,
                task -> {
                    final Thread thread = new Thread(task, "fizeau-" + name + '-' + nextThreadIndex.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                },
                errors);
    }
}
