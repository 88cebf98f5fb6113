package io.fizeau.transports.blocking;

import io.fizeau.core.settings.Option;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The kind of thread that runs each internally driven connection. */
public enum ThreadKind {
    /** Platform threads, created by the node's context. */
    PLATFORM,
    /**
     * Virtual threads. They are not created by the node's context, so it cannot observe them or set their CPU affinity;
     * only the whole process can be pinned.
     */
    VIRTUAL;

    /** The option that selects the kind. */
    public static final Option<ThreadKind> THREADS = Option.choice(
            "threads", ThreadKind.class, PLATFORM, "kind of internal threads: platform, or virtual (JDK 21 or later)");

    private static final AtomicLong THREAD_COUNTER = new AtomicLong();

    /** Returns whether this JVM supports this kind and, if not, the reason and remedy. */
    public Availability availability() {
        return this == PLATFORM ? Availability.available() : VirtualThreads.availability();
    }

    /**
     * Starts a thread.
     *
     * @throws OutOfMemoryError if the OS cannot create one.
     */
    Thread start(final Runnable task, final NodeContext context) {
        if (this == PLATFORM) {
            final Thread thread =
                    context.threads(ThreadRole.worker("blocking-io")).newThread(task);
            thread.start();
            return thread;
        }
        final String name = "fizeau-" + context.name() + "-virtual-" + THREAD_COUNTER.getAndIncrement();
        return VirtualThreads.start(() -> {
            Thread.currentThread().setName(name);
            task.run();
        });
    }

    /** Access to virtual threads through a method handle, because this code is compiled for an older release. */
    private static final class VirtualThreads {
        /** The first release in which virtual threads are final. The preview method would throw. */
        private static final int MIN_JDK = 21;

        private static final @Nullable MethodHandle START_VIRTUAL_THREAD = findStartMethod();

        private VirtualThreads() {}

        static Availability availability() {
            return START_VIRTUAL_THREAD != null
                    ? Availability.available()
                    : Availability.unavailable("virtual threads need JDK " + MIN_JDK + " or later, and this is "
                            + Runtime.version().feature()
                            + ": run it on a later one, as --java does, or with threads=platform");
        }

        static Thread start(final Runnable task) {
            if (START_VIRTUAL_THREAD == null) {
                throw new IllegalStateException(availability().reason());
            }
            try {
                return (Thread) START_VIRTUAL_THREAD.invokeExact(task);
            } catch (final RuntimeException | Error e) {
                throw e;
            } catch (final Throwable e) {
                throw new IllegalStateException("a virtual thread cannot be started", e);
            }
        }

        private static @Nullable MethodHandle findStartMethod() {
            if (Runtime.version().feature() < MIN_JDK) {
                return null;
            }
            try {
                return MethodHandles.publicLookup()
                        .findStatic(
                                Thread.class,
                                "startVirtualThread",
                                MethodType.methodType(Thread.class, Runnable.class));
            } catch (final ReflectiveOperationException e) {
                throw new ExceptionInInitializerError(e);
            }
        }
    }
}
