package io.fizeau.bench.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/**
 * The clocks of a sliced fork. {@code nanoTime} runs only while one of JMH's workers has an iteration, so a timer or a rate limiter in a
 * benchmark sees one long iteration. With the real clock, it would also do the work that is due for the slices of the other forks.
 *
 * <p>The wall clock stays real, because code compares it with file times, the kernel's deadlines and other processes. This class
 * only notices a reading during a slice, which rules slices out.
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
    private static long startNs;
    private static long stopNs;
    private static int workerCount;
    private static boolean hasStopped;

    private static volatile @Nullable Thread watcher; // written by watchWallClock
    private static volatile boolean hasReadWallClock; // written by any reader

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
                throw new LinkageError("this JDK's wall clock cannot be watched", e);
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
        onWallClockRead();
        return System.currentTimeMillis();
    }

    /** Replaces the source of {@code Instant.now()}: the nanoseconds since a second of the epoch, or -1 if that is too far away. */
    public static long getNanoTimeAdjustment(final long epochSecond) throws Throwable {
        onWallClockRead();
        return (long) Adjustment.REAL.invokeExact(epochSecond);
    }

    private static void onWallClockRead() {
        final Thread ignored = watcher;
        if (ignored != null && !hasReadWallClock && ignored != Thread.currentThread()) {
            hasReadWallClock = true;
        }
    }

    /** Starts or stops noticing the readings of the wall clock by other threads than the caller. */
    public static void watchWallClock(final boolean isSlice) {
        watcher = isSlice ? Thread.currentThread() : null;
    }

    /** Returns whether the wall clock was read while it was watched. */
    public static boolean hasReadWallClock() {
        return hasReadWallClock;
    }

    /** Lets the clock continue from where it stopped, unless another worker has done so. */
    public static synchronized void onIterationStart() {
        if (workerCount++ > 0) {
            return;
        }
        startNs = System.nanoTime();
        if (hasStopped) {
            lagNs += startNs - stopNs;
        }
    }

    /** Stops the clock if this is the last worker. */
    public static synchronized void onIterationEnd() {
        workerCount--;
        stopNs = System.nanoTime();
        hasStopped = true;
    }

    /** Returns for how long the clock ran in the iteration that has just ended. */
    public static synchronized long lastIterationNs() {
        return stopNs - startNs;
    }
}
