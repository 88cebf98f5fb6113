package io.fizeau.bench.engine;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Stops and resumes child processes, and detects when the user suspends this process with Ctrl-Z. Thread-safe. */
public final class JobControl {

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final AtomicInteger SUSPENSION_COUNT = new AtomicInteger();
    private static volatile boolean isSuspended; // Set by the signal handlers.

    private static volatile boolean isShuttingDown; // Set by the shutdown hook.

    private static final Optional<JobSignals> SIGNALS = JobSignals.of(
                    System.getProperty("os.name"), System.getProperty("os.arch"))
            .filter(signals -> loadLibC());

    static {
        installSignalHandler("CONT", () -> {
            SUSPENSION_COUNT.incrementAndGet();
            isSuspended = false;
        });
        // The kernel does not stop the init process of a PID namespace, so that process must pause itself.
        if (ProcessHandle.current().pid() == 1) {
            installSignalHandler("TSTP", () -> {
                SUSPENSION_COUNT.incrementAndGet();
                isSuspended = true;
            });
        }
    }

    private JobControl() {}

    /** Returns whether processes can be stopped on this platform. */
    public static boolean isAvailable() {
        return SIGNALS.isPresent();
    }

    /** Sends SIGSTOP. The caller must have started the process, and must not have reaped it. */
    static void stop(final ProcessHandle process) {
        SIGNALS.ifPresent(signals -> LibC.kill((int) process.pid(), signals.stop()));
    }

    /** Sends SIGCONT. The caller must have started the process, and must not have reaped it. */
    static void resume(final ProcessHandle process) {
        SIGNALS.ifPresent(signals -> LibC.kill((int) process.pid(), signals.resume()));
    }

    /** Returns a number that changes whenever this process is suspended or continued. */
    static int suspensionCount() {
        return SUSPENSION_COUNT.get();
    }

    /** Blocks while the run is suspended, and returns {@link #suspensionCount()}. */
    static int awaitRunning() {
        while (isSuspended && !isShuttingDown) {
            LockSupport.parkNanos(POLL_NS);
        }
        return suspensionCount();
    }

    /**
     * Records that the process is shutting down. Many tools send SIGCONT after SIGTERM, and that SIGCONT must not cause
     * a fork to be repeated.
     */
    static void onShutdown() {
        isShuttingDown = true;
    }

    /** Runs an unsliced fork, and repeats it if the user suspended the run meanwhile. */
    public static ForkOutcome repeatIfSuspended(final Supplier<ForkOutcome> fork) {
        while (true) {
            final int suspensionCount = awaitRunning();
            final ForkOutcome outcome = fork.get();
            if (suspensionCount == suspensionCount() || isShuttingDown || outcome.hasViolation()) {
                return outcome;
            }
        }
    }

    private static boolean loadLibC() {
        try {
            return LibC.kill((int) ProcessHandle.current().pid(), 0) == 0;
        } catch (final LinkageError e) {
            return false;
        }
    }

    /**
     * Installs a signal handler. Uses reflection because javac warns about {@code sun.misc.Signal}, although JEP 260
     * keeps it accessible.
     */
    private static void installSignalHandler(final String name, final Runnable handler) {
        try {
            final Class<?> signalClass = Class.forName("sun.misc.Signal");
            final Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
            final Object proxy = MethodHandleProxies.asInterfaceInstance(
                    handlerClass,
                    MethodHandles.dropArguments(
                            MethodHandles.publicLookup()
                                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                                    .bindTo(handler),
                            0,
                            signalClass));
            signalClass
                    .getMethod("handle", signalClass, handlerClass)
                    .invoke(null, signalClass.getConstructor(String.class).newInstance(name), proxy);
        } catch (final ReflectiveOperationException ignored) {
            // A platform without this signal has no job control to detect.
        }
    }

    private static final class LibC {
        static {
            Native.register(LibC.class, Platform.C_LIBRARY_NAME);
        }

        static native int kill(int pid, int signal);
    }
}
