package io.fizeau.bench.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * The clocks of a sliced fork, which run only while one of JMH's workers has an iteration. A timer or a rate limiter in a benchmark
 * thus sees one long iteration. With the real clocks, it would also do the work that is due for the slices of the other forks.
 *
 * <p>{@link ClockAgent} redirects the calls of a fork to the methods of the same name. This class is on the boot class path, because
 * the JDK calls it too. Thread-safe, but only readings during an iteration are monotonic.
 */
public final class SliceClock {
    /** The package of the JDK's most precise wall clock, which {@link ClockAgent} exports to this class. */
    static final String INTERNAL_PACKAGE = "jdk.internal.misc";

    // Written under the lock of this class, which each worker takes before its iteration. So a reading adds only a
    // plain load.
    private static long lagNs;
    private static long lagMs;
    private static long startNs;
    private static long stopNs;
    private static long stopMs;
    private static int workerCount;

    /** Initialized on demand, because most forks never need it. */
    private static final class Adjustment {
        static final MethodHandle REAL = find();

        private static MethodHandle find() {
            try {
                return MethodHandles.lookup()
                        .findStatic(
                                Class.forName(INTERNAL_PACKAGE + ".VM"),
                                "getNanoTimeAdjustment",
                                MethodType.methodType(long.class, long.class));
            } catch (final ReflectiveOperationException e) {
                throw new LinkageError("this JDK's wall clock cannot be stopped between time slices", e);
            }
        }
    }

    private SliceClock() {}

    /** Replaces {@link System#nanoTime()}. */
    public static long nanoTime() {
        return System.nanoTime() - lagNs;
    }

    /** Replaces {@link System#currentTimeMillis()}. */
    public static long currentTimeMillis() {
        return System.currentTimeMillis() - lagMs;
    }

    /** Replaces the source of {@code Instant.now()}: the nanoseconds since a second of the epoch, or -1 if that is too far away. */
    public static long getNanoTimeAdjustment(final long epochSecond) throws Throwable {
        final long realNs = (long) Adjustment.REAL.invokeExact(epochSecond);
        return realNs == -1 ? -1 : realNs - lagNs;
    }

    /** Lets the clocks continue from where they stopped, unless another worker has done so. */
    public static synchronized void onIterationStart() {
        if (workerCount++ > 0) {
            return;
        }
        startNs = System.nanoTime();
        if (stopMs != 0) {
            lagNs += startNs - stopNs;
            // Derived from lagNs, it could set this clock back by its rounding.
            lagMs += System.currentTimeMillis() - stopMs;
        }
    }

    /** Stops the clocks if this is the last worker. */
    public static synchronized void onIterationEnd() {
        workerCount--;
        stopNs = System.nanoTime();
        stopMs = System.currentTimeMillis();
    }

    /** Returns for how long the clocks ran in the iteration that has just ended. */
    public static synchronized long lastIterationNs() {
        return stopNs - startNs;
    }
}
