package io.fizeau.bench.common.host;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Cycles the young generation of a JVM whose load allocates. Until the first collection, each allocated page causes a page fault,
 * at a steady rate that no warm-up rule can tell from the load's own cost. {@code -XX:+AlwaysPreTouch} would also delay every JVM that
 * does not allocate. Not thread-safe.
 */
public final class HeapWarmUp {
    /** A page fault costs about 1 ns per byte in a virtual machine, so less allocation loses under 0.1% of the time. */
    private static final double MIN_BYTES_PER_NS = 0.001;

    /** Shorter than the heartbeat timeouts of the transports. */
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MAX_STEPS = 30;
    private static final int CHUNK_BYTES = 64 << 10;

    private final LongSupplier allocatedBytes;

    // Written by observe and step.
    private long initialBytes;
    private long startNs;
    private int stepCount;
    private long remainingBytes;
    private byte[] garbage = {}; // a field, so that the allocation cannot be eliminated

    /** Creates the warm-up of this JVM. */
    public HeapWarmUp() {
        this(HeapWarmUp::allocatedByLiveThreads);
    }

    HeapWarmUp(final LongSupplier allocatedBytes) {
        this.allocatedBytes = allocatedBytes;
    }

    /** Starts to observe the allocation of all threads. */
    public void observe() {
        initialBytes = allocatedBytes.getAsLong();
        startNs = System.nanoTime();
    }

    /** Allocates garbage for up to 100 ms, if the load has allocated since {@link #observe()}. Returns whether to call it again. */
    public boolean step() {
        if (stepCount++ == 0 && isNeeded()) {
            // A fixed amount would put the next collection at the same time in every fork, possibly after the
            // measurement.
            remainingBytes = (long) (Runtime.getRuntime().maxMemory()
                    * ThreadLocalRandom.current().nextDouble(0.5, 1.5));
        }
        final long endNs = System.nanoTime() + STEP_NS;
        while (remainingBytes > 0 && System.nanoTime() - endNs < 0) {
            garbage = new byte[CHUNK_BYTES];
            remainingBytes -= garbage.length;
        }
        if (stepCount == MAX_STEPS) {
            remainingBytes = 0;
        }
        return remainingBytes > 0;
    }

    private boolean isNeeded() {
        return allocatedBytes.getAsLong() - initialBytes > MIN_BYTES_PER_NS * (System.nanoTime() - startNs)
                && ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .noneMatch(collector -> collector.getName().startsWith("Epsilon"));
    }

    private static long allocatedByLiveThreads() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long sum = 0;
        for (final long bytes : threads.getThreadAllocatedBytes(threads.getAllThreadIds())) {
            sum += Math.max(0, bytes);
        }
        return sum;
    }
}
