package io.fizeau.core.transport;

/**
 * The purpose of a node's thread, declared with {@link NodeContext#threads(ThreadRole)}. Immutable.
 *
 * @param name the label in results, such as {@code sender}.
 * @param kind the kind of work that the thread does, which determines its CPU affinity.
 * @param spins whether a driver or housekeeping thread busy-spins when idle. Worker threads use the idle strategy that
 *     the common option {@code idle} selects.
 */
public record ThreadRole(String name, ThreadRoleKind kind, boolean spins) {
    private static final ThreadRole DEFAULT_ROLE = worker("worker");

    /** Returns a role of kind {@link ThreadRoleKind#WORKER}. */
    public static ThreadRole worker(final String name) {
        return new ThreadRole(name, ThreadRoleKind.WORKER, false);
    }

    /**
     * Returns the role that is attached to a task, for use in the thread factory of a {@link NodeContext}. A task
     * without a declared role is a worker.
     */
    public static ThreadRole of(final Runnable task) {
        return task instanceof TaggedTask taggedTask ? taggedTask.role() : DEFAULT_ROLE;
    }

    Runnable attachTo(final Runnable task) {
        return new TaggedTask(this, task);
    }

    /** A task that is tagged with a role. Tagging the task preserves the role when thread factories wrap each other. */
    private record TaggedTask(ThreadRole role, Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }
}
