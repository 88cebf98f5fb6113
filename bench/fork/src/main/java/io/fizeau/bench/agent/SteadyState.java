package io.fizeau.bench.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The rule that ends the adaptive warm-up of a suite or of a JMH jar. The warm-up is divided into short windows. It has <i>settled</i> if,
 * during the most recent windows, the JIT compilers were idle and the operation rate did not rise. Not thread-safe.
 */
public final class SteadyState {
    /**
     * The minimum number of operations in all windows. It exceeds HotSpot's {@code Tier4CompileThreshold}, so that the
     * pause between C1 and C2 compilation is not mistaken for a steady state.
     */
    private static final long MIN_OPERATIONS = 20_000;

    /**
     * The minimum number of operations in the evaluated windows. A deoptimized method returns to C2 after this many calls:
     * {@code Tier4InvocationThreshold}, plus the interval at which HotSpot checks it.
     */
    private static final long MIN_RECENT_OPERATIONS = 5_000 + 1_024;

    /** Timer-driven code reaches its thresholds for many seconds, in short compilations that do not change the rate. */
    private static final long TOLERATED_JIT_NS = TimeUnit.MILLISECONDS.toNanos(40);

    /**
     * The total window duration that is sufficient even if slow operations have not reached {@link #MIN_OPERATIONS}.
     */
    private static final long MAX_SPAN_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The rarer paths of a large library, such as gRPC, reach C2 over seconds, with pauses in between. So the evaluated windows must
     * last this fraction of the JIT time so far, up to {@link #MAX_SPAN_NS}.
     */
    private static final double MIN_SPAN_PER_JIT_TIME = 0.25;

    private static final int MIN_WINDOWS = 4;
    private static final double MAX_JIT_FRACTION = 0.03;
    private static final double MAX_SPEED_UP = 1.05;

    private final List<Window> windows = new ArrayList<>();

    private final long minOperations;
    private long totalOperations; // written by addWindow, as is totalJitNs
    private long totalJitNs;

    private record Window(long operations, long durationNs, long jitCpuNs) {}

    private SteadyState(final long minOperations) {
        this.minOperations = minOperations;
    }

    /** Creates the rule for a JVM with a fixed heap, in which fast operations can settle within four windows. */
    public static SteadyState ofFixedHeap() {
        return new SteadyState(MIN_OPERATIONS);
    }

    /** Creates the rule for any JVM. It always evaluates two seconds, because G1 grows its heap in steps up to a second apart. */
    static SteadyState ofGrowingHeap() {
        return new SteadyState(Long.MAX_VALUE);
    }

    /** Adds a window, with the CPU time that the JIT compilers used since the previous one. */
    public void addWindow(final long operations, final long durationNs, final long jitCpuNs) {
        windows.add(new Window(operations, durationNs, jitCpuNs));
        totalOperations += operations;
        totalJitNs += jitCpuNs;
    }

    /** Returns whether the latest windows show a steady state. */
    public boolean isSettled() {
        long operations = 0;
        long spanNs = 0;
        long jitCpuNs = 0;
        final int endIndex = windows.size();
        for (int firstIndex = endIndex - 1; firstIndex >= 0; firstIndex--) {
            final Window window = windows.get(firstIndex);
            operations += window.operations();
            spanNs += window.durationNs();
            jitCpuNs += window.jitCpuNs();
            final boolean hasEnoughOperations = totalOperations >= minOperations && operations >= MIN_RECENT_OPERATIONS;
            final boolean isLongEnough =
                    (hasEnoughOperations && spanNs >= MIN_SPAN_PER_JIT_TIME * totalJitNs) || spanNs >= MAX_SPAN_NS;
            if (endIndex - firstIndex >= MIN_WINDOWS && isLongEnough) {
                final int middleIndex = (firstIndex + endIndex) >>> 1;
                return jitCpuNs <= Math.max((double) TOLERATED_JIT_NS, MAX_JIT_FRACTION * spanNs)
                        && maxRate(middleIndex, endIndex) <= MAX_SPEED_UP * maxRate(firstIndex, middleIndex);
            }
        }
        return false;
    }

    /**
     * Returns the highest operation rate in a range of windows, because a host stall can only lower a window's rate. It uses no
     * stream, whose type profiles a benchmark may share.
     */
    private double maxRate(final int fromIndex, final int toIndex) {
        double rate = 0;
        for (int i = fromIndex; i < toIndex; i++) {
            rate = Math.max(
                    rate, (double) windows.get(i).operations() / windows.get(i).durationNs());
        }
        return rate;
    }

    /** Returns the highest rate in the second half of the windows, divided by that in the first half; NaN with fewer than two. */
    double drift() {
        final int count = windows.size();
        return count < 2 ? Double.NaN : maxRate(count - count / 2, count) / maxRate(0, count / 2);
    }

    /** Returns the highest rate in the last third of the windows, divided by that in the third before; NaN with fewer than three. */
    public double lateSpeedUp() {
        final int count = windows.size();
        final int third = count / 3;
        return maxRate(count - third, count) / maxRate(count - 2 * third, count - third);
    }
}
