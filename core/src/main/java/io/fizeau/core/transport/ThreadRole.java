package io.fizeau.core.transport;

/**
 * The purpose of a node's thread, declared with {@link NodeContext#threads(ThreadRole)}. Immutable.
 *
 * @param name the label in results, such as {@code sender}.
 * @param kind determines the thread's CPU affinity.
 * @param spins whether a driver or housekeeping thread busy-spins when idle. Workers follow the common option {@code idle}.
 */
public record ThreadRole(String name, ThreadRoleKind kind, boolean spins) {
    private static final ThreadRole UNDECLARED = worker("worker");

    /** Returns a role of kind {@link ThreadRoleKind#WORKER}. */
    public static ThreadRole worker(final String name) {
        return new ThreadRole(name, ThreadRoleKind.WORKER, false);
    }

    /** Returns the role of a task that a context's thread factory received. A task without a declared role is a worker. */
    public static ThreadRole of(final Runnable task) {
        return task instanceof DeclaredTask declared ? declared.role() : UNDECLARED;
    }

    Runnable attachTo(final Runnable task) {
        return new DeclaredTask(this, task);
    }

    /** The role travels with the task, so that it passes through thread factories that wrap each other. */
    private record DeclaredTask(ThreadRole role, Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }
}
