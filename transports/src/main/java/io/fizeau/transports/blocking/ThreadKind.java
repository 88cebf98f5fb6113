package io.fizeau.transports.blocking;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.DrivingChoice;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What kind of threads a node runs, one for each connection that it drives itself. */
public enum ThreadKind {
    /** The system's, made by the node's context. */
    PLATFORM,
    /**
     * The JVM's own, many on a few of the system's. The context has no part in making them: it cannot count or pin them, only the
     * whole process can be pinned.
     */
    VIRTUAL;

    /** The option of the transports that let one choose. */
    public static final Option<ThreadKind> THREADS = Option.choice(
            "threads",
            ThreadKind.class,
            PLATFORM,
            "what the transport's own threads are: the system's, or virtual ones where the JDK has them (21 or later)");

    private static final AtomicLong COUNT = new AtomicLong();

    /**
     * Whether this JVM has them.
     *
     * @return that it has, or why not and what would change it.
     */
    public Availability availability() {
        return this == PLATFORM ? Availability.yes() : VirtualThreads.availability();
    }

    /**
     * Starts a thread.
     *
     * @param work what it does.
     * @param context of the node whose thread it is.
     * @return the thread, running.
     * @throws OutOfMemoryError if the system has no more.
     */
    Thread start(final Runnable work, final NodeContext context) {
        if (this == PLATFORM) {
            final Thread thread =
                    context.threads(ThreadRole.worker("blocking-io")).newThread(work);
            thread.start();
            return thread;
        }
        final String name = "fizeau-" + context.name() + "-virtual-" + COUNT.getAndIncrement();
        return VirtualThreads.start(() -> {
            Thread.currentThread().setName(name);
            work.run();
        });
    }

    /**
     * Virtual threads, from code that is compiled for a release without them: the one method that is needed is looked up once, by its
     * name.
     */
    private static final class VirtualThreads {
        /** From here on they are no preview any more, which would have the method throw. */
        private static final int FIRST_RELEASE = 21;

        private static final @Nullable MethodHandle START = find();

        private VirtualThreads() {}

        static Availability availability() {
            return START != null
                    ? Availability.yes()
                    : Availability.no("virtual threads need JDK " + FIRST_RELEASE + " or later, and this is "
                            + Runtime.version().feature() + ": run it on a later one, or with threads=platform");
        }

        static Thread start(final Runnable work) {
            if (START == null) {
                throw new IllegalStateException(availability().reason());
            }
            try {
                return (Thread) START.invokeExact(work);
            } catch (final RuntimeException | Error e) {
                throw e;
            } catch (final Throwable e) {
                throw new IllegalStateException("a virtual thread cannot be started", e);
            }
        }

        private static @Nullable MethodHandle find() {
            if (Runtime.version().feature() < FIRST_RELEASE) {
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

    /**
     * Whose threads drive a node of this family, and what they are.
     *
     * @param kind of the node's own.
     * @param choice whose threads drive, as asked for.
     * @param idle how one of the node's own waits while a handler answers RETRY.
     */
    public record BlockingThreads(ThreadKind kind, DrivingChoice choice, Idle idle) {
        /**
         * Reads them.
         *
         * @param settings values for {@link ThreadKind#THREADS} and the common options.
         * @return what was chosen.
         */
        public static BlockingThreads of(final Settings settings) {
            return new BlockingThreads(
                    settings.get(ThreadKind.THREADS),
                    settings.get(CommonOptions.DRIVING),
                    settings.get(CommonOptions.IDLE));
        }
    }
}
